/** The CodeMirror extensions that the workbench's editor uses for every file. The colours are in `editor.css`. */
import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintKeymap } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { WRAPPING } from './wrapping.ts';

/** After Escape, Tab leaves the editor for this many milliseconds, or until another key is pressed. */
const LEAVING_MS = 30_000;

export const BASICS: Extension = [
  lineNumbers(),
  highlightActiveLineGutter(),
  highlightSpecialChars(),
  history(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  syntaxHighlighting(classHighlighter),
  WRAPPING,
  // By itself, CodeMirror frees Tab only after an Escape that had no selection or list to close.
  EditorView.domEventObservers({
    keydown: ({ key }, view) => key === 'Escape' && view.setTabFocusMode(LEAVING_MS),
  }),
  keymap.of([
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
    ...searchKeymap,
    ...lintKeymap,
    { key: 'Tab', run: acceptCompletion },
    indentWithTab,
  ]),
];
