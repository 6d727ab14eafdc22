/** Chooses the clearest of the compiler's messages about a learner's file, and the most useful line of one message. */
import ts from '@typescript/typescript6';

const linesOf = ({ messageText }: ts.Diagnostic): readonly string[] =>
  ts.flattenDiagnosticMessageText(messageText, '\n').split('\n');

/**
 * Returns the innermost line of a message, which names the mismatch. The lines above it only say where it is. Ids and
 * DIDs have branded types, and a line about the brand is skipped because it explains nothing.
 */
export const reasonOf = (diagnostic: ts.Diagnostic): string =>
  (linesOf(diagnostic).findLast((line) => !line.includes('[brand]')) ?? '').trim();

/** The shortest message stands closest to the cause: a long one is about a whole function around it. */
export const clearestOf = (all: readonly ts.Diagnostic[]): ts.Diagnostic | undefined =>
  all.toSorted((left, right) => linesOf(left).length - linesOf(right).length)[0];
