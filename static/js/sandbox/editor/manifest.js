/** The Editor tab: a manifest that the browser keeps, and that a button applies. */
import { t } from '../../shared/i18n.js';
import { readStored, store } from '../../shared/storage.js';
import { findOwnService } from '../projection/projection.js';
import { applyManifest } from '../requests/commands.js';
import { Editor } from './index.js';

/** @import { Page } from '../state/page.js' */
/** @import { Document } from './index.js' */

const MANIFEST_STORAGE_KEY = 'k8sarch-manifest';
const ERROR_LINE = /^(?!Warning: |\S+ (created|configured|unchanged)$)./m;
/** @param {string} namespace */
const buildExample = (namespace) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: hello
  namespace: ${namespace}
spec:
  replicas: 2
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
    spec:
      containers:
        - name: web
          image: nginx
`;

export class ManifestTab {
  #page;
  #editor;
  /** Checks whether the answer to "Apply" has arrived. */
  #poll = () => {};

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#editor = new Editor(page, page.part('editor'), {
      name: t('Manifest'),
      text:
        readStored(MANIFEST_STORAGE_KEY) ??
        buildExample(findOwnService(page.projection) === null ? 'shop' : 'default'),
      isManifest: true,
      onChange: (text) => store(MANIFEST_STORAGE_KEY, text),
      save: (text) => this.#apply(text),
    });
  }

  /** @param {boolean} isOpen */
  draw(isOpen) {
    const { terminal, drawer } = this.#page;
    this.#poll();
    if (terminal.manifest !== null) this.#editor.text = terminal.manifest;
    terminal.manifest = null;
    if (!isOpen || !drawer.wantsFocus) return;
    drawer.wantsFocus = false;
    this.#editor.focus();
  }

  /** @type {Document['save']} */
  #apply(text) {
    const entry = applyManifest(this.#page, text);
    return new Promise((resolve) => {
      this.#poll = () => {
        if (entry.isDone) resolve({ isSaved: !ERROR_LINE.test(entry.text ?? ''), message: entry.text ?? '' });
      };
    });
  }
}
