/**
 * Inside an API server: the request pipeline, watches with their revisions, and clients with their request
 * rates. Pure.
 */
import { classes, formatInstant, tag } from '../stage/tag.js';
import { decimal, t } from '../i18n.js';

/** @param {any} view */
export const draw = (view) => [
  tag(
    'section',
    { key: 'pipeline', class: 'pipeline', 'aria-label': t('The pipeline, with the last requests') },
    heads(view),
    ...view.requests.map((request) => rowOf(request, view)),
  ),
  tag(
    'div',
    { key: 'below', class: 'facets' },
    card(
      'refused',
      t('Last refused requests'),
      view.refused.length
        ? view.refused.map(refusal)
        : [nothing(t('Nothing has been refused since this process started.'))],
    ),
    card('watches', t('Watches'), view.watches.map(watch)),
    card('clients', t('Clients'), view.clients.map(client)),
  ),
];

const heads = (view) =>
  tag(
    'div',
    { key: 'heads', class: 'pipe heads' },
    tag('h3', null, t('The pipeline'), tag('small', null, t('newest request first'))),
    ...view.stages.map((name, index) =>
      tag('span', { key: name, class: 'stage-name' }, `${index + 1} ${name}`),
    ),
    tag('span', { key: 'out', class: 'stage-name' }, t('answer')),
  );

const inMs = (duration) => `${decimal(duration / 1000, 1)} ms`;
const short = (request) => `${request.verb} ${request.where}${request.what ? ` ${request.what}` : ''}`;

function rowOf(request, view) {
  const waits = request.code === 0;
  const answer = waits
    ? t('waiting for {time}', { time: inMs(request.took) })
    : `${request.code}${request.reason ? ` ${request.reason}` : ''}, ${inMs(request.took)}`;
  const end = request.refused
    ? t('refused at {stage}', { stage: view.stages[request.reached] })
    : waits
      ? t('waiting at {stage}', { stage: view.stages[request.reached] })
      : t('passed');
  return tag(
    'div',
    {
      key: `${request.client}/${request.asked}/${request.where}/${request.what}`,
      class: classes('pipe request', request.refused && 'refused', waits && 'waits'),
      'data-see': `components/${request.client}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': `${formatInstant(request.asked, 3)}, ${request.client}, ${short(request)}: ${end}, ${answer}`,
    },
    tag(
      'span',
      { class: 'who', title: `${request.user}, ${request.client}` },
      tag('span', { class: 'when', 'data-act': `go:${request.asked}` }, formatInstant(request.asked, 2)),
      ' ',
      tag('b', null, short(request)),
    ),
    ...view.stages.map((name, index) =>
      tag(
        'span',
        { key: name, class: classes('step-mark', stateAt(request, index)) },
        tag('i', null, signAt(request, index)),
      ),
    ),
    tag('span', { key: 'out', class: 'answer' }, answer),
  );
}

/** The state of a request at a stage of the pipeline. */
function stateAt(request, index) {
  if (index > request.reached) return 'never';
  if (request.skips.includes(index)) return 'skipped';
  if (index < request.reached) return 'passed';
  return request.refused ? 'stopped' : request.code === 0 ? 'waiting' : 'passed';
}

const signAt = (request, index) => ({ stopped: '▬', skipped: '–', never: '' })[stateAt(request, index)] ?? '';

const card = (key, title, children) =>
  tag('section', { key, class: `facet ${key}` }, tag('h3', null, title), tag('ul', null, children));
const nothing = (words) => tag('li', { key: 'none', class: 'none' }, words);

const refusal = (request) =>
  tag(
    'li',
    { key: `${request.asked}/${request.client}` },
    tag('span', { class: 'when', 'data-act': `go:${request.asked}` }, formatInstant(request.asked)),
    tag('b', null, `${request.code} ${request.reason}`),
    tag('span', null, `${short(request)}, ${request.client}${request.plugin ? `, ${request.plugin}` : ''}`),
  );

const watch = (row) =>
  tag(
    'li',
    {
      key: `${row.client}/${row.kind}/${row.selection}`,
      'data-see': `components/${row.client}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': t('{client} watches {kind} from revision {since}', row),
    },
    tag('b', null, row.client),
    tag('span', null, `${row.kind}${row.selection ? ` (${row.selection})` : ''}`),
    tag('code', null, t('rev {since}', row)),
  );

const client = (row) =>
  tag(
    'li',
    {
      key: row.client,
      'data-see': `components/${row.client}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': t('{client}: {requests} requests in 10 s, {watches} watches', row),
    },
    tag('b', null, row.client),
    tag('span', null, row.waiting ? t('{waiting} waiting', row) : ''),
    tag('code', null, t('{requests} in 10 s', row)),
  );
