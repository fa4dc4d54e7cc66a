/** The state of one stage. Each part has its own class; this module puts them together. */
import { EMPTY } from '../projection/projection.js';
import { Answers } from './answers.js';
import { Branches } from './branches.js';
import { Causes } from './causes.js';
import { Connection } from './connection.js';
import { Depths } from './depths.js';
import { Drawer } from './drawer.js';
import { Events } from './events.js';
import { Playback } from './playback.js';
import { Scene } from './scene.js';
import { Selection } from './selection.js';
import { Terminal } from './terminal.js';
import { Timeline } from './timeline.js';

/** @import { Fault, MachineRow, Request, TimerRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { Drawing } from '../scenes/kit/types.js' */
/** @import { Toast } from './toast.js' */
/** @import { Cause } from './pacing.js' */

export class Page {
  connection = new Connection();
  answers = new Answers();
  playback = new Playback();
  timeline = new Timeline();
  branches = new Branches();
  scene = new Scene();
  selection = new Selection();
  causes = new Causes();
  depths = new Depths();
  terminal = new Terminal();
  drawer = new Drawer();
  events = new Events();

  /** Until the first projection arrives, `projection` holds placeholders. */
  hasProjection = false;
  /**
   * The faults for the menus.
   *
   * @type {Fault[]}
   */
  faults = [];
  /** Empty until the first projection arrives, and for a saved moment. */
  sandboxId = '';
  /** The instant at which the learner was called to an incident; null in other clusters. */
  incidentAt = /** @type {number | null} */ (null);
  /** The instant of the first command of this history, or null. */
  firstCommandAt = /** @type {number | null} */ (null);
  /** Whether the picture names the turning point at which the clock stands. */
  showsCaptions = true;
  /** Whether the user has changed the cluster. */
  hasActed = false;
  /**
   * The scene as it was drawn last.
   *
   * @type {Drawing | null}
   */
  drawing = null;
  /** The panel of timers. While it is expanded, it loads the routine ones of the instant `at`. */
  timers = { isExpanded: false, routine: /** @type {TimerRow[] | null} */ (null), requestedAt: 0, at: -1 };
  /** The last event that was announced to screen readers, and when. */
  announced = { number: 0, wall: 0 };
  toast = /** @type {Toast | null} */ (null);

  /**
   * Send a request to the server. Returns false if there is no connection. main.js sets this.
   *
   * @type {(request: Request) => boolean}
   */
  send = () => false;
  /**
   * Draw the page with the next frame, or at the time `wall` (`performance.now()`). main.js sets this.
   *
   * @type {(wall?: number, cause?: Cause) => void}
   */
  redraw = () => {};

  /** @param {HTMLElement} root */
  constructor(root) {
    const phoneQuery = matchMedia('(max-width: 719px)');
    const narrowQuery = matchMedia('(max-width: 1023px)');
    const parts = Object.fromEntries(
      Array.from(root.querySelectorAll('[data-part]'), (part) => [part.getAttribute('data-part'), part]),
    );
    this.root = root;
    this.variant = root.dataset.variant ?? 'full';
    /**
     * The element with this data-part.
     *
     * @type {(name: string) => HTMLElement}
     */
    this.part = (name) => /** @type {HTMLElement} */ (parts[name]);
    this.isPhone = () => phoneQuery.matches && this.variant !== 'home';
    /** Whether the frame has no room for two things side by side. */
    this.isNarrow = () => narrowQuery.matches;
    /** The frame around the stage, if it has one; see css/sandbox/layout.css. */
    this.frame = /** @type {HTMLElement | null} */ (root.closest('[data-frame]'));
    /** Whether the frame has a text beside the stage. */
    this.hasText = Boolean(this.frame?.querySelector('.frame-text'));
    this.resetPanel();
    /** Whether this is a saved moment, without a running cluster. */
    this.isStill = 'still' in root.dataset;
    this.isWatching = root.dataset.rights === 'watch';
    /** Whether the user may add and remove workers. */
    this.mayBuild = 'mayBuild' in root.dataset;
    /** Whether the user may give commands. */
    this.mayAct = !this.isWatching;
    /** Whether the user has the right to move in time, which a read-only copy also gives. */
    this.mayTravel = !this.isWatching;
    this.scene.set(root.dataset.lessonScene ?? 'cluster', root.dataset.lessonFocus ?? '');
    this.projection = createPlaceholderProjection(root.dataset);
  }

  get isWorkbench() {
    return this.frame?.dataset.frame === 'workbench';
  }

  /** Whether "Why?" is answered in a card over the picture, and not in the panel. */
  get usesCard() {
    return !this.isWorkbench || this.isNarrow();
  }

  /** A task begins with the terminal open. Everything else begins with the picture alone. */
  resetPanel() {
    this.drawer.tab = this.isWorkbench && this.hasText ? 'kubectl' : '';
    this.drawer.showsTask = this.isWorkbench && this.hasText;
  }

  /**
   * Whether the time `due` has come. If not, the page is drawn again then: a paused cluster sends nothing
   * that would cause a drawing, so a panel that waits for its turn to ask the server would stay out of date.
   *
   * @param {number} due
   * @param {number} wall
   */
  isDue(due, wall) {
    if (wall < due) this.redraw(due + 1);
    return wall >= due;
  }

  /** The instant at which the learner began a lesson. Other pages have none. */
  get lessonStart() {
    if (this.variant !== 'lesson') return undefined;
    return this.incidentAt ?? this.firstCommandAt ?? this.projection.at;
  }

  /** The URL of the full page of this sandbox, or empty. */
  get sandboxUrl() {
    return this.sandboxId && `/sandboxes/${this.sandboxId}/`;
  }
}

/**
 * A projection with only the machines that the page announces.
 *
 * @param {DOMStringMap} dataset
 * @returns {Projection}
 */
function createPlaceholderProjection(dataset) {
  const zones = Number(dataset.zones) || 2;
  const workers = Number(dataset.workers) || 4;
  /** @type {Record<string, MachineRow>} */
  const machines = {};
  const healthy = { power: true, cable: true, slow: false, since: 0, change: 0 };
  for (let number = 1; number <= (Number(dataset.controlPlanes) || 3); number += 1)
    machines[`cp-${number}`] = { role: 'control-plane', zone: 'a', ...healthy };
  for (let number = 1; number <= workers; number += 1) {
    const zone = 'abc'[Math.floor(((number - 1) * zones) / workers)];
    machines[`worker-${number}`] = { role: 'worker', zone, ...healthy };
  }
  return { ...EMPTY, tables: { machines } };
}
