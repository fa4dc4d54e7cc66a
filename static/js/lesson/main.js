/**
 * The steps of a lesson: prediction, parts of the task, what has happened, hints, and refreshing after each
 * step. The server renders the steps; their forms also work without this file. While the learner works in
 * the cluster, the story shows the open step. Otherwise nothing scrolls or folds by itself.
 */
import { closestToTarget } from '../sandbox/dom.js';
import { stage } from '../sandbox/main.js';
import { timelinePrediction, paintScale, pick, picksOf } from './prediction.js';
import { watchHintTarget } from './hint_target.js';
import { listenForCommands, markCommands } from './commands.js';
import { restoreCards } from './cards.js';
import { setUpPhoneView } from './phone_view.js';
import { restoreAnswers, unsentAnswers } from './unsent_answers.js';
import { listHappened } from './happened.js';
import { isPointing, paintOpenQuestion, setUpPoints } from './point.js';
import { paintResult } from './result.js';
import { paintChallenge } from './challenge.js';
import { setUpSliders } from './slider.js';
import { describeProgress, paintParts } from './parts.js';
import { keepAnswer, offerChange } from './change_of_mind.js';
import { t } from '../sandbox/i18n.js';

/** @import { Verdict } from '../sandbox/connection/protocol.js' */
/** @import { TurningPoint } from '../sandbox/state/turning_points.js' */
/** @import { SavedPrediction } from './prediction.js' */

const REFRESH_AFTER = 400; // milliseconds; the server saves the cluster's report first
const SPACE = 32; // px above what is scrolled to
const BARS = 140; // px at the lower edge that buttons cover
const RETRY_AFTER = 3000; // milliseconds until the next attempt when the server cannot be reached
const LATE_MAX = 10; // refreshes while a busy server has not saved yet that the task is done

/** How far the task is. It is painted again after each refresh of the strip. */
let verdict = /** @type {Verdict | null} */ (null);
let isRefreshScheduled = false;
let lateRefreshes = 0; // such refreshes since the last report
/**
 * State of the steps before they were replaced: the first visible one, what was open, the focus, and the form
 * that was sent.
 */
let before = { visible: { id: '', from: 0 }, open: /** @type {string[]} */ ([]), held: false, sent: '' };
let now = 0; // cluster time in microseconds
let wasOver = false; // no turning point followed, as of the last frame
let shownPrediction = '';
let points = /** @type {TurningPoint[]} */ ([]);
/** Answers that were selected but not sent when the strip was refreshed. */
let unsentChoices = /** @type {[string, string][]} */ ([]);
let isTerminalOpened = false;
let hintTimer = 0;
let openPart = -1; // the index of the part that was open at the last painting
let isResultShown = false;
let isPressing = false; // a mouse button or a finger is down on the strip
let isReading = false; // the learner's last input was in the story
let hasContinued = false; // it was on Continue or Next event
/** Read aloud by screen readers. It is not in the strip, which may be replaced at any time. */
const liveRegion = document.createElement('p');
const isSmall = matchMedia('(max-width: 1023px)');
let phoneView = /** @type {ReturnType<typeof setUpPhoneView>} */ (undefined);

const strip = () => document.getElementById('strip');
const predictionStep = () => document.getElementById('step-1');
const story = () => document.getElementById('story');
const step = () => Number(strip()?.dataset.step);

stage?.on('verdict', (newVerdict) => {
  const earlier = verdict;
  lateRefreshes = 0;
  verdict = newVerdict;
  announceProgress(earlier, verdict);
  paintTask();
  paintChange();
  paintPrediction();
  const { passed = '', scored = '0', predicted = '' } = strip()?.dataset ?? {};
  const isScored = predicted && Object.keys(verdict.measured ?? {}).length > Number(scored);
  const isAsked = verdict.explained && !strip()?.querySelector('.chain-form');
  if ((verdict.passed && !passed) || isScored || isAsked) refresh();
});
stage?.on('projection', ({ at, over = false }) => {
  now = at;
  wasOver = over;
  paint();
});
stage?.on('turningPoints', (newPoints) => {
  points = newPoints;
  paintRun();
});
stage?.on('frame', (frame) => {
  now = frame.at;
  paintHappened();
  paintChange();
  if (frame.over && !wasOver) showNextStep();
  wasOver = frame.over ?? wasOver;
  const act = frame.rows.find(([table, , fields]) => table === 'events' && fields?.kind === 'act');
  if (act && step() <= 2) refresh();
});
// A click or a tap on the thumb chooses its number, too. A tap there fires no click.
for (const name of ['input', 'click', 'pointerup'])
  document.addEventListener(name, ({ target }) => {
    if (!(target instanceof HTMLInputElement && target.closest('[data-scale]'))) return;
    delete target.dataset.unset;
    paintScale(target);
  });
document.addEventListener('change', (event) => {
  if (closestToTarget(event, '#step-1 [data-picks]')) stage?.showPicks(picksOf(predictionStep()));
});
stage?.on('move', () => isSmall.matches && phoneView?.showCluster());
stage?.on('select', ({ reference, cancel }) => {
  if (!pick(predictionStep(), reference)) return;
  cancel(); // it was a pick, not a question
  stage?.showPicks(picksOf(predictionStep()));
});
for (const name of ['pointerdown', 'keydown', 'wheel'])
  document.addEventListener(
    name,
    (event) => {
      isReading = Boolean(closestToTarget(event, '#story'));
      hasContinued = Boolean(closestToTarget(event, '[data-act="next"]'));
    },
    { capture: true, passive: true },
  );
for (const name of ['pointerdown', 'pointerup', 'pointercancel', 'contextmenu'])
  document.addEventListener(name, ({ type, target }) => {
    // No pointerup follows when a <select> opens its menu.
    isPressing = type === 'pointerdown' && /** @type {Element} */ (target).matches('#strip :not(select)');
  });
listenForCommands(
  (command) => {
    if (isSmall.matches) phoneView?.showCluster();
    stage?.typeCommand(command);
  },
  (text) => (liveRegion.textContent = text),
);
document.addEventListener('click', (event) => {
  const link = closestToTarget(event, '.story a[href^="#"]:not([data-shape])');
  const step = link && document.getElementById(link.getAttribute('href')?.slice(1) ?? '');
  if (step) {
    event.preventDefault();
    goTo(step);
  }
  const at = closestToTarget(event, '[data-go]')?.getAttribute('data-go');
  if (at) stage?.send({ do: 'go', at: Number(at) });
  const scene = closestToTarget(event, '[data-show-cause]')?.dataset.showCause;
  if (scene) stage?.act(`cause:${scene}`);
  const file = closestToTarget(event, '[data-edit]')?.closest('.file')?.querySelector('pre');
  if (file) stage?.openEditor(file.textContent);
  const keptForm = closestToTarget(event, '[data-keep]')?.closest('[data-change]');
  if (keptForm instanceof HTMLElement) keepAnswer(keptForm);
  const cause = closestToTarget(event, '[data-cause]')?.getAttribute('data-cause');
  if (cause) stage?.send({ do: 'say', line: cause });
  const undone = closestToTarget(event, '[data-undo]')?.getAttribute('data-undo');
  if (undone) stage?.send({ do: 'undo', at: Number(undone) });
});
document.body.addEventListener('htmx:beforeSwap', ({ detail }) => {
  const { elt, verb } = detail.requestConfig;
  if (detail.target !== strip()) return;
  const others = pendingRequests().filter((element) => element !== elt);
  if (others.length) refresh(); // it is unknown which of the two responses is newer
  if (others.some((element) => element !== document.body)) {
    detail.shouldSwap = false; // a form with a pending response must stay: htmx finds the target from it
    return;
  }
  if (verb === 'get' && isPressing) {
    detail.shouldSwap = false; // or the click or the drag would be lost
    return refresh();
  }
  if (verb !== 'get' && elt.matches('[data-change]')) keepAnswer(elt);
  unsentChoices = verb === 'get' || elt.matches('[data-finish]') ? unsentAnswers(strip()) : [];
  before = {
    visible: firstVisible(),
    open: [...(strip()?.querySelectorAll('details[id][open]') ?? [])].map((element) => element.id),
    held: strip()?.contains(document.activeElement) ?? false,
    sent:
      verb === 'get' || elt.matches('[data-change], [data-finish]') ? '' : (elt.getAttribute('action') ?? ''),
  };
});
document.body.addEventListener('htmx:afterSettle', ({ target }) => {
  if (target !== strip()) return;
  restoreCards();
  restoreAnswers(strip(), unsentChoices);
  unsentChoices = [];
  for (const id of before.open) document.getElementById(id)?.setAttribute('open', '');
  paint();
  keepInPlace();
  if (before.sent) showAnswer();
  else if (step() === 4 && isClockWaiting()) showNextStep();
  if (verdict?.passed && !strip()?.dataset.passed && (lateRefreshes += 1) <= LATE_MAX) refresh();
  // If the old steps had the focus and the learner has not moved on, the current one gets it.
  if (before.held && document.activeElement === document.body)
    focusOn(answerShown() ?? strip()?.querySelector('.step.is-current') ?? strip());
});
document.body.addEventListener('htmx:oobAfterSwap', ({ target }) => {
  // A fault for the whole class, or undoing it, changes the step. A hold changes what the steps offer.
  if (['class-bar-fault', 'class-bar-pace'].includes(/** @type {Element} */ (target).id)) refresh();
});
document.body.addEventListener('htmx:responseError', (event) => {
  if (isForm(event))
    showError(t('The server could not save this. Your answer is still here; send it again.'));
});
document.body.addEventListener('htmx:sendError', (event) => {
  if (isForm(event))
    showError(t('The server could not be reached. Your answer is still here; send it again.'));
});
addEventListener('resize', paintRun);
if (stage) {
  const { root } = stage;
  watchHintTarget(
    stage,
    () => strip()?.dataset.look ?? '',
    (of) => {
      stage?.send({ do: 'looked', of });
      delete strip()?.dataset.look; // report it once
      refresh();
    },
  );
  const main = document.querySelector('main');
  root.dataset.invitation = main?.dataset.invitation ?? '';
  root.dataset.invitationMessage = main?.dataset.invitationMessage ?? '';
  phoneView = setUpPhoneView(stage, goToTask, goToResult);
  setUpPoints(stage, {
    showCluster: () => isSmall.matches && phoneView?.showCluster(),
    showStory: () => phoneView?.showStory(),
  });
}
liveRegion.className = 'visually-hidden';
liveRegion.setAttribute('role', 'status');
story()?.append(liveRegion);

/** Fetch the strip from the server after a short delay, once no other request for it is pending. */
function refresh() {
  const address = strip()?.dataset.refresh;
  if (!address || isRefreshScheduled) return;
  isRefreshScheduled = true;
  setTimeout(() => {
    isRefreshScheduled = false;
    if (pendingRequests().length) return refresh();
    htmx
      .ajax('GET', address, { target: '#strip', swap: 'outerHTML' })
      .catch(() => setTimeout(refresh, RETRY_AFTER));
  }, REFRESH_AFTER);
}

/**
 * Whether an htmx request sends an answer of the learner.
 *
 * @param {HtmxRequestEvent} event
 */
const isForm = (event) => event.detail.requestConfig.verb !== 'get';

/** Elements with a pending request for the strip: its forms, and <body> for a refresh. */
const pendingRequests = () => [...document.querySelectorAll('body.htmx-request, #strip .htmx-request')];

/** The first step on the screen, and its distance from the top of the story. */
function firstVisible() {
  const top = story()?.getBoundingClientRect().top ?? 0;
  const first = [...(strip()?.querySelectorAll('.step') ?? [])].find(
    (step) => step.getBoundingClientRect().bottom > top + 1,
  );
  return { id: first?.id ?? '', from: first ? first.getBoundingClientRect().top - top : 0 };
}

/** What the learner reads stays where it is, although the steps above it may have another height now. */
function keepInPlace() {
  const scroller = story(),
    first = document.getElementById(before.visible.id);
  if (scroller && first)
    scroller.scrollBy(
      0,
      first.getBoundingClientRect().top - scroller.getBoundingClientRect().top - before.visible.from,
    );
}

/**
 * Focus the heading of a step, or a text.
 *
 * @param {Element | null} step
 */
function focusOn(step) {
  const heading = /** @type {HTMLElement | null} */ (step?.querySelector('h2, summary') ?? step);
  if (heading?.matches('h2, p, li')) heading.tabIndex = -1;
  heading?.focus({ preventScroll: true });
}

/** Height at the upper edge of the story that must stay free: the prediction covers it where it is pinned. */
function spaceAbove() {
  const pinned = /** @type {HTMLElement | null} */ (strip()?.querySelector('.pinned') ?? null);
  return SPACE + (pinned && getComputedStyle(pinned).position === 'sticky' ? pinned.offsetHeight : 0);
}

/** The part of the task that is still to be done. */
const currentPart = () => strip()?.querySelector('.step.is-current [data-parts] > [aria-current]') ?? null;

/**
 * Show a step from its beginning.
 *
 * @param {Element | null} step
 */
function goTo(step, { takesFocus = true } = {}) {
  const scroller = story();
  if (!scroller || !step) return;
  scroller.scrollBy(
    0,
    step.getBoundingClientRect().top - scroller.getBoundingClientRect().top - spaceAbove(),
  );
  before.visible = firstVisible(); // or a pending swap of the strip would scroll back
  if (takesFocus) focusOn(step);
}

/**
 * Scroll as far as needed to show something.
 *
 * @param {Element | null | undefined} element
 */
function reveal(element) {
  const scroller = story();
  if (!scroller || !element) return;
  const [room, box] = [scroller.getBoundingClientRect(), element.getBoundingClientRect()];
  const above = box.top - room.top - spaceAbove(),
    under = Math.min(box.bottom - room.bottom + BARS, above);
  if (under > 0 || above < 0) scroller.scrollBy(0, under > 0 ? under : above);
}

/** Whether the clock is paused without a sentence to read. */
function isClockWaiting() {
  return Boolean(stage?.isPaused && !stage.turningPoint);
}

/**
 * Show the open part, or once the result. The focus follows if the learner has pressed Continue, and so is
 * not typing.
 */
function showNextStep() {
  if (isReading || isPointing()) return;
  const part = currentPart(),
    takesFocus = hasContinued || document.activeElement === document.body;
  if (part) {
    reveal(part);
    if (takesFocus && isClockWaiting()) focusOn(part);
  } else if (step() === 4 && !isResultShown) {
    isResultShown = true;
    if (hasContinued) phoneView?.showStory();
    goTo(resultStep(), { takesFocus });
  }
}

const resultStep = () =>
  document.getElementById('step-3') ?? strip()?.querySelector('.step.is-current') ?? null;

/** Show what is to be done now. */
function goToTask() {
  goTo(currentPart() ?? strip()?.querySelector('.step.is-current') ?? null);
}

/** Show the result of the experiment, or the part that is missing for it. */
function goToResult() {
  goTo(currentPart() ?? resultStep());
}

/** What the page says to the answer that was just sent; null if the next step says it. */
function answerShown() {
  const answers = [
    ...(strip()?.querySelectorAll(
      `form[action="${before.sent}"] :is(.holds, .misread, .error, [data-answer])`,
    ) ?? []),
  ];
  return answers.findLast((answer) => answer.checkVisibility()) ?? null;
}

/** After the learner answers, show the result. A task gets the full height, as the terminal may open. */
function showAnswer() {
  const [answer, current] = [answerShown(), strip()?.querySelector('.step.is-current') ?? null];
  if (!answer && currentPart()) goTo(current, { takesFocus: false });
  else reveal(answer ?? current);
}

function paint() {
  markCommands(story() ?? document.body);
  for (const scale of document.querySelectorAll('[data-scale] input'))
    paintScale(/** @type {HTMLInputElement} */ (scale));
  if (stage) stage.root.dataset.step = strip()?.dataset.step ?? '';
  paintTask();
  paintHappened();
  paintRun();
  paintChange();
  setUpSliders();
  openTerminal();
  shownPrediction = '';
  paintPrediction();
  const saved = savedPrediction();
  const right = verdict?.measured?.shape ? [String(verdict.measured.shape.value)] : [];
  if (!isPointing())
    stage?.showPicks(saved?.shape ? { among: [], picked: saved.shape, right } : picksOf(predictionStep()));
  clearTimeout(hintTimer);
  const wait = Number(strip()?.dataset.hintWait ?? 0);
  if (wait) hintTimer = window.setTimeout(refresh, wait * 1000);
  paintChallenge();
  if (stage) paintOpenQuestion(stage);
}

const savedPrediction = () =>
  /** @type {SavedPrediction | null} */ (JSON.parse(strip()?.dataset.prediction ?? 'null'));

/** The dashed line on the timeline. */
function paintPrediction() {
  const prediction = timelinePrediction(savedPrediction(), verdict?.begun ?? null);
  const serialized = JSON.stringify(prediction);
  if (serialized === shownPrediction) return;
  shownPrediction = serialized;
  stage?.showPrediction(prediction);
}

function paintRun() {
  if (stage)
    paintResult(stage, strip()?.querySelector('[data-result]') ?? null, { isInStory: isSmall.matches });
}

/** Open the terminal once, when the learner gets to the step that needs it, or comes back to it. */
function openTerminal() {
  const from = Number(strip()?.dataset.terminal);
  if (isTerminalOpened || !from || step() < from || strip()?.dataset.passed) return;
  isTerminalOpened = true;
  if (isSmall.matches) return;
  stage?.act('terminal:unfocused'); // the learner may be using the stage
}

/** The list of turning points in the step "Act". */
function paintHappened() {
  const list = strip()?.querySelector('[data-happened]'),
    box = /** @type {HTMLElement | null} */ (strip()?.querySelector('[data-happened-box]') ?? null);
  if (!list || !box) return;
  box.hidden = !listHappened(list, points, now, stage?.clockStart ?? 0);
}

function paintTask() {
  const list = /** @type {HTMLElement | null} */ (strip()?.querySelector('[data-parts]') ?? null);
  if (list && verdict)
    paintParts(list, verdict, { isPassed: Boolean(strip()?.dataset.passed), hasActed: step() > 2 });
  phoneView?.followTask();
  const [part, earlier] = [currentPart(), openPart];
  if (!list || !part) return;
  openPart = [...list.children].indexOf(part);
  if (openPart !== earlier) showNextStep();
}

/**
 * Announce a part that is done. If one has become impossible, the clock stops too, because what follows does
 * not help.
 *
 * @param {Verdict | null} earlier
 * @param {Verdict} verdict
 */
function announceProgress(earlier, verdict) {
  const list = /** @type {HTMLElement | null} */ (strip()?.querySelector('[data-parts]') ?? null),
    news = list ? describeProgress(list, earlier, verdict) : '';
  if (news) liveRegion.textContent = news;
  if (news && !stage?.isHeld && verdict.parts.at(-1)?.state === 'missed') stage?.send({ do: 'pause' });
}

function paintChange() {
  offerChange(
    /** @type {HTMLFormElement[]} */ ([...(strip()?.querySelectorAll('[data-change]') ?? [])]),
    verdict,
    points,
    now,
  );
}

/** @param {{kind: string, text: string}} line */
function paragraph({ kind, text }) {
  const element = document.createElement('p');
  element.className = kind;
  element.textContent = text;
  return element;
}

/** @param {string} text */
function showError(text) {
  const form = document.querySelector('#strip form:has(:focus)') ?? document.querySelector('#strip form');
  form?.querySelector('.error.of-line')?.remove();
  const line = paragraph({ kind: 'error of-line', text });
  line.setAttribute('role', 'alert');
  form?.append(line);
}

restoreCards();
paint();
// After a reload, the learner goes on where they were.
if (step() > Number(strip()?.dataset.firstStep ?? 1) && !location.hash) {
  isResultShown = step() >= 4;
  goTo(strip()?.querySelector('.step.is-current') ?? null, { takesFocus: false });
}
