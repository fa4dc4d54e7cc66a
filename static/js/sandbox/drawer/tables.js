/** The stage as tables, for screen readers and for people who prefer text. Pure. */
import { formatDuration } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { formatInstant } from '../projection/instants.js';
import { latestEvents, rowsOf } from '../projection/projection.js';
import { componentState, podState, machineState } from '../projection/states.js';
import { listTimers } from '../projection/timers.js';

/** @import { MachineRow } from '../../shared/protocol.js' */
/** @import { Content, Tree } from '../../shared/tag.js' */
/** @import { Projection } from '../projection/projection.js' */

/** @typedef {[key: string, cells: Content[]]} TableRow */

const EVENTS_SHOWN = 20;

/**
 * A table. The first cell of each row is its header.
 *
 * @param {string} key
 * @param {string} caption
 * @param {string[]} headings
 * @param {TableRow[]} rows
 */
const drawTable = (key, caption, headings, rows) =>
  tag(
    'table',
    { key, 'data-twin': key },
    tag('caption', null, rows.length ? caption : t('{caption}: none', { caption })),
    rows.length > 0 &&
      tag(
        'thead',
        null,
        tag(
          'tr',
          null,
          headings.map((heading) => tag('th', { key: heading, scope: 'col' }, heading)),
        ),
      ),
    tag(
      'tbody',
      null,
      rows.map(([name, cells]) =>
        tag(
          'tr',
          { key: name },
          cells.map((cell, index) =>
            index ? tag('td', { key: String(index) }, cell) : tag('th', { key: 'name', scope: 'row' }, cell),
          ),
        ),
      ),
    ),
  );

/**
 * A button that asks for the causes of a thing.
 *
 * @type {(reference: string, text: Content) => Tree}
 */
const whyButton = (reference, text) =>
  tag('button', { type: 'button', class: 'link-button', 'data-act': `why:${reference}` }, text);
/** @param {string} text */
const inEnglish = (text) => tag('span', { lang: 'en' }, text);

/**
 * @param {Projection} projection
 * @param {number} now
 */
export function drawTables(projection, now) {
  const machines = rowsOf(projection, 'machines').filter(([, row]) => row.role !== 'outside');
  return [
    tag(
      'div',
      { key: 'twin', class: 'twin' },
      drawTable(
        'machines',
        t('Machines'),
        [t('Machine'), t('Zone'), t('Actual state'), t('The cluster believes'), t('Taints')],
        machines.map(([name, row]) => describeMachine(projection, name, row)),
      ),
      drawTable(
        'pods',
        t('Pods'),
        [t('Pod'), t('App'), t('Node'), t('Actual state'), t('The cluster believes')],
        rowsOf(projection, 'pods').map(([key, row]) => {
          const { label, believed } = podState(projection, now, row);
          return [
            key,
            [
              whyButton(`pods/${key}`, key.split('/').pop()),
              row.app,
              row.node || t('no node yet'),
              label,
              believed || t('the same'),
            ],
          ];
        }),
      ),
      drawTable(
        'components',
        t('Components'),
        [t('Component'), t('Machine'), t('Actual state'), t('Leads')],
        rowsOf(projection, 'components').map(([key, row]) => [
          key,
          [
            whyButton(`components/${key}`, row.program),
            row.machine,
            componentState(projection, now, row).label,
            row.leads ? t('yes') : t('no'),
          ],
        ]),
      ),
      drawTable(
        'services',
        t('Services'),
        [t('Service'), t('Address'), t('Ready pods'), t('Pods not ready')],
        rowsOf(projection, 'services').map(([key, row]) => [
          key,
          [
            whyButton(`services/${key}`, key),
            row.cluster_ip ?? '',
            formatPodNames(row.ready),
            formatPodNames(row.not_ready),
          ],
        ]),
      ),
      drawTable(
        'timers',
        t('Running timers'),
        [t('Timer'), t('Time left'), t('What happens then')],
        listTimers(projection, now)
          .sort(([, one], [, other]) => one.due - other.due)
          .map(([key, row]) => [
            key,
            [inEnglish(row.text), formatDuration(row.due - now), inEnglish(row.then ?? '')],
          ]),
      ),
      drawTable(
        'events',
        t('The latest events'),
        [t('Time'), t('What happened')],
        latestEvents(projection)
          .slice(0, EVENTS_SHOWN)
          .map((event) => [
            String(event.number),
            [
              formatInstant(event.at),
              tag(
                'button',
                {
                  type: 'button',
                  class: 'link-button',
                  lang: 'en',
                  'data-act': `why:change/${event.number}`,
                },
                event.text,
              ),
            ],
          ]),
      ),
    ),
  ];
}

/**
 * @param {Projection} projection
 * @param {string} name
 * @param {MachineRow} row
 * @returns {TableRow}
 */
function describeMachine(projection, name, row) {
  const node = projection.tables.nodes?.[name];
  return [
    name,
    [
      whyButton(`machines/${name}`, name),
      row.zone.length > 1 ? row.zone : row.zone.toUpperCase(),
      machineState(projection, name, row).label,
      node ? `Ready=${node.ready}` : row.role === 'worker' ? t('no Node yet') : t('it has no Node'),
      node?.taints?.length ? node.taints.join(', ') : t('none'),
    ],
  ];
}

/**
 * The names of a Service's pods.
 *
 * @param {string[] | undefined} keys
 */
const formatPodNames = (keys) => (keys ?? []).map((key) => key.split('/').pop()).join(', ') || t('none');
