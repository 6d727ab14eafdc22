/**
 * Answers the requests of the workbench's editor, such as for type errors or completions, with TypeScript's language
 * service.
 */
import ts from '@typescript/typescript6';
import { isTestFile } from '../../harness/context/own-tests.ts';
import type { Texts } from '../grader/protocol.ts';
import { problemsOf } from './problems.ts';
import { KIT, type Cursor, type Description, type TypesApi, type TypesSetup } from './protocol.ts';
import { createService } from './service.ts';
import { withAnswer } from './write-answer.ts';

const MINE = '/mine/';

const pathOf = (file: string): string => (file.startsWith(KIT) ? file : MINE + file);

/** A learner's own tests import vitest, which only the terminal has. */
const codeIn = (files: Texts): string[] =>
  Object.keys(files).filter((file) => file.endsWith('.ts') && !isTestFile(file));

const descriptionOf = (
  info: ts.QuickInfo | ts.CompletionEntryDetails | undefined,
): Description | undefined =>
  info && {
    signature: ts.displayPartsToString(info.displayParts),
    comment: ts.displayPartsToString(info.documentation),
  };

export const createTypes = ({ options, texts }: TypesSetup): TypesApi => {
  let learners: Texts = {};
  const read = (path: string): string | undefined =>
    path.startsWith(MINE) ? learners[path.slice(MINE.length)] : texts[path];
  const service = createService(options, () => codeIn(learners).map(pathOf), read);
  const programOf = (files: Texts): ts.Program => {
    learners = files;
    return service.getProgram()!;
  };
  /** The service throws for a file that is not a part of the program. */
  const at = <Answer>(
    { files, file, position }: Cursor,
    ask: (path: string, position: number) => Answer,
  ): Answer | undefined =>
    programOf(files).getSourceFile(pathOf(file)) && ask(pathOf(file), position);

  return {
    problems(files) {
      const program = programOf(files);
      return codeIn(files)
        .flatMap((file) =>
          problemsOf(program, program.getSourceFile(pathOf(file))!).map((problem) => ({
            file,
            ...problem,
          })),
        )
        .sort((left, right) => Number(right.isExplained) - Number(left.isExplained));
    },
    describe: (cursor) => descriptionOf(at(cursor, service.getQuickInfoAtPosition)),
    complete: (cursor) =>
      at(cursor, (...place) => service.getCompletionsAtPosition(...place, {}))?.entries.map(
        ({ name, sortText }) => ({
          name,
          rank: Number.parseInt(sortText) || 99,
        }),
      ) ?? [],
    describeCompletion: (cursor) =>
      descriptionOf(
        at(cursor, (...place) =>
          service.getCompletionEntryDetails(...place, cursor.name, {}, undefined, {}, undefined),
        ),
      ),
    findDefinition(cursor) {
      const [found] = at(cursor, service.getDefinitionAtPosition) ?? [];
      const text = found && read(found.fileName);
      if (!found || text === undefined) return undefined;
      return {
        file: found.fileName.replace(MINE, ''),
        line: text.slice(0, found.textSpan.start).split('\n').length,
      };
    },
    read,
    withAnswer,
  };
};
