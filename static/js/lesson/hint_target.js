/**
 * Reports when the learner looks at what a hint asks for: a selected thing, or a part of the page under the
 * pointer or with the focus.
 */
import { closestToTarget } from '../shared/dom.js';
import { matchesReference } from '../shared/references.js';

/** @import { Stage } from '../sandbox/api.js' */

const HOVER_DELAY = 800; // milliseconds for which the pointer must rest on a part

/**
 * @param {Stage} stage
 * @param {() => string} getHintTarget Returns what the hint asks for, or an empty string.
 * @param {(reference: string) => void} onViewed
 */
export function watchHintTarget(stage, getHintTarget, onViewed) {
  const { root } = stage;
  /** @param {string} reference */
  const reportIfTarget = (reference) => {
    const pattern = getHintTarget();
    const isTarget = pattern !== '' && (pattern === reference || matchesReference(pattern, reference));
    if (isTarget) onViewed(reference);
    return isTarget;
  };
  stage.on('select', ({ reference }) => reportIfTarget(reference));
  root.addEventListener('click', (event) => {
    const action = closestToTarget(event, '[data-act]')?.dataset.act;
    if (action?.startsWith('tab:')) reportIfTarget(action.replace('tab:', 'part:'));
  });
  // A hint can name an alias of a shape, which the event `select` does not report.
  for (const type of ['focusin', 'pointerdown'])
    root.addEventListener(type, (event) =>
      [findPartReference(event), ...findShapeReferences(event)].some(reportIfTarget),
    );
  let hoverTimer = 0;
  root.addEventListener('pointerover', (event) => {
    const part = findPartReference(event);
    clearTimeout(hoverTimer);
    if (part && part === getHintTarget())
      hoverTimer = window.setTimeout(() => reportIfTarget(part), HOVER_DELAY);
  });
}

/**
 * Return the reference and the aliases of the shape that contains the target of an event.
 *
 * @param {Event} event
 */
function findShapeReferences(event) {
  const shape = closestToTarget(event, '[data-see]');
  return ['data-see', 'data-aliases'].flatMap((name) => shape?.getAttribute(name)?.split(' ') ?? []);
}

/**
 * Return "part:timers" for an event inside that part, or an empty string.
 *
 * @param {Event} event
 */
function findPartReference(event) {
  const name = closestToTarget(event, '[data-part]')?.dataset.part;
  return name ? `part:${name}` : '';
}
