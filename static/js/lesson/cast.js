/** Derives the cast of a step: the few things that it is about. All else in the picture is pale. Pure. */

/**
 * @typedef {object} Clues
 * @property {string[]} [authored] The cast that the author has set.
 * @property {string} [command] The line that the main button gives.
 * @property {string[]} [named] What the turning point is about.
 * @property {string[]} [linked] What words of the text link to.
 * @property {string} [text]
 * @property {string[]} [workloads] The keys of the cluster's workloads, such as "shop/web".
 */

const CAST_MAX = 5;
const MACHINE = /\b(?:worker|cp)-\d+\b/g;
/** Things that a text names without a link. */
const WORDS = { zones: /\bzones?\b/i, kubectl: /\bkubectl\b/, 'load-balancer': /\bload balancer\b/i };

/**
 * The patterns of the cast. What the step does comes first, then what has happened, then what it mentions.
 *
 * @param {Clues} clues
 * @returns {string[]}
 */
export function deriveCast({
  authored = [],
  command = '',
  named = [],
  linked = [],
  text = '',
  workloads = [],
}) {
  if (authored.length) return authored;
  const patterns = [
    ...findInCommand(command),
    ...findInText(command, workloads),
    ...named,
    ...linked,
    ...findInText(text, workloads),
  ].map((pattern) => pattern.replace(/^nodes\//, 'machines/'));
  // The things of one kind count once, such as three kube-proxies or the new pods.
  const kinds = [...new Set(patterns.map(kindOf))].slice(0, CAST_MAX);
  return [...new Set(patterns)].filter((pattern) => kinds.includes(kindOf(pattern)));
}

/** @param {string} pattern */
const kindOf = (pattern) => pattern.replace(/^components\/[^/]+/, 'components').replace(/^pods\/.*/, 'pods');

/** @param {string} command */
function findInCommand(command) {
  const { machine = '*', process } = readSettings(command);
  return process ? [`components/${machine}/${process}`] : [];
}

/** @type {(text: string, workloads: string[]) => string[]} */
function findInText(text, workloads) {
  const words = new Set(text.split(/[^\w-]+/));
  return [
    ...(text.match(MACHINE) ?? []).map((name) => `machines/${name}`),
    ...workloads.filter((key) => words.has(key.split('/')[1])).map((key) => `workloads/${key}`),
    ...Object.entries(WORDS).flatMap(([reference, word]) => (word.test(text) ? [reference] : [])),
  ];
}

/**
 * The settings of a line such as "fault power_off machine=worker-2".
 *
 * @param {string} line
 * @returns {Record<string, string | undefined>}
 */
const readSettings = (line) => Object.fromEntries(line.split(' ').map((setting) => setting.split('=')));

/**
 * The action of the control in the picture that does the same as a command, or "".
 *
 * @param {string} line
 */
export function findControl(line) {
  const [verb, fault] = line.split(' ');
  const { machine, process, '--replicas': replicas } = readSettings(line);
  const state = verb === 'heal' ? 'on' : 'off';
  if (verb === 'fault' || verb === 'heal') {
    if (fault === 'power_off') return `power:${state}:${machine}`;
    if (fault === 'switch_off') return `program:${state}:${process}`;
    if (fault === 'kill_process') return `program:${state}:${process}:${machine}`;
  }
  const [, name] = line.match(/^kubectl scale deploy(?:ment)?[ /](\S+)[^;|&]*$/) ?? [];
  const [, namespace = 'default'] = line.match(/ -n (\S+)/) ?? [];
  return name && replicas ? `scale:${namespace}/${name}:${replicas}` : '';
}

/**
 * The clues that the element of a step has.
 *
 * @param {HTMLElement} element
 * @returns {Clues}
 */
export function readClues(element) {
  const prose = [...element.querySelectorAll('h2, p, li, legend')].filter((part) => !part.closest('details'));
  const links = prose.flatMap((part) => [...part.querySelectorAll('[data-shape]')]);
  return {
    authored: element.dataset.cast?.split(' ').filter(Boolean),
    linked: links.map((link) => link.getAttribute('data-shape') ?? ''),
    text: prose.map((part) => part.textContent).join(' '),
  };
}
