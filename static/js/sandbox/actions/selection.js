/** Actions that select, highlight and open the things on the stage. */
import { t } from '../../shared/i18n.js';
import { matchesReference } from '../../shared/references.js';
import { closeMessages, openMessages, toggleKind, toggleLine } from '../components/depth.js';
import { placeCard } from '../panels/frame.js';
import { requestCauses } from '../requests/causes.js';
import { showToast } from '../state/toast.js';
import { showOnly } from './branches.js';
import { toggleConsequences } from './causes.js';
import { openTab } from './drawer.js';
import { closeMenu, openMenu } from './fault_menu.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

const RECORD_TABS = ['yaml', 'revisions'];

/** @type {Actions} */
export const selectionActions = {
  why(page, ...referenceParts) {
    closeMenu(page);
    select(page, referenceParts.join(':'), { extendsTrail: true });
    openTab(page, 'because');
  },
  'because-turn'(page) {
    const focused = document.activeElement?.closest('[data-see]')?.getAttribute('data-see');
    if (!focused || focused === page.causes.of) return toggleConsequences(page);
    page.causes.wantsConsequences = true;
    askWhy(page, focused);
  },
  depth: selectDepth,
  'depth-line': toggleLine,
  'depth-kind': toggleKind,
};

/**
 * Select a thing and request its causes.
 *
 * @param {Page} page
 * @param {string} reference
 * @param {object} [options]
 * @param {Element} [options.origin] The element that the user activated.
 * @param {boolean} [options.extendsTrail] Whether "Back" returns to the causes shown so far.
 */
export function select(page, reference, { origin, extendsTrail = false } = {}) {
  const { causes, drawer } = page;
  if (origin && !confirmSelection(page, reference)) return;
  const comparedBranch = origin?.closest('[data-branch]')?.getAttribute('data-branch');
  if (comparedBranch) showOnly(page, comparedBranch);
  if (!/^(change|waiting|request|field|missing|leader)\b/.test(reference))
    page.selection.reference = reference;
  if (!extendsTrail) causes.trail = [];
  else if (causes.of && causes.of !== reference) causes.trail.push(causes.of);
  requestCauses(page, reference);
  if (!origin || comparedBranch) return;
  placeCard(page, origin);
  if (reference.startsWith('machines/')) openMenu(page, reference.slice('machines/'.length), origin);
  else closeMenu(page);
  // The fault menu has a button for the causes, and a record follows the selection.
  if (!page.selection.menu && !RECORD_TABS.includes(drawer.tab)) openTab(page, 'because');
}

/**
 * Select a thing and show its causes.
 *
 * @param {Page} page
 * @param {string} reference
 */
export function askWhy(page, reference) {
  select(page, reference);
  openTab(page, 'because');
}

/**
 * Tell the listeners what the user has activated. Returns false if one cancels the selection, as a lesson does
 * that takes it as the answer to a question.
 *
 * @param {Page} page
 * @param {string} reference
 */
function confirmSelection(page, reference) {
  let isCancelled = false;
  page.events.emit('select', { reference, cancel: () => (isCancelled = true) });
  return !isCancelled;
}

/**
 * Open the messages of a thing and select it, or return to the map.
 *
 * @param {Page} page
 * @param {string} level
 * @param {...string} referenceParts
 */
function selectDepth(page, level, ...referenceParts) {
  if (level !== 'messages') return closeMessages(page);
  if (page.isStill)
    return showToast(page, t('A saved moment has no messages. Continue from it to see them.'));
  if (page.depths.returning)
    return void page.depths.returning.then(() => selectDepth(page, level, ...referenceParts));
  closeMenu(page);
  const of = referenceParts.join(':');
  openMessages(page, of);
  const subject = of.startsWith('links/') ? `machines/${of.slice('links/'.length).split('|')[0]}` : of;
  if (page.causes.of !== subject) select(page, subject);
}

/** @param {string} reference */
const findWordsNaming = (reference) =>
  [...document.querySelectorAll('[data-shape]')].filter((word) => {
    const pattern = word.getAttribute('data-shape');
    return pattern === reference || matchesReference(pattern, reference);
  });

/**
 * Highlight the words that name a shape, and the shape if any word names it.
 *
 * @param {Page} page
 * @param {string | null} reference
 */
export function highlight(page, reference) {
  const { selection } = page;
  for (const word of selection.highlightedWords) word.classList.remove('lit');
  selection.highlightedWords = reference ? findWordsNaming(reference) : [];
  for (const word of selection.highlightedWords) word.classList.add('lit');
  selection.highlighted = selection.highlightedWords.length ? reference : null;
  page.redraw();
}
