/** Runs a check on its inputs, and records which inputs pass. `slips.ts` decides whether a failure costs points. */
import type { Cause, Check, FailedInput } from '#checkpoint';
import { type Judgement, judgeReply } from './judge.ts';
import type { StandIn } from './result.ts';
import type { Subject } from './subject.ts';
import { drawFor, type LoadedCode, type Seeds } from './target.ts';
import { type ConsoleOutput, printedIn, type Reply } from './wire.ts';

/** An input, with the child's reply and the verdict on that reply. */
export interface JudgedInput {
  readonly input: unknown;
  readonly reply: Reply;
  readonly judgement: Judgement;
}

/** An input that did not pass. */
export interface Miss extends JudgedInput {
  readonly index: number;
  readonly judgement: Exclude<Judgement, { readonly verdict: 'pass' | 'environment' }>;
}

export interface CheckRun {
  readonly standIns: readonly StandIn[];
  /** The observations for the inputs that passed. */
  readonly observations: readonly unknown[];
  readonly misses: readonly Miss[];
  /** The number of inputs that have neither passed nor failed, because they need a measurement. */
  readonly unmeasured: number;
  /** The reason why that measurement is not possible. */
  readonly whyUnmeasured?: string | undefined;
  /** The console output for the first input on which the code printed something. */
  readonly printed: ConsoleOutput;
}

const lastDrawn = new WeakMap<
  Check,
  { readonly key: string; readonly inputs: readonly unknown[] }
>();

/** Returns a check's inputs, cached for the most recent seeds. In lab 06, this makes `watch` 100 ms faster per save. */
export const inputsOf = (
  check: Check,
  seeds: Seeds,
  subject: Pick<Subject, 'isEarlier'>,
): readonly unknown[] => {
  const draw = drawFor(check, seeds, subject.isEarlier);
  const key = JSON.stringify([seeds.seed, seeds.ownSeed, draw.isEarlier]);
  const last = lastDrawn.get(check);
  if (last?.key === key) return last.inputs;
  const inputs = check.inputs(draw);
  lastDrawn.set(check, { key, inputs });
  return inputs;
};

/** Converts a failure to the form that a lab's `causes` and `isSame` receive. */
export const failedInputOf = ({ input, reply, judgement }: JudgedInput): FailedInput => ({
  input,
  ...(reply.kind === 'observed' && { observation: reply.observation }),
  ...('finding' in judgement && { finding: judgement.finding }),
  ...(reply.kind === 'threw' &&
    'where' in judgement && { thrownAt: `${judgement.where.file}:${judgement.where.line}` }),
});

/** Returns the check's possible causes for a failure. Code that did not return leaves no evidence, and so no causes. */
export const causesOf = (check: Check, judged: JudgedInput): readonly Cause[] =>
  judged.judgement.verdict === 'fail' && ['observed', 'threw'].includes(judged.reply.kind)
    ? (check.causes?.(failedInputOf(judged)) ?? [])
    : [];

/** Runs the inputs in order, and stops at the first miss that no other check could explain. */
export const runCheck = async (
  { code, runner }: LoadedCode,
  check: Check,
  inputs: readonly unknown[],
  standIns: readonly StandIn[],
): Promise<CheckRun> => {
  const observations: unknown[] = [];
  const misses: Miss[] = [];
  let unmeasured = 0;
  let whyUnmeasured: string | undefined;
  let printed: ConsoleOutput = {};
  for await (const reply of runner.observe(check.id, inputs, [], standIns)) {
    const index = observations.length + misses.length + unmeasured;
    const input = inputs[index];
    const judgement = judgeReply(code, check, input, reply);
    if (printed.printed === undefined) printed = printedIn(reply);
    if (judgement.verdict === 'environment') {
      unmeasured++;
      whyUnmeasured = judgement.reason;
    } else if (judgement.verdict !== 'pass') {
      const miss = { index, input, reply, judgement };
      misses.push(miss);
      if (causesOf(check, miss).length === 0) break;
    } else if (reply.kind === 'observed') observations.push(reply.observation);
  }
  return { standIns, observations, misses, unmeasured, whyUnmeasured, printed };
};
