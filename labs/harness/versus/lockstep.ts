/**
 * The core of the `versus` command: runs the learner's code and the reference on the same inputs. It finds the first
 * point at which their observed states differ, and shrinks that input.
 */
import { type Check, type Comparison, type Parts, type Point, type Sight } from '#checkpoint';
import { judgeReply, type Judgement } from '../grading/judge.ts';
import type { LoadedCode } from '../grading/target.ts';
import { VERSUS } from '../grading/wire.ts';

/** A point at which they differ. */
export interface Difference {
  readonly kind: 'differs';
  readonly input: unknown;
  readonly reference: Point;
  readonly yours: Point | undefined;
}

/** The learner's code threw or did not return, so there is no observation to compare. */
export interface LockstepFailure {
  readonly kind: 'fails';
  readonly input: unknown;
  readonly judgement: Exclude<Judgement, { readonly verdict: 'pass' }>;
}

export interface Equal {
  readonly kind: 'equal';
  readonly inputs: number;
  readonly points: number;
  /** Sums over all inputs, by name. */
  readonly costs: ReadonlyMap<string, { readonly reference: number; readonly yours: number }>;
}

/** The number of smaller inputs after which shrinking stops, because a person is waiting. */
const ATTEMPTS_MAX = 300;

const textOf = (point: Point | undefined): string => JSON.stringify(point?.shows ?? null);

const differenceOf = (input: unknown, reference: Sight, yours: Sight): Difference | undefined => {
  const index = reference.points.findIndex(
    (point, at) => textOf(point) !== textOf(yours.points[at]),
  );
  const point = reference.points[index];
  return point && { kind: 'differs', input, reference: point, yours: yours.points[index] };
};

/** What is compared, and the reference behind the learner's interface. */
export interface Match {
  readonly comparison: Comparison;
  readonly reference: Parts;
}

/** Wraps a comparison as a check, because `judgeReply` needs one. This check judges nothing. */
const asCheck = (comparison: Comparison): Check => ({
  ...comparison,
  id: VERSUS,
  verb: 'implement',
  law: '',
  points: 0,
  hints: ['', '', ''],
  judge: () => undefined,
  proves: () => '',
});

interface Compared {
  readonly found: Difference | LockstepFailure | undefined;
  readonly reference: Sight;
  readonly yours?: Sight;
}

/** Yields the comparison for each input, up to the first difference or failure. */
async function* compareAll(
  { code, runner }: LoadedCode,
  match: Match,
  inputs: readonly unknown[],
): AsyncGenerator<Compared, void> {
  const check = asCheck(match.comparison);
  let index = 0;
  for await (const reply of runner.observe(VERSUS, inputs)) {
    const input = inputs[index++];
    const reference = match.comparison.observe(match.reference, input);
    const judgement = judgeReply(code, check, input, reply);
    if (judgement.verdict !== 'pass' || reply.kind !== 'observed') {
      if (judgement.verdict === 'pass') throw new Error(`nothing was observed: ${reply.kind}`);
      yield { found: { kind: 'fails', input, judgement }, reference };
      return;
    }
    const yours = reply.observation as Sight;
    const found = differenceOf(input, reference, yours);
    yield { found, reference, yours };
    if (found) return;
  }
}

/** Returns the first difference or failure, if there is one. */
const firstOf = async (loaded: LoadedCode, match: Match, inputs: readonly unknown[]) => {
  for await (const { found } of compareAll(loaded, match, inputs)) if (found) return found;
  return undefined;
};

/** Shrinks the input of a difference, and returns the difference for the smallest input found. */
const shrink = async (loaded: LoadedCode, match: Match, found: Difference): Promise<Difference> => {
  let smallest = found;
  for (let attempts = 0; attempts < ATTEMPTS_MAX;) {
    const smaller = match.comparison.smaller?.(smallest.input) ?? [];
    attempts += smaller.length;
    const next = smaller.length > 0 ? await firstOf(loaded, match, smaller) : undefined;
    if (next?.kind !== 'differs') break;
    smallest = next;
  }
  return smallest;
};

/** Compares both programs on all inputs. Returns the first difference (shrunk) or failure, or else the totals. */
export const lockstep = async (
  loaded: LoadedCode,
  match: Match,
  inputs: readonly unknown[],
): Promise<Difference | LockstepFailure | Equal> => {
  let points = 0;
  const costs = new Map<string, { readonly reference: number; readonly yours: number }>();
  for await (const { found, reference, yours } of compareAll(loaded, match, inputs)) {
    if (found) return found.kind === 'differs' ? shrink(loaded, match, found) : found;
    points += reference.points.length;
    for (const [name, cost] of Object.entries(reference.costs ?? {})) {
      const sum = costs.get(name) ?? { reference: 0, yours: 0 };
      const theirs = yours?.costs?.[name] ?? 0;
      costs.set(name, { reference: sum.reference + cost, yours: sum.yours + theirs });
    }
  }
  return { kind: 'equal', inputs: inputs.length, points, costs };
};
