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
const SCROLL_MARGIN = 32; // px above what is scrolled to
const BOTTOM_BARS_HEIGHT = 140; // px at the lower edge that buttons cover
const RETRY_AFTER = 3000; // milliseconds until the next attempt when the server cannot be reached
const LATE_REFRESHES_MAX = 10; // refreshes while a busy server has not saved yet that the task is done

/** How far the task is. It is painted again after each refresh of the strip. */
let verdict = /** @type {Verdict | null} */ (null);
let isRefreshScheduled = false;
let lateRefreshes = 0; // such refreshes since the last report
/**
 * State of the steps before they were replaced: the first visible one, what was open, the focus, and the form
 * that was sent.
 */
let stateBeforeSwap = {
  visible: { id: '', from: 0 },
  open: /** @type {string[]} */ ([]),
  held: false,
  sent: '',
};
let now = 0; // cluster time in microseconds
let wasOver = false; // no turning point followed, as of the last frame
let shownPrediction = '';
let points = /** @type {TurningPoint[]} */ ([]);
/** Answers that were selected but not sent when the strip was refreshed. */
let unsentChoices = /** @type {[string, string][]} */ ([]);
let isTerminalOpened = false;
let hintTimer = 0;
let openPartIndex = -1; // the index of the part that was open at the last painting
let isResultShown = false;
let isPressing = false; // a mouse button or a finger is down on the strip
let isReading = false; // the learner's last input was in the story
let hasContinued = false; // it was on Continue or Next event
/** Read aloud by screen readers. It is not in the strip, which may be replaced at any time. */
const liveRegion = document.createElement('p');
const smallScreen = matchMedia('(max-width: 1023px)');
let phoneView = /** @type {ReturnType<typeof setUpPhoneView>} */ (undefined);

const getStrip = () => document.getElementById('strip');
const getPredictionStep = () => document.getElementById('step-1');
const getLessonText = () => document.getElementById('story');
const getStepNumber = () => Number(getStrip()?.dataset.step);

stage?.on('verdict', (newVerdict) => {
  const earlier = verdict;
  lateRefreshes = 0;
  verdict = newVerdict;
  announceProgress(earlier, verdict);
  paintTask();
  paintChangeOffer();
  paintPrediction();
  const { passed = '', scored = '0', predicted = '' } = getStrip()?.dataset ?? {};
  const isScored = predicted && Object.keys(verdict.measured ?? {}).length > Number(scored);
  const isAsked = verdict.explained && !getStrip()?.querySelector('.chain-form');
  if ((verdict.passed && !passed) || isScored || isAsked) refresh();
});
stage?.on('projection', ({ at, over = false }) => {
  now = at;
  wasOver = over;
  paint();
});
stage?.on('turningPoints', (newPoints) => {
  points = newPoints;
  paintResultLine();
});
stage?.on('frame', (frame) => {
  now = frame.at;
  paintHappened();
  paintChangeOffer();
  if (frame.over && !wasOver) showNextStep();
  wasOver = frame.over ?? wasOver;
  const act = frame.rows.find(([table, , fields]) => table === 'events' && fields?.kind === 'act');
  if (act && getStepNumber() <= 2) refresh();
});
// A click or a tap on the thumb chooses its number, too. A tap there fires no click.
for (const name of ['input', 'click', 'pointerup'])
  document.addEventListener(name, ({ target }) => {
    if (!(target instanceof HTMLInputElement && target.closest('[data-scale]'))) return;
    delete target.dataset.unset;
    paintScale(target);
  });
document.addEventListener('change', (event) => {
  if (closestToTarget(event, '#step-1 [data-picks]')) stage?.showPicks(picksOf(getPredictionStep()));
});
stage?.on('move', () => smallScreen.matches && phoneView?.showCluster());
stage?.on('select', ({ reference, cancel }) => {
  if (!pick(getPredictionStep(), reference)) return;
  cancel(); // it was a pick, not a question
  stage?.showPicks(picksOf(getPredictionStep()));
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
    if (smallScreen.matches) phoneView?.showCluster();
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
  const unchangedForm = closestToTarget(event, '[data-keep]')?.closest('[data-change]');
  if (unchangedForm instanceof HTMLElement) keepAnswer(unchangedForm);
  const cause = closestToTarget(event, '[data-cause]')?.getAttribute('data-cause');
  if (cause) stage?.send({ do: 'say', line: cause });
  const undoAt = closestToTarget(event, '[data-undo]')?.getAttribute('data-undo');
  if (undoAt) stage?.send({ do: 'undo', at: Number(undoAt) });
});
document.body.addEventListener('htmx:beforeSwap', ({ detail }) => {
  const { elt, verb } = detail.requestConfig;
  if (detail.target !== getStrip()) return;
  const others = listPendingRequests().filter((element) => element !== elt);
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
  unsentChoices = verb === 'get' || elt.matches('[data-finish]') ? unsentAnswers(getStrip()) : [];
  stateBeforeSwap = {
    visible: findFirstVisibleStep(),
    open: [...(getStrip()?.querySelectorAll('details[id][open]') ?? [])].map((element) => element.id),
    held: getStrip()?.contains(document.activeElement) ?? false,
    sent:
      verb === 'get' || elt.matches('[data-change], [data-finish]') ? '' : (elt.getAttribute('action') ?? ''),
  };
});
document.body.addEventListener('htmx:afterSettle', ({ target }) => {
  if (target !== getStrip()) return;
  restoreCards();
  restoreAnswers(getStrip(), unsentChoices);
  unsentChoices = [];
  for (const id of stateBeforeSwap.open) document.getElementById(id)?.setAttribute('open', '');
  paint();
  restoreScrollPosition();
  if (stateBeforeSwap.sent) showAnswer();
  else if (getStepNumber() === 4 && isClockWaiting()) showNextStep();
  if (verdict?.passed && !getStrip()?.dataset.passed && (lateRefreshes += 1) <= LATE_REFRESHES_MAX) refresh();
  // If the old steps had the focus and the learner has not moved on, the current one gets it.
  if (stateBeforeSwap.held && document.activeElement === document.body)
    focusOn(findShownAnswer() ?? getStrip()?.querySelector('.step.is-current') ?? getStrip());
});
document.body.addEventListener('htmx:oobAfterSwap', ({ target }) => {
  // A fault for the whole class, or undoing it, changes the step. A hold changes what the steps offer.
  if (['class-bar-fault', 'class-bar-pace'].includes(/** @type {Element} */ (target).id)) refresh();
});
document.body.addEventListener('htmx:responseError', (event) => {
  if (isFormSubmission(event))
    showError(t('The server could not save this. Your answer is still here; send it again.'));
});
document.body.addEventListener('htmx:sendError', (event) => {
  if (isFormSubmission(event))
    showError(t('The server could not be reached. Your answer is still here; send it again.'));
});
addEventListener('resize', paintResultLine);
if (stage) {
  const { root } = stage;
  watchHintTarget(
    stage,
    () => getStrip()?.dataset.look ?? '',
    (reference) => {
      stage?.send({ do: 'looked', of: reference });
      delete getStrip()?.dataset.look; // report it once
      refresh();
    },
  );
  const main = document.querySelector('main');
  root.dataset.invitation = main?.dataset.invitation ?? '';
  root.dataset.invitationMessage = main?.dataset.invitationMessage ?? '';
  phoneView = setUpPhoneView(stage, goToTask, goToResult);
  setUpPoints(stage, {
    showCluster: () => smallScreen.matches && phoneView?.showCluster(),
    showStory: () => phoneView?.showStory(),
  });
}
liveRegion.className = 'visually-hidden';
liveRegion.setAttribute('role', 'status');
getLessonText()?.append(liveRegion);

/** Fetch the strip from the server after a short delay, once no other request for it is pending. */
function refresh() {
  const address = getStrip()?.dataset.refresh;
  if (!address || isRefreshScheduled) return;
  isRefreshScheduled = true;
  setTimeout(() => {
    isRefreshScheduled = false;
    if (listPendingRequests().length) return refresh();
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
const isFormSubmission = (event) => event.detail.requestConfig.verb !== 'get';

/** Elements with a pending request for the strip: its forms, and <body> for a refresh. */
const listPendingRequests = () => [...document.querySelectorAll('body.htmx-request, #strip .htmx-request')];

/** The first step on the screen, and its distance from the top of the story. */
function findFirstVisibleStep() {
  const top = getLessonText()?.getBoundingClientRect().top ?? 0;
  const first = [...(getStrip()?.querySelectorAll('.step') ?? [])].find(
    (step) => step.getBoundingClientRect().bottom > top + 1,
  );
  return { id: first?.id ?? '', from: first ? first.getBoundingClientRect().top - top : 0 };
}

/** What the learner reads stays where it is, although the steps above it may have another height now. */
function restoreScrollPosition() {
  const scroller = getLessonText(),
    first = document.getElementById(stateBeforeSwap.visible.id);
  if (scroller && first)
    scroller.scrollBy(
      0,
      first.getBoundingClientRect().top - scroller.getBoundingClientRect().top - stateBeforeSwap.visible.from,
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
function measureTopMargin() {
  const pinned = /** @type {HTMLElement | null} */ (getStrip()?.querySelector('.pinned') ?? null);
  return SCROLL_MARGIN + (pinned && getComputedStyle(pinned).position === 'sticky' ? pinned.offsetHeight : 0);
}

/** The part of the task that is still to be done. */
const findCurrentPart = () =>
  getStrip()?.querySelector('.step.is-current [data-parts] > [aria-current]') ?? null;

/**
 * Show a step from its beginning.
 *
 * @param {Element | null} step
 */
function goTo(step, { takesFocus = true } = {}) {
  const scroller = getLessonText();
  if (!scroller || !step) return;
  scroller.scrollBy(
    0,
    step.getBoundingClientRect().top - scroller.getBoundingClientRect().top - measureTopMargin(),
  );
  stateBeforeSwap.visible = findFirstVisibleStep(); // or a pending swap of the strip would scroll back
  if (takesFocus) focusOn(step);
}

/**
 * Scroll as far as needed to show something.
 *
 * @param {Element | null | undefined} element
 */
function reveal(element) {
  const scroller = getLessonText();
  if (!scroller || !element) return;
  const [viewport, box] = [scroller.getBoundingClientRect(), element.getBoundingClientRect()];
  const gapAbove = box.top - viewport.top - measureTopMargin(),
    overflowBelow = Math.min(box.bottom - viewport.bottom + BOTTOM_BARS_HEIGHT, gapAbove);
  if (overflowBelow > 0 || gapAbove < 0) scroller.scrollBy(0, overflowBelow > 0 ? overflowBelow : gapAbove);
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
  const part = findCurrentPart(),
    takesFocus = hasContinued || document.activeElement === document.body;
  if (part) {
    reveal(part);
    if (takesFocus && isClockWaiting()) focusOn(part);
  } else if (getStepNumber() === 4 && !isResultShown) {
    isResultShown = true;
    if (hasContinued) phoneView?.showStory();
    goTo(findResultStep(), { takesFocus });
  }
}

const findResultStep = () =>
  document.getElementById('step-3') ?? getStrip()?.querySelector('.step.is-current') ?? null;

/** Show what is to be done now. */
function goToTask() {
  goTo(findCurrentPart() ?? getStrip()?.querySelector('.step.is-current') ?? null);
}

/** Show the result of the experiment, or the part that is missing for it. */
function goToResult() {
  goTo(findCurrentPart() ?? findResultStep());
}

/** What the page says to the answer that was just sent; null if the next step says it. */
function findShownAnswer() {
  const answers = [
    ...(getStrip()?.querySelectorAll(
      `form[action="${stateBeforeSwap.sent}"] :is(.holds, .misread, .error, [data-answer])`,
    ) ?? []),
  ];
  return answers.findLast((answer) => answer.checkVisibility()) ?? null;
}

/** After the learner answers, show the result. A task gets the full height, as the terminal may open. */
function showAnswer() {
  const [answer, current] = [findShownAnswer(), getStrip()?.querySelector('.step.is-current') ?? null];
  if (!answer && findCurrentPart()) goTo(current, { takesFocus: false });
  else reveal(answer ?? current);
}

function paint() {
  markCommands(getLessonText() ?? document.body);
  for (const scale of document.querySelectorAll('[data-scale] input'))
    paintScale(/** @type {HTMLInputElement} */ (scale));
  if (stage) stage.root.dataset.step = getStrip()?.dataset.step ?? '';
  paintTask();
  paintHappened();
  paintResultLine();
  paintChangeOffer();
  setUpSliders();
  openTerminal();
  shownPrediction = '';
  paintPrediction();
  const saved = readSavedPrediction();
  const correctPicks = verdict?.measured?.shape ? [String(verdict.measured.shape.value)] : [];
  if (!isPointing())
    stage?.showPicks(
      saved?.shape ? { among: [], picked: saved.shape, right: correctPicks } : picksOf(getPredictionStep()),
    );
  clearTimeout(hintTimer);
  const wait = Number(getStrip()?.dataset.hintWait ?? 0);
  if (wait) hintTimer = window.setTimeout(refresh, wait * 1000);
  paintChallenge();
  if (stage) paintOpenQuestion(stage);
}

const readSavedPrediction = () =>
  /** @type {SavedPrediction | null} */ (JSON.parse(getStrip()?.dataset.prediction ?? 'null'));

/** The dashed line on the timeline. */
function paintPrediction() {
  const prediction = timelinePrediction(readSavedPrediction(), verdict?.begun ?? null);
  const serialized = JSON.stringify(prediction);
  if (serialized === shownPrediction) return;
  shownPrediction = serialized;
  stage?.showPrediction(prediction);
}

function paintResultLine() {
  if (stage)
    paintResult(stage, getStrip()?.querySelector('[data-result]') ?? null, {
      isInStory: smallScreen.matches,
    });
}

/** Open the terminal once, when the learner gets to the step that needs it, or comes back to it. */
function openTerminal() {
  const from = Number(getStrip()?.dataset.terminal);
  if (isTerminalOpened || !from || getStepNumber() < from || getStrip()?.dataset.passed) return;
  isTerminalOpened = true;
  if (smallScreen.matches) return;
  stage?.act('terminal:unfocused'); // the learner may be using the stage
}

/** The list of turning points in the step "Act". */
function paintHappened() {
  const list = getStrip()?.querySelector('[data-happened]'),
    box = /** @type {HTMLElement | null} */ (getStrip()?.querySelector('[data-happened-box]') ?? null);
  if (!list || !box) return;
  box.hidden = !listHappened(list, points, now, stage?.clockStart ?? 0);
}

function paintTask() {
  const list = /** @type {HTMLElement | null} */ (getStrip()?.querySelector('[data-parts]') ?? null);
  if (list && verdict)
    paintParts(list, verdict, {
      isPassed: Boolean(getStrip()?.dataset.passed),
      hasActed: getStepNumber() > 2,
    });
  phoneView?.followTask();
  const [part, previousIndex] = [findCurrentPart(), openPartIndex];
  if (!list || !part) return;
  openPartIndex = [...list.children].indexOf(part);
  if (openPartIndex !== previousIndex) showNextStep();
}

/**
 * Announce a part that is done. If one has become impossible, the clock stops too, because what follows does
 * not help.
 *
 * @param {Verdict | null} previousVerdict
 * @param {Verdict} verdict
 */
function announceProgress(previousVerdict, verdict) {
  const list = /** @type {HTMLElement | null} */ (getStrip()?.querySelector('[data-parts]') ?? null),
    announcement = list ? describeProgress(list, previousVerdict, verdict) : '';
  if (announcement) liveRegion.textContent = announcement;
  if (announcement && !stage?.isHeld && verdict.parts.at(-1)?.state === 'missed')
    stage?.send({ do: 'pause' });
}

function paintChangeOffer() {
  offerChange(
    /** @type {HTMLFormElement[]} */ ([...(getStrip()?.querySelectorAll('[data-change]') ?? [])]),
    verdict,
    points,
    now,
  );
}

/** @param {{kind: string, text: string}} line */
function createParagraph({ kind, text }) {
  const element = document.createElement('p');
  element.className = kind;
  element.textContent = text;
  return element;
}

/** @param {string} text */
function showError(text) {
  const form = document.querySelector('#strip form:has(:focus)') ?? document.querySelector('#strip form');
  form?.querySelector('.error.of-line')?.remove();
  const line = createParagraph({ kind: 'error of-line', text });
  line.setAttribute('role', 'alert');
  form?.append(line);
}

restoreCards();
paint();
// After a reload, the learner goes on where they were.
if (getStepNumber() > Number(getStrip()?.dataset.firstStep ?? 1) && !location.hash) {
  isResultShown = getStepNumber() >= 4;
  goTo(getStrip()?.querySelector('.step.is-current') ?? null, { takesFocus: false });
}
