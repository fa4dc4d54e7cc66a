/** Compares two branches: two small stages, a table of differences, a summary, and a shared time axis. */
import { draw as drawCluster } from '../scenes/cluster/index.js';
import { rowOf } from '../state/projection.js';
import { render } from '../stage/svg.js';
import { inSeconds, tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import * as axis from './axis.js';
import { rows } from './numbers.js';
import { forkOf, sentences } from './sentences.js';

/** @import { Page } from '../state/page.js' */
/** @import { Half } from './numbers.js' */

const order = new Intl.Collator('en', { numeric: true });
const STAGE_LEAST = 300; // px
const SCALES = [1, 0.9, 0.8, 0.7];

/**
 * Both branches, in alphabetical order.
 *
 * @param {Page} page
 * @returns {[Half, Half]}
 */
function halvesOf({ branches, projection }) {
  const { current, compared } = branches;
  const half = (letter, shown) => ({
    letter,
    branch: branches.find(letter),
    projection: shown,
  });
  const both = [half(current, projection), half(compared?.letter ?? '', compared?.projection)];
  return /** @type {[Half, Half]} */ (both.sort((one, other) => order.compare(one.letter, other.letter)));
}

/**
 * "Only A, Side by side, Only B" in the page header.
 *
 * @param {Page} page
 */
export function drawHead(page) {
  for (const box of /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll('[data-compare-head]')
  )) {
    box.hidden = page.branches.compared === null;
    if (box.hidden) continue;
    const [left, right] = halvesOf(page);
    const choice = (act, words, isOn) =>
      tag('button', { key: act, type: 'button', 'data-act': act, 'aria-pressed': String(isOn) }, words);
    render(box, [
      choice(
        `only:${left.letter}`,
        t('Only {branch}', { branch: left.letter }),
        !page.branches.isSideBySide && page.branches.current === left.letter,
      ),
      choice('side-by-side', t('Side by side'), page.branches.isSideBySide),
      choice(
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
  const box = page.part('compare'),
    halves = halvesOf(page),
    isPhone = page.isPhone();
  const stages = halves.map((half) => {
    const room = box.querySelector(`[data-branch="${half.letter}"] .half-scroller`);
    return stage(page, half, now, room?.clientWidth ?? 0, room?.clientHeight ?? 0, forkOf(...halves));
  });
  render(box, [
    tag('h2', { key: 'title', class: 'visually-hidden' }, t('Two branches side by side')),
    tag('div', { key: 'stages', class: 'halves' }, stages),
    tag('div', { key: 'below', class: 'below' }, table(halves, now), findings(halves, now)),
  ]);
  const bar = page.part('axis');
  if (bar.clientWidth > 0) render(bar, axis.trees(halves, now, bar.clientWidth, bar.clientHeight, isPhone));
  if (!bar.dataset.listening) listenToAxis(page, bar);
  // The elements now have a size.
  if (halves.some(({ letter }) => !box.querySelector(`[data-branch="${letter}"] svg`))) page.redraw();
}

/**
 * Remove the comparison, so that keyboard navigation does not find it.
 *
 * @param {Page} page
 */
export function clear(page) {
  for (const part of [page.part('compare'), page.part('axis')]) if (part.firstChild) render(part, []);
}

/** @param {Page} page */
function stage(page, half, now, width, height, fork) {
  const metrics = rowOf(half.projection, 'metrics', 'shop');
  const isWhole = (metrics?.ready ?? 0) >= (metrics?.desired ?? 0);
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
      tag('span', { class: 'origin' }, whichOf(half, fork)),
      metrics?.desired
        ? tag(
            'strong',
            { class: isWhole ? '' : 'wait', 'data-ready': '' },
            t('{ready} of {desired} ready', { ready: metrics.ready, desired: metrics.desired }),
          )
        : null,
    ),
    tag(
      'div',
      { key: 'scroller', class: 'half-scroller', tabindex: 0 },
      width > 0 ? [drawScene(page, half, now, width, Math.max(height, STAGE_LEAST))] : [],
    ),
  );
}

/** What distinguishes this branch: the action that created it. */
function whichOf({ letter, branch }, fork) {
  if (fork?.letter === letter) return fork.first || t('your fork at {at}', { at: inSeconds(fork.at) });
  if (branch?.parent) return t('your fork at {at}', { at: inSeconds(branch.forked_at) });
  return t('your first branch');
}

/**
 * The Cluster scene of a branch. On a wide screen it is scaled down until all machines are in view.
 *
 * @param {Page} page
 */
function drawScene(page, { projection, letter }, now, width, height) {
  const viewer = { highlighted: page.selection.highlighted };
  const drawAt = (scale) =>
    drawCluster({
      projection,
      tables: null,
      focus: '',
      now,
      width: width / scale,
      height: height / scale,
      viewer,
    });
  const scale = page.isPhone()
    ? 1
    : (SCALES.find((each) => drawAt(each).height * each <= height) ?? SCALES.at(-1));
  const drawing = drawAt(scale);
  return tag(
    'svg',
    {
      key: 'picture',
      class: 'picture scene',
      width,
      height: Math.max(drawing.height * scale, height),
      role: 'group',
      'aria-label': t('Branch {branch}: machines, components and pods.', { branch: letter }),
    },
    tag('g', { class: 'things', transform: `scale(${scale})` }, drawing.trees),
  );
}

function table(halves, now) {
  const [left, right] = halves;
  const cell = (value, note, index) =>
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
        rows(left, right, now).map((row) =>
          tag(
            'tr',
            { key: row.key, 'data-row': row.key },
            tag('th', { scope: 'row' }, row.title),
            row.values.map((value, index) => cell(value, row.notes[index], index)),
            tag('td', { key: 'difference', class: 'difference' }, row.difference),
          ),
        ),
      ),
    ),
  );
}

const findings = ([left, right], now) =>
  tag(
    'section',
    { key: 'seen', class: 'seen', 'aria-live': 'off' },
    tag('h3', null, t('Summary')),
    sentences(left, right, now).map((sentence, index) => tag('p', { key: String(index) }, sentence)),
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
 */
function listenToAxis(page, bar) {
  bar.dataset.listening = '';
  let isDragging = false;
  const go = (event) => {
    const { left, at } = axis.scaleOf(
      halvesOf(page),
      page.playback.playhead.at,
      bar.clientWidth,
      page.isPhone(),
    );
    const place = event.clientX - bar.getBoundingClientRect().left;
    if (place >= left - 8 && page.mayTravel) page.send({ do: 'go', at: at(place) });
  };
  bar.addEventListener('pointerdown', (event) => {
    if (!page.branches.compared) return;
    isDragging = true;
    bar.setPointerCapture(event.pointerId);
    go(event);
  });
  bar.addEventListener('pointermove', (event) => isDragging && go(event));
  for (const end of ['pointerup', 'pointercancel']) bar.addEventListener(end, () => (isDragging = false));
}
