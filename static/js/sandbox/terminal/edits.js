/** Says what was changed in the editor. In English, like all sentences of a cluster. Pure. */

const KEY = /^([ -]*)([\w./-]+):(?: |$)/;

/**
 * Return what the user did, to follow "You": "edited Deployment api: spec.replicas".
 *
 * @param {string} before
 * @param {string} after
 * @param {string} [file] Without it, the texts are those of an object.
 */
export function describeEdit(before, after, file) {
  const subject =
    file ?? `${before.match(/^kind: (\w+)/m)?.[1]} ${before.match(/^ {2}name: (.+)/m)?.[1] ?? ''}`.trim();
  const [shorter, longer] = [after.split('\n'), before.split('\n')].sort(
    (one, other) => one.length - other.length,
  );
  const first = longer.findIndex((line, index) => line !== shorter[index]);
  if (!before || first < 0) return `edited ${subject}`;
  const field = findField(longer.slice(0, first + 1)) || `line ${first + 1}`;
  const rest = shorter.slice(shorter.length === longer.length ? first + 1 : first);
  const isOnlyChange = longer.join('\n').endsWith(rest.join('\n'));
  return `edited ${subject}: ${field}${isOnlyChange ? '' : ' and more'}`;
}

/**
 * Return the path of the YAML field on the last of these lines, or an empty string.
 *
 * @param {string[]} lines
 */
function findField(lines) {
  const path = [];
  let depth = (lines.at(-1) ?? '').search(/[^ -]/) + 1;
  for (const line of lines.toReversed()) {
    const [, indent, key] = line.match(KEY) ?? [];
    if (!key || indent.length >= depth) continue;
    path.unshift(key);
    depth = indent.length;
  }
  return path.join('.');
}
