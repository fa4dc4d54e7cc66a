/** Compares two branches: two small stages, a table of differences, a summary, and a shared time axis. */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { describeInstant } from '../projection/instants.js';
import { rowOf } from '../projection/projection.js';
import { goTo } from '../requests/go.js';
import { draw as drawCluster } from '../scenes/cluster/index.js';
import { fitScene } from '../stage/fit.js';
import * as axis from './axis.js';
import { computeDifferences } from './numbers.js';
import { findFork, summarise } from './sentences.js';

/** @import { Tree } from '../../shared/tag.js' */
/** @import { Size } from '../scenes/kit/boxes.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Half } from './numbers.js' */
/** @import { Fork } from './sentences.js' */

const collator = new Intl.Collator('en', { numeric: true });
const MIN_SCENE_HEIGHT = 300; // px

/**
 * Both branches, in alphabetical order.
 *
 * @param {Page} page
 * @returns {[Half, Half]}
 */
function getHalves({ branches, projection }) {
  const { current, compared } = branches;
  const shown = { letter: current, branch: branches.find(current), projection };
  const other = compared ? { ...compared, branch: branches.find(compared.letter) } : shown;
  return collator.compare(shown.letter, other.letter) <= 0 ? [shown, other] : [other, shown];
}

/**
 * "Only A, Side by side, Only B" in the page header.
 *
 * @param {Page} page
 */
export function drawHead(page) {
  for (const container of /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll('[data-compare-head]')
  )) {
    container.hidden = page.branches.compared === null;
    if (container.hidden) continue;
    const [left, right] = getHalves(page);
    /** @type {(action: string, label: string, isPressed: boolean) => Tree} */
    const choiceButton = (action, label, isPressed) =>
      tag(
        'button',
        { key: action, type: 'button', 'data-act': action, 'aria-pressed': String(isPressed) },
        label,
      );
    render(container, [
      choiceButton(
        `only:${left.letter}`,
        t('Only {branch}', { branch: left.letter }),
        !page.branches.isSideBySide && page.branches.current === left.letter,
      ),
      choiceButton('side-by-side', t('Side by side'), page.branches.isSideBySide),
      choiceButton(
        `only:${right.letter}`,
        t('Only {branch}', { branch: right.letter }),
        !page.branches.isSideBySide && page.branches.current === right.letter,
      ),
    ]);
  }
}

/**
 * @param {Page} page
 * @param {number} now
 */
export function draw(page, now) {
  const container = page.part('compare'),
    halves = getHalves(page),
    isPhone = page.isPhone();
  const stages = halves.map((half) => {
    const scroller = container.querySelector(`[data-branch="${half.letter}"] .half-scroller`);
    return drawHalf(
      page,
      half,
      now,
      { width: scroller?.clientWidth ?? 0, height: scroller?.clientHeight ?? 0 },
      findFork(...halves),
    );
  });
  render(container, [
    tag('h2', { key: 'title', class: 'visually-hidden' }, t('Two branches side by side')),
    tag('div', { key: 'stages', class: 'halves' }, stages),
    tag('div', { key: 'below', class: 'below' }, drawDifferences(halves, now), drawSummary(halves, now)),
  ]);
  const axisElement = page.part('axis');
  if (axisElement.clientWidth > 0)
    render(axisElement, axis.draw(halves, now, axisElement.clientWidth, axisElement.clientHeight, isPhone));
  if (!('listening' in axisElement.dataset)) listenToAxis(page, axisElement);
  // The elements now have a size.
  if (halves.some(({ letter }) => !container.querySelector(`[data-branch="${letter}"] svg`))) page.redraw();
}

/**
 * Remove the comparison, so that keyboard navigation does not find it.
 *
 * @param {Page} page
 */
export function clear(page) {
  for (const part of [page.part('compare'), page.part('axis')]) if (part.firstChild) render(part, []);
}

/**
 * @param {Page} page
 * @param {Half} half
 * @param {number} now
 * @param {Size} size
 * @param {Fork | null} fork
 */
function drawHalf(page, half, now, { width, height }, fork) {
  const metrics = rowOf(half.projection, 'metrics', 'shop');
  const areAllReady = (metrics?.ready ?? 0) >= (metrics?.desired ?? 0);
  return tag(
    'section',
    {
      key: half.letter,
      class: 'half stage',
      'data-branch': half.letter,
      'aria-label': t('Branch {branch}', { branch: half.letter }),
    },
    tag(
      'h3',
      { key: 'head' },
      tag('b', null, half.letter),
      tag('span', { class: 'origin' }, describeOrigin(half, fork)),
      metrics?.desired
        ? tag(
            'strong',
            { class: areAllReady ? '' : 'wait', 'data-ready': '' },
            t('{ready} of {desired} ready', { ready: metrics.ready, desired: metrics.desired }),
          )
        : null,
    ),
    tag(
      'div',
      { key: 'scroller', class: 'half-scroller', tabindex: 0 },
      width > 0 ? [drawScene(page, half, now, width, Math.max(height, MIN_SCENE_HEIGHT))] : [],
    ),
  );
}

/**
 * What distinguishes this branch: the action that created it.
 *
 * @param {Half} half
 * @param {Fork | null} fork
 */
function describeOrigin({ letter, branch }, fork) {
  if (fork?.letter === letter) return fork.first || t('your fork at {at}', { at: describeInstant(fork.at) });
  if (branch?.parent) return t('your fork at {at}', { at: describeInstant(branch.forked_at) });
  return t('your first branch');
}

/**
 * The map of a branch.
 *
 * @param {Page} page
 * @param {Half} half
 * @param {number} now
 * @param {number} width
 * @param {number} height
 */
function drawScene(page, { projection, letter }, now, width, height) {
  const viewer = { highlighted: page.selection.highlighted, isRecording: true };
  const drawing = fitScene(drawCluster, { projection, tables: null, focus: '', now, width, height, viewer });
  return tag(
    'svg',
    {
      key: 'picture',
      class: 'picture scene',
      width,
      height: Math.max(drawing.height, height),
      role: 'group',
      'aria-label': t('Branch {branch}: machines, components and pods.', { branch: letter }),
    },
    tag('g', { class: 'things' }, drawing.trees),
  );
}

/**
 * @param {Half[]} halves
 * @param {number} now
 */
function drawDifferences(halves, now) {
  const [left, right] = halves;
  /** @type {(value: string, note: string | undefined, index: number) => Tree} */
  const drawCell = (value, note, index) =>
    tag('td', { key: String(index) }, value, note ? tag('span', { class: 'note' }, ` ${note}`) : null);
  return tag(
    'section',
    { key: 'numbers', class: 'numbers' },
    tag(
      'table',
      null,
      tag('caption', null, t('Differences')),
      tag(
        'thead',
        null,
        tag(
          'tr',
          null,
          tag('td', null),
          tag('th', { scope: 'col' }, left.letter),
          tag('th', { scope: 'col' }, right.letter),
          tag('th', { scope: 'col' }, t('difference')),
        ),
      ),
      tag(
        'tbody',
        null,
        computeDifferences(left, right, now).map((row) =>
          tag(
            'tr',
            { key: row.key, 'data-row': row.key },
            tag('th', { scope: 'row' }, row.title),
            row.values.map((value, index) => drawCell(value, row.notes?.[index], index)),
            tag('td', { key: 'difference', class: 'difference' }, row.difference),
          ),
        ),
      ),
    ),
  );
}

/** @type {(halves: Half[], now: number) => Tree} */
const drawSummary = ([left, right], now) =>
  tag(
    'section',
    { key: 'seen', class: 'seen', 'aria-live': 'off' },
    tag('h3', null, t('Summary')),
    summarise(left, right, now).map((sentence, index) => tag('p', { key: String(index) }, sentence)),
    tag(
      'p',
      { key: 'how', class: 'quiet' },
      t('Press C to stop comparing. Click an item to show only its branch.'),
    ),
  );

/**
 * Clicking or dragging on the axis moves in time.
 *
 * @param {Page} page
 * @param {HTMLElement} axisElement
 */
function listenToAxis(page, axisElement) {
  axisElement.dataset.listening = '';
  let isDragging = false;
  /** @param {PointerEvent} event */
  const goToPointer = (event) => {
    const { left, at } = axis.computeScale(
      getHalves(page),
      page.playback.playhead.at,
      axisElement.clientWidth,
      page.isPhone(),
    );
    const x = event.clientX - axisElement.getBoundingClientRect().left;
    if (x >= left - 8 && page.mayTravel) goTo(page, at(x));
  };
  axisElement.addEventListener('pointerdown', (event) => {
    if (!page.branches.compared) return;
    isDragging = true;
    axisElement.setPointerCapture(event.pointerId);
    goToPointer(event);
  });
  axisElement.addEventListener('pointermove', (event) => isDragging && goToPointer(event));
  for (const eventName of ['pointerup', 'pointercancel'])
    axisElement.addEventListener(eventName, () => (isDragging = false));
}
