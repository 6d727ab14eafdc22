/** The editor. It shows one file, and keeps the cursor, the scroll position and the undo history of the others. */
import { javascript } from '@codemirror/lang-javascript';
import { Compartment, EditorState, type StateEffect } from '@codemirror/state';
import { Decoration, EditorView, placeholder } from '@codemirror/view';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { SCHEDULES_FILE } from '../../harness/world/schedules-file.ts';
import { KIT } from '../types/protocol.ts';
import { BASICS } from './basics.ts';
import { typescript, type TypesContext } from './typescript.ts';

/** Each new object moves the cursor to its line. */
export interface Jump {
  readonly line: number;
  readonly takesFocus: boolean;
}

interface EditorProps {
  readonly file: string;
  readonly text: string;
  readonly jump: Jump | undefined;
  /** The line that a check points at, and the verdict of that check. */
  readonly mark: { readonly line: number; readonly verdict: string } | undefined;
  /** This and `onEdit` are read once for each file. */
  readonly types: TypesContext;
  onEdit(file: string, text: string): void;
}

const SCHEDULES_HELP =
  'Optional: your own schedules, one a line. Copy the input of a failure, or see "Look up".';

const marking = new Compartment();

const stateOf = ({ file, text, types, onEdit }: EditorProps, cursor: number): EditorState =>
  EditorState.create({
    doc: text,
    selection: { anchor: Math.min(cursor, text.length) },
    extensions: [
      /\.[cm]?[jt]s$/.test(file) ? [javascript({ typescript: true }), typescript(file, types)] : [],
      file === SCHEDULES_FILE ? placeholder(SCHEDULES_HELP) : [],
      BASICS,
      marking.of([]),
      EditorState.readOnly.of(file.startsWith(KIT)),
      EditorView.contentAttributes.of({
        'aria-label': file,
        'aria-describedby': '_keys',
        tabindex: '0',
      }),
      EditorView.updateListener.of(
        ({ docChanged, state }) => docChanged && onEdit(file, state.doc.toString()),
      ),
    ],
  });

const startOf = ({ doc }: EditorState, line: number): number =>
  doc.line(Math.max(1, Math.min(line, doc.lines))).from;

export const Editor = (props: EditorProps): JSX.Element => {
  const { file, text, jump, mark } = props;
  const parent = useRef<HTMLDivElement>(null);
  const view = useMemo(() => new EditorView(), []);
  const left = useMemo(() => new Map<string, readonly [EditorState, StateEffect<unknown>]>(), []);
  const shown = useRef('');

  useLayoutEffect(() => {
    parent.current!.append(view.dom);
    return () => view.destroy();
  }, []);

  useLayoutEffect(() => {
    if (shown.current === file && view.state.doc.toString() === text) return;
    left.set(shown.current, [view.state, view.scrollSnapshot()]);
    shown.current = file;
    const [state, scroll] = left.get(file) ?? [];
    const isSame = state?.doc.toString() === text;
    // A text from another tab or from an import gets a new history, so that an undo cannot take it back unnoticed.
    view.setState(isSame ? state : stateOf(props, state?.selection.main.head ?? 0));
    view.dispatch({
      effects: isSame
        ? scroll!
        : EditorView.scrollIntoView(view.state.selection.main, { y: 'center' }),
    });
  }, [file, text]);

  useLayoutEffect(() => {
    const line = mark && Decoration.line({ attributes: { 'data-verdict': mark.verdict } });
    const marked = line
      ? EditorView.decorations.compute(['doc'], (state) =>
          Decoration.set(line.range(startOf(state, mark.line))),
        )
      : [];
    view.dispatch({ effects: marking.reconfigure(marked) });
  }, [file, mark?.line, mark?.verdict]);

  useLayoutEffect(() => {
    if (!jump) return;
    const anchor = startOf(view.state, jump.line);
    // A task is selected, so that typing replaces it.
    const task = /todo\('[\d.]+'\)/.exec(view.state.doc.lineAt(anchor).text);
    const from = anchor + (task?.index ?? 0);
    view.dispatch({
      selection: { anchor: from, head: from + (task?.[0].length ?? 0) },
      effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
    });
    if (jump.takesFocus) view.focus();
  }, [jump]);

  return <div class="editor" ref={parent} />;
};
