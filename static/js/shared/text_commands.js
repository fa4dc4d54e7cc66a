/** Commands in a text. They become buttons, but stay `code` elements, which can break into lines. */
import { closestToTarget } from './dom.js';
import { t } from './i18n.js';
import { tag } from './tag.js';

const COMMAND = /^(kubectl|etcdctl|etcdutl|ipmitool|ssh|scp|mkdir|openssl|echo|for) \S+ \S/; // not `kubectl apply`
const SHORT_HYPHENATED = /(?<!\S)((?=\S*-)\S{2,32})(?!\S)/;

/** @param {string} selector Matches the texts. */
export function markCommands(selector) {
  for (const code of document.querySelectorAll(
    `:is(${selector}) code:not(.command, :is(a, button, pre) *)`,
  )) {
    if (!COMMAND.test(code.textContent)) continue;
    code.classList.add('command');
    Object.assign(code, { role: 'button', tabIndex: 0, title: t('Run this command') });
  }
}

/** @param {(line: string) => unknown} run */
export function listenForCommands(run) {
  document.addEventListener('click', (event) => {
    const command = closestToTarget(event, 'code.command');
    if (command && event.detail < 2) run(command.textContent); // a double click runs it once
  });
  document.addEventListener('keydown', (event) => {
    const command = closestToTarget(event, 'code.command');
    if (!command || !['Enter', ' '].includes(event.key)) return;
    event.preventDefault();
    if (!event.repeat) run(command.textContent);
  });
}

/**
 * A browser would break a line after the hyphen of an option, so short words with a hyphen are kept whole.
 *
 * @param {string} line
 */
export const drawCommand = (line) =>
  tag(
    'b',
    null,
    line.split(SHORT_HYPHENATED).map((text, index) => (index % 2 ? tag('span', null, text) : text)),
  );
