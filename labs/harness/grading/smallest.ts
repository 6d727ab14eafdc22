/** The smallest input that still fails: what a person can follow by hand. */
import type { Check } from '#checkpoint';
import { type Code, type Failure, type Judgement, judgeReply } from './judge.ts';
import type { JudgedInput } from './run.ts';
import type { Runner } from './runner.ts';
import { type ConsoleOutput, printedIn, type Reply } from './wire.ts';

/** Whether two failures are one, seen about two inputs. */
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
  /** What it printed. */
  readonly printed: ConsoleOutput;
  /** The index of the input, then of each smaller one that was chosen. */
  readonly choices: readonly number[];
  /** How many events a replay of it lists. */
  readonly events: number;
}

/** A failure, and the place of its input among those of the check. */
export interface FailingInput {
  readonly input: unknown;
  readonly index: number;
  readonly failure: Failure;
}

/** What comes of the last of some inputs, with the code loaded anew before the first. */
const tryOut = async (code: Code, runner: Runner, check: Check, inputs: readonly unknown[]) => {
  let last: Reply | undefined;
  for await (const reply of runner.observe(check.id, inputs)) last = reply;
  if (!last) throw new Error('a request was not answered');
  return { reply: last, judgement: judgeReply(code, check, inputs.at(-1), last) };
};

/** Of an input that passes alone: the index of one earlier input after which it fails, if one is enough. */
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
 * Goes from a failing input to a smaller one that fails in the same way, and again, until none does.
 *
 * @param isShort whether a list of choices can still be named by a token.
 * @param isLeftOut whether another check reports the cause of a failure. The search does not go there.
 * @returns undefined if the input passes alone: the code remembers the inputs before it.
 */
export const findSmallest = async (
  code: Code,
  runner: Runner,
  check: Check,
  found: FailingInput,
  isShort: (choices: readonly number[]) => boolean,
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
    for (const [choice, candidate] of (check.smaller?.(input) ?? []).entries()) {
      if (JSON.stringify(candidate) === text) continue;
      if (attempts++ >= ATTEMPTS_MAX || !isShort([...choices, choice])) return false;
      const tried = await tryOut(code, runner, check, [candidate]);
      // The next one may take all of its time as well, and somebody waits.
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
  const events = reply.kind === 'observed' ? check.describe?.(input, reply.observation) : [];
  return { failure, input, choices, printed: printedIn(reply), events: events?.length ?? 0 };
};
