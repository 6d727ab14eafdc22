/**
 * Applies the rule for slips: a mistake costs only the points of the check that tests for it, and hides no other
 * mistake. `Replaceable` in `labs/checkpoint.ts` defines a slip.
 *
 * A failing check runs again with a stand-in (the reference's function) for each function in its `uses` that has a
 * slip. If nothing can be replaced, a failing input is left out when one of the check's `causes` is confirmed. Both
 * steps need the verdicts of other checks. This file computes those verdicts itself, so a check gets the same verdict
 * when it is graded alone.
 */
import type { Cause, Check, Replaceable } from '#checkpoint';
import { type Code, type Judgement, judgeReply } from './judge.ts';
import { checkOf } from './known.ts';
import type { StandIn } from './result.ts';
import {
  causesOf,
  failedInputOf,
  inputsOf,
  type JudgedInput,
  type Miss,
  type CheckRun,
  runCheck,
} from './run.ts';
import type { LoadedCode, Seeds } from './target.ts';
import { IDEA, type IdeaInput } from './wire.ts';

/** The run that determines a check's verdict. */
export interface Decision extends CheckRun {
  /** The first miss that costs points. If there is none, the check has not failed. */
  readonly miss?: Miss;
  /** The confirmed cause for each input that is left out. */
  readonly leftOutFor: readonly Cause[];
}

/** A check, with the code and the seeds on which it runs. */
export interface CheckContext {
  readonly loaded: LoadedCode;
  readonly check: Check;
  readonly seeds: Seeds;
  /**
   * The ids of the checks whose verdicts are waiting for this check. They count as failed, so a failure that one of
   * them may have caused cannot excuse that same check. This keeps two checks from excusing each other.
   */
  readonly waiting?: readonly string[];
}

const gathered = new WeakMap<Code, Map<unknown, Promise<unknown>>>();

/** Runs `gather` once per key for all checks and children. */
const evidence = <Value>(
  { code }: LoadedCode,
  key: string | Replaceable,
  gather: () => Promise<Value>,
): Promise<Value> => {
  const known = gathered.getOrInsertComputed(code, () => new Map());
  if (!known.has(key)) {
    const value = gather();
    known.set(key, value);
    // An error is not cached, because the computer may be able to run the code later.
    value.catch(() => known.delete(key));
  }
  return known.get(key) as Promise<Value>;
};

/** Decides a check only as evidence, without reporting its result. The runs are cached. */
const decideAside = (inquiry: CheckContext): Promise<Decision> => {
  const { loaded, check, seeds } = inquiry;
  return decide(inquiry, (standIns) =>
    evidence(loaded, JSON.stringify([check.id, seeds.seed, seeds.ownSeed, standIns]), () =>
      runCheck(loaded, check, inputsOf(check, seeds, loaded.code.subject), standIns),
    ),
  );
};

/** Returns the failure of the other check with this id, or undefined if that check does not fail. */
const failureOf = async (id: string, inquiry: CheckContext): Promise<Miss | undefined> => {
  const waiting = [...(inquiry.waiting ?? []), inquiry.check.id];
  if (id === inquiry.check.id) return undefined;
  const check = checkOf(await inquiry.loaded.lab.checkpoint(), id);
  if (!check) throw new Error(`it names ${id} in uses or causes, and no check is called so`);
  const { miss } = await decideAside({ ...inquiry, check, waiting });
  return miss?.judgement.verdict === 'fail' ? miss : undefined;
};

/**
 * Runs a function's `hasTheIdea` test. If the test fails, it runs again with the `earlier` stand-ins, because the
 * function may call another function that has a slip.
 */
const hasTheIdea = async (
  used: Replaceable,
  { loaded, check }: CheckContext,
  earlier: readonly StandIn[],
): Promise<boolean> => {
  const input: IdeaInput = { check: check.id, use: check.uses!.indexOf(used) };
  const tryWith = async (standIns: readonly StandIn[]): Promise<boolean> => {
    const { value: reply } = await loaded.runner.observe(IDEA, [input], [], standIns).next();
    return reply?.kind === 'observed' && reply.observation === true;
  };
  if (await evidence(loaded, used, () => tryWith([]))) return true;
  return (
    earlier.length > 0 && evidence(loaded, JSON.stringify([input, earlier]), () => tryWith(earlier))
  );
};

/** Returns a stand-in for each used function with a slip: it passes `hasTheIdea`, but fails one of its own checks. */
const standInsFor = async (inquiry: CheckContext): Promise<readonly StandIn[]> => {
  const standIns: StandIn[] = [];
  for (const used of inquiry.check.uses ?? []) {
    if (!(await hasTheIdea(used, inquiry, standIns))) continue;
    for (const id of used.checks) {
      if (!inquiry.waiting?.includes(id) && !(await failureOf(id, inquiry))) continue;
      standIns.push(...used.symbols.map((symbol) => ({ file: used.file, symbol, fails: id })));
      break;
    }
  }
  return standIns;
};

interface ConfirmedCause extends Cause {
  /**
   * Whether the control (the failing input without the detail that triggers the mistake) measures memory on a host that
   * cannot. The failure is then neither counted nor excused.
   */
  readonly isUnmeasured?: boolean;
}

/** Returns the first of the check's possible causes for this failure that the evidence confirms. */
export const confirmedCause = async (
  judged: JudgedInput,
  inquiry: CheckContext,
  standIns: readonly StandIn[] = [],
): Promise<ConfirmedCause | undefined> => {
  const { loaded, check, waiting = [] } = inquiry;
  const verdictOn = async (control: unknown): Promise<Judgement['verdict']> => {
    const { value: reply } = await evidence(
      loaded,
      JSON.stringify([check.id, control, standIns]),
      () => loaded.runner.observe(check.id, [control], [], standIns).next(),
    );
    return judgeReply(loaded.code, check, control, reply!).verdict;
  };
  for (const cause of causesOf(check, judged)) {
    if (!waiting.includes(cause.check)) {
      const theirs = await failureOf(cause.check, inquiry);
      if (!theirs || cause.isSame?.(failedInputOf(theirs)) === false) continue;
    }
    const verdict = cause.control === undefined ? 'pass' : await verdictOn(cause.control);
    if (verdict === 'pass') return cause;
    if (verdict === 'environment') return { ...cause, isUnmeasured: true };
  }
  return undefined;
};

/** Looks for the cause of each miss in a run, and stops at the first miss that no other check reports. */
const decisionOn = async (run: CheckRun, inquiry: CheckContext): Promise<Decision> => {
  const leftOutFor: ConfirmedCause[] = [];
  for (const miss of run.misses) {
    const cause = await confirmedCause(miss, inquiry, run.standIns);
    if (!cause) return { ...run, leftOutFor, miss };
    leftOutFor.push(cause);
  }
  const unmeasured = run.unmeasured + leftOutFor.filter((cause) => cause.isUnmeasured).length;
  if (unmeasured > 0) return { ...run, leftOutFor, unmeasured };
  // A check never passes without an input or a control that has passed.
  const hasPassed =
    run.observations.length > 0 || leftOutFor.some(({ control }) => control !== undefined);
  return { ...run, leftOutFor, ...(!hasPassed && { miss: run.misses[0]! }) };
};

/** Runs a check, and applies the rule for slips. Code that passes without stand-ins runs only once. */
export const decide = async (
  inquiry: CheckContext,
  runWith: (standIns: readonly StandIn[]) => Promise<CheckRun>,
): Promise<Decision> => {
  const asWritten = await runWith([]);
  const hasFailed = asWritten.misses[0]?.judgement.verdict === 'fail';
  const standIns = hasFailed ? await standInsFor(inquiry) : [];
  if (standIns.length === 0) return decisionOn(asWritten, inquiry);
  const second = await decisionOn(await runWith(standIns), inquiry);
  if (second.miss?.reply.kind !== 'threw') return second;
  // The learner's code may rely on an extra feature of the replaced function. An error about the stand-in lacking that
  // feature would be misleading.
  const first = await decisionOn(asWritten, inquiry);
  return first.miss ? first : second;
};

/** Returns the stand-ins with which a check gets its verdict, so that a replay and a picture can use the same ones. */
export const standInsOf = async (inquiry: CheckContext): Promise<readonly StandIn[]> =>
  (await standInsFor(inquiry)).length === 0 ? [] : (await decideAside(inquiry)).standIns;

/** Wraps loaded code, so that it runs with these stand-ins unless a request specifies others. */
export const withStandIns = (
  loaded: LoadedCode,
  standIns: readonly StandIn[] = [],
): LoadedCode => ({
  ...loaded,
  runner: {
    ...loaded.runner,
    observe: (check, inputs, others, named = standIns) =>
      loaded.runner.observe(check, inputs, others, named),
  },
});
