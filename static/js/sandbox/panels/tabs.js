/** The row of tabs above the panel: the terminals on one side, everything else on the other. Pure. */
import { ChevronDown, Maximize2, Minimize2, Plus, X } from 'lucide';
import { t } from '../i18n.js';
import { inlineIcon } from '../scenes/kit/icons.js';
import { tag } from '../stage/tag.js';
import { TABS_MAX } from '../state/terminal.js';

/** @import { Page } from '../state/page.js' */

/** @param {Page} page */
export function trees(page) {
  const { drawer, variant, isStill } = page;
  const isPhone = page.isPhone();
  const tab = ([name, label]) => tabButton(name, name, label, drawer.tab === name);
  const main = [
    ...(page.mayAct && !isStill ? [['editor', t('Editor')]] : []),
    ['because', t('Why?')],
    ['events', t('Events')],
    ['timers', t('Timers')],
  ];
  const records = [
    ['yaml', 'YAML'],
    ['revisions', t('Revisions')],
    ['watch', t('Watch stream')],
    ['raft', t('Raft log')],
  ];
  const more = [['table', t('Table')], ...(variant === 'full' && !isStill ? records : [])];
  const fullLink =
    variant === 'lesson' &&
    page.sandboxUrl !== '' &&
    tag('a', { key: 'full', class: 'full-link', href: page.sandboxUrl, 'data-full': '' }, t('Full sandbox'));
  // A moment has no running cluster, and so no terminal.
  const first = [!isStill && terminalTabs(page), ...main.map(tab)];
  if (isPhone) return [...first, ...more.map(tab), fullLink];
  const open = more.find(([name]) => name === drawer.tab);
  return [
    ...first,
    tag(
      'details',
      { key: 'more', class: 'more-tabs' },
      tag('summary', { 'data-open': Boolean(open) }, open?.[1] ?? t('More'), inlineIcon(ChevronDown, 14)),
      tag(
        'div',
        null,
        more.map(tab),
        !isStill &&
          tag(
            'button',
            { key: 'reader', type: 'button', 'data-act': 'screen-reader' },
            page.terminal.hasScreenReader
              ? t('Turn screen reader mode off')
              : t('Turn screen reader mode on'),
          ),
        fullLink,
      ),
    ),
    drawer.isLarge
      ? iconButton('size', 'drawer:small', t('Shrink'), Minimize2)
      : iconButton('size', 'drawer:large', t('Enlarge'), Maximize2),
    variant === 'lesson' && iconButton('close', 'close-panel', t('Close the panel'), X),
  ];
}

/** @param {Page} page */
function terminalTabs({ terminal: { tabs, current }, drawer, mayAct }) {
  return tag(
    'div',
    { key: 'terminals', class: 'terminal-tabs' },
    tabs.map((number) => {
      const name = tabs.length > 1 ? t('Terminal {number}', { number }) : t('Terminal');
      const isOpen = drawer.tab === 'kubectl' && number === current;
      return [
        tabButton(`terminal${number}`, number === current ? 'kubectl' : `kubectl:${number}`, name, isOpen),
        isOpen &&
          tabs.length > 1 &&
          iconButton(`close${number}`, `close-terminal:${number}`, t('Close {name}', { name }), X),
      ];
    }),
    mayAct && tabs.length < TABS_MAX && iconButton('add', 'add-terminal', t('New terminal'), Plus),
  );
}

const tabButton = (key, name, label, isOpen) =>
  tag(
    'button',
    { key, type: 'button', 'data-act': `tab:${name}`, 'data-tab': name, 'aria-pressed': String(isOpen) },
    label,
  );

const iconButton = (key, act, label, icon) =>
  tag(
    'button',
    { key, type: 'button', class: 'tab-icon', 'data-act': act, 'aria-label': label, title: label },
    inlineIcon(icon, 15),
  );
