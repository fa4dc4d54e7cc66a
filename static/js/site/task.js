/** A practice task: shows the answer to "Check my work" or to a request for a hint, or that none came. */
import { stage } from '../sandbox/main.js';
import { focusElement, requireElement } from '../shared/dom.js';
import { listenForCommands, markCommands } from '../shared/text_commands.js';

const task = requireElement('#task');
const unreachable = requireElement('[data-unreachable]');
let question = '';

markCommands('.hint');
listenForCommands((line) => stage?.typeCommand(line));
task.addEventListener('htmx:beforeRequest', ({ target }) => {
  question = /** @type {HTMLElement} */ (target).dataset.asks ?? '';
  unreachable.hidden = true;
});
task.addEventListener('htmx:afterSettle', () => {
  markCommands('.hint');
  const answer = [...task.querySelectorAll(`[data-answers="${question}"]`)].at(-1);
  answer?.scrollIntoView({ block: 'nearest' });
  focusElement(answer, { preventScroll: true });
});
for (const name of ['htmx:sendError', 'htmx:responseError'])
  task.addEventListener(name, () => (unreachable.hidden = false));
