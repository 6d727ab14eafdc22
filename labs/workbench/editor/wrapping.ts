/**
 * Wraps long lines in the workbench's editor with a hanging indent, so that the structure of the code stays visible in
 * a narrow pane.
 */
import type { Extension, Range } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

const HANGING = { columns: 3, columnsMax: 19 };

const indentsOf = ({ state: { doc }, viewport }: EditorView): DecorationSet => {
  const indents: Range<Decoration>[] = [];
  for (let at = viewport.from; at <= viewport.to; at = doc.lineAt(at).to + 1) {
    const { from, text } = doc.lineAt(at);
    const columns = Math.min(text.search(/[^ ]|$/) + HANGING.columns, HANGING.columnsMax);
    indents.push(Decoration.line({ attributes: { style: `--hanging: ${columns}ch` } }).range(from));
  }
  return Decoration.set(indents);
};

export const WRAPPING: Extension = [EditorView.lineWrapping, EditorView.decorations.of(indentsOf)];
