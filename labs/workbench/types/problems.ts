/**
 * Lists the type errors of one file for the workbench. Common mistakes get the same explanations as in the terminal.
 */
import ts from '@typescript/typescript6';
import { clearestOf } from '../../harness/commands/verdict/mistakes/diagnostics.ts';
import { mistakeIn } from '../../harness/commands/verdict/mistakes/mistakes.ts';
import type { TypeProblem } from './protocol.ts';

type FileProblem = Omit<TypeProblem, 'file'>;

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
