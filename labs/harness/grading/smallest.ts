/** Implements shrinking: the search for the smallest input that still fails, which a person can follow by hand. */
import type { Check } from '#checkpoint';
import { type Code, type Failure, type Judgement, judgeReply } from './judge.ts';
import type { JudgedInput } from './run.ts';
import type { Runner } from './runner.ts';
import { type ConsoleOutput, printedIn, type Reply } from './wire.ts';

/** Counts the events of a replay. An exception in `describe` must not change a mark, so only the replay reports it. */
const eventCountOf = (check: Check, input: unknown, reply: Reply): number => {
  try {
    return reply.kind === 'observed' ? (check.describe?.(input, reply.observation).length ?? 0) : 0;
  } catch {
    return 0;
  }
};

/** Returns whether two inputs fail in the same way: with the same diagnosis, or with an error at the same line. */
const isSame = (left: Failure, right: Judgement): boolean => {
  if (right.verdict !== 'fail') return false;
  if ('finding' in left) {
    return 'finding' in right && right.finding.diagnosis === left.finding.diagnosis;
  }
  const { where } = left;
  return 'reason' in right && right.where.file === where.file && right.where.line === where.line;
};

const ATTEMPTS_MAX = 150;

export interface SmallestFailure {
  readonly failure: Failure;
  readonly input: unknown;
  /** The code's console output for this input. */
  readonly printed: ConsoleOutput;
  /** The index of the original input, followed by the index chosen at each shrinking step. */
  readonly choices: readonly number[];
  /** The number of events that a replay of this input lists. */
  readonly events: number;
}

/** A failure, with its input and that input's index among the check's inputs. */
export interface FailingInput {
  readonly input: unknown;
  readonly index: number;
  readonly failure: Failure;
}

/** Runs the inputs in order on newly loaded code, and judges the last input. */
const tryOut = async (code: Code, runner: Runner, check: Check, inputs: readonly unknown[]) => {
  let last: Reply | undefined;
  for await (const reply of runner.observe(check.id, inputs)) last = reply;
  if (!last) throw new Error('a request was not answered');
  return { reply: last, judgement: judgeReply(code, check, inputs.at(-1), last) };
};

/** For an input that passes alone, returns the index of a single earlier input that makes it fail, if there is one. */
export const findEarlier = async (
  code: Code,
  runner: Runner,
  check: Check,
  { input, index }: FailingInput,
  inputs: readonly unknown[],
): Promise<number | undefined> => {
  for (const [earlier, before] of inputs.slice(0, Math.min(index, ATTEMPTS_MAX)).entries()) {
    const { reply, judgement } = await tryOut(code, runner, check, [before, input]);
    if (reply.kind === 'died') return undefined;
    if (judgement.verdict === 'fail') return earlier;
  }
  return undefined;
};

/**
 * Shrinks a failing input: repeatedly moves to a smaller input that fails in the same way, until there is none or
 * `ATTEMPTS_MAX` is reached.
 *
 * @param mayTry Tests whether to go on with a list of choices, which must still fit in a token.
 * @param isLeftOut Tests whether another check reports the cause of a failure. Shrinking skips such inputs.
 * @returns The smallest failure, or undefined if the input passes alone because the code keeps state between inputs.
 */
export const findSmallest = async (
  code: Code,
  runner: Runner,
  check: Check,
  found: FailingInput,
  mayTry: (choices: readonly number[]) => boolean,
  isLeftOut?: (judged: JudgedInput) => Promise<boolean>,
): Promise<SmallestFailure | undefined> => {
  let { input } = found;
  let choices: readonly number[] = [found.index];
  const alone = await tryOut(code, runner, check, [input]);
  if (alone.judgement.verdict !== 'fail') return undefined;
  let { reply } = alone;
  let failure: Failure = alone.judgement;
  let attempts = 1;

  const step = async (): Promise<boolean> => {
    const text = JSON.stringify(input);
    const observation = check.written && reply.kind === 'observed' ? reply.observation : undefined;
    for (const [choice, candidate] of (check.smaller?.(input, observation) ?? []).entries()) {
      if (JSON.stringify(candidate) === text) continue;
      if (attempts++ >= ATTEMPTS_MAX || !mayTry([...choices, choice])) return false;
      const tried = await tryOut(code, runner, check, [candidate]);
      // Stop shrinking, because the next candidate may time out too, and the learner is waiting.
      if (tried.reply.kind === 'died') return false;
      if (!isSame(failure, tried.judgement)) continue;
      if (await isLeftOut?.({ input: candidate, ...tried })) continue;
      input = candidate;
      failure = tried.judgement as Failure;
      ({ reply } = tried);
      choices = [...choices, choice];
      return true;
    }
    return false;
  };
  while (await step());
  return {
    failure,
    input,
    choices,
    printed: printedIn(reply),
    events: eventCountOf(check, input, reply),
  };
};
