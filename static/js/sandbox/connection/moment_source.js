/**
 * Replaces socket.js on the page of a moment, which has no running cluster. It answers from JSON in the page.
 */
import { t } from '../../shared/i18n.js';
import { listRows } from '../projection/projection.js';
import { Recording } from './recording.js';
import { CONNECTED } from './socket.js';

/** @import { BecauseMessage, CausedMessage, ChainLink, ProjectionMessage, SceneMessage, ServerMessage } from '../../shared/protocol.js' */
/** @import { SceneTables } from '../scenes/kit/types.js' */
/** @import { Connect } from './socket.js' */

/**
 * @typedef {object} SavedMoment
 * @property {ProjectionMessage} projection
 * @property {string | null} of The selected thing.
 * @property {{
 *   links: ChainLink[],
 *   answers: Record<string, Omit<BecauseMessage, 'links'> & {links: number[]}>,
 * }} because Many chains share links, so an answer holds indexes into `links`.
 * @property {Record<string, CausedMessage>} [caused]
 * @property {[string, string]} [scene] Its name and focus.
 * @property {Record<string, SceneTables>} [scenes] The tables of each scene.
 */

const NO_CAUSES = { links: [], answers: {} };

const explainNotSaved = () =>
  t('This was not saved with the moment. Continue from it to ask a live cluster.');

/**
 * @param {SavedMoment['because']} savedCauses
 * @param {string} reference
 * @returns {BecauseMessage}
 */
function readSavedCauses(savedCauses, reference) {
  const saved = savedCauses.answers[reference];
  if (saved) return { ...saved, links: saved.links.map((index) => savedCauses.links[index]) };
  const empty = { title: '', message: '', tables: [], waits: [], absent: [], links: [], command: 0 };
  const unknown = { subject: { name: '', term: '', state: '' }, delay: '', deciding: [] };
  return {
    kind: 'because',
    of: reference,
    ...empty,
    ...unknown,
    kept_from: null,
    missing: explainNotSaved(),
  };
}

/**
 * @param {SavedMoment} moment
 * @param {string} reference
 * @returns {CausedMessage}
 */
const readSavedConsequences = (moment, reference) =>
  moment.caused?.[reference] ?? {
    kind: 'caused',
    of: reference,
    title: t('What did this cause?'),
    message: '',
    total: 0,
    counts: [],
    tree: null,
    missing: explainNotSaved(),
  };

/**
 * The rows of a scene. They were saved for one focus, and are used for any focus.
 *
 * @param {Pick<SavedMoment, 'scenes'>} frame
 * @param {{name: string, focus?: string}} request
 * @returns {SceneMessage}
 */
function readSavedScene({ scenes }, { name, focus = '' }) {
  const tables = scenes?.[name];
  const rows = listRows({ ...tables });
  return { kind: 'scene', name, focus, rows, whole: true, tables: tables ? Object.keys(tables) : null };
}

/**
 * Its first argument is the ID of the <script type="application/json"> that holds the moment.
 *
 * @type {Connect}
 */
export const connect = (id, { onMessage, onStatus }) => {
  /** @type {SavedMoment} */
  const moment = JSON.parse(document.getElementById(id)?.textContent ?? 'null');
  /** @param {ServerMessage & {selected?: string | null, scene?: [string, string]}} message */
  const respond = (message) => queueMicrotask(() => onMessage(message));
  queueMicrotask(() => onStatus(CONNECTED));
  delete moment.projection.tables.timers?.routine; // these timers are not saved, so the panel cannot list them
  const url = document.body.dataset.recording;
  const recording = url ? new Recording(url, moment, respond) : null;
  const rights = recording ? 'travel' : 'watch';
  respond({ ...moment.projection, rights, selected: moment.of, scene: moment.scene });
  return (request) => {
    const frame = recording?.frame ?? moment;
    const { id } = request;
    Promise.resolve(recording?.handle(request)).then(() => id && respond({ kind: 'done', id }));
    if (request.do === 'why')
      respond(readSavedCauses(frame === moment ? moment.because : NO_CAUSES, request.of));
    if (request.do === 'caused') respond(readSavedConsequences(moment, request.of));
    if (request.do === 'scene') respond(readSavedScene(frame, request));
    return true;
  };
};
