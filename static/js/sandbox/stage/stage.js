/** Draws the open scene with its menu, its caption and its text form. */
import { ChevronDown, ZoomOut } from 'lucide';
import { t } from '../../shared/i18n.js';
import { inlineIcon } from '../../shared/icons.js';
import { prefersReducedMotion } from '../../shared/motion.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { rowOf, withSystemRows } from '../projection/projection.js';
import { SCENES } from '../scenes/index.js';
import { findLearnerProgram } from '../scenes/kit/roles.js';
import { findCurrentTurningPoint, listSubjects } from '../state/turning_points.js';
import { placeCaption, showCaption } from './caption.js';
import { boxAround, findEdgeBetweenLines, fitScene } from './fit.js';
import { animateFlows } from './flows.js';
import { forgetStory, omitUntoldSteps, tellInOrder } from './messages.js';
import { zoomOnChange } from './zoom.js';

/** @import { MachineRow } from '../../shared/protocol.js' */
/** @import { Box, Size } from '../scenes/kit/boxes.js' */
/** @import { Scene, Viewer } from '../scenes/kit/types.js' */
/** @import { Page } from '../state/page.js' */

const RETRY_AFTER = 3000; // milliseconds
const STEADY_FOR = 30e6; // microseconds of cluster time

/** How far the last drawing was reduced, and for which period that holds. */
const steady = { period: '', reduction: 0 };
/** The row that a caption has needed. It stays free, so that the picture keeps its size from stop to stop. */
const captionRow = { layout: '', height: 0 };

/** @type {Record<string, Scene | null>} */
const loadedScenes = {};

/**
 * The code of a scene, or null until it is loaded.
 *
 * @param {Page} page
 * @param {string} name
 */
function getOrLoadScene(page, name) {
  if (!(name in loadedScenes)) {
    loadedScenes[name] = null;
    SCENES[name].load().then(
      (scene) => {
        loadedScenes[name] = scene;
        page.redraw();
      },
      () => setTimeout(() => delete loadedScenes[name], RETRY_AFTER),
    );
  }
  return loadedScenes[name];
}

/**
 * @param {Page} page
 * @param {number} now
 * @param {Size} size The size of the area for the picture and its caption.
 */
export function drawStage(page, now, { width, height }) {
  const { part, playback, selection } = page;
  const { name, focus, tables } = page.scene;
  const projection = withSystemRows(tellInOrder(page, page.projection), tables);
  render(part('scenes'), drawSceneMenu(page));
  render(part('way-out'), drawBarButtons(page));
  const scene = getOrLoadScene(page, name);
  part('picture').ariaBusy = scene ? null : 'true';
  if (!width || !height || !scene) return; // hidden, or not loaded yet
  page.root.classList.toggle('acted', isChangedByUser(page));
  const currentPoint = page.hasProjection ? findCurrentTurningPoint(page) : null;
  playback.currentPoint = currentPoint?.number ?? '';
  const point = page.showsCaptions && !selection.menu ? currentPoint : null;
  const subjects = point ? listSubjects(projection, point) : [tables?.role?.now.turn?.subject ?? ''];
  const namedReferences = subjects.filter(Boolean);
  const layout = `${name} ${page.scene.isMap} ${width} ${height}`;
  if (layout !== captionRow.layout) Object.assign(captionRow, { layout, height: 0 });
  const input = {
    projection,
    tables: omitUntoldSteps(tables),
    focus,
    now,
    width,
    height: height - captionRow.height,
    viewer: { ...describeViewer(page, namedReferences), hasCaption: point !== null },
  };

  const isNewCaption = showCaption(page, point);
  const subject = `${name} ${focus} ${width} ${tables !== null}`;
  // While the clock runs, details that were dropped return only now and then.
  const period = playback.playhead.paused ? '' : `${subject} ${height} ${Math.floor(now / STEADY_FOR)}`;
  let drawing = fitScene(scene.draw, input, period && period === steady.period ? steady.reduction : 0);
  Object.assign(steady, { period, reduction: drawing.reduction });
  const place = () =>
    point ? placeCaption(part('turning'), drawing, namedReferences, { width, height }) : 0;
  let captionHeight = place();
  if (captionHeight > captionRow.height) {
    captionRow.height = captionHeight;
    drawing = fitScene(scene.draw, { ...input, height: height - captionHeight }, drawing.reduction);
    captionHeight = place();
  }
  const visibleHeight = findEdgeBetweenLines(drawing, height - captionHeight);
  const scroller = part('scroller');
  const picture = part('picture');
  scroller.style.bottom = `${height - visibleHeight}px`;
  resizePicture(page, { width, height: Math.max(drawing.height, visibleHeight) });
  const hasSubjectChanged = picture.dataset.subject !== subject;
  const named = `${namedReferences} ${height}`;
  const hasNamedChanged = picture.dataset.named !== named;
  if (hasSubjectChanged) part('messages').replaceChildren(); // their routes no longer match
  Object.assign(picture.dataset, { scene: name, subject, named });
  zoomOnChange(page, drawing);
  page.drawing = drawing;
  render(part('things'), drawing.trees);
  animateFlows(part('flows'), input.viewer.isMoving ? drawing.flows : []);
  render(
    part('description'),
    drawing.description.map((sentence) => tag('li', null, sentence)),
  );
  if (isNewCaption || hasSubjectChanged || hasNamedChanged)
    bringIntoView(scroller, boxAround(drawing, namedReferences) ?? boxAround(drawing, [focus]));
}

/**
 * @param {Page} page
 * @param {Size} size
 */
function resizePicture({ part }, { width, height }) {
  const picture = part('picture');
  const viewBox = `0 0 ${width} ${height}`; // to scale it on paper
  // Even with the same values, the browser would lay out and paint every shape again.
  if (picture.getAttribute('viewBox') === viewBox) return;
  picture.setAttribute('viewBox', viewBox);
  picture.setAttribute('width', String(width));
  picture.setAttribute('height', String(height));
  Object.assign(part('overlay').style, { width: `${width}px`, height: `${height}px` });
}

/**
 * Remove the picture while something else takes its place.
 *
 * @param {Page} page
 */
export function clearStage(page) {
  forgetStory();
  render(page.part('things'), []);
  animateFlows(page.part('flows'), []);
  showCaption(page, null);
}

/**
 * The way back to the map, and the switch that lights all parts.
 *
 * @param {Page} page
 */
function drawBarButtons({ scene, selection }) {
  const button = { type: 'button', class: 'control' };
  const zoomOut = { ...button, key: 'out', 'data-act': 'scene:cluster', title: t('Back to the map (Esc)') };
  const everything = {
    ...button,
    key: 'everything',
    class: 'control system-switch',
    'data-act': 'everything',
    'aria-pressed': String(selection.showsEverything),
  };
  return [
    !scene.isMap && tag('button', zoomOut, inlineIcon(ZoomOut), tag('span', null, t('Back to the map'))),
    selection.cast && tag('button', everything, t('Show everything')),
  ];
}

/** @param {Page} page */
function drawSceneMenu({ scene, isStill, variant }) {
  const { title, icon } = SCENES[scene.name];
  const hasSystemSwitch = !isStill && !scene.isSystemFixed && variant !== 'home' && scene.name !== 'etcd';
  return [
    tag(
      'summary',
      { class: 'control', title: t('Choose a scene') },
      inlineIcon(icon),
      tag('span', null, title),
      inlineIcon(ChevronDown, 14),
    ),
    tag(
      'div',
      { class: 'sheet' },
      Object.entries(SCENES).map(([name, choice]) =>
        tag(
          'button',
          {
            key: name,
            type: 'button',
            'data-act': `scene:${name}`,
            'aria-current': name === scene.name && 'true',
          },
          inlineIcon(choice.icon),
          tag('span', null, choice.title),
        ),
      ),
      hasSystemSwitch &&
        tag(
          'button',
          {
            type: 'button',
            class: 'system-switch',
            'data-act': 'system',
            'aria-pressed': String(scene.system),
          },
          t('System pods'),
        ),
    ),
  ];
}

/**
 * @param {Page} page
 * @param {string[]} namedReferences
 * @returns {Viewer}
 */
const describeViewer = (page, namedReferences) => ({
  selected: page.selection.reference,
  highlighted: page.selection.highlighted,
  named: namedReferences,
  cast: page.selection.showsEverything ? null : page.selection.cast,
  offer: page.mayAct ? page.selection.offer : '',
  isMoving: !page.playback.playhead.paused && !prefersReducedMotion(),
  mayScale: page.mayAct && page.hasProjection && Boolean(page.part('ideas')),
  picks: findLearnerProgram(page.scene) ? null : page.selection.picks, // they would look like hints
  isAsked: Boolean(page.selection.picks?.scene && page.selection.picks.among.length),
  mayAct: page.mayAct && page.hasProjection,
  showsSystem: page.scene.system || page.scene.isSystemFixed,
});

/**
 * @param {Element} scroller
 * @param {Box | null} box
 */
export function bringIntoView(scroller, box) {
  if (!box) return;
  const { scrollTop, clientHeight } = scroller;
  // Causes are drawn above their effects, so keep as much as possible of what is above.
  if (box.y < scrollTop || box.y + box.height > scrollTop + clientHeight)
    scroller.scrollTop = Math.min(box.y + box.height + 6 - clientHeight, box.y - 6);
}

/**
 * Whether the user has changed the cluster, now or at an earlier visit.
 *
 * @param {Page} page
 */
function isChangedByUser({ hasActed, projection }) {
  /** @param {MachineRow} machine */
  const isDown = (machine) => !machine.power && machine.role !== 'outside' && machine.since > 0;
  return (
    hasActed ||
    rowOf(projection, 'metrics', 'shop')?.act !== undefined ||
    Object.values(projection.tables.machines ?? {}).some(isDown)
  );
}
