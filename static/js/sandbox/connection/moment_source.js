/** Replaces socket.js on the page of a moment, which has no running cluster. It answers from JSON in the page.
 *
 * `data-still` is the id of the <script type="application/json"> with {projection, of, because: {links, answers}}. Many chains share links,
 * so an answer holds indexes into the list of links. */
import { t } from '../i18n.js';

/** @typedef {{projection: any, of: string | null, because: {links: any[], answers: Record<string, any>}, caused?: Record<string, any>}} Still */

/** @param {string} name @returns {Still} */
const readMoment = (name) => JSON.parse(document.getElementById(name)?.textContent ?? 'null');

/** The saved causes of `of`, in the format of the server. @param {Still} still @param {string} of */
function savedCauses(still, of) {
  const kept = still.because.answers[of];
  return kept
    ? { ...kept, links: kept.links.map((place) => still.because.links[place]) }
    : {
        kind: 'because',
        of,
        title: '',
        links: [],
        missing: t('This was not saved with the moment. Choose “Continue from here” to ask the cluster.'),
      };
}

/** The saved consequences of a change. @param {Still} still @param {string} of */
const savedConsequences = (still, of) =>
  still.caused?.[of] ?? {
    kind: 'caused',
    of,
    title: t('What did this cause?'),
    message: '',
    total: 0,
    counts: [],
    tree: null,
    missing: t('This was not saved with the moment. Choose “Continue from here” to ask the cluster.'),
  };

/** Has the interface of connect() in socket.js.
 * @param {string} name @param {unknown} _since
 *  @param {{message: (content: any) => void, state: (state: {open: boolean, lostAt: number, nextAt: number, final: string, refusal: string}) => void}} tell */
export function connect(name, _since, tell) {
  const still = readMoment(name);
  queueMicrotask(() => {
    tell.state({ open: true, lostAt: 0, nextAt: 0, final: '', refusal: '' });
    tell.message({ ...still.projection, selected: still.of });
  });
  return {
    /** @param {any} action @returns {boolean} whether it was heard */
    send(action) {
      if (action.do === 'read' && action.what === 'timers')
        queueMicrotask(() => tell.message({ kind: 'read', what: 'timers', view: { timers: [] } })); // routine timers are not saved
      if (action.do === 'caused') queueMicrotask(() => tell.message(savedConsequences(still, action.of)));
      if (action.do === 'why') queueMicrotask(() => tell.message(savedCauses(still, action.of)));
      return true;
    },
  };
}
