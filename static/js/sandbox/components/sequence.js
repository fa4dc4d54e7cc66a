/** A sequence diagram, from top to bottom: one lifeline per component, one row per message or event. Pure. */
import { t } from '../../shared/i18n.js';
import { classes, tag } from '../../shared/tag.js';
import { formatInstant } from '../projection/instants.js';
import { messageGlyph } from '../scenes/kit/glyphs.js';
import { truncate } from '../scenes/kit/text.js';
import { termClass } from './parts.js';

/** @import { Lifeline, SequenceBand, SequenceMark, SequenceMessage, SequenceView } from '../../shared/protocol.js' */

/**
 * @typedef {object} Layout
 * @property {number} now The shown instant.
 * @property {number} timesRight The right edge of the column of times.
 * @property {Record<string, number>} xByAddress The position of each lifeline.
 */

// In px.
const ROW_HEIGHT = 23;
const HEADER_HEIGHT = 36; // the header stays while the rows scroll
const FIRST_ROW_Y = 18;
const FOOTER_HEIGHT = 26;
const LIFELINE_SPACING = 200;
const NARROW_WIDTH = 500;
const BOX = { width: 92, height: 24 };

const LOST_AT = 0.42; // how far a lost message is drawn, as a fraction
const TIME_DECIMALS = 3;
/** @type {Record<string, string>} */
const OUTCOME_SUFFIXES = { lost: t(', lost'), refused: t(', refused') };
/** @type {Record<string, string>} */
const PROGRAM_LABELS = { 'api-server': 'API server', 'controller-manager': 'ctrl-manager' };

/**
 * Return two <svg>: the boxes of the lifelines, and the rows.
 *
 * @param {SequenceView} view
 * @param {{now: number, width: number}} options
 */
export function drawSequence({ lifelines, rows, bands }, { now, width: availableWidth }) {
  const [timesRight, margin] = availableWidth < NARROW_WIDTH ? [94, 52] : [150, 100];
  const firstX = timesRight + margin;
  const xByAddress = Object.fromEntries(
    lifelines.map(({ address }, index) => [address, firstX + index * LIFELINE_SPACING]),
  );
  const layout = { now, timesRight, xByAddress };
  const width = Math.max(availableWidth, ...Object.values(xByAddress).map((x) => x + 120));
  const bottom = rowY(rows.length) + 4;
  const height = bottom + FOOTER_HEIGHT;
  /** @param {number | null} instant Null for the present. */
  const instantY = (instant) => {
    if (instant === null) return bottom;
    const index = rows.findIndex((row) => ('sent' in row ? row.sent : row.at) >= instant);
    if (index < 0) return bottom;
    return index === 0 ? 0 : rowY(index) - 5;
  };
  const boxes = tag(
    'svg',
    {
      key: 'boxes',
      class: 'sequence boxes',
      width,
      height: HEADER_HEIGHT,
      role: 'group',
      'aria-label': t('Lifelines'),
    },
    ...lifelines.map((lifeline) => drawLifelineBox(lifeline, xByAddress[lifeline.address])),
  );
  const body = tag(
    'svg',
    {
      key: 'sequence',
      class: 'sequence',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      role: 'group',
      'aria-label': t('Messages, from top to bottom. Arrow keys move the focus, Enter shows the causes.'),
    },
    ...lifelines.map((lifeline) =>
      drawLifeline(
        lifeline,
        xByAddress[lifeline.address],
        bottom,
        bands.filter((band) => band.on === lifeline.address),
        instantY,
      ),
    ),
    ...rows.map((row, index) =>
      'sent' in row ? drawMessage(row, rowY(index), layout) : drawMark(row, rowY(index), layout),
    ),
    tag('path', { key: 'now', class: 'nowline', d: `M16 ${bottom}H${width - 16}` }),
    tag(
      'text',
      { key: 'nowwords', class: 'nowwords', x: 16, y: bottom + 16 },
      t('now, {at}', { at: formatInstant(now, TIME_DECIMALS) }),
    ),
  );
  return [boxes, body];
}

/** @param {number} index */
const rowY = (index) => FIRST_ROW_Y + index * ROW_HEIGHT;

/**
 * @param {Lifeline} lifeline
 * @param {number} x
 */
function drawLifelineBox({ address, name, program, here }, x) {
  const { width, height } = BOX;
  const label = PROGRAM_LABELS[program] ?? program;
  return tag(
    'g',
    {
      key: address,
      class: classes('lifeline box', here && 'here'),
      'data-see': `components/${address}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': formatAddress(address),
    },
    tag('path', { class: 'stem', d: `M${x} ${6 + height}V${HEADER_HEIGHT}` }),
    tag('rect', { class: 'frame', x: x - width / 2, y: 6, width, height, rx: 4 }),
    tag('text', { class: 'name small', x, y: 17 }, truncate(label, width - 8, 11, true)),
    tag('text', { class: 'machine', x, y: 27 }, name),
  );
}

/**
 * @param {Lifeline} lifeline
 * @param {number} x
 * @param {number} bottom
 * @param {SequenceBand[]} bands
 * @param {(instant: number | null) => number} instantY
 */
function drawLifeline({ address }, x, bottom, bands, instantY) {
  const cuts = bands.filter(({ kind }) => kind === 'cut');
  let from = 0;
  const pieces = [];
  for (const cut of cuts) {
    pieces.push([from, instantY(cut.from)]);
    from = instantY(cut.to);
  }
  pieces.push([from, bottom]);
  return tag(
    'g',
    { key: `line/${address}`, class: 'lifeline' },
    ...pieces.map(([top, end], index) =>
      tag('path', { key: `piece${index}`, class: 'stem', d: `M${x} ${top}V${end}` }),
    ),
    ...cuts.map((cut, index) =>
      tag('path', {
        key: `cut${index}`,
        class: 'stem cut',
        d: `M${x} ${instantY(cut.from)}V${instantY(cut.to)}`,
      }),
    ),
    ...bands
      .filter(({ kind }) => kind === 'leads')
      .map((band, index) =>
        tag('rect', {
          key: `leads${index}`,
          class: `leads ${termClass(band.term)}`,
          x: x - 3,
          y: instantY(band.from),
          width: 6,
          height: Math.max(instantY(band.to) - instantY(band.from), 0),
        }),
      ),
  );
}

/**
 * @param {SequenceMessage} row
 * @param {number} y
 * @param {Layout} layout
 */
function drawMessage(row, y, { now, timesRight, xByAddress }) {
  const fromX = xByAddress[row.from];
  const toX = xByAddress[row.to];
  const direction = toX > fromX ? 1 : -1;
  const isToItself = fromX === toX;
  const progress = measureProgress(row, now);
  const start = fromX + 6 * direction;
  const length = toX - 9 * direction - start;
  const end = start + length * progress;
  const description = row.message + (OUTCOME_SUFFIXES[row.outcome] ?? '');
  const placeLabel = () => {
    const anchor = direction > 0 ? 'start' : 'end';
    const rest = Math.abs(toX - end);
    if (isToItself) return { x: fromX + 28, anchor: 'start', text: truncate(description, 160, 11) };
    if (row.outcome === 'way')
      return {
        x: end + 12 * direction,
        anchor,
        text: truncate(description, Math.max(rest - 24, 90), 11, true),
      };
    if (row.outcome === 'lost')
      return { x: end + 18 * direction, anchor, text: truncate(description, Math.max(rest - 26, 120), 11) };
    return {
      x: start + length / 2,
      anchor: 'middle',
      text: truncate(description, Math.max(Math.abs(length) - 26, 60), 11),
    };
  };
  const label = placeLabel();
  return tag(
    'g',
    {
      key: row.id,
      class: classes('row', `is-${row.outcome}`, row.kind),
      'data-see': row.because ? `change/${row.because}` : null,
      'data-walk': '',
      tabindex: -1,
      role: row.because ? 'button' : 'img',
      'aria-label': `${formatInstant(row.sent, 4)}, ${formatAddress(row.from)} ${t('to')} ${formatAddress(row.to)}: ${description}`,
    },
    tag('rect', {
      class: 'hit',
      x: timesRight + 8,
      y: y - 15,
      width: Math.max(...Object.values(xByAddress)) - timesRight + 60,
      height: ROW_HEIGHT,
    }),
    drawTime(row.sent, y, timesRight),
    isToItself
      ? tag('path', { class: 'wire', d: `M${fromX + 4} ${y - 8}h18v8h-12` })
      : tag('path', { class: 'wire', d: `M${start} ${y - 8}L${end} ${y - 8 + 5 * progress}` }),
    tag(
      'g',
      { transform: `translate(${isToItself ? fromX + 8 : end} ${y - 8 + 5 * progress}) scale(.85)` },
      messageGlyph(row.kind, row.outcome, direction > 0 ? 0 : 180),
    ),
    tag('text', { class: 'label', x: label.x, y: y - 2, 'text-anchor': label.anchor }, label.text),
  );
}

/**
 * How far along its way a message is drawn, from 0 to 1.
 *
 * @param {SequenceMessage} message
 * @param {number} now
 */
function measureProgress({ outcome, sent, arrives }, now) {
  if (outcome === 'lost') return LOST_AT;
  if (outcome !== 'way') return 1;
  return Math.min(Math.max((now - sent) / Math.max(arrives - sent, 1), 0.12), 0.9);
}

/**
 * @param {SequenceMark} mark
 * @param {number} y
 * @param {Layout} layout
 */
function drawMark(mark, y, { timesRight, xByAddress }) {
  const x = xByAddress[mark.on];
  const isLabelOnRight = x === Math.min(...Object.values(xByAddress));
  return tag(
    'g',
    {
      key: `mark/${mark.change}/${mark.on}`,
      class: classes('row mark', mark.kind, mark.you && 'you'),
      'data-see': `change/${mark.change}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': `${formatInstant(mark.at, 4)}, ${formatAddress(mark.on)}: ${mark.message}`,
    },
    tag('rect', {
      class: 'hit',
      x: isLabelOnRight ? x - 8 : x - 190,
      y: y - 15,
      width: 198,
      height: ROW_HEIGHT,
    }),
    drawTime(mark.at, y, timesRight),
    tag('circle', { class: 'dot', cx: x, cy: y - 5, r: 5 }),
    tag(
      'text',
      {
        class: 'label',
        x: x + (isLabelOnRight ? 12 : -12),
        y: y - 1,
        'text-anchor': isLabelOnRight ? 'start' : 'end',
      },
      mark.message,
    ),
  );
}

/**
 * The time of a row. Clicking it moves the timeline there.
 *
 * @param {number} at
 * @param {number} y
 * @param {number} timesRight
 */
const drawTime = (at, y, timesRight) =>
  tag(
    'g',
    { class: 'when', 'data-act': `go:${at}` },
    tag('title', null, t('Go to this instant')),
    tag('text', { x: timesRight, y: y - 1 }, formatInstant(at, TIME_DECIMALS)),
  );

/**
 * "cp-2/etcd" as "etcd on cp-2".
 *
 * @param {string} address
 */
export function formatAddress(address) {
  const [machine, program] = address.split('/');
  return t('{program} on {machine}', { program: PROGRAM_LABELS[program] ?? program, machine });
}
