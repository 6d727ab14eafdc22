/**
 * Trouble that a learner's code makes in the process of its node: one line on its standard error, written
 * there and read here, so that it arrives even if that process can do nothing else any more.
 */
import { writeSync } from 'node:fs';
import { oneLine } from '../grading/judge.ts';
import { blame, type BundledLab } from '../grading/others.ts';
import { wordsOfThrown } from '../grading/thrown-words.ts';
import type { describeThrown } from '../grading/child/thrown.ts';
import { whereIs } from '../grading/where.ts';
import { unfinishedWords } from '../naming.ts';
import type { ProcessLimits } from './limits.ts';

/** What happened; a stack names lines of the bundle. */
export type Trouble =
  | ReturnType<typeof describeThrown>
  /** A call of this function did not come back. */
  | { readonly kind: 'time'; readonly seconds: number; readonly call: string }
  | { readonly kind: 'memory'; readonly megabytes: number }
  /** It ended the process. */
  | { readonly kind: 'ended'; readonly stack: string }
  /** The story has seen that a law does not hold. */
  | { readonly kind: 'refuted'; readonly reason: string };

const EVENT = 'layer_failed';
const STACK_CHARACTERS_MAX = 8_000;
const STDERR = 2;

/** Says it, at once. */
export const report = (trouble: Trouble): void => {
  const stack = 'stack' in trouble && { stack: trouble.stack.slice(0, STACK_CHARACTERS_MAX) };
  writeSync(STDERR, `${JSON.stringify({ event: EVENT, trouble: { ...trouble, ...stack } })}\n`);
};

/** The trouble that a line of a log tells of, if it does. */
export const readTrouble = (line: string): Trouble | undefined => {
  if (!line.startsWith(`{"event":"${EVENT}"`)) return undefined;
  return (JSON.parse(line) as { readonly trouble: Trouble }).trouble;
};

/** The trouble of a process that could not say anything: the memory of its heap was used up. */
export const troubleOfEnd = (
  ended: string | undefined,
  { heapMB }: ProcessLimits,
): Trouble | undefined =>
  ended === 'SIGABRT' || ended === 'exit code 134'
    ? { kind: 'memory', megabytes: heapMB }
    : undefined;

const predicateOf = (
  trouble: Exclude<Trouble, { readonly kind: 'unfinished' | 'refuted' }>,
): string => {
  switch (trouble.kind) {
    case 'threw':
      return wordsOfThrown(trouble.name, trouble.message);
    case 'time':
      return `${trouble.call} was still running after ${trouble.seconds} s`;
    case 'memory':
      return `uses more than ${trouble.megabytes} MB of memory`;
    case 'ended':
      return 'ends the process';
  }
};

/** The learner's files of one lab, and how people read their names. */
export interface Grafted extends BundledLab {
  pathOf(file: string): string;
  /** The checks of its lab that it is known to fail. */
  readonly failing?: readonly string[];
}

/** The function that did not come back: the last file that defines it, for files build on those before. */
export const definitionOf = (symbol: string, grafts: readonly Grafted[]) => {
  const found = grafts.flatMap((code) =>
    code.lab.files
      .map((file) => whereIs(code.subject, code.bundle.texts, { file, symbol }))
      .filter(({ line }) => line > 1)
      .map((where) => ({ code, where })),
  );
  return found.at(-1);
};

/**
 * In one line that begins with the learner's own file and line, where one is known. `whose`: the subject, if none is.
 */
export const troubleWords = (
  trouble: Trouble,
  grafts: readonly Grafted[],
  whose = 'your node',
): string => {
  if (trouble.kind === 'refuted') return oneLine(trouble.reason);
  const found =
    'stack' in trouble
      ? blame(trouble.stack, grafts)
      : trouble.kind === 'time'
        ? definitionOf(trouble.call, grafts)
        : undefined;
  const place = found && `${found.code.pathOf(found.where.file)}:${found.where.line}`;
  if (trouble.kind === 'unfinished') return unfinishedWords(trouble.task, place ?? 'your files');
  return oneLine(`${place ?? whose} ${predicateOf(trouble)}`);
};
