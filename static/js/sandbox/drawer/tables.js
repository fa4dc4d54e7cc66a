/** The stage as tables, for screen readers and for people who prefer text. Pure. */
import { latestEvents, rowsOf } from '../state/projection.js';
import { componentState, podState, machineState } from '../stage/states.js';
import { formatInstant, inSeconds, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

const EVENTS_SHOWN = 20;

/**
 * A table. The first cell of each row is its header.
 *
 * @param {string} key
 * @param {string} caption
 * @param {string[]} heads
 * @param {[string, any[]][]} rows
 */
const table = (key, caption, heads, rows) =>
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
          heads.map((head) => tag('th', { key: head, scope: 'col' }, head)),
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

/** A button that asks for the causes of a thing. */
const why = (reference, words) =>
  tag('button', { type: 'button', class: 'link-button', 'data-act': `why:${reference}` }, words);
const english = (words) => tag('span', { lang: 'en' }, words);

/**
 * @param {Projection} projection
 * @param {number} now
 * @returns {any[]}
 */
export function trees(projection, now) {
  const machines = rowsOf(projection, 'machines').filter(([, row]) => row.role !== 'outside');
  return [
    tag(
      'div',
      { key: 'twin', class: 'twin' },
      table(
        'machines',
        t('Machines'),
        [t('Machine'), t('Zone'), t('Actual state'), t('The cluster believes'), t('Taints')],
        machines.map((each) => machine(projection, ...each)),
      ),
      table(
        'pods',
        t('Pods'),
        [t('Pod'), t('App'), t('Node'), t('Actual state'), t('The cluster believes')],
        rowsOf(projection, 'pods').map(([key, row]) => {
          const { word, believed } = podState(projection, now, row);
          return [
            key,
            [
              why(`pods/${key}`, key.split('/').pop()),
              row.app,
              row.node || t('no node yet'),
              word,
              believed || t('the same'),
            ],
          ];
        }),
      ),
      table(
        'components',
        t('Components'),
        [t('Component'), t('Machine'), t('Actual state'), t('Leads')],
        rowsOf(projection, 'components').map(([key, row]) => [
          key,
          [
            why(`components/${key}`, row.program),
            row.machine,
            componentState(projection, now, row).word,
            row.leads ? t('yes') : t('no'),
          ],
        ]),
      ),
      table(
        'services',
        t('Services'),
        [t('Service'), t('Address'), t('Ready pods'), t('Pods not ready')],
        rowsOf(projection, 'services').map(([key, row]) => [
          key,
          [why(`services/${key}`, key), row.cluster_ip ?? '', named(row.ready), named(row.not_ready)],
        ]),
      ),
      table(
        'timers',
        t('Running timers'),
        [t('Timer'), t('Time left'), t('What happens then')],
        rowsOf(projection, 'timers')
          .filter(([, row]) => row.due > now)
          .sort(([, one], [, other]) => one.due - other.due)
          .map(([key, row]) => [key, [english(row.text), inSeconds(row.due - now), english(row.then ?? '')]]),
      ),
      table(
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

/** @returns {[string, any[]]} */
function machine(projection, name, row) {
  const node = projection.tables.nodes?.[name];
  return [
    name,
    [
      why(`machines/${name}`, name),
      row.zone ? row.zone.toUpperCase() : '',
      machineState(projection, name, row).word,
      node ? `Ready=${node.ready}` : row.role === 'worker' ? t('no Node yet') : t('it has no Node'),
      node?.taints?.length ? node.taints.join(', ') : t('none'),
    ],
  ];
}

/** The names of a Service's pods. */
const named = (keys) => (keys ?? []).map((key) => key.split('/').pop()).join(', ') || t('none');
