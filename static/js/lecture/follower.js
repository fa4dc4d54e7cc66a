/** A page that follows a lecture: a learner's, or the projector. Picture and answer form follow the slide. */
import { deriveCast, readClues } from '../lesson/cast.js';
import { chooseSceneForPicks, listenForPicks, readPicks } from '../lesson/picks.js';
import { listenForScales, paintScale } from '../lesson/prediction.js';
import { FRAME_DURATION } from '../lesson/tour.js';
import { stage } from '../sandbox/main.js';
import { Player } from '../sandbox/player.js';
import { closestToTarget, requireElement } from '../shared/dom.js';
import { prefersReducedMotion } from '../shared/motion.js';

/** @import { Stage } from '../sandbox/api.js' */

const VERDICT_INTERVAL = 25; // milliseconds for each follower; requests all at once would delay the next slide

const player = stage ? null : new Player(requireElement('#stage'));
const readSlide = () => requireElement('#slide').dataset;
const findOwnAnswer = () =>
  /** @type {HTMLElement} */ (
    document.querySelector('.own-answer:not([hidden])') ?? requireElement('#slide')
  );
let shownStep = '';
let verdictTimer = 0;

function showSlide() {
  const { step = '', question, revealed, followers } = readSlide();
  for (const answer of document.querySelectorAll('.own-answer'))
    answer.toggleAttribute('hidden', answer.getAttribute('data-answers') !== question);
  for (const scale of document.querySelectorAll('[data-scale] input'))
    paintScale(/** @type {HTMLInputElement} */ (scale));
  const answers = document.getElementById('own-answers')?.dataset;
  const delay = Math.random() * Number(followers) * VERDICT_INTERVAL;
  if (answers && Number(answers.revealed) < Number(revealed))
    verdictTimer ||= setTimeout(loadVerdicts, delay, answers.address);
  stage?.redraw();
  if (step === shownStep) return;
  shownStep = step;
  document.querySelector('.lesson-text')?.scrollTo(0, 0);
  playRecording();
}

/** @param {string} address */
async function loadVerdicts(address) {
  await htmx.ajax('GET', address, { target: '#own-answers', swap: 'outerHTML' }).catch(() => {});
  verdictTimer = 0;
}

/** Keep the scene of the slide. By itself, a stage would go to the scene of each turning point. */
function showScene() {
  if (!stage) return;
  const { kind, scene, focus = '' } = readSlide();
  const { lessonScene = 'cluster', lessonFocus = '' } = stage.root.dataset;
  const picks = readPicks(findOwnAnswer());
  /** @type {[string, string]} */
  const ofSlide = scene ? [scene, focus] : [lessonScene, lessonFocus];
  const wanted = picks ? chooseSceneForPicks(picks.among, ofSlide) : ofSlide;
  if (String(wanted) !== String(Object.values(stage.scene))) stage.showScene(...wanted);
  stage.showPicks(picks);
  stage.showStep(picks ? [] : deriveSlideCast(stage.projection, kind === 'stop' ? stage.subjects : []), '');
  stage.showCaptions(kind === 'stop');
}

/** @type {(projection: Stage['projection'], named: string[]) => string[]} */
function deriveSlideCast({ tables }, named) {
  const workloads = Object.keys(tables.workloads ?? {});
  return deriveCast({ ...readClues(requireElement('#slide')), named, workloads });
}

function playRecording() {
  const { index, picture = {}, ...marks } = JSON.parse(readSlide().tour ?? '{}');
  const frames = player?.steps[player.findStep(picture) ?? index]?.frames;
  if (!player || !frames?.length) return;
  const [{ focus, projection }] = frames;
  const cast = focus === 'overview' ? null : deriveSlideCast(projection, marks.named ?? []);
  Object.assign(player.viewer, marks, { cast });
  player.play(frames.slice(prefersReducedMotion() ? -1 : 0), () => FRAME_DURATION);
}

async function loadRecording() {
  await player?.load(player.root.dataset.recording ?? '');
  playRecording();
}

if (stage) {
  listenForPicks(stage, findOwnAnswer);
  stage.on('select', ({ cancel }) => cancel()); // the server answers no questions of a whole room
  stage.on('drawn', showScene);
}
player?.part('retry').addEventListener('click', loadRecording);
for (const name of ['htmx:wsAfterMessage', 'htmx:afterSettle'])
  document.body.addEventListener(name, showSlide);
for (const name of ['htmx:responseError', 'htmx:sendError'])
  document.body.addEventListener(name, (event) =>
    closestToTarget(event, 'form')?.querySelector('[data-unsent]')?.removeAttribute('hidden'),
  );
document.addEventListener('change', () => stage?.redraw());
listenForScales();
loadRecording();
showSlide();
