/** @import { ReadMessage } from '../../shared/protocol.js' */

/** The state of the panel with the terminal, the causes and the events. */
export class Drawer {
  /** The open tab, or empty while the panel is closed. */
  tab = '';
  /** Whether a narrow workbench shows its task in the place of the picture and the panel. */
  showsTask = true;
  /** Whether the terminal or the editor takes the focus as soon as it is drawn. */
  wantsFocus = false;
  /** The record of the open tab: what was requested, when and at which change, and the answer. */
  record = {
    what: '',
    of: '',
    before: 0,
    requestedAt: 0,
    number: -1,
    answer: /** @type {ReadMessage | null} */ (null),
  };
  eventFilter = '';

  get isOpen() {
    return this.tab !== '';
  }

  /**
   * Store a record, unless another one was opened meanwhile.
   *
   * @param {ReadMessage} message
   */
  receiveRecord(message) {
    const { what, of, before } = this.record;
    if (message.what === what && message.of === of && message.before === before) this.record.answer = message;
  }
}
