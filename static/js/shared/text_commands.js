/** Turns the commands in a text into buttons. They stay `code` elements, which can break into lines. */
import { closestToTarget } from './dom.js';
import { t } from './i18n.js';

const COMMAND = /^(kubectl|etcdctl|etcdutl|ipmitool|ssh|scp|mkdir|openssl|echo|for) \S+ \S/; // not `kubectl apply`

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
