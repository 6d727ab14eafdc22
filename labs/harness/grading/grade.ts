/**
 * Grades one lab: from a folder to a result. What the code did is observed in a child; every verdict
 * is made here, so nothing that the code does can make one.
 */
import { availableParallelism } from 'node:os';
import { Fault, messageOf } from '#contracts/faults.ts';
import { explained } from '#reference/terminal/exit.ts';
import type { Check } from '#checkpoint';
import { type Bundle, type Bundler, createBundler, type Unloadable } from './bundle.ts';
import { gradeAmong } from './blocked.ts';
import { gradeCheck, notPassed, type Terms } from './check.ts';
import { figureOf } from './figure.ts';
import { withNodeReasons } from './newer-node.ts';
import { type Broken, type Bundled, bundleOf, isBundled } from './others.ts';
import { type Own, ownIn } from './own.ts';
import { beforeTurn, createTimeLimits, type CheckTimeLimit } from './time-limit.ts';
import { remarksOn } from './remarks.ts';
import type { CheckResult, LoadProblem, Remark, Result } from './result.ts';
import { rulesOf } from './rules.ts';
import { EditMismatch, hashOf, type Subject } from './subject.ts';
import type { Runner } from './runner.ts';
import { isProblem, load, type Loaded, openRunner, subjectOf, type Target } from './target.ts';
import { checkSeed } from './token.ts';
import { LIMITS } from './wire.ts';

export { stop } from './bundle.ts';
export { replay } from './replay.ts';
export { type Edit, EditMismatch } from './subject.ts';
export type { Target, Terms };

export interface Grader {
  /**
   * Grades the files as they are now.
   *
   * @throws Fault `usage` if the seed does not fit into a token.
   * @throws EditMismatch if an edit does not apply.
   * @throws Error if a check is unknown.
   */
  readonly grade: (terms: Terms) => Promise<Result>;
  /** Gets a child ready for the next grade, and warms it up: while somebody is writing. */
  readonly prepare: () => void;
  readonly close: () => Promise<void>;
}

/** The reference answers no questions, so it is asked none. */
const checksOf = (
  { reference }: Target,
  checks: readonly Check[],
  { checks: ids }: Terms,
): readonly Check[] => {
  const asked = reference ? checks.filter(({ verb }) => verb === 'implement') : checks;
  const unknown = ids?.find((id) => !checks.some((check) => check.id === id));
  if (unknown !== undefined) throw new Error(`no check is called ${unknown}`);
  return ids ? asked.filter(({ id }) => ids.includes(id)) : asked;
};

/** More children are not faster: the grading process has little to do beside them. */
const CHILDREN_MAX = Math.min(2, availableParallelism());

/** A check that fails because another is not written yet waits for it: nothing is wrong so far. */
const waiting = (
  result: CheckResult,
  { after = [] }: Check,
  results: readonly CheckResult[],
): CheckResult => {
  const awaited = results.find(({ id, verdict }) => verdict === 'unfinished' && after.includes(id));
  if (result.verdict !== 'fail' || !awaited) return result;
  const { id, verb, law, points, pointsMax, tried } = result;
  const head = { id, verb, law, points, pointsMax, tried, waitsFor: awaited.id };
  return { ...head, verdict: 'unfinished', reason: `waits for ${awaited.id}` };
};

/** A check that could not be tried: because of this computer, or of the kit. */
const unable = (check: Check, error: unknown): CheckResult => {
  const known = explained(error);
  const isComputer = known instanceof Fault && known.code === 'environment';
  return notPassed(check, messageOf(known), isComputer ? 'environment' : 'defect');
};

/** Each child takes the next check that nobody has taken; the results are in the order of the checks. */
const gradeAll = async (
  children: readonly Loaded[],
  others: readonly (Bundled | Broken)[],
  checks: readonly Check[],
  own: Own | undefined,
  terms: Terms,
  replyMs = LIMITS.replyMs,
) => {
  const gradeOne = async (child: Loaded, check: Check): Promise<CheckResult> => {
    if (check === own?.check && own.unread) return { ...notPassed(check, ''), ...own.unread };
    return others.length === 0
      ? gradeCheck(child, check, terms)
      : gradeAmong(child, others, check, terms);
  };
  const gradeWith = async (child: Loaded, check: Check, timeLimit: CheckTimeLimit) => {
    child.runner.wait(timeLimit);
    const attempt = () => gradeOne(child, check).catch((error: unknown) => unable(check, error));
    const result = await attempt();
    // Memory may be short for a moment only.
    return result.verdict === 'environment' ? attempt() : result;
  };
  /** undefined: it ran out of time, and only its turn decides how much time it has. */
  const gradeFirst = async (check: Check): Promise<CheckResult | undefined> => {
    let hasLooped = false;
    const timeLimit = beforeTurn(replyMs, () => (hasLooped = true));
    const result = await gradeWith(children[0]!, check, timeLimit);
    if (hasLooped) return undefined;
    terms.first?.onResult(result);
    return result;
  };
  const first = checks.find(({ id }) => id === terms.first?.check);
  const early = first && (await gradeFirst(first));

  const results: CheckResult[] = [];
  const remarks: (readonly Remark[])[] = [];
  // The last ones cost most: begun first, they do not leave one child waiting for the other.
  const queue = [...checks.entries()].reverse().values();
  // A loop in an answer must not shorten the time of the code.
  const [nextForCode, nextForAnswer] = [createTimeLimits(replyMs), createTimeLimits(replyMs)];
  const work = async (child: Loaded): Promise<void> => {
    const passed = new Map<number, Check>();
    for (const [place, check] of queue) {
      if (terms.signal?.aborted) return;
      const timeLimit = check.verb === 'implement' ? nextForCode() : nextForAnswer();
      const result = early?.id === check.id ? early : await gradeWith(child, check, timeLimit);
      timeLimit.end();
      results[place] = result;
      if (result.verdict === 'pass') passed.set(place, check);
      terms.onCheck?.(result);
    }
    // Probes come last, so that nothing which they do to a child can reach a check.
    for (const [place, check] of passed) {
      if (terms.signal?.aborted) return;
      try {
        remarks[place] = await remarksOn({ loaded: child, check, seeds: terms }, replyMs);
        const figure = terms.withProgress && (await figureOf(child, check, replyMs));
        if (figure) results[place] = { ...results[place]!, figure };
      } catch (error) {
        // A computer that cannot run a probe loses the remark, and the points stay.
        const result = unable(check, error);
        if (result.verdict === 'defect') results[place] = result;
      }
    }
  };
  await Promise.all(children.map(work));
  terms.signal?.throwIfAborted();
  const settled = results.map((result, place) => waiting(result, checks[place]!, results));
  // Only the first failure is shown in full.
  const shown = settled.findIndex(({ verdict }) => verdict === 'fail');
  if (terms.withProgress && checks[shown]?.rules) {
    const inquiry = { loaded: children[0]!, check: checks[shown], seeds: terms };
    // A computer that cannot try the rules still gives the verdict.
    const rules = await rulesOf(inquiry, settled[shown]!.standIns, replyMs).catch(() => undefined);
    if (rules) settled[shown] = { ...settled[shown]!, rules };
  }
  return { results: settled, remarks: remarks.flat() };
};

/** A grader that stays: what is bundled once is cheap to bundle again. */
export const createGrader = (target: Target): Grader => {
  const { lab, children = CHILDREN_MAX } = target;
  let bundler: Bundler | undefined;
  let spare: Promise<readonly Runner[]> | undefined;
  const open = (subject: Subject, asked = children): Promise<readonly Runner[]> => {
    // Under a debugger one is enough, and so it is for one check.
    const count = target.debug === true || asked < 2 ? 1 : children;
    const opened = Promise.all(Array.from({ length: count }, () => openRunner(target, subject)));
    // An error is thrown where the runners are awaited.
    opened.catch(() => {});
    return opened;
  };

  const run = async (terms: Terms): Promise<Result> => {
    checkSeed(terms.seed);
    const subject = subjectOf(target);
    if (!isProblem(subject)) {
      // First of all: children get ready while the rest is loaded here.
      const runners = await (spare ??= open(subject, terms.checks?.length)).catch(() => []);
      for (const runner of runners) runner.endRehearsal();
      bundler ??= await createBundler(subject);
    }
    const checkpoint = await lab.checkpoint();
    const own = target.folder === undefined ? undefined : await ownIn(checkpoint, target.folder);
    if (!own && checkpoint.own && terms.checks?.includes(checkpoint.own.check.id)) {
      const { check, file } = checkpoint.own;
      throw new Fault(
        'usage',
        `${check.id} tries what you write into ${file}, and there is nothing`,
      );
    }
    const known = [...checkpoint.checks, ...(own ? [own.check] : [])];
    const checks = checksOf(target, known, terms);
    const finish = (code: string, results: readonly CheckResult[], problem?: LoadProblem) => ({
      schema: 'murmuration/result/1' as const,
      lab: lab.number,
      subject: target.subject,
      seed: terms.seed,
      code,
      ...(problem && { problem }),
      checks: results,
      remarks: [],
      points: results.reduce((sum, { points }) => sum + points, 0),
      pointsMax: checks.reduce((sum, { points }) => sum + points, 0),
      notCovered: checkpoint.notCovered,
    });
    const fail = (code: string, problem: LoadProblem) =>
      finish(
        code,
        checks.map((check) => notPassed(check, problem.reason)),
        problem,
      );
    const blame = (error: unknown) =>
      finish(
        hashOf(new Map()),
        checks.map((check) => unable(check, error)),
      );

    if (isProblem(subject)) return fail(hashOf(new Map()), subject);
    // A computer that cannot look for the reason still gives the verdict.
    const explain = async (result: Result, bundle: Bundle | Unloadable): Promise<Result> =>
      bundle.ok
        ? withNodeReasons(result, { target, subject, bundle, checks, seeds: terms }).catch(
            () => result,
          )
        : result;
    try {
      const others = await Promise.all((target.others ?? []).map(bundleOf));
      const whole = others.filter(isBundled);
      const loaded = await load(target, subject, bundler!, await spare!, whole);
      if (!loaded.ok) {
        const result = fail(loaded.code, loaded.problem);
        return loaded.problem.kind === 'threw'
          ? await explain(result, await bundler!.rebuild())
          : result;
      }
      const graded = await gradeAll(
        loaded.children,
        others,
        checks,
        own,
        terms,
        target.limits?.replyMs,
      );
      const finished = { ...finish(loaded.bundle.code, graded.results), remarks: graded.remarks };
      const result = await explain(finished, loaded.bundle);
      const haveAnswersThrown = loaded.children[0]!.code.subject.answersProblem?.kind === 'threw';
      return haveAnswersThrown ? await explain(result, await bundler!.rebuild()) : result;
    } catch (error) {
      if (error instanceof EditMismatch || error === terms.signal?.reason) throw error;
      return blame(error);
    }
  };

  const close = (): void => {
    void spare?.then((runners) => runners.forEach((runner) => runner.close())).catch(() => {});
    spare = undefined;
  };

  return {
    async grade(terms) {
      try {
        return await run(terms);
      } finally {
        close();
      }
    },
    prepare() {
      const subject = subjectOf(target);
      if (isProblem(subject) || spare) return;
      spare = open(subject);
      spare.then((runners) => runners.forEach((runner) => runner.rehearse())).catch(() => {});
    },
    async close() {
      close();
      await bundler?.dispose();
    },
  };
};

/**
 * Grades a lab once.
 *
 * @throws Fault `usage` if the seed does not fit into a token.
 * @throws EditMismatch if an edit does not apply.
 * @throws Error if a check is unknown.
 */
export const grade = async (request: Target & Terms): Promise<Result> => {
  const grader = createGrader(request);
  try {
    return await grader.grade(request);
  } finally {
    await grader.close();
  }
};
