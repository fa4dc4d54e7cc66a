/** The row of tabs above the panel: the terminals on one side, everything else on the other. Pure. */
import { Ellipsis, Plus, X } from 'lucide';
import { t } from '../../shared/i18n.js';
import { inlineIcon } from '../../shared/icons.js';
import { tag } from '../../shared/tag.js';
import { TABS_MAX } from '../state/terminal.js';

/** @import { IconNode } from 'lucide' */
/** @import { Tree } from '../../shared/tag.js' */
/** @import { Page } from '../state/page.js' */

/** @param {Page} page */
export function draw(page) {
  const { drawer, variant, isStill } = page;
  const closeButton = iconButton('close', 'close-panel', t('Close the panel'), X);
  if (page.usesCard && drawer.tab === 'because') return [closeButton];
  /** @param {string[]} tab Its name and label. */
  const drawTab = ([name, label]) => tabButton(name, name, label, { isOpen: drawer.tab === name });
  const mainTabs = [
    ...(page.mayAct && !isStill ? [['editor', t('Editor')]] : []),
    ['because', t('Why?')],
    ['events', t('Events')],
  ];
  const recordTabs = [
    ['yaml', 'YAML'],
    ['revisions', t('Revisions')],
  ];
  const moreTabs = [
    ['timers', t('Timers')],
    ['table', t('Table')],
    ...(variant === 'full' && !isStill ? recordTabs : []),
  ];
  const openTab = moreTabs.find(([name]) => name === drawer.tab);
  return [
    // A moment has no running cluster, and so no terminal.
    isStill ? tag('div', { class: 'terminal-tabs' }) : drawTerminalTabs(page),
    ...mainTabs.map(drawTab),
    tag(
      'details',
      { key: 'more', class: 'menu' },
      tag(
        'summary',
        { 'data-open': Boolean(openTab), 'aria-label': !openTab && t('More tabs') },
        openTab?.[1] ?? inlineIcon(Ellipsis),
      ),
      tag(
        'div',
        { class: 'sheet' },
        moreTabs.map(drawTab),
        !isStill &&
          tag(
            'button',
            { key: 'reader', type: 'button', 'data-act': 'screen-reader' },
            page.terminal.hasScreenReader
              ? t('Turn screen reader mode off')
              : t('Turn screen reader mode on'),
          ),
      ),
    ),
    !page.hasText && closeButton, // beside a task, the button that enlarges the picture does this
  ];
}

/** @param {Page} page */
function drawTerminalTabs({ terminal: { tabs, current }, drawer, mayAct }) {
  return tag(
    'div',
    { key: 'terminals', class: 'terminal-tabs' },
    tabs.map((number) => {
      const name = tabs.length > 1 ? t('Terminal {number}', { number }) : t('Terminal');
      const isOpen = drawer.tab === 'kubectl' && number === current;
      return [
        tabButton(`terminal${number}`, number === current ? 'kubectl' : `kubectl:${number}`, name, {
          isOpen,
        }),
        isOpen &&
          tabs.length > 1 &&
          iconButton(`close${number}`, `close-terminal:${number}`, t('Close {name}', { name }), X),
      ];
    }),
    mayAct && tabs.length < TABS_MAX && iconButton('add', 'add-terminal', t('New terminal'), Plus),
  );
}

/** @type {(key: string, name: string, label: string, state: {isOpen: boolean}) => Tree} */
const tabButton = (key, name, label, { isOpen }) =>
  tag(
    'button',
    { key, type: 'button', 'data-act': `tab:${name}`, 'data-tab': name, 'aria-pressed': String(isOpen) },
    label,
  );

/** @type {(key: string, action: string, label: string, icon: IconNode) => Tree} */
const iconButton = (key, action, label, icon) =>
  tag(
    'button',
    { key, type: 'button', class: 'tab-icon', 'data-act': action, 'aria-label': label, title: label },
    inlineIcon(icon, 15),
  );
