/** The terminal in a step. It shows the commands that were given in this step, and takes others. */
import { requireElement } from '../shared/dom.js';
import { listenForCommands, markCommands } from '../shared/text_commands.js';

/** @import { Entry, InlineTerminal, Stage } from '../sandbox/api.js' */
/** @import { Step } from './steps.js' */

export class StepTerminal {
  #stage;
  #element = requireElement('[data-step-terminal]');
  #view = /** @type {InlineTerminal | null} */ (null);
  #loading = /** @type {Promise<InlineTerminal> | null} */ (null);
  /** @type {Map<string, Set<Entry>>} */
  #entriesByStep = new Map();
  /**
   * The commands that stay in view when the cluster arrives at a turning point.
   *
   * @type {Entry[]}
   */
  #recent = [];
  #lastNumber = 0;

  /** @param {Stage} stage */
  constructor(stage) {
    this.#stage = stage;
    listenForCommands((line) => this.run(line));
  }

  /** @param {string} line */
  async run(line) {
    if (this.#element.closest('[data-frame="workbench"]')) this.#stage.typeCommand(line);
    else (await this.#load()).run(line);
  }

  /** The learner goes on, so only commands that still run come along. */
  leaveOutputBehind() {
    this.#recent = this.#recent.filter(({ isDone }) => !isDone);
  }

  /** @param {Step} step */
  hasOutput({ id }) {
    return [...(this.#entriesByStep.get(id) ?? [])].some(({ isDone }) => isDone);
  }

  /**
   * @param {Step} step
   * @param {{dueLine: string, mark: string, isNeeded: boolean}} options The command that the main button
   *   gives, the text to mark in the output, and whether the step is done in the terminal.
   */
  draw(step, { dueLine, mark, isNeeded }) {
    markCommands('.hint, .is-current .prose');
    const entries = this.#entriesByStep.get(step.id) ?? new Set();
    this.#entriesByStep.set(step.id, entries);
    const all = this.#view?.entries ?? [];
    // The commands that prepare a round are not the learner's.
    if (!('round' in step.element.dataset))
      this.#recent.push(...all.filter(({ number = 0 }) => number > this.#lastNumber));
    this.#lastNumber = all.at(-1)?.number ?? this.#lastNumber;
    for (const entry of this.#recent) entries.add(entry);
    const shown = all.filter((entry) => entries.has(entry));
    const isShown =
      !('workbench' in step.element.dataset) && (isNeeded || dueLine !== '' || shown.length > 0);
    if (isShown) this.#load();
    this.#element.hidden = !isShown || !this.#view;
    this.#view?.draw(shown, { dueLine, mark });
  }

  #load() {
    const editor = requireElement('[data-step-editor]');
    this.#loading ??= this.#stage.createTerminal(this.#element, editor).then((view) => {
      this.#lastNumber = view.entries.at(-1)?.number ?? 0;
      return (this.#view = view);
    });
    return this.#loading;
  }
}
