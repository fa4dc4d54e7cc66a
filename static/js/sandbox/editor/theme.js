/** The look of the editor. Its colours are those of tokens.css, which the shadow root inherits. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const parts = EditorView.theme(
  {
    '&': { height: '100%', color: 'var(--ink)', backgroundColor: 'var(--sunken)' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { font: 'var(--t13)/19px var(--mono)', fontVariantLigatures: 'none' },
    '.cm-content': { padding: '10px 0' },
    '.cm-gutters': { color: 'var(--ink3)', backgroundColor: 'var(--sunken)', border: 0 },
    '.cm-activeLine': { backgroundColor: '#ffffff0a' },
    '.cm-cursor': { borderLeftColor: 'var(--ink)' },
    '.cm-selectionBackground': { background: '#2c4a78 !important' },
    '.cm-fat-cursor': { background: 'var(--ink) !important', color: 'var(--sunken) !important' },
    '&:not(.cm-focused) .cm-fat-cursor': { visibility: 'hidden' },
    '.cm-lintRange-error': { backgroundColor: 'var(--failbg)' },
    '.cm-panels': { color: 'var(--ink)', backgroundColor: 'var(--paper)' },
    '.cm-vim-panel, .cm-vim-panel input': { font: 'var(--t13)/24px var(--mono)', color: 'var(--ink)' },
    '.cm-tooltip': {
      font: 'var(--t13)/1.4 var(--sans)',
      backgroundColor: 'var(--surface)',
      border: '1px solid var(--line2)',
      borderRadius: '6px',
    },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', padding: '4px' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px', borderRadius: '4px' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { color: 'var(--ink)', background: 'var(--youbg)' },
    '.cm-completionDetail': { color: 'var(--ink3)', fontStyle: 'normal' },
    '.cm-tooltip.cm-completionInfo': { padding: '8px 10px' },
  },
  { dark: true },
);

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--you)' },
  { tag: [tags.string, tags.special(tags.string)], color: 'var(--ok)' },
  { tag: [tags.comment, tags.meta, tags.punctuation], color: 'var(--ink3)' },
]);

export const theme = [parts, syntaxHighlighting(colours)];
