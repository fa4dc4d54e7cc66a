/** The setting that switches single-character shortcuts off, on all pages. */
import { readStored, store } from './storage.js';

const LETTERS_STORAGE_KEY = 'k8sarch-letters';

/** Whether single-character shortcuts are active. They are by default. */
export const areLettersOn = () => readStored(LETTERS_STORAGE_KEY) !== 'off';

/** @param {boolean} isOn */
export const setLetters = (isOn) => store(LETTERS_STORAGE_KEY, isOn ? 'on' : 'off');
