/** Finds the line of a manifest that an error message is about. Pure. */

// How the API server names a field that it refuses: an invalid value, an unknown field, a wrong type.
const FIELD = /is invalid:[\s*]*([^\s:]+):|unknown field "([^"]+)"|Go struct field \w*\.(\S+)/;

/**
 * The line that kubectl's answer complains about, counted from 1, or 0. For a missing field it is the line of
 * what should contain it.
 *
 * @param {string} text
 * @param {string} answer
 */
export function lineOfError(text, answer) {
  const number = answer.match(/yaml: line (\d+):/)?.[1];
  if (number) return Number(number);
  const found = answer.match(FIELD);
  if (!found) return 0;
  const lines = text.split('\n');
  const kind = answer.slice(0, found.index).match(/(\w+) (?:"[^"]*" $|in version)/)?.[1];
  let from = Math.max(
    lines.findIndex((line) => line.trimEnd() === `kind: ${kind}`),
    0,
  );
  from = lines.findLastIndex((line, index) => index < from && line.startsWith('---')) + 1;
  let to = from + 1 + [...lines.slice(from + 1), '---'].findIndex((line) => line.startsWith('---'));
  let wrong = 0;
  for (const step of found
    .slice(1)
    .join('')
    .match(/(?<=\[)[^\]]+|[^.[\]]+/g) ?? []) {
    const isIndex = /^\d+$/.test(step);
    const indentOf = (/** @type {string} */ line) => line.search(isIndex ? /\S/ : /[^\s-]/);
    const hasStep = (/** @type {string} */ line) =>
      isIndex ? /^\s*- /.test(line) : line.split(/[\s{,]+/).includes(`${step}:`);
    const all = lines.flatMap((line, index) => (index >= from && index < to && hasStep(line) ? [index] : []));
    const least = Math.min(...all.map((index) => indentOf(lines[index])));
    const at = all.filter((index) => indentOf(lines[index]) === least)[isIndex ? Number(step) : 0];
    if (at === undefined) break;
    // What belongs to it stands further in. The dashes of a list may stand below its key.
    const ends = (/** @type {string} */ line) => /^\s*[^\s#]/.test(line) && indentOf(line) <= least;
    const end = lines.findIndex((line, index) => index > at && ends(line));
    [from, to, wrong] = [at, end < 0 ? to : Math.min(end, to), at + 1];
  }
  return wrong;
}
