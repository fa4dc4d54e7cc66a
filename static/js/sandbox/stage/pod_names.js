/**
 * What pods are called. Those that run images of the shop have nicknames; the `nickname` of any other is its
 * own name. Pure.
 */

/**
 * "wren (web-5cc768c749-jnxsm)", or only the name.
 *
 * @param {string} key
 * @param {{nickname?: string} | undefined} row
 */
export function fullName(key, row) {
  const name = key.split('/').pop() ?? key;
  return row && row.nickname !== name ? `${row.nickname} (${name})` : name;
}

/**
 * What stands inside a large pod: a short name, or the last part of a long one, which tells it from the
 * others of its app.
 *
 * @param {{nickname?: string}} row
 */
export const nameInside = ({ nickname }) => (nickname.length > SHORT ? nickname.split('-').pop() : nickname);
const SHORT = 7; // letters
