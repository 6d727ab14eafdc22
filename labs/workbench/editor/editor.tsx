/**
 * The workbench's code editor. It shows one file, and keeps the cursor, the scroll position and the undo history of the
 * others in a map.
 */
import { javascript } from '@codemirror/lang-javascript';
import { Compartment, EditorState, StateEffect, type Extension } from '@codemirror/state';
import { Decoration, EditorView, placeholder } from '@codemirror/view';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { SCHEDULES_FILE } from '../../harness/world/schedules-file.ts';
import { KIT } from '../types/protocol.ts';
import { BASICS } from './basics.ts';
import { typescript, type TypesContext } from './typescript.ts';

/** A request to move the cursor to a line. Each new object moves it again. */
export interface Jump {
  readonly line: number;
  readonly takesFocus: boolean;
}

/** The state and the scroll position of each file that has been shown. */
export type LeftFiles = Map<string, readonly [EditorState, StateEffect<unknown>]>;

interface EditorProps {
  readonly left: LeftFiles;
  readonly file: string;
  readonly text: string;
  readonly jump: Jump | undefined;
  /** The line that a check points at, and the verdict of that check. */
  readonly mark: { readonly line: number; readonly verdict: string } | undefined;
  /** The connection to TypeScript's worker. This and `onEdit` are read each time that a file is opened. */
  readonly types: TypesContext;
  onEdit(file: string, text: string, line: number): void;
}

const SCHEDULES_HELP =
  'Optional: your own schedules, one a line. Copy the input of a failure, or see "Look up".';

const marking = new Compartment();

const extensionsOf = ({ file, types, onEdit }: EditorProps): Extension => [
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
  EditorView.updateListener.of(({ docChanged, state: { doc, selection } }) => {
    if (docChanged) onEdit(file, doc.toString(), doc.lineAt(selection.main.head).number);
  }),
];

const startOf = ({ doc }: EditorState, line: number): number =>
  doc.line(Math.max(1, Math.min(line, doc.lines))).from;

export const Editor = (props: EditorProps): JSX.Element => {
  const { left, file, text, jump, mark } = props;
  const parent = useRef<HTMLDivElement>(null);
  const view = useMemo(() => new EditorView(), []);
  const shown = useRef('');
  const leave = (): void => void left.set(shown.current, [view.state, view.scrollSnapshot()]);

  useLayoutEffect(() => {
    parent.current!.append(view.dom);
    return () => {
      leave();
      view.destroy();
    };
  }, []);

  useLayoutEffect(() => {
    if (shown.current === file && view.state.doc.toString() === text) return;
    leave();
    shown.current = file;
    const [state, scroll] = left.get(file) ?? [];
    const extensions = extensionsOf(props);
    if (state?.doc.toString() === text) {
      // The history is a field of the state, and stays through a change of the extensions.
      view.setState(state.update({ effects: StateEffect.reconfigure.of(extensions) }).state);
      return view.dispatch({ effects: scroll! });
    }
    // A text from another tab or from an import gets a new history, so that an undo cannot take it back unnoticed.
    const anchor = Math.min(state?.selection.main.head ?? 0, text.length);
    view.setState(EditorState.create({ doc: text, selection: { anchor }, extensions }));
    view.dispatch({ effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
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
