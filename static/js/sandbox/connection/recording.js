/** Plays the turning points around an embedded moment (k8sarch/sandbox/engine/jobs/moments.py). */
import { t } from '../../shared/i18n.js';

/** @import { Request, ServerMessage } from '../../shared/protocol.js' */
/** @import { SavedMoment } from './moment_source.js' */
/** @typedef {Pick<SavedMoment, 'projection' | 'scenes'>} Frame */

const FRAME_DURATION = 3000; // milliseconds; enough to read a caption
const CLOCK_REQUESTS = ['play', 'pause', 'approach', 'step', 'go', 'run_until'];

export class Recording {
  /** @type {Promise<Frame[]> | null} */
  #frames = null;
  #timer = 0;

  /**
   * @param {string} url It is fetched at the first request.
   * @param {Frame} moment
   * @param {(message: ServerMessage) => void} respond
   */
  constructor(url, moment, respond) {
    this.url = url;
    this.frame = moment;
    this.respond = respond;
  }

  /** @param {Request} request */
  async handle(request) {
    if (!CLOCK_REQUESTS.includes(request.do)) return;
    try {
      const frames = await (this.#frames ??= this.#load());
      this.#show(frames, chooseNextIndex(request, frames, frames.indexOf(this.frame)), request.do === 'play');
    } catch (error) {
      this.#frames = null;
      this.#sendFrame({});
      const reason = error instanceof Error ? error.message : '';
      this.respond({ kind: 'error', message: `${t('The recording cannot be played.')} ${reason}` });
    }
  }

  /** The recorded frames, with the moment in its place. */
  async #load() {
    this.#sendFrame({ searching: true });
    let response;
    do response = await fetch(this.url, { credentials: 'omit' });
    while (response.status === 202); // the server has waited for some seconds
    const isJson = response.headers.get('Content-Type') === 'application/json';
    if (!response.ok) throw new Error(isJson ? (await response.json()).message : '');
    /** @type {Frame[]} */
    const frames = await response.json();
    const { at, number } = this.frame.projection;
    const earlier = frames.filter(
      ({ projection }, index) => projection.at < at || (!index && projection.number < number),
    );
    const later = frames.slice(earlier.length).filter(({ projection }) => projection.at > at);
    if (!earlier.length && !later.length) throw new Error(t('Nothing has happened in this cluster yet.'));
    return [...earlier, this.frame, ...later];
  }

  /**
   * @param {Frame[]} frames
   * @param {number} index
   * @param {boolean} keepsPlaying
   */
  #show(frames, index, keepsPlaying) {
    clearTimeout(this.#timer);
    this.frame = frames[index];
    const isPlaying = keepsPlaying && index < frames.length - 1;
    this.#sendFrame({ paused: !isPlaying });
    if (isPlaying) this.#timer = window.setTimeout(() => this.#show(frames, index + 1, true), FRAME_DURATION);
  }

  /** @param {{paused?: boolean, searching?: boolean}} clock */
  #sendFrame(clock) {
    const { projection } = this.frame;
    delete projection.tables.timers?.routine;
    this.respond({ ...projection, rights: 'travel', jumped: true, past: false, speed: 0, ...clock });
  }
}

/**
 * The frame that a request leads to. The first one follows the last.
 *
 * @param {Request} request
 * @param {Frame[]} frames
 * @param {number} index Of the frame that is shown.
 */
function chooseNextIndex(request, frames, index) {
  if (request.do === 'pause') return index;
  if (request.do === 'step' && request.back) return Math.max(index - 1, 0);
  if (request.do !== 'go') return (index + 1) % frames.length;
  return Math.max(
    frames.findLastIndex(({ projection }) => projection.at <= request.at),
    0,
  );
}
