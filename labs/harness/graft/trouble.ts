/**
 * Reports a failure of the learner's code (a `Trouble`) from the process of its node to the parent process, and puts it
 * into words. The report is one line on standard error, so that it arrives even if that process can do nothing else.
 */
import { writeSync } from 'node:fs';
import { oneLine } from '../grading/judge.ts';
import { blame, type BundledLab } from '../grading/others.ts';
import { wordsOfThrown } from '../grading/thrown-words.ts';
import type { describeThrown } from '../grading/child/thrown.ts';
import { whereIs } from '../grading/where.ts';
import { unfinishedWords } from '../naming.ts';
import type { ProcessLimits } from './limits.ts';

/** A failure of the learner's code. The line numbers in a stack are those of the bundle. */
export type Trouble =
  | ReturnType<typeof describeThrown>
  /** A call of the function `call` did not return. */
  | { readonly kind: 'time'; readonly seconds: number; readonly call: string }
  | { readonly kind: 'memory'; readonly megabytes: number }
  /** The learner's code ended the process. */
  | { readonly kind: 'ended'; readonly stack: string }
  /** The graft's test scenario has found a violated property. */
  | { readonly kind: 'refuted'; readonly reason: string };

const EVENT = 'layer_failed';
const STACK_CHARACTERS_MAX = 8_000;
const STDERR = 2;

/** Writes the report to standard error, synchronously. */
export const report = (trouble: Trouble): void => {
  const stack = 'stack' in trouble && { stack: trouble.stack.slice(0, STACK_CHARACTERS_MAX) };
  writeSync(STDERR, `${JSON.stringify({ event: EVENT, trouble: { ...trouble, ...stack } })}\n`);
};

/** Returns the trouble that a log line reports, or undefined for any other line. */
export const readTrouble = (line: string): Trouble | undefined => {
  if (!line.startsWith(`{"event":"${EVENT}"`)) return undefined;
  return (JSON.parse(line) as { readonly trouble: Trouble }).trouble;
};

/** Returns the trouble of a process that was aborted without a report, which means that its heap was full. */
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

/** The learner's bundled files of one lab. `pathOf` gives the path of a file as it is shown to people. */
export interface Grafted extends BundledLab {
  pathOf(file: string): string;
  /** The checks of the lab that this code is known to fail. */
  readonly failing?: readonly string[];
}

/**
 * Finds the definition of the function `symbol`. If several files define it, the last one counts, because files build
 * on those before them.
 */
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
 * Describes the trouble in one line, which begins with the learner's file and line number. If these are unknown, it
 * begins with `whose`.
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
