/**
 * Lists the type errors of one file for the workbench. Common mistakes get the same explanations as in the terminal.
 */
import ts from 'typescript';
import { clearestOf } from '../../harness/commands/verdict/mistakes/diagnostics.ts';
import { mistakeIn } from '../../harness/commands/verdict/mistakes/mistakes.ts';
import { NEWER_BUILT_INS } from '../../harness/grading/child/built-ins.ts';
import type { TypeProblem } from './protocol.ts';

type FileProblem = Omit<TypeProblem, 'file'>;

/**
 * Returns a warning if the word is a built-in of a newer Node.js. A browser runs such code, and its checks pass, but
 * they fail in a terminal with an older Node.js.
 */
const newerBuiltInOf = (word: string, message: string): string | undefined => {
  const found = NEWER_BUILT_INS.find(
    ({ owner, member }) =>
      member === word &&
      (owner === 'globalThis' ||
        new RegExp(`does not exist on type '\\w*${owner.split('.')[0]}`).test(message)),
  );
  return (
    found &&
    `${word} needs Node.js ${found.since}. It may pass here, but fails where an older Node.js grades your work.`
  );
};

export const problemsOf = (program: ts.Program, source: ts.SourceFile): readonly FileProblem[] => {
  const spanOf = (from: number, to: number): Pick<TypeProblem, 'from' | 'to' | 'line'> => ({
    from,
    to: Math.min(to, source.getLineEndOfPosition(from)),
    line: source.getLineAndCharacterOfPosition(from).line + 1,
  });
  const explained = (from: number, to: number, text: string): FileProblem => ({
    ...spanOf(from, to),
    message: text,
    isExplained: true,
  });
  const problemOf = (error: ts.Diagnostic): FileProblem => {
    const { start = 0, length = 0 } = error;
    const message = ts.flattenDiagnosticMessageText(error.messageText, '\n');
    const newer = newerBuiltInOf(source.text.slice(start, start + length), message);
    if (newer) return explained(start, start + length, newer);
    return {
      ...spanOf(start, start + length),
      message,
      isExplained: false,
    };
  };

  const syntax = program.getSyntacticDiagnostics(source);
  if (syntax.length > 0) return syntax.map(problemOf);
  const errors = program.getSemanticDiagnostics(source);
  const mistake = mistakeIn(source, program.getTypeChecker(), clearestOf(errors));
  return [
    ...(mistake ? [explained(mistake.position, Infinity, mistake.text)] : []),
    ...errors.map(problemOf),
  ];
};
