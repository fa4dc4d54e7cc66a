/** Inside the container runtime: container states, sandboxes, images and pulls. Pure. */
import { formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { section, podButton, waitBar, whyButton } from './widgets.js';

/** @import { Page } from '../state/page.js' */

const AT = { absent: [60, 44], created: [220, 44], running: [380, 44], exited: [540, 44] };

/** Show differences between belief and fact above the drawing. */
export const believesFirst = true;

/**
 * @param {any} view
 * @param {{time: number, page: Page}} eye
 */
export const draw = (view, { time: now, page }) => [
  tag(
    'div',
    { key: 'left', class: 'inside-column wide' },
    stateDiagram(view),
    sandboxes(view.sandboxes, now, page),
  ),
  tag('div', { key: 'right', class: 'inside-column' }, pulls(view.pulls, now), images(view.images)),
];

/** The state diagram of containers, with the number of containers in each state. */
function stateDiagram({ moves, sandboxes: all }) {
  const counts = {};
  for (const sandbox of all)
    for (const each of sandbox.containers) counts[each.state] = (counts[each.state] ?? 0) + 1;
  return section(
    t('The states of a container'),
    t('allowed transitions, and the number of containers in each state'),
    tag(
      'svg',
      {
        class: 'moves',
        viewBox: '0 0 620 104',
        role: 'img',
        'aria-label':
          Object.entries(counts)
            .map(([state, count]) => `${count} ${state}`)
            .join(', ') || t('no container'),
      },
      moves.flatMap(([state, nexts]) => nexts.map(([move, after]) => arrow(state, after, move))),
      Object.entries(AT).map(([state, [x, y]]) =>
        tag(
          'g',
          { key: state, class: counts[state] ? 'state held' : 'state' },
          tag('rect', { x: x - 46, y: y - 17, width: 92, height: 34, rx: 4 }),
          tag('text', { x, y: y + (counts[state] ? -1 : 4), 'text-anchor': 'middle' }, state),
          counts[state] &&
            tag('text', { class: 'count', x, y: y + 12, 'text-anchor': 'middle' }, String(counts[state])),
        ),
      ),
    ),
  );
}

function arrow(state, after, move) {
  const [x1, y1] = AT[state],
    [x2, y2] = AT[after],
    isBack = x2 < x1;
  const depth = y1 + 20 + (x1 - x2) / 14;
  const d = isBack
    ? `M${x1} ${y1 + 17}C${x1} ${depth + 14} ${x2} ${depth + 14} ${x2 + (x1 > 500 ? -8 : 8)} ${y2 + 20}`
    : `M${x1 + 46} ${y1}H${x2 - 50}`;
  const tip = isBack ? `M${x2 + (x1 > 500 ? -8 : 8)} ${y2 + 18}l-3.5 7h7z` : `M${x2 - 46} ${y2}l-7 -3.5v7z`;
  return tag(
    'g',
    { key: `${state} ${move}`, class: 'move' },
    tag('path', { class: 'way', d }),
    tag('path', { class: 'tip', d: tip }),
    tag(
      'text',
      { x: (x1 + x2) / 2, y: isBack ? Math.min(depth + 10, 100) : y1 - 7, 'text-anchor': 'middle' },
      move,
    ),
  );
}

const sandboxes = (all, now, page) =>
  section(
    t('Sandboxes and containers'),
    t('a sandbox is a pod’s network; containers live in it'),
    all.length === 0 && tag('p', { class: 'empty' }, t('There is no sandbox on this machine.')),
    tag(
      'ul',
      { class: 'sandboxes' },
      all.map((sandbox) =>
        tag(
          'li',
          { key: sandbox.pod + sandbox.ip },
          tag(
            'div',
            { class: 'sandbox-head' },
            podButton(page, sandbox.pod),
            tag('code', null, sandbox.ip),
            whyButton(sandbox.change),
          ),
          sandbox.containers.map((each) =>
            tag(
              'div',
              { key: each.name, class: `process ${each.state}` },
              tag('b', null, each.name),
              tag('span', { class: 'stage-word' }, containerText(each)),
              tag('code', null, each.image),
              each.killed !== null && waitBar(t('killed'), each.killed, now, 30e6),
              each.restarts &&
                waitBar(t('started again'), each.restarts[1], now, each.restarts[1] - each.restarts[0]),
            ),
          ),
        ),
      ),
    ),
  );

function containerText(each) {
  const parts = [each.state];
  if (each.state === 'running')
    parts.push(
      t('started at {time}', { time: formatInstant(each.started) }),
      each.stopping ? t('asked to stop') : each.serving ? t('answers') : t('does not answer yet'),
    );
  if (each.state === 'running') {
    const [used, limit] = each.memory;
    const [slow, periods] = each.throttled;
    parts.push(limit ? t('{used} of {limit} MiB', { used, limit }) : t('{used} MiB', { used }));
    if (slow)
      parts.push(t('held up by its CPU limit in {slow} of {periods} periods of 100 ms', { slow, periods }));
  }
  if (each.exit !== null) parts.push(t('exit code {code}', { code: each.exit }));
  if (each.attempt) parts.push(t('restart {attempt}', each));
  return parts.join(', ');
}

const pulls = (all, now) =>
  section(
    t('Pulls'),
    t('one at a time'),
    all.length === 0
      ? tag('p', { class: 'empty' }, t('No image is being pulled.'))
      : all.map((each, index) =>
          tag(
            'div',
            { key: String(index) },
            tag('code', null, each.image),
            each.gives_up !== null
              ? waitBar(t('given up'), each.gives_up, now, 30e6)
              : tag('span', null, t('waits its turn')),
          ),
        ),
  );

const images = (all) =>
  section(
    t('Images on the disk'),
    '',
    all.length === 0 && tag('p', { class: 'empty' }, t('None yet.')),
    tag(
      'ul',
      { class: 'images' },
      all.map(([reference, size]) =>
        tag(
          'li',
          { key: reference },
          tag('code', null, reference),
          tag('span', null, t('{size} MB', { size: Math.round(size / 1e6) })),
        ),
      ),
    ),
  );
