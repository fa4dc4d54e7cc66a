/** What a stage tells its listeners. */

/** @import * as protocol from '../../shared/protocol.js' */
/** @import { Depth } from './depths.js' */
/** @import { Entry } from './terminal.js' */
/** @import { TurningPoint } from './turning_points.js' */

/**
 * The name of each event, and what its listeners receive.
 *
 * @typedef {object} EventDetails
 * @property {protocol.ProjectionMessage} projection A complete projection has been applied.
 * @property {protocol.FrameMessage} frame A frame has been applied.
 * @property {protocol.Verdict} verdict The state of the lesson's task has changed.
 * @property {TurningPoint[]} turningPoints All recorded turning points, whenever they change.
 * @property {Entry} printed A command has printed something, or has ended.
 * @property {protocol.CompletionsMessage} completions This and the next two answer requests/ask.js.
 * @property {protocol.FieldsMessage} fields
 * @property {protocol.ProblemsMessage} problems
 * @property {{reference: string, cancel: () => void}} select The user has activated a thing, which is
 *   selected unless a listener calls `cancel`.
 * @property {null} offer The user has used the control that the step asks for.
 * @property {Depth} depth Another level of detail has been opened.
 * @property {null} drawn The stage has been drawn.
 */

/** A typed EventTarget. An error in one listener stops neither the others nor the stage. */
export class Events {
  #target = new EventTarget();

  /**
   * @template {keyof EventDetails} Name
   * @param {Name} name
   * @param {(detail: EventDetails[Name]) => unknown} listener
   * @param {Pick<AddEventListenerOptions, 'once' | 'signal'>} [options]
   */
  on(name, listener, options) {
    const onEvent = (/** @type {CustomEventInit} */ event) => listener(event.detail);
    this.#target.addEventListener(name, onEvent, options);
  }

  /**
   * @template {keyof EventDetails} Name
   * @param {Name} name
   * @param {EventDetails[Name]} detail
   */
  emit(name, detail) {
    this.#target.dispatchEvent(new CustomEvent(name, { detail }));
  }
}
