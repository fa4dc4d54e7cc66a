/**
 * Actions that open dialogs, and that show and close notices. The code of a dialog is loaded when it is first
 * opened.
 */
import { describeRecentEvents } from '../panels/narration.js';
import { showToast } from '../state/toast.js';
import { send } from '../requests/send.js';
import { instantAt } from '../state/playhead.js';
import { askWhy } from './selection.js';

/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const dialogActions = {
  async moment(page) {
    const { previewOf } = await import('../panels/preview_picture.js');
    const picture = await previewOf(page.part('picture'));
    const { name: scene, focus } = page.scene;
    send(page, {
      do: 'moment',
      of: page.selection.reference,
      scene,
      focus,
      system: page.scene.system,
      picture,
    });
  },
  print: () => window.print(),
  keys: async () => (await import('../panels/keys.js')).toggle(),
  async graph(page, ...words) {
    const graph = await import('../panels/graph.js');
    graph.open(page.sandboxUrl || location.pathname, words.join(':'), (reference) => askWhy(page, reference));
  },
  recent(page) {
    // Screen readers read a toast at once.
    showToast(
      page,
      describeRecentEvents(page.projection, instantAt(page.playback.playhead, performance.now())),
    );
  },
  'close-toast'(page) {
    page.toast = null;
  },
};
