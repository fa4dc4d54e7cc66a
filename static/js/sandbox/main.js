/**
 * Connects the modules: socket → projection → scene → page, and gestures → socket.
 *
 * The root element dispatches these events, which bubble:
 * - "sandbox:projection", "sandbox:frame", "sandbox:verdict": the detail is the server's message.
 * - "sandbox:turning-points": all recorded turning points, whenever there is a new one.
 * - "sandbox:see": a thing is about to be selected. The event can be cancelled.
 *
 * It accepts these events:
 * - "sandbox:send" sends its detail to the server.
 * - "sandbox:act" does what a button with that data-act does.
 * - "sandbox:edit" opens its detail, a manifest, in the editor.
 * - "sandbox:where" fills its detail with `sandbox` (the ID), `of` (the selection), `projection`, `past`,
 *   `playback`, `point` (the turning point at which the clock stands) and `clockStart`.
 * - "sandbox:type" writes its detail, a command, at the prompt of the terminal.
 * - "sandbox:prediction" and "sandbox:picks" set `Timeline.prediction` and `Selection.picks`.
 */
import { requestCauses, toggleConsequences } from './actions/causes.js';
import { followDeepLink, parseDeepLink } from './actions/deep_link.js';
import { ensureTabStop, listen, restoreFocus } from './actions/gestures.js';
import { act } from './actions/index.js';
import { followLesson } from './state/lesson_scene.js';
import { listenForScrubbing } from './actions/scrub.js';
import { select } from './actions/selection.js';
import { openEditor, typeCommand } from './actions/terminal.js';
import { drawComparison } from './compare/comparison.js';
import { drawDepth, followHistory, receiveView } from './components/depth.js';
import { sendDetailLevel } from './connection/detail_level.js';
import { receive } from './connection/receive.js';
import { connect as connectSocket } from './connection/socket.js';
import { t } from './i18n.js';
import { drawPanels } from './panels/index.js';
import * as legend from './panels/legend.js';
import { showToast } from './panels/notices.js';
import { computeLayout } from './stage/layout.js';
import { measureLetters } from './stage/letter_widths.js';
import * as motion from './stage/motion.js';
import { podsOrTiles, SINGLE_MAX } from './stage/pod_tiles.js';
import { route, trafficRoute } from './stage/routes.js';
import { scene } from './stage/scene.js';
import { assignSlots } from './stage/slots.js';
import { render } from './stage/svg.js';
import { setClockStart, setLetterWidths } from './stage/tag.js';
import * as turningPoint from './stage/turning_point.js';
import { Page } from './state/page.js';
import { instantAt } from './state/playhead.js';
import { rowOf } from './state/projection.js';
import { pointNow } from './state/turning_points.js';

/** @import { Effects } from './connection/receive.js' */
/** @import { Connect } from './connection/socket.js' */
/** @import { Projection } from './state/projection.js' */

// Milliseconds between two drawings.
const REDRAW_LEAST = 40,
  REDRAW = 100,
  REDRAW_REAL_TIME = 200,
  REDRAW_QUIET = 1000,
  REDRAW_LOST = 250;
const SIZED = ['scroller', 'timers', 'timeline', 'legend']; // parts whose size decides what is drawn
const STEPS_SHOWN = 2000; // milliseconds

/**
 * @param {HTMLElement} root
 * @param {Connect} connect Connects to a socket, or to a saved moment.
 */
function startStage(root, connect) {
  const page = new Page(root);
  const { part, connection, playback, selection } = page;
  let slots = {},
    drawn = /** @type {any} */ (null),
    laidOut = '',
    drawnAt = 0,
    dueAt = Infinity,
    timer = 0,
    steppedAt = -Infinity;

  /** Animate messages. They are not part of the projection. */
  function animateMessages(messages) {
    if (!drawn || document.hidden) return;
    const flights = messages
      .slice(-motion.AT_ONCE_MAX)
      .flatMap(([kind, from, to, sent, arrives, outcome, label]) => {
        const way =
          kind === 'traffic'
            ? trafficRoute(drawn, from, to)
            : { hue: 0, points: route(page.geometry, kind, from, to) };
        return way?.points
          ? [
              {
                kind,
                outcome,
                description: `${t('{from} to {to}', { from: addressText(from), to: addressText(to) })}${label ? `: ${label}` : ''}`,
                points: way.points,
                hue: way.hue,
                lasts: Math.max(arrives - sent, 0),
              },
            ]
          : [];
      });
    if (!motion.isQuiet()) motion.fly(part('messages'), flights, playback.playhead.speed);
    else if (flights.length && performance.now() - steppedAt > STEPS_SHOWN) {
      // the list stays as long as the numbers on the stage
      steppedAt = performance.now();
      motion.fly(part('messages'), flights, playback.playhead.speed);
      part('steps').textContent = flights
        .map(({ description }, index) => `${index + 1} ${description}.`)
        .join(' ');
    }
  }

  /** @type {Effects} */
  const effects = {
    animateMessages,
    showError: (text) => showToast(page, text, { isError: true }),
    toggleConsequences: () => toggleConsequences(page),
    showComponentView: (message) => receiveView(page, message),
    showMoment: (message) => import('./panels/moment.js').then((moment) => moment.open(message)),
  };
  page.send = connect(root.dataset.still ?? root.dataset.socket ?? '', {
    hello: () => ({
      do: 'hello',
      since: page.hasProjection ? page.projection.number : null,
      stream: connection.stream,
      printed: page.terminal.lastPrint,
    }),
    onMessage: (message) => receive(page, message, effects),
    onStatus(status) {
      Object.assign(connection, status);
      page.redraw();
    },
  });
  document.addEventListener('visibilitychange', () => sendDetailLevel(page));
  if (!page.isStill) followHistory(page);
  listen(page);
  listenForScrubbing(page);
  const wanted = decodeURIComponent(location.hash).split('#see=')[1]; // a link in a drawing leads here
  if (wanted) root.addEventListener('sandbox:projection', () => select(page, wanted), { once: true });
  const deepLink = page.isStill ? null : parseDeepLink(location.search);
  if (deepLink) followDeepLink(page, deepLink, (reference) => select(page, reference));
  if (!wanted && !deepLink && page.variant === 'full')
    root.addEventListener(
      'sandbox:projection',
      () => {
        const first = page.mayAct && !selection.reference && firstQuestion(page.projection);
        if (!first) return;
        selection.reference = first;
        requestCauses(page, first, { unasked: true });
      },
      { once: true },
    );
  const on = (name, handle) => root.addEventListener(name, (event) => handle(event.detail));
  on('sandbox:where', (detail) =>
    Object.assign(detail, {
      sandbox: page.sandboxUrl.split('/')[2] ?? '',
      of: selection.reference ?? '',
      projection: page.projection,
      past: playback.isPast,
      playback,
      point: pointNow(page),
      clockStart: page.clockStart,
    }),
  );
  on('sandbox:act', (action) => act(page, action));
  on('sandbox:edit', (text) => openEditor(page, text));
  on('sandbox:type', (command) => typeCommand(page, command));
  on('sandbox:send', (request) => page.send(request));
  on('sandbox:prediction', (prediction) => {
    page.timeline.prediction = prediction;
    page.redraw();
  });
  on('sandbox:picks', (picks) => {
    selection.picks = picks;
    followLesson(page);
    page.redraw();
  });
  root.addEventListener('toggle', () => page.redraw(), true);
  render(part('legend'), legend.trees());
  new ResizeObserver(() => page.redraw()).observe(root);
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
      page.geometry = computeLayout(machines, width, height);
      part('messages').replaceChildren(); // their routes no longer match the layout
      part('picture').setAttribute('width', String(width));
      part('picture').setAttribute('height', String(Math.max(page.geometry.height, height)));
      // Beside a large drawer there is room only for the workers.
      if (root.classList.contains('raised')) part('scroller').scrollTop = page.geometry.bus.y;
    }
    const { geometry } = page;
    const mayAct = page.mayChange && page.hasProjection;
    slots = assignSlots(podsOrTiles(page.projection, now), slots);
    drawn = scene(page.projection, now, geometry, slots, {
      selected: selection.reference,
      lit: selection.highlighted,
      open: selection.openTile,
      pace:
        playback.playhead.speed <= 1 && !playback.playhead.paused && !motion.isQuiet()
          ? playback.playhead.speed
          : 0, // at higher speeds, only rates
      picks: selection.picks,
      invitation: invitationOf(page),
      mayAct,
      mayBuild: mayAct && page.variant === 'full',
    });
    const point = page.hasProjection && !selection.menu ? pointNow(page) : null;
    playback.currentPoint = point?.number ?? '';
    if (!point) playback.hiddenPoint = '';
    const isHidden = point?.number === playback.hiddenPoint;
    const place = point && !isHidden && turningPoint.placeOf(point, geometry, page.projection);
    render(part('things'), [
      ...drawn.trees,
      place && turningPoint.veil(place, width, Math.max(geometry.height, height)),
    ]);
    turningPoint.show(part('turning'), isHidden ? null : point, place, {
      mayMove: page.mayTravel,
      isHeld: playback.isHeld,
      scroller: part('scroller'),
    });
    if (page.hasProjection) ensureTabStop(root);
  }

  /**
   * Draw at the time `wall`, or earlier if a drawing is due earlier. Without a due drawing the page runs no
   * frames.
   */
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
    if (wall > playback.confirmUntil) playback.confirmUntil = 0;
    const now = instantAt(playback.playhead, wall);
    setClockStart(page.clockStart);
    if (drawComparison(page, now)) {
      render(part('things'), []);
      part('turning').hidden = true;
      ensureTabStop(root);
    } else drawStage(now);
    root.classList.toggle('is-held', playback.isHeld);
    root.classList.toggle('is-read-only', playback.isReadOnly);
    drawDepth(page, now);
    sendDetailLevel(page);
    drawPanels(page, wall, now, sizes);
    restoreFocus(root);
    if (!playback.playhead.paused)
      drawAt(
        wall + (motion.isQuiet() ? REDRAW_QUIET : playback.playhead.speed > 1 ? REDRAW : REDRAW_REAL_TIME),
      );
    if (!connection.isOpen) drawAt(wall + REDRAW_LOST);
    for (const until of [connection.caughtUp.until, page.toastUntil, playback.confirmUntil])
      if (until) drawAt(until + 1);
  }

  page.redraw = (wall = 0) => {
    const isCrowded = Object.keys(page.projection.tables.pods ?? {}).length > SINGLE_MAX;
    // At most 25 drawings per second, 10 with many pods.
    drawAt(Math.max(wall, drawnAt + (isCrowded ? REDRAW : REDRAW_LEAST)));
  };
  page.redraw();
}

/**
 * The highlighted first action, until the user has done something.
 *
 * @param {Page} page
 */
function invitationOf(page) {
  const { projection, root, variant } = page;
  const isDown = (row) => !row.power && row.role !== 'outside' && row.since > 0;
  const acted =
    page.hasActed ||
    rowOf(projection, 'metrics', 'shop')?.act !== undefined ||
    Object.values(projection.tables.machines ?? {}).some(isDown);
  root.classList.toggle('acted', acted);
  const isLesson = variant === 'lesson';
  const [fault, name, process] = (root.dataset.invitation ?? (isLesson ? '' : 'power_off:worker-2')).split(
    ':',
  );
  if (acted || !fault || !page.hasProjection || !page.mayChange) return null;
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

/**
 * What the Because panel of a new sandbox shows first: a ready pod. Empty if something was already done.
 *
 * @param {Projection} projection
 */
function firstQuestion(projection) {
  const { machines = {}, pods = {} } = projection.tables;
  const acted =
    rowOf(projection, 'metrics', 'shop')?.act !== undefined ||
    Object.values(machines).some((row) => !row.power || !row.cable);
  const ready = Object.keys(pods).filter((key) => key.startsWith('shop/') && pods[key].ready);
  return acted || !ready.length ? '' : `pods/${ready.sort().at(-1)}`;
}

/**
 * "worker-3/kubelet" as "kubelet of worker-3".
 *
 * @param {string} address
 */
function addressText(address) {
  const [machine, program] = address.split('/');
  return program ? t('{program} of {machine}', { program, machine }) : address;
}

/** @param {Element} element */
const sizeOf = ({ clientWidth, clientHeight }) => ({ width: clientWidth, height: clientHeight });

const order = new Intl.Collator('en', { numeric: true });

// The server's disk is full, so no cluster can start.
const isReadOnly = document.querySelector('[data-read-only]') !== null;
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
  else startStage(root, connectSocket);
}
