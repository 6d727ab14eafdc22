/** Turns the reply of the process or worker that ran the learner's code into a verdict, with the line to look at. */
import { messageOf } from '#contracts/faults.ts';
import type { Check, Finding, TraceLine } from '#checkpoint';
import type { Bundle } from './bundle.ts';
import { hasBareTodo, PARENTHESES } from '../checks/parentheses.ts';
import type { SourceLine } from './result.ts';
import { ANSWERS, type Subject } from './subject.ts';
import { wordsOfThrown, wordsOfUnusable } from './thrown-words.ts';
import { whereIs } from './where.ts';
import { type Reply, SCRIPT } from './wire.ts';

/** The verdict on one input, with its details. */
export type Judgement =
  | { readonly verdict: 'pass' }
  | { readonly verdict: 'fail'; readonly finding: Finding; readonly where: SourceLine }
  | {
      readonly verdict: 'fail';
      readonly reason: string;
      readonly where: SourceLine;
      /** A description of the input. */
      readonly input?: string;
    }
  | {
      readonly verdict: 'unfinished';
      readonly reason: string;
      readonly task: string;
      readonly where: SourceLine;
    }
  /** The input needs a measurement that is not possible here. */
  | { readonly verdict: 'environment'; readonly reason: string; readonly where: SourceLine }
  /** The check itself threw, which is a bug in the kit. */
  | { readonly verdict: 'defect'; readonly reason: string };

export const NEEDS_TERMINAL = 'needs the terminal, because a browser cannot measure memory';
const NEEDS_COUNTER = 'needs a run without the debugger, because it counts steps';

export type Failure = Extract<Judgement, { readonly verdict: 'fail' }>;

/** The graded code, with the data needed to find its source lines. */
export interface Code {
  readonly subject: Subject;
  readonly bundle: Pick<Bundle, 'texts' | 'locate'>;
}

/** Returns the text as one line, without control characters. */
export const oneLine = (text: string): string => text.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();

/** Returns a one-line message that begins with the file and line, if they are known. */
const sentence = (at: SourceLine | undefined, words: string): string =>
  oneLine(at ? `${at.file}:${at.line} ${words}` : words);

/** Returns whether the topmost stack frame outside Node.js is in the kit, whichever code called that frame. */
const beginsInKit = (stack: string): boolean => {
  const lines = stack.split('\n').filter((line) => /^\s+at .*:\d+:\d+\)?$/.test(line));
  const first = lines.find((line) => !/\bnode:/.test(line));
  return first !== undefined && !first.includes(SCRIPT);
};

const outermostFirst = (stack: string): string => stack.split('\n').reverse().join('\n');

/** Replaces the stack traces of each line with their source lines, so that no stack trace reaches a result. */
export const withSources = (
  { bundle }: Code,
  lines: readonly TraceLine[],
): readonly TraceLine[] => {
  const distinct = new Set(lines.flatMap(({ stacks = [] }) => stacks));
  const located = new Map([...distinct].map((stack) => [stack, bundle.locate(stack)]));
  return lines.map(({ stacks = [], ...event }) => {
    const found = stacks.flatMap((stack) => located.get(stack) ?? []);
    const sources = new Map(found.map(({ file, line }) => [`${file}:${line}`, { file, line }]));
    return sources.size > 0 ? { ...event, sources: [...sources.values()] } : event;
  });
};

export const judgeReply = (code: Code, check: Check, input: unknown, reply: Reply): Judgement => {
  const place = () => whereIs(code.subject, code.bundle.texts, check.place);
  const symbol = () => place().symbol ?? check.place.symbol;
  const given = () => check.inputText && { input: check.inputText(input) };
  switch (reply.kind) {
    case 'observed': {
      try {
        const found = check.judge(input, reply.observation);
        if (!found) return { verdict: 'pass' };
        const { stack, causeStack, ...finding } = {
          ...found,
          ...(found.trace && { trace: withSources(code, found.trace) }),
        };
        const where = whereIs(code.subject, code.bundle.texts, finding.place ?? check.place);
        const shown = stack ?? causeStack;
        const at = shown === undefined ? undefined : code.bundle.locate(shown);
        if (!at) return { verdict: 'fail', finding, where };
        const { isLineUnknown: _, ...known } = where;
        const line = stack === undefined ? { file: at.file, line: at.line } : at;
        return { verdict: 'fail', finding, where: { ...known, ...line } };
      } catch (error) {
        return { verdict: 'defect', reason: oneLine(`judge throws: ${messageOf(error)}`) };
      }
    }
    case 'unfinished': {
      const { stack } = reply;
      const task = oneLine(reply.task);
      const where = code.bundle.locate(stack) ?? place();
      const line = code.bundle.texts.get(where.file)?.split('\n')[where.line - 1] ?? '';
      const advice = where.file === ANSWERS && hasBareTodo(line) ? `; ${PARENTHESES}` : '';
      const reason = `task ${task} is not written yet${advice}`;
      return { verdict: 'unfinished', reason, task, where };
    }
    case 'threw': {
      const at = code.bundle.locate(reply.stack);
      // If the code under test did not use the undefined or forbidden name, the bug is in the kit.
      const isOurs =
        (!at && reply.name === 'ReferenceError') ||
        (reply.name === 'Forbidden' && beginsInKit(reply.stack));
      if (isOurs) {
        return { verdict: 'defect', reason: oneLine(`observe throws: ${reply.message}`) };
      }
      const words = wordsOfThrown(reply.name, reply.message);
      // If the stack trace has no line of the code under test, `observe` failed on a value that the code returned.
      const nonsense = !at && words.startsWith('throws ');
      const reason = nonsense
        ? wordsOfUnusable(symbol(), reply.name, reply.message)
        : sentence(at, words);
      return { verdict: 'fail', reason: oneLine(reason), where: at ?? place(), ...given() };
    }
    case 'unmeasured': {
      const reason = reply.what === 'steps' ? NEEDS_COUNTER : NEEDS_TERMINAL;
      return { verdict: 'environment', reason, where: place() };
    }
    case 'unusable':
      return { verdict: 'fail', reason: `${symbol()} ${reply.reason}`, where: place() };
    case 'died': {
      const at = reply.how === 'steps' ? code.bundle.locate(reply.stack ?? '') : undefined;
      if (at) return { verdict: 'fail', reason: sentence(at, reply.reason), where: at, ...given() };
      // A check may call several functions. The outermost one in the stack trace is the call that did not return.
      const { file, symbol } = code.bundle.locate(outermostFirst(reply.stack ?? '')) ?? {};
      const isKnown = file !== undefined && symbol !== undefined;
      const where = isKnown ? whereIs(code.subject, code.bundle.texts, { file, symbol }) : place();
      const doubt =
        reply.how === 'time' ? '; the cause can be in any function that this check calls' : '';
      const reason = isKnown ? `${symbol} ${reply.reason}` : `the code ${reply.reason}${doubt}`;
      return { verdict: 'fail', reason, where, ...given() };
    }
  }
};
