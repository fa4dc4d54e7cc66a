/** Keyboard shortcuts, and the setting that switches single-character shortcuts off. */
import { readStored, store } from '../state/storage.js';

const SETTING = 'k8sarch-letters';

/** Single characters, active on the stage and the dock, and their names in shortcuts.js. */
export const LETTERS = {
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

/** Single characters that run an action, written as in data-act. */
export const ACTS = {
  B: 'because-turn',
  1: 'depth:map',
  2: 'depth:inside',
  3: 'depth:messages',
  4: 'depth:bytes',
  c: 'compare',
};

/** Whether single-character shortcuts are active. They are by default. */
export const areLettersOn = () => readStored(SETTING) !== 'off';

/** @param {boolean} on */
export const setLetters = (on) => store(SETTING, on ? 'on' : 'off');
