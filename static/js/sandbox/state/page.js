/** The state of one stage beside the projection: selection, open panels, requests. Only plain values. */
import { EMPTY } from './projection.js';
import { startPlayhead } from './playhead.js';
import { MAP } from '../components/depth.js';

/** @typedef {ReturnType<typeof pageOf>} Page */

/** @param {HTMLElement} root */
export function pageOf(root) {
  const variant = root.dataset.variant ?? 'full',
    narrow = matchMedia('(max-width: 719px)'),
    parts = Object.fromEntries(
      Array.from(root.querySelectorAll('[data-part]'), (part) => [part.getAttribute('data-part'), part]),
    );
  return {
    root,
    variant,
    part: /** @param {string} name @returns {HTMLElement} */ (name) =>
      /** @type {HTMLElement} */ (parts[name]),
    isPhone: () => narrow.matches && variant !== 'home',
    isWatching: root.dataset.rights === 'watch',
    isStill: 'still' in root.dataset, // a saved moment without a running cluster
    /** Send a command to the server. Returns false if there is no connection. @type {(action: any) => boolean} */
    send: () => false,
    /** Draw the page with the next frame. main.js sets this. */
    redraw: () => {},

    projection: outlines(root.dataset),
    head: startPlayhead(0, performance.now(), 1, true),
    hasProjection: false, // a projection has arrived
    place: 0, // place in the queue of a full server; 0 if not queued
    /** Position in time and the branches; see docs/reference/protocol.md. */
    past: false,
    end: 0, // of the branch, when in the past
    branch: 'A', // the current one
    branches: /** @type {any[]} */ ([]),
    /** The branch that is compared, and whether both are visible; see comparison.js. */
    beside: /** @type {import('../compare/comparison.js').Beside | null} */ (null),
    isSideBySide: true,
    /** The instant of a pending jump, or null. */
    seek: /** @type {number | null} */ (null),
    /** While dragging on the timeline: the instant under the pointer and the visible span. `whole` shows the whole past. */
    scrub: /** @type {number | null} */ (null),
    held: /** @type {[number, number] | null} */ (null),
    span: /** @type {[number, number] | null} */ (null), // the span drawn last
    whole: false,
    searching: false,
    approaching: false, // the next turning point
    over: false, // no turning point follows
    standsAt: '', // number of the turning point at which the clock stands
    hiddenPoint: '', // number of the turning point whose sentence the learner has hidden
    isEndSeen: false, // the learner has left the box that says so
    approachSeconds: 4, // real seconds to the next turning point
    detailed: false, // in a lesson: the drawer with causes, timers and the terminal is open
    isHeld: false, // an instructor controls the clock
    stopped: '',
    undone: '', // the last command, if the server could not finish it
    mayAct: root.dataset.rights !== 'watch', // may give commands
    mayMove: root.dataset.rights !== 'watch', // may move in time, which is also allowed in a read-only copy
    faults: /** @type {any[]} */ ([]),
    readingVerbs: /** @type {string[]} */ ([]), // how a kubectl command that changes nothing begins
    full: '', // address of the full page of this sandbox
    samples: /** @type {any[]} */ ([]),

    /** Selection, highlight and open menus. */
    selected: /** @type {string | null} */ (null),
    lit: /** @type {string | null} */ (null),
    litWords: /** @type {Element[]} */ ([]),
    menu: /** @type {string | null} */ (null),
    menuOrigin: /** @type {Element | null} */ (null),
    tab: '',
    manifest: /** @type {{text: string, id: string, key: string, help?: any} | null} */ (null), // the open editor, the id of its last command, and the trees of what fits at the cursor. `key`: another one makes a new editor
    openTile: /** @type {string | null} */ (null), // "worker-1/web/ready": the expanded tile
    unfolded: false,
    routineTimers: { rows: /** @type {any[] | null} */ (null), asked: 0 }, // routine timers, loaded while the panel is expanded
    sureUntil: 0,
    acted: false,
    /** Set by a lesson: the prediction on the timeline, and what can be picked on the stage. */
    prediction:
      /** @type {ReturnType<typeof import('../../lesson/prediction.js').timelinePrediction>} */ ([]),
    picks: /** @type {{among: string[], picked: string | null} | null} */ (null),
    toastUntil: 0,

    /** The open depth, the last view from the server, and the way back. */
    depth: MAP,
    componentView: /** @type {any} */ (null),
    trail: /** @type {import('../components/depth.js').Depth[]} */ ([]),
    returning: /** @type {Promise<unknown> | null} */ (null), // pending while the browser goes back to an earlier depth
    openedFrom: '',
    litBytes: /** @type {[number, number] | null} */ (null), // first highlighted byte, and the first one after it

    asked: {
      of: /** @type {string | null} */ (null),
      answer: /** @type {any} */ (null),
      trail: /** @type {string[]} */ ([]),
      turns: false, // show the consequences when the answer arrives
      opened: 0, // number of the link whose evidence is shown
      tree: /** @type {{of: string, answer: any} | null} */ (null), // what a change caused, while that is shown
      at: 0,
      change: 0,
    },
    /** The record in the drawer: what was requested, when, and the answer. */
    reading: { what: '', of: '', before: 0, answer: /** @type {any} */ (null), asked: 0, number: -1 },
    watcher: '', // the chosen watcher
    member: '', // the chosen etcd member
    sought: '', // the filter of the events
    /** `lag`: milliseconds behind the server, relative to the fastest message. */
    link: {
      open: false,
      lostAt: performance.now(),
      nextAt: 0,
      final: '',
      refusal: '',
      caughtUp: '',
      until: 0,
      least: Infinity,
      lag: 0,
      lagWords: '',
      lagSaidAt: -Infinity,
    },
    stream: /** @type {string | null} */ (null), // id of the stream to which the next frames belong
    printedLast: /** @type {number | null} */ (null), // number of the last kubectl answer
    detailLevel: 'map', // the level of detail requested from the server
    sign: '$', // before the command line
    lineHelp: /** @type {import('../stage/tag.js').Tree | null} */ (null), // below the command line; command_line.js makes it
    printed:
      /** @type {{id: string, line: string, shown?: string, text: string | null, isDone: boolean, since: number, before?: string}[]} */ ([]), // `text` is null until something was printed
    announced: { number: 0, wall: 0 },
  };
}

/** Whether this page may move in time. @param {{mayMove: boolean, isHeld: boolean}} page */
export const mayTravel = (page) => page.mayMove && !page.isHeld;

/** Outlines of the machines until the first projection arrives. @param {DOMStringMap} hints */
function outlines(hints) {
  const machines = {},
    zones = Number(hints.zones) || 2,
    workers = Number(hints.workers) || 4;
  const blank = (role, zone) => ({ role, zone, power: true, cable: true, slow: false, since: 0, change: 0 });
  for (let number = 1; number <= (Number(hints.controlPlanes) || 3); number += 1)
    machines[`cp-${number}`] = blank('control-plane', 'a');
  for (let number = 1; number <= workers; number += 1)
    machines[`worker-${number}`] = blank('worker', 'abc'[Math.floor(((number - 1) * zones) / workers)]);
  return { ...EMPTY, tables: { machines } };
}
