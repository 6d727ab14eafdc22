/**
 * TypeScript support in the workbench's editor: errors, types under the pointer, completion, and going to a definition.
 */
import { autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { linter } from '@codemirror/lint';
import type { EditorState, Extension } from '@codemirror/state';
import { activateHover, EditorView, hoverTooltip, keymap, type Tooltip } from '@codemirror/view';
import type { Remote } from '../grader/calls.ts';
import type { Texts } from '../grader/protocol.ts';
import type { Cursor, Description, Line, TypesApi } from '../types/protocol.ts';

export interface TypesContext {
  /** Rejects if TypeScript cannot be loaded. The page reports that, and the editor goes on without it. */
  readonly ask: Remote<TypesApi>['call'];
  files(): Texts;
  goTo(line: Line): void;
}

/** The description of a word, which covers the word from its start to its end. */
interface WordTooltip extends Tooltip {
  end: number;
}

const LINT_DELAY_MS = 500;

const elementOf = ({ signature, comment }: Description): HTMLElement => {
  const box = Object.assign(document.createElement('div'), { className: 'description' });
  box.append(Object.assign(document.createElement('code'), { textContent: signature }), comment);
  return box;
};

const nothing = (): undefined => undefined;

export const typescript = (file: string, { ask, files, goTo }: TypesContext): Extension => {
  const cursorAt = (position: number): Cursor => ({ files: files(), file, position });

  const complete: CompletionSource = async (context) => {
    if (!context.explicit && !context.matchBefore(/(?:[A-Za-z_$][\w$]*|[^.]\.)/)) return null;
    const cursor = cursorAt(context.pos);
    const entries = (await ask('complete', cursor).catch(nothing)) ?? [];
    const options = entries.map(({ name, rank }) => ({
      label: name,
      boost: -rank,
      async info() {
        const found = await ask('describeCompletion', { ...cursor, name }).catch(nothing);
        return found ? elementOf(found) : null;
      },
    }));
    return { from: context.matchBefore(/[\w$]*/)!.from, options, validFor: /^[\w$]*$/ };
  };

  const tooltipAt = async (state: EditorState, position: number): Promise<WordTooltip | null> => {
    const word = state.wordAt(position);
    const found = word && (await ask('describe', cursorAt(word.from)).catch(nothing));
    return found
      ? { pos: word.from, end: word.to, create: () => ({ dom: elementOf(found) }) }
      : null;
  };

  /**
   * The tooltip for the keyboard shortcut. It is fetched in advance, because CodeMirror drops an awaited tooltip at any
   * update, such as new type errors.
   */
  let fetched: WordTooltip | null = null;
  const showType = async (view: EditorView): Promise<void> => {
    const { state } = view;
    const { head } = state.selection.main;
    const tooltip = await tooltipAt(state, head);
    if (view.state.doc !== state.doc || view.state.selection.main.head !== head) return;
    fetched = tooltip;
    activateHover(view, head, 1, { until: ({ selection }) => selection !== undefined });
    fetched = null;
  };

  const goToDefinition = (position: number | null): boolean => {
    if (position === null) return false;
    void ask('findDefinition', cursorAt(position)).then((line) => line && goTo(line), nothing);
    return true;
  };

  return [
    linter(
      async () => {
        const problems = (await ask('problems', files()).catch(nothing)) ?? [];
        return problems
          .filter((each) => each.file === file)
          .map(({ from, to, message }) => ({ from, to, message, severity: 'error' }));
      },
      { delay: LINT_DELAY_MS },
    ),
    hoverTooltip(({ state }, position) => fetched ?? tooltipAt(state, position), {
      hideOnChange: true,
    }),
    autocompletion({ override: [complete], icons: false }),
    keymap.of([
      { key: 'F12', run: ({ state }) => goToDefinition(state.selection.main.head) },
      {
        key: 'Mod-i',
        run(view) {
          void showType(view);
          return true;
        },
      },
    ]),
    EditorView.domEventHandlers({
      mousedown: (event, view) =>
        (event.ctrlKey || event.metaKey) && goToDefinition(view.posAtCoords(event)),
    }),
  ];
};
