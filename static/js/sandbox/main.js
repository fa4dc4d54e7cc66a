/** Connects the modules: socket → projection → scene → page, and gestures → socket.
 *
 * Events that the root element dispatches (they bubble; detail is the message): "sandbox:projection", "sandbox:frame", "sandbox:verdict".
 * "sandbox:turning-points" has all turning points that are recorded, whenever there is a new one. "sandbox:see" announces a selection and can be
 * cancelled.
 *
 * Events that the root element accepts: "sandbox:send" sends its detail to the server. "sandbox:act" does what a button with that data-act
 * does. "sandbox:edit" opens its detail, a manifest, in the editor. "sandbox:where" gets its detail filled with {sandbox, of, projection, past}: the sandbox's id, the selection and what is shown. "sandbox:prediction" and
 * "sandbox:picks" ({among: references, picked}) are drawn; prediction.js describes the first. */
import { rowOf } from './state/projection.js';
import { instantAt } from './state/playhead.js';
import { computeLayout } from './stage/layout.js';
import { podsOrTiles, SINGLE_MAX } from './stage/pod_tiles.js';
import { assignSlots } from './stage/slots.js';
import { route, trafficRoute } from './stage/routes.js';
import * as turningPoint from './stage/turning_point.js';
import { scene } from './stage/scene.js';
import { render } from './stage/svg.js';
import * as motion from './stage/motion.js';
import { t } from './i18n.js';
import { parseDeepLink, followDeepLink } from './actions/deep_link.js';
import { sendDetailLevel } from './connection/detail_level.js';
import { connect } from './connection/socket.js';
import { restoreFocus, listen, ensureTabStop } from './actions/gestures.js';
import { listenForScrubbing } from './actions/scrub.js';
import { mayTravel, pageOf } from './state/page.js';
import { receive } from './connection/receive.js';
import { createActions } from './actions/index.js';
import { drawPanels } from './panels/index.js';
import { drawComparison } from './compare/comparison.js';
import { drawDepth, followHistory } from './components/depth.js';
import { measureLetters } from './stage/letter_widths.js';
import { setLetterWidths, tag } from './stage/tag.js';
import * as legend from './panels/legend.js';

const REDRAW_LEAST = 40,
  REDRAW = 100,
  REDRAW_REAL_TIME = 200,
  REDRAW_QUIET = 1000,
  REDRAW_LOST = 250; // milliseconds between two drawings
const SIZED = ['scroller', 'timers', 'timeline', 'legend']; // parts whose size decides what is drawn
const TOAST_SHOWN = 9000,
  STEPS_SHOWN = 2000;

/** @param {HTMLElement} root @param {typeof connect} linked  how the stage hears of its cluster: a socket, or what the page brings */
function startStage(root, linked) {
  const page = pageOf(root),
    { part } = page;
  let seats = {},
    geometry = /** @type {any} */ (null),
    drawn = /** @type {any} */ (null),
    laidOut = '',
    drawnAt = 0,
    dueAt = Infinity,
    timer = 0,
    steppedAt = -Infinity;

  const say = (words) => {
    part('narration').textContent = words;
  };

  function toast(message) {
    page.toastUntil = performance.now() + TOAST_SHOWN;
    page.redraw();
    render(part('toast'), [
      tag('span', null, message),
      tag('button', { type: 'button', class: 'link-button', 'data-act': 'close-toast' }, t('Close')),
    ]);
  }

  /** Animate messages. They are not part of the projection. */
  function fly(messages) {
    if (!drawn || document.hidden) return;
    const flights = messages
      .slice(-motion.AT_ONCE_MAX)
      .flatMap(([kind, from, to, sent, arrives, outcome, label]) => {
        const way =
          kind === 'traffic'
            ? trafficRoute(drawn, from, to)
            : { hue: 0, points: route(geometry, kind, from, to) };
        return way?.points
          ? [
              {
                kind,
                outcome,
                said: `${t('{from} to {to}', { from: addressText(from), to: addressText(to) })}${label ? `: ${label}` : ''}`,
                points: way.points,
                hue: way.hue,
                lasts: Math.max(arrives - sent, 0),
              },
            ]
          : [];
      });
    if (!motion.isQuiet()) motion.fly(part('messages'), flights, page.head.speed);
    else if (flights.length && performance.now() - steppedAt > STEPS_SHOWN) {
      // the list stays as long as the numbers on the stage
      steppedAt = performance.now();
      motion.fly(part('messages'), flights, page.head.speed);
      part('steps').textContent = flights.map(({ said }, index) => `${index + 1} ${said}.`).join(' ');
    }
  }

  const doing = createActions(page, { toast, say, geometry: () => geometry });
  const socket = linked(
    root.dataset.still ?? root.dataset.socket ?? '',
    () => ({
      since: page.hasProjection ? page.projection.number : null,
      stream: page.stream,
      printed: page.printedLast,
    }),
    {
      message: (message) => receive(page, message, { fly, toast }),
      state: (state) => {
        Object.assign(page.link, state);
        page.redraw();
      },
    },
  );
  page.send = socket.send;
  document.addEventListener('visibilitychange', () => sendDetailLevel(page));
  if (!page.isStill) followHistory(page);
  listen(root, doing);
  listenForScrubbing(root, page, (at) => doing.act(`go:${at}`, root));
  const wanted = decodeURIComponent(location.hash).split('#see=')[1]; // a link in a drawing leads here
  if (wanted) root.addEventListener('sandbox:projection', () => doing.see(wanted), { once: true });
  const arrival = page.isStill ? null : parseDeepLink(location.search);
  if (arrival) followDeepLink(page, arrival, (reference) => doing.see(reference));
  if (!wanted && !arrival && page.variant === 'full')
    root.addEventListener(
      'sandbox:projection',
      () => {
        const first = page.mayAct && !page.selected && firstQuestion(page.projection);
        if (!first) return;
        page.selected = first;
        doing.ask(first, true);
      },
      { once: true },
    );
  root.addEventListener('sandbox:where', (event) =>
    Object.assign(/** @type {CustomEvent} */ (event).detail, {
      sandbox: page.full.split('/')[2] ?? '',
      of: page.selected ?? '',
      projection: page.projection,
      past: page.past,
    }),
  );
  root.addEventListener('sandbox:act', (event) => doing.act(/** @type {CustomEvent} */ (event).detail, root));
  root.addEventListener('sandbox:edit', (event) => doing.edit(/** @type {CustomEvent} */ (event).detail));
  root.addEventListener('sandbox:send', (event) => socket.send(/** @type {CustomEvent} */ (event).detail));
  root.addEventListener('sandbox:prediction', (event) => {
    page.prediction = /** @type {CustomEvent} */ (event).detail;
    page.redraw();
  });
  root.addEventListener('sandbox:picks', (event) => {
    page.picks = /** @type {CustomEvent} */ (event).detail;
    page.redraw();
  });
  root.addEventListener('toggle', () => page.redraw(), true);
  render(part('legend'), legend.trees());
  new ResizeObserver(() => {
    page.redraw();
    const box = part('legend');
    box.classList.remove('tight');
    box.classList.toggle('tight', box.scrollWidth > box.clientWidth);
  }).observe(root);
  // Reading a size while drawing would compute the layout once more.
  const sizes = Object.fromEntries(SIZED.map((name) => [name, sizeOf(part(name))]));
  const resized = new ResizeObserver((entries) => {
    for (const { target } of entries)
      sizes[/** @type {HTMLElement} */ (target).dataset.part ?? ''] = sizeOf(target);
    page.redraw();
  });
  for (const name of SIZED) resized.observe(part(name));

  function drawStage(now) {
    const { width, height } = sizes.scroller;
    if (!width || !height) return; // hidden, or printing
    const machines = Object.entries(page.projection.tables.machines ?? {})
      .map(([name, row]) => ({ name, role: row.role, zone: row.zone }))
      .sort((one, other) => order.compare(one.name, other.name));
    const wanted = `${width}x${height}:${machines.map(({ name, zone }) => name + zone)}`;
    if (wanted !== laidOut) {
      laidOut = wanted;
      geometry = computeLayout(machines, width, height);
      part('messages').replaceChildren(); // their routes no longer match the layout
      part('picture').setAttribute('width', String(width));
      part('picture').setAttribute('height', String(Math.max(geometry.height, height)));
    }
    const mayAct = page.mayAct && page.hasProjection;
    seats = assignSlots(podsOrTiles(page.projection, now), seats);
    drawn = scene(page.projection, now, geometry, seats, {
      selected: page.selected,
      lit: page.lit,
      open: page.openTile,
      pace: page.head.speed <= 1 && !page.head.paused && !motion.isQuiet() ? page.head.speed : 0, // at higher speeds, only rates
      picks: page.picks,
      invitation: invitationOf(page),
      mayAct,
      mayBuild: mayAct && page.variant === 'full',
    });
    page.isEndSeen &&= page.over;
    const point =
      page.hasProjection && !page.menu ? (turningPoint.pointNow(page) ?? turningPoint.endNow(page)) : null;
    page.standsAt = point?.number ?? '';
    if (!point) page.hiddenPoint = '';
    const isHidden = point?.number === page.hiddenPoint;
    const place =
      point && !isHidden && point.event !== 'end' && turningPoint.placeOf(point, geometry, page.projection);
    render(part('things'), [
      ...drawn.trees,
      place && turningPoint.veil(place, width, Math.max(geometry.height, height)),
    ]);
    turningPoint.show(part('turning'), isHidden ? null : point, place, {
      mayMove: mayTravel(page),
      isHeld: page.isHeld,
      scroller: part('scroller'),
    });
    if (page.hasProjection) ensureTabStop(root);
  }

  /** Draw at the time `wall`, or earlier if a drawing is due earlier. Without a due drawing the page runs no frames. */
  function drawAt(wall) {
    if (wall >= dueAt) return;
    dueAt = wall;
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      dueAt = -Infinity; // a hidden page has its next frame only when it is visible again
      requestAnimationFrame(draw);
    }, wall - performance.now());
  }

  function draw(wall) {
    dueAt = Infinity;
    drawnAt = wall;
    if (wall > page.sureUntil) page.sureUntil = 0;
    const now = instantAt(page.head, wall);
    if (drawComparison(page, now)) {
      render(part('things'), []);
      part('turning').hidden = true;
      ensureTabStop(root);
    } else drawStage(now);
    drawDepth(page, now);
    sendDetailLevel(page);
    drawPanels(page, wall, now, sizes, { ask: doing.ask, say });
    restoreFocus(root);
    if (!page.head.paused)
      drawAt(wall + (motion.isQuiet() ? REDRAW_QUIET : page.head.speed > 1 ? REDRAW : REDRAW_REAL_TIME));
    if (!page.link.open) drawAt(wall + REDRAW_LOST);
    for (const until of [page.link.until, page.toastUntil, page.sureUntil]) if (until) drawAt(until + 1);
  }

  page.redraw = () => {
    const isCrowded = Object.keys(page.projection.tables.pods ?? {}).length > SINGLE_MAX;
    drawAt(drawnAt + (isCrowded ? REDRAW : REDRAW_LEAST)); // at most 25 drawings per second, 10 with many pods
  };
  page.redraw();
}

/** The highlighted first action, until the user has done something. @param {import('./state/page.js').Page} page */
function invitationOf(page) {
  const { projection, root, variant } = page;
  const isDown = (row) => !row.power && row.role !== 'outside' && row.since > 0;
  const acted =
    page.acted ||
    rowOf(projection, 'metrics', 'shop')?.act !== undefined ||
    Object.values(projection.tables.machines ?? {}).some(isDown);
  root.classList.toggle('acted', acted);
  const isLesson = variant === 'lesson';
  const [fault, name, process] = (root.dataset.invitation ?? (isLesson ? '' : 'power_off:worker-2')).split(
    ':',
  );
  if (acted || !fault || !page.hasProjection || !page.mayAct) return null;
  const machine = rowOf(projection, 'machines', name) ? name : 'worker-1';
  if (isLesson && root.dataset.step === '1') return null; // the prediction comes first
  const message = root.dataset.invitationMessage || t('Cut the power');
  return {
    machine,
    act: ['inject', fault, machine, process].filter(Boolean).join(':'),
    words: isLesson ? message : t('Cut the power of {machine}', { machine }),
    short: message,
    lang: root.dataset.invitationMessage ? 'en' : null, // text of the lesson
    isPower: fault === 'power_off',
    ring: variant === 'home',
  };
}

/** What the Because panel of a new sandbox shows first: a ready pod. Empty if something was already done. @param {any} projection */
function firstQuestion(projection) {
  const { machines = {}, pods = {} } = projection.tables;
  const acted =
    rowOf(projection, 'metrics', 'shop')?.act !== undefined ||
    Object.values(machines).some((row) => !row.power || !row.cable);
  const ready = Object.keys(pods).filter((key) => key.startsWith('shop/') && pods[key].ready);
  return acted || !ready.length ? '' : `pods/${ready.sort().at(-1)}`;
}

/** "worker-3/kubelet" as "kubelet of worker-3". @param {string} address */
function addressText(address) {
  const [machine, program] = address.split('/');
  return program ? t('{program} of {machine}', { program, machine }) : address;
}

/** @param {Element} element */
const sizeOf = ({ clientWidth, clientHeight }) => ({ width: clientWidth, height: clientHeight });

const order = new Intl.Collator('en', { numeric: true });

const isReadOnly = document.querySelector('[data-read-only]') !== null; // the server's disk is full, so no cluster can start
for (const root of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-stage]'))) {
  if (isReadOnly && !root.dataset.still) {
    const waiting = /** @type {HTMLElement} */ (root.querySelector('[data-part="waiting"]'));
    waiting.textContent = t('Clusters cannot start while the server disk is full. Reload the page later.');
    waiting.hidden = false;
    continue;
  }
  setLetterWidths(measureLetters(root));
  if (root.dataset.still)
    import('./connection/moment_source.js').then((still) => startStage(root, still.connect));
  else startStage(root, connect);
}
