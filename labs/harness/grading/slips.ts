/**
 * The one rule for slips: a mistake costs the points of the check that is about it, and hides no other mistake.
 *
 * A check that fails runs again with a stand-in, the reference's function, for each function that it `uses` and that has
 * a slip. Where nothing can be replaced, a failing input is left out if one of the check's `causes` is confirmed. Both
 * need the verdicts of other checks. These are found here, so a check gets the same verdict when it is graded alone.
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

/** The run that decides about a check. */
export interface Decision extends CheckRun {
  /** The first miss that counts. Without one, the check has passed. */
  readonly miss?: Miss;
  /** For each input that is left out, its cause. */
  readonly leftOutFor: readonly Cause[];
}

/** A question about one check of some code. */
export interface CheckContext {
  readonly loaded: LoadedCode;
  readonly check: Check;
  readonly seeds: Seeds;
  /**
   * Ids of the checks whose verdicts wait for the answer. They count as failed, so that a failure which may go back to one
   * of them is no evidence for it: two checks cannot excuse each other.
   */
  readonly waiting?: readonly string[];
}

const gathered = new WeakMap<Code, Map<unknown, Promise<unknown>>>();

/** Runs the code for evidence, once for all checks and children. It takes no time from the check that asks. */
const evidence = <Value>(
  { code, runner }: LoadedCode,
  key: string | Replaceable,
  gather: () => Promise<Value>,
): Promise<Value> => {
  const known = gathered.get(code) ?? new Map<unknown, Promise<unknown>>();
  gathered.set(code, known);
  if (!known.has(key)) {
    const value = runner.withOwnTimeLimit(gather);
    known.set(key, value);
    // The computer may be able to run it later.
    value.catch(() => known.delete(key));
  }
  return known.get(key) as Promise<Value>;
};

/** Decides about a check whose own result is not being written. */
const decideAside = (inquiry: CheckContext): Promise<Decision> => {
  const { loaded, check, seeds } = inquiry;
  return decide(inquiry, (standIns) =>
    evidence(loaded, JSON.stringify([check.id, seeds.seed, seeds.ownSeed, standIns]), () =>
      runCheck(loaded, check, inputsOf(check, seeds, loaded.code.subject), standIns),
    ),
  );
};

/** The failure that another check reports, if it has one. */
const failureOf = async (id: string, inquiry: CheckContext): Promise<Miss | undefined> => {
  const waiting = [...(inquiry.waiting ?? []), inquiry.check.id];
  if (id === inquiry.check.id) return undefined;
  const check = checkOf(await inquiry.loaded.lab.checkpoint(), id);
  if (!check) throw new Error(`it names ${id} in uses or causes, and no check is called so`);
  const { miss } = await decideAside({ ...inquiry, check, waiting });
  return miss?.judgement.verdict === 'fail' ? miss : undefined;
};

/** A function that calls one with a slip may show its idea only beside that stand-in. */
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

/** A function has a slip if it has the idea, and fails a check of its own. */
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
  /** Its control needs a measurement of memory, so this host can neither charge the failure nor excuse it. */
  readonly isUnmeasured?: boolean;
}

/** The first of the check's causes for this failure for which there is evidence. */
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

/** Goes through the misses of a run, up to the first one that no other check reports. */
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

/** Applies the rule. Code that passes as it is written runs once. */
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
  // The learner's function may offer more than its contract. An error about what the stand-in lacks would mislead.
  const first = await decisionOn(asWritten, inquiry);
  return first.miss ? first : second;
};

/** The stand-ins with which a check gets its verdict: a replay and a picture use the same. */
export const standInsOf = async (inquiry: CheckContext): Promise<readonly StandIn[]> =>
  (await standInsFor(inquiry)).length === 0 ? [] : (await decideAside(inquiry)).standIns;

/** The same code, which runs with these stand-ins unless a request names others. */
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
