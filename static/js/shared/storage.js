/**
 * Small values that the browser keeps. Those whose name begins with "tab-" last as long as the tab. Without
 * storage they are lost with the page.
 */

/** @param {string} name */
const storageOf = (name) => (name.startsWith('tab-') ? sessionStorage : localStorage);

/** @param {string} name */
export function readStored(name) {
  try {
    return storageOf(name).getItem(name);
  } catch {
    return null;
  }
}

/**
 * @param {string} name
 * @param {string} value
 */
export function store(name, value) {
  try {
    storageOf(name).setItem(name, value);
  } catch {
    // The browser does not allow storage, or it is full.
  }
}
