/** @import { Picks as ScenePicks } from '../scenes/kit/types.js' */

/** @typedef {ScenePicks & {scene?: [string, string]}} Picks `scene` is the name and focus of one to show. */

/**
 * What is selected, highlighted or opened on the stage. Things are named by references such as
 * "pods/shop/web-x".
 */
export class Selection {
  /** @type {string | null} */
  reference = null;
  /** @type {string | null} */
  highlighted = null;
  /**
   * The words in the text that name the highlighted thing.
   *
   * @type {Element[]}
   */
  highlightedWords = [];
  /**
   * The machine whose fault menu is open.
   *
   * @type {string | null}
   */
  menu = null;
  /**
   * What gets the focus when the menu closes.
   *
   * @type {Element | null}
   */
  menuOrigin = null;
  /** @type {Picks | null} */
  picks = null;
  /**
   * The patterns of what the step of a lesson is about. Null elsewhere.
   *
   * @type {string[] | null}
   */
  cast = null;
  /** Whether the user has asked to light all parts, whatever the cast. */
  showsEverything = false;
  /** The action of the control that the step asks for, or "". */
  offer = '';
}
