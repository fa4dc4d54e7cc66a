/** The task of a lesson in its live cluster: what the main button does, and what the step says about it. */
import { CircleCheck } from 'lucide';
import { closestToTarget, requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import { inlineIcon } from '../shared/icons.js';
import { render } from '../shared/svg.js';
import { tag, withCode } from '../shared/tag.js';
import { StepTerminal } from './step_terminal.js';
import { parseFault } from './task_steps.js';

/** @import { Stage, TurningPoint } from '../sandbox/api.js' */
/** @import { NextCommand, Verdict } from '../shared/protocol.js' */
/** @import { Action } from './main_button.js' */
/** @import { Step, Steps } from './steps.js' */

const VERDICT_TIMEOUT = 5000; // milliseconds after which a command that has left no trace is offered again
const SHORT_WAIT = 5e6; // microseconds before a part's first command that need no press of their own

export class Task {
  verdict = /** @type {Verdict | null} */ (null);
  points = /** @type {TurningPoint[]} */ ([]);
  /** Whether the turning points have arrived. In the past, they come after the verdict. */
  hasHistory = false;
  terminal;
  #stage;
  #steps;
  #status = requireElement('[data-step-status]');
  #role = requireElement('[data-step-role]');
  #shownTurn = '';
  /** The command that the main button has given, until the verdict knows of it. */
  #givenKey = '';
  #isCommandDelayed = false;
  /** The parts whose commands the learner has asked for, and those in which the learner has named a cause. */
  #revealedParts = new Set();
  #answeredParts = new Set();

  /**
   * @param {Stage} stage
   * @param {Steps} steps
   */
  constructor(stage, steps) {
    this.#stage = stage;
    this.#steps = steps;
    this.terminal = new StepTerminal(stage);
    this.#role.append(requireElement('[data-part="role"]', stage.root));
    stage.on('verdict', (verdict) => (this.verdict = verdict));
    stage.on('drawn', () => this.#giveDelayedCommand());
    stage.on('turningPoints', (points) => {
      this.points = points;
      this.hasHistory = true;
    });
    document.addEventListener('click', (event) => {
      const { cause, undo } = closestToTarget(event, '[data-cause], [data-undo]')?.dataset ?? {};
      if (undo) this.#undo(Number(undo));
      if (cause && stage.send({ do: 'say', line: cause })) this.#answeredParts.add(steps.current.part);
    });
  }

  /** The state of the part that is to be done. */
  get #openState() {
    return this.verdict && !this.verdict.passed ? this.verdict.parts.at(-1) : undefined;
  }

  /** @param {Step} step */
  isDone({ part }) {
    return part !== undefined && this.verdict?.parts[part]?.state === 'done';
  }

  /**
   * Whether the learner has seen all that belongs to a step of the task.
   *
   * @param {Step} step
   */
  isOver(step) {
    return this.isDone(step) && !this.#expectsStop(step);
  }

  /**
   * Whether the learner works on the open part in this step, and does not only read.
   *
   * @param {Step} step
   */
  #isAtWork(step) {
    if (!this.#openState || this.#stage.isPast) return false;
    if (!step.point) return step === this.#steps.openPart;
    const next = this.#steps.neighbour(1);
    return next?.part === undefined && !next?.point;
  }

  /**
   * Whether another turning point follows this step before the learner has anything new to do.
   *
   * @param {Step} step
   */
  #expectsStop(step) {
    const { isPast, isOver, mayTravel } = this.#stage;
    if (!this.verdict?.expects_stop || isPast || isOver || !mayTravel) return false;
    const next = this.#steps.neighbour(1);
    return (Boolean(step.point) || this.isDone(step)) && !next?.point && !(next && this.isDone(next));
  }

  /** The command that the main button gives now, if there is one. */
  get #dueCommand() {
    const command = this.verdict?.next;
    const wait = command?.position === 0 ? SHORT_WAIT : 0;
    return command && command.at <= this.#stage.now + wait ? command : undefined;
  }

  /** Tells that command from all others. */
  get #dueKey() {
    const command = this.#dueCommand;
    return `${this.#steps.openPart?.part} ${command?.position} ${command?.at}`;
  }

  get #isCommandHidden() {
    const part = this.#steps.openPart;
    return Boolean(part && 'onRequest' in part.element.dataset && !this.#revealedParts.has(part.part));
  }

  /**
   * The command that the main button gives in this step, or "".
   *
   * @param {Step} step
   */
  findOfferedLine(step) {
    const isOffered =
      this.#isAtWork(step) &&
      !this.#isCommandHidden &&
      !this.#stage.isRunningToStop &&
      !this.#expectsStop(step) &&
      this.#openState?.state !== 'missed' &&
      this.#dueKey !== this.#givenKey;
    return (isOffered && this.#dueCommand?.line) || '';
  }

  /**
   * What the main button does in a step of the task. Null means that it leads to the next step.
   *
   * @param {Step} step
   * @returns {Action | null}
   */
  chooseAction(step) {
    const stage = this.#stage;
    if (step.part === undefined && !step.point) return null;
    if (!this.verdict) return { label: t('Starting the cluster …') };
    if (stage.isRunningToStop) return { label: t('Time passes …') };
    const letTimePass = { label: t('Let time pass'), run: () => this.#letTimePass() };
    if (this.#expectsStop(step)) return letTimePass;
    const state = this.#openState;
    if (!state || !this.#isAtWork(step)) return null;
    if (!stage.mayAct) return { label: t('The cluster has stopped') };

    const roleButton = this.#role.hidden ? null : this.#role.querySelector('[data-main]');
    if (roleButton instanceof HTMLElement)
      return { label: roleButton.textContent.trim(), run: () => roleButton.click() };
    if (!this.#role.hidden && this.#role.querySelector('[data-move]')) return { label: t('Make your move') };
    const { at, restart } = state;
    if (state.state === 'missed' && at !== null)
      return { label: describeUndo(restart), run: () => this.#undo(at) };
    const command = this.#dueCommand;
    if (command) return this.#chooseCommandAction(command);
    if (stage.isOver && state.state === 'todo' && !this.verdict.next)
      return { label: t('The cluster waits for you') };
    // In a part without buttons, the learner has to act first.
    const { commands, buttons } = this.#steps.openPart?.element.dataset ?? {};
    return { ...letTimePass, isQuiet: state.state === 'todo' && commands !== undefined && buttons === '[]' };
  }

  /**
   * @param {NextCommand} command
   * @returns {Action}
   */
  #chooseCommandAction(command) {
    const { part, element } = /** @type {Step} */ (this.#steps.openPart);
    if (command.is_typed && this.#isCommandHidden)
      return { label: t('Show the command'), isQuiet: true, run: () => this.#revealedParts.add(part) };
    const label = JSON.parse(element.dataset.buttons ?? '[]')[command.position];
    const key = this.#dueKey;
    if (key === this.#givenKey || this.#isCommandDelayed) return { label };
    const run = () => {
      this.#givenKey = key;
      setTimeout(() => {
        if (this.#givenKey === key) this.#givenKey = '';
        if (!this.#stage.isRunningToStop) this.#isCommandDelayed = false;
        this.#stage.redraw();
      }, VERDICT_TIMEOUT);
      this.#isCommandDelayed = command.at > this.#stage.now && this.#stage.mayTravel;
      if (this.#isCommandDelayed) this.#stage.send({ do: 'run_until', what: 'instant', at: command.at });
      else this.#give(command);
    };
    // A fault has no output to read, but what follows a repair is told in this step.
    const isQuiet = this.#stage.root.querySelector('.offered') !== null; // the picture has the same control
    return { label, run, isQuiet, advances: !command.is_typed && !this.#approaches(command) };
  }

  /**
   * A repair shows only after some time. But the text of a part that only waits has to be read first.
   *
   * @param {NextCommand} command
   */
  #approaches(command) {
    const isWaitNext = this.#steps.openPart?.element.matches(':has(+ [data-task-part]:not([data-commands]))');
    return parseFault(command).do === 'heal' && !isWaitNext;
  }

  /** @param {NextCommand} command */
  #give(command) {
    if (command.is_typed) return this.terminal.run(command.line);
    return this.#stage.sendFault(parseFault(command), this.#approaches(command));
  }

  /** Give the command for which the clock has run a little further. */
  #giveDelayedCommand() {
    const command = this.#dueCommand;
    if (!this.#isCommandDelayed || this.#stage.isRunningToStop) return;
    if (command && command.at > this.#stage.now) return;
    this.#isCommandDelayed = false;
    if (command?.position === 0) this.#give(command);
  }

  #letTimePass() {
    this.terminal.leaveOutputBehind();
    this.#stage.act('next');
  }

  /** @param {number} at Everything from this instant on is undone. */
  #undo(at) {
    this.#givenKey = '';
    this.#stage.send({ do: 'undo', at });
  }

  /** @param {Step} step */
  draw(step) {
    const isAtWork = this.#isAtWork(step);
    const partData = (isAtWork ? this.#steps.openPart : step)?.element.dataset ?? {};
    const showsCommand = isAtWork && !this.#isCommandHidden && this.#dueKey !== this.#givenKey;
    const command = showsCommand && !this.#stage.isRunningToStop ? this.#dueCommand : null;
    this.terminal.draw(step, {
      dueLine: command?.is_typed ? command.line : '',
      mark: step.element.dataset.mark || partData.mark || '',
      isNeeded: isAtWork && step.part !== undefined && 'terminal' in partData,
    });
    this.#role.hidden = !('round' in partData);
    this.#role.classList.toggle('is-done', this.isDone(step));
    // The verdict on a move can push the next moves out of view.
    const turn = `${step.id} ${this.#role.offsetHeight}`;
    if (turn !== this.#shownTurn) this.#role.scrollIntoView({ block: 'nearest' });
    this.#shownTurn = turn;
    const status = this.#drawStatus(step, isAtWork);
    this.#status.hidden = !status.length;
    render(this.#status, status);
    // Where the main button leads the way, nobody needs a hint.
    const isUnguided = 'commands' in partData && (partData.buttons === '[]' || this.#isCommandHidden);
    const needsHints =
      (isAtWork && (isUnguided || status.length > 0)) || step.element.matches('#exercise[data-open]');
    requireElement('#lesson-text').classList.toggle('has-hints', needsHints);
  }

  /**
   * Say nothing until the part is done, or there is something to correct.
   *
   * @param {Step} step
   * @param {boolean} isAtWork
   */
  #drawStatus(step, isAtWork) {
    const stage = this.#stage;
    if (!this.verdict || stage.isPast || stage.isRunningToStop) return [];
    if (!this.#role.hidden && !(isAtWork && this.#openState?.state === 'todo' && this.#openState.at !== null))
      return []; // the role has its own verdicts
    if (step.part !== undefined && this.isDone(step)) {
      const { message } = this.verdict.parts[step.part];
      return message
        ? [tag('p', { class: 'is-done', lang: 'en' }, inlineIcon(CircleCheck), withCode(message))]
        : [];
    }
    const state = this.#openState;
    if (!state) return step.at === Infinity ? this.#drawDetour() : [];
    if (state.at !== null && (isAtWork || step.point)) {
      const isMainAction = isAtWork && state.state === 'missed';
      return this.#drawCorrection(state.message, isMainAction ? null : state.at, state.restart);
    }
    const hasTried = this.terminal.hasOutput(step) || this.#answeredParts.has(step.part) || stage.isOver;
    const isStuck = isAtWork && state.state === 'todo' && hasTried && !this.verdict.next;
    return isStuck && state.message ? [tag('p', { lang: 'en' }, withCode(state.message))] : [];
  }

  /** After the task, name the first command that it has not asked for. */
  #drawDetour() {
    const doneAt = this.verdict?.parts.at(-1)?.at ?? Infinity;
    const detour = this.points.find(({ event, at }) => event === 'command' && at > doneAt);
    if (!detour) return [];
    const note = t('The picture now differs from the text.');
    return this.#drawCorrection(`${detour.message} ${note}`, detour.at, false);
  }

  /**
   * @param {string} message
   * @param {number | null} undoAt
   * @param {boolean} isRestart
   */
  #drawCorrection(message, undoAt, isRestart) {
    return [
      tag('p', { class: 'misread', lang: 'en' }, withCode(message)),
      undoAt !== null &&
        tag('button', { type: 'button', class: 'button', 'data-undo': undoAt }, describeUndo(isRestart)),
    ];
  }
}

/** @param {boolean} isRestart */
const describeUndo = (isRestart) =>
  isRestart ? t('Go back to the start of this step') : t('Go back to before it');
