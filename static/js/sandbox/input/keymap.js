/** The keys of the keyboard shortcuts. */

/**
 * Single characters, active on the stage and the dock, and their names in shortcuts.js.
 *
 * @type {Record<string, string>}
 */
export const SHORTCUTS_BY_KEY = {
  l: 'live',
  b: 'because',
  f: 'faults',
  r: 'recent',
  t: 'timers',
  '/': 'kubectl',
  '-': 'slower',
  '=': 'faster',
  '[': 'cause-back',
  ']': 'cause-on',
  '?': 'keys',
};

/**
 * Single characters that run an action, written as in data-act.
 *
 * @type {Record<string, string>}
 */
export const ACTIONS_BY_KEY = {
  B: 'because-turn',
  1: 'scene:cluster',
  2: 'scene:objects',
  3: 'scene:node',
  4: 'scene:scheduler',
  5: 'scene:network',
  6: 'scene:etcd',
  c: 'compare',
};
