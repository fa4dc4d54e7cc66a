/** The picture of a lesson that has a live cluster. Text and cluster follow each other. */
import { closestToTarget } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import { deriveCast, findControl, readClues } from './cast.js';
import { offerChange } from './change_of_mind.js';
import { watchHintTarget } from './hint_target.js';
import { chooseSceneForPicks, listenForPicks, readPicks } from './picks.js';
import { timelinePrediction } from './prediction.js';
import { Task } from './task.js';
import { SAME_MOMENT } from './task_steps.js';

/** @import { Stage } from '../sandbox/api.js' */
/** @import { Lesson, Picture } from './main.js' */
/** @import { SavedPrediction } from './prediction.js' */
/** @import { Step } from './steps.js' */

const LATE_REFRESHES_MAX = 10; // while a busy server has not saved yet that the task is done

/** @implements {Picture} */
export class LivePicture {
  #stage;
  #lesson;
  #task;
  /** The instant to which the learner has gone with Back or Next. There the text does not follow the cluster. */
  #visitedAt = NaN;
  /** What the text has followed last: the turning point at which the clock stood, and the latest command. */
  #followed = { point: '', command: '' };
  #lateRefreshes = 0;
  #hintTimer = 0;

  /**
   * @param {Stage} stage
   * @param {Lesson} lesson
   */
  constructor(stage, lesson) {
    const { strip, steps } = lesson;
    this.#stage = stage;
    this.#lesson = lesson;
    this.#task = new Task(stage, steps);
    stage.on('verdict', () => this.#refreshAfterVerdict());
    stage.on('offer', () => lesson.pressMainButton());
    stage.on('drawn', () => lesson.draw());
    stage.on('frame', ({ rows }) => {
      const hasActed = rows.some(([table, , fields]) => table === 'events' && fields?.kind === 'act');
      if (hasActed && Number(strip.element.dataset.step) <= 2) strip.refresh();
    });
    listenForPicks(stage, () => steps.current.element);
    watchHintTarget(
      stage,
      () => strip.element.dataset.look ?? '',
      (reference) => {
        stage.send({ do: 'looked', of: reference });
        delete strip.element.dataset.look; // report it once
        strip.refresh();
      },
    );
    document.addEventListener('click', (event) => this.#onClick(event));
  }

  /** Whether the cluster has told where the learner is. */
  get isReady() {
    const { verdict, hasHistory } = this.#task;
    return (verdict !== null && hasHistory) || !document.querySelector('[data-task-part]');
  }

  findStepToResume() {
    const { strip, steps } = this.#lesson;
    const { points, verdict } = this.#task;
    const hasBegun =
      'begun' in strip.element.dataset || points.length > 0 || (verdict?.parts.length ?? 0) > 1;
    if (!hasBegun) return steps.all[0];
    const stop = steps.find(`event-${this.#stage.turningPoint?.number}`);
    return stop && !('passed' in strip.element.dataset) ? stop : steps.due;
  }

  /** @param {MouseEvent} event */
  #onClick(event) {
    const stage = this.#stage;
    const button = closestToTarget(event, '.lesson-column button');
    const { go, showCause, edit, startOver, addWorker } = button?.dataset ?? {};
    if (go) this.#visit(Number(go));
    if (showCause) stage.act(`cause:${showCause}`);
    if (addWorker) stage.send({ do: 'add_worker', zone: addWorker });
    if (edit !== undefined) stage.openEditor(button?.parentElement?.querySelector('pre')?.textContent ?? '');
    if (startOver !== undefined && confirm(t('Delete this cluster and start over? You keep your marks.'))) {
      stage.send({ do: 'start_over' });
      this.#lesson.show(this.#lesson.steps.all[0]);
    }
  }

  /** Ask for the steps if the verdict has something that they lack. */
  #refreshAfterVerdict() {
    const { strip } = this.#lesson;
    const { verdict } = this.#task;
    const { passed, prediction, scored = 0 } = strip.element.dataset;
    if (!verdict) return;
    const isScored = prediction && Object.keys(verdict.measured).length > Number(scored);
    const hasCards = verdict.explained && !strip.element.querySelector('.chain-form');
    if ((verdict.passed && passed === undefined) || isScored || hasCards) strip.refresh();
  }

  onStripChange() {
    const { strip } = this.#lesson;
    const isLate = this.#task.verdict?.passed && !('passed' in strip.element.dataset);
    if (isLate && ++this.#lateRefreshes <= LATE_REFRESHES_MAX) strip.refresh();
    clearTimeout(this.#hintTimer);
    const wait = Number(strip.element.dataset.hintWait);
    if (wait) this.#hintTimer = window.setTimeout(() => strip.refresh(), wait * 1000);
  }

  updateSteps() {
    this.#lesson.steps.update(this.#task.verdict, this.#task.points);
  }

  /** Return the step that describes what has happened in the cluster, if that is new and another one. */
  findStepToFollow() {
    const stage = this.#stage;
    const { steps } = this.#lesson;
    const { current, openPart } = steps;
    const before = this.#followed;
    const point = stage.turningPoint?.number ?? '';
    const command = this.#task.points.findLast(({ event }) => event === 'command')?.number ?? '';
    if (!openPart || !stage.isPaused || stage.isRunningToStop) return undefined;
    this.#followed = { point, command };
    if (stage.now === this.#visitedAt && command === before.command) return undefined;
    const isAfterTask = current.at === Infinity && current.part === undefined && this.#task.verdict?.passed;
    if (isAfterTask || current.element.dataset.moment) return undefined;
    if (point && point !== before.point) return steps.find(`event-${point}`);
    if (stage.isPast) return undefined;
    const isBeforeTask = current.part === undefined && !current.point;
    const hasLeftStop = current.point && stage.now - current.point.at > SAME_MOMENT;
    return hasLeftStop || (isBeforeTask && command !== before.command) ? openPart : undefined;
  }

  /**
   * @param {Step} step
   * @param {{isChosen: boolean}} options Whether the learner has gone there, so that the cluster follows.
   */
  show(step, { isChosen }) {
    const stage = this.#stage;
    const { steps } = this.#lesson;
    const { element, at } = step;
    // These steps look back at the moment that decided.
    const point = ['result', 'cards'].includes(step.id) ? this.#findPointAt(at) : step.point;
    stage.setFrame('workbench' in element.dataset ? 'workbench' : 'lesson');
    const { lessonScene = 'cluster', lessonFocus = '' } = stage.root.dataset;
    const { scene = point?.scene, focus = point?.focus ?? '' } = element.dataset;
    const picks = readPicks(element);
    if (picks)
      stage.showScene(...(picks.scene ?? chooseSceneForPicks(picks.among, [lessonScene, lessonFocus])));
    else if (scene) stage.showScene(scene, focus);
    else if (element.id.startsWith('start') || at === Infinity) stage.showScene(lessonScene, lessonFocus);
    if (!isChosen) return;
    this.#task.terminal.leaveOutputBehind();
    // The learner goes on with the open part where they left it.
    const isResumed = step === steps.openPart && !this.#task.isDone(step) && !steps.neighbour(1)?.point;
    if (at === null || at === -Infinity) return;
    // The result has the picture of its turning point, which can be a few milliseconds later.
    const shownAt = step.id === 'result' && point && point.event !== 'command' ? Math.max(at, point.at) : at;
    this.#visit(isResumed ? Infinity : shownAt);
  }

  /** @param {number | null} at */
  #findPointAt(at) {
    return this.#task.points.find((point) => at !== null && Math.abs(point.at - at) <= SAME_MOMENT);
  }

  /** @param {number} at */
  #visit(at) {
    const stage = this.#stage;
    this.#visitedAt = Math.min(at, stage.end);
    if (this.#visitedAt !== stage.now && stage.mayTravel) stage.goTo(this.#visitedAt);
  }

  #returnToPresent() {
    this.#visit(Infinity);
    this.#visitedAt = NaN; // so that the text follows
  }

  /** @param {Step} step */
  isDone(step) {
    return this.#task.isOver(step);
  }

  /** @param {Step} step */
  chooseAction(step) {
    const action = this.#task.chooseAction(step);
    const next = this.#lesson.steps.neighbour(1);
    if (action) return action;
    if (!this.#stage.isPast) return next && this.#isBehind(next) ? this.#skipStopsBehind(step) : null;
    return next ? null : { label: t('Go to the present'), run: () => this.#returnToPresent() };
  }

  /** @param {Step} step */
  #isBehind({ point }) {
    return point !== undefined && this.#stage.now - point.at > SAME_MOMENT;
  }

  /**
   * A part can end after its turning points. The learner has then seen those already.
   *
   * @param {Step} step
   */
  #skipStopsBehind(step) {
    const { all } = this.#lesson.steps;
    const next = all.slice(all.indexOf(step) + 1).find((later) => !this.#isBehind(later));
    if (!next) return { label: t('Please wait …') };
    return { label: t('Next'), run: () => this.#lesson.show(next, { isForward: true }) };
  }

  /** @param {Step} step */
  #showCast(step) {
    const stage = this.#stage;
    if ('workbench' in step.element.dataset) return stage.showStep(null, ''); // the learner chooses what matters
    const command = this.#task.findOfferedLine(step);
    const clues = readClues(step.element);
    const workloads = Object.keys(stage.projection.tables.workloads ?? {});
    const named = step.point ? stage.subjects : [];
    // The words of a question would light some of its candidates more than others.
    const cast = readPicks(step.element) ? [] : deriveCast({ ...clues, command, named, workloads });
    stage.showStep(cast, findControl(command));
  }

  /** @param {Step} step */
  draw(step) {
    const stage = this.#stage;
    const { verdict } = this.#task;
    const { element: strip } = this.#lesson.strip;
    this.#task.draw(step);
    this.#showCast(step);
    offerChange(
      /** @type {HTMLFormElement[]} */ ([...strip.querySelectorAll('[data-change]')]),
      verdict,
      step.point,
    );

    const saved = /** @type {SavedPrediction | null} */ (JSON.parse(strip.dataset.prediction ?? 'null'));
    const measured = verdict?.measured.shape?.value;
    const isResult = step.id === 'result' && saved?.shape;
    const ownPick = isResult ? { among: [], picked: saved.shape, right: [String(measured)] } : null;
    stage.showPicks(readPicks(step.element) ?? ownPick);
    const decidedAt = verdict?.measured.number?.at ?? Infinity;
    const hasMovedOn = this.#task.points.some(
      ({ event, at }) => event === 'command' && at > decidedAt && at <= stage.now,
    );
    stage.showPrediction(hasMovedOn ? null : timelinePrediction(saved, verdict?.begun ?? null));
    // A caption belongs to the step of its turning point, or to a moment that the learner looks up.
    stage.showCaptions(Boolean(step.point) || (stage.isPast && stage.now !== step.at));

    const resultLine = step.element.querySelector('[data-result]');
    if (resultLine instanceof HTMLElement) {
      const result = JSON.parse(resultLine.dataset.result ?? '');
      if (stage.now < result.at) return; // the line needs the history up to there
      stage.showResult(resultLine, result);
    }
  }
}
