/** @import { ReadMessage } from '../connection/protocol.js' */

/** The state of the drawer below the stage. */
export class Drawer {
  /** The open tab, or empty. */
  tab = '';
  /** In a lesson: whether the causes, the timers and the terminal are shown. */
  showsDetails = false;
  /** The record of the open tab: what was requested, when and at which change, and the answer. */
  record = {
    what: '',
    of: '',
    before: 0,
    requestedAt: 0,
    number: -1,
    answer: /** @type {ReadMessage | null} */ (null),
  };
  /** The chosen watcher and etcd member. */
  watcher = '';
  member = '';
  eventFilter = '';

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
