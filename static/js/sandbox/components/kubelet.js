/**
 * Inside a kubelet: each pod as stored in the API, as the kubelet knows it, and as it runs; probes, timers
 * and duties. Pure.
 */
import { formatInstant, inSeconds, tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { section, podButton, waitBar, whyButton } from './widgets.js';

/** @import { Page } from '../state/page.js' */

/** Show differences between belief and fact above the drawing. */
export const believesFirst = true;

/**
 * @param {any} view
 * @param {{time: number, page: Page}} eye
 */
export const draw = (view, { time: now, page }) => [
  tag('div', { key: 'left', class: 'inside-column wide' }, podTable(view.pods, now, page)),
  tag('div', { key: 'right', class: 'inside-column' }, duties(view.timers, now), explanation()),
];

const podTable = (pods, now, page) =>
  section(
    t('Its pods in the API, the kubelet and the runtime'),
    t('dashed where they differ'),
    pods.length === 0
      ? tag('p', { class: 'empty' }, t('No pod is assigned to this machine.'))
      : tag(
          'table',
          { class: 'three' },
          tag(
            'thead',
            null,
            tag(
              'tr',
              null,
              [t('Pod'), t('The API stores'), t('The kubelet believes'), t('On the machine')].map((head) =>
                tag('th', { key: head, scope: 'col' }, head),
              ),
            ),
          ),
          tag(
            'tbody',
            null,
            pods.map((row) => podRow(row, now, page)),
          ),
        ),
  );

function podRow(row, now, page) {
  const { stored, worker: own, runs } = row;
  const isWrong = !stored || !own || Boolean(stored.deleting) !== own.ending;
  return tag(
    'tr',
    { key: row.uid, class: isWrong ? 'differs' : null },
    tag('th', { scope: 'row' }, podButton(page, row.pod), whyButton(row.change)),
    tag('td', { 'data-head': t('The API stores') }, stored ? storedState(stored) : t('pod no longer exists')),
    tag(
      'td',
      { 'data-head': t('The kubelet believes') },
      own ? kubeletState(own) : t('does not know it'),
      own?.containers.map((each) => containerLine(each, now)),
    ),
    tag(
      'td',
      { 'data-head': t('On the machine') },
      runs.length ? runs.map(([name, state]) => `${name}: ${state}`).join(', ') : t('nothing'),
    ),
  );
}

const storedState = (stored) =>
  stored.deleting
    ? t('marked for deletion, due at {time}', { time: formatInstant(stored.deleting) })
    : `${stored.phase}, ${stored.ready ? t('ready') : t('not ready')}`;

const kubeletState = (own) =>
  own.ending
    ? t('terminating within {time}', { time: inSeconds(own.grace) })
    : own.ready
      ? t('should run; ready')
      : t('should run; not ready');

const containerLine = (each, now) =>
  tag(
    'div',
    { key: each.name, class: 'container-line' },
    tag(
      'span',
      { class: 'stage-word' },
      `${each.name}: ${each.stage}${each.restarts ? `, ${t('{count} restarts', { count: each.restarts })}` : ''}${each.exit !== null ? `, ${t('exit code {code}', { code: each.exit })}` : ''}${each.reason ? `, ${each.reason}` : ''}`,
    ),
    each.retries !== null &&
      waitBar(t('back-off'), each.retries, now, Math.max(each.retries - each.waits_since, 1)),
    each.probes.map((probe) => tag('div', { key: probe.kind, class: 'probe' }, probeLine(probe, now))),
  );

function probeLine(probe, now) {
  const last =
    probe.last === null ? t('no result yet') : probe.last ? t('passed') : t('failed {row} of {needs}', probe);
  const plus = tag(
    'svg',
    { viewBox: '-6 -6 12 12', class: probe.last === false ? 'plus failed' : 'plus', 'aria-hidden': 'true' },
    tag('path', { d: 'M-1.5 -5h3v3.5H5v3H1.5V5h-3V1.5H-5v-3h3.5z' }),
  );
  return [
    plus,
    tag('span', null, t('{kind} probe: {last}', { kind: probe.kind, last })),
    probe.next !== null
      ? waitBar(t('next'), probe.next, now, probe.period)
      : tag('span', { class: 'settled' }, t('stable, every {period}', { period: inSeconds(probe.period) })),
  ];
}

const duties = (timers, now) =>
  section(
    t('Regular tasks'),
    '',
    timers.map(([word, due]) => tag('div', { key: word }, waitBar(word, due, now, 10.4e6))),
  );

const explanation = () =>
  section(
    t('How it works'),
    '',
    tag(
      'p',
      { class: 'note' },
      t(
        'A kubelet acts on the last pods it received. If its watch is interrupted, it keeps them running, and restarts them, until it receives new ones.',
      ),
    ),
  );
