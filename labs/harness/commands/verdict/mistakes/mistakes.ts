/**
 * Finds three common mistakes in TypeScript, and names them: a missing `return`, a list inside a list, and a number in
 * place of a bigint. A check sees only their consequences, often in another function. The compiler reports most of them,
 * but in terms of types, and often at the head of the surrounding function.
 */
import ts from '@typescript/typescript6';
import { missingReturnAt, unusedValueAt } from './missing-return.ts';
import { nestedCollectionAt, nestedListAt } from './nested-list.ts';
import { nodesOf, type Mistake } from './syntax.ts';

const MIXED_BIGINT = 'a bigint mixed with a number: write 5n for 5, or BigInt(x)';

const mixedBigintIn = ({ start = 0, messageText }: ts.Diagnostic): Mistake | undefined => {
  const text = ts.flattenDiagnosticMessageText(messageText, '\n');
  const isMixed =
    /'(?:number \| bigint|bigint \| \d+)'/.test(text) ||
    (/'(?:bigint|-?\d+n)'/.test(text) && /'(?:number|-?\d+)'/.test(text));
  return isMixed ? { position: start, text: MIXED_BIGINT } : undefined;
};

/**
 * Returns the first of these mistakes in a file.
 *
 * @param error The compiler's clearest error in this file, if it has any.
 */
export const mistakeIn = (
  source: ts.SourceFile,
  checker: ts.TypeChecker,
  error: ts.Diagnostic | undefined,
): Mistake | undefined => {
  for (const node of nodesOf(source)) {
    const mistake =
      unusedValueAt(node) ??
      missingReturnAt(node, checker) ??
      (error &&
        (nestedListAt(node, checker) ?? nestedCollectionAt(node, checker, error.start ?? 0)));
    if (mistake) return mistake;
  }
  return error && mixedBigintIn(error);
};
