/**
 * Grades one lab, from a folder to a result. A child (a separate process or Web Worker) only observes the code under
 * test. The grader decides every verdict, so that code cannot forge one.
 */
import { Fault } from '#contracts/faults.ts';
import { gradeAll, unable } from './all-checks.ts';
import type { Check } from '#checkpoint';
import { type Bundle, type Bundler, createBundler, type LoadFailure } from './bundle.ts';
import { notPassed, type GradeOptions } from './check.ts';
import type { GraderHost } from './host.ts';
import { withMissingBuiltIns } from './missing-built-ins.ts';
import { bundleOf, isBundled } from './others.ts';
import { ownIn } from './own.ts';
import type { CheckResult, LoadProblem, Result } from './result.ts';
import { EditMismatch, hashOf, type Subject } from './subject.ts';
import type { Runner } from './runner.ts';
import { isProblem, load, openRunner, subjectOf, type Target } from './target.ts';
import { checkSeed } from './token.ts';

export interface Grader {
  /**
   * Grades the files as they are now.
   *
   * @throws Fault `usage` if the seed does not fit into a token.
   * @throws EditMismatch if an edit does not apply.
   * @throws Error if a check is unknown.
   */
  readonly grade: (terms: GradeOptions) => Promise<Result>;
  /** Starts and warms up the children for the next call of `grade`, while the learner is still editing. */
  readonly prepare: () => void;
  readonly close: () => Promise<void>;
}

/** Selects the checks to grade. The reference has no answers, so it gets only the `implement` checks. */
const checksOf = (
  { reference }: Target,
  checks: readonly Check[],
  { checks: ids }: GradeOptions,
): readonly Check[] => {
  const asked = reference ? checks.filter(({ verb }) => verb === 'implement') : checks;
  const unknown = ids?.find((id) => !checks.some((check) => check.id === id));
  if (unknown !== undefined) throw new Error(`no check is called ${unknown}`);
  return ids ? asked.filter(({ id }) => ids.includes(id)) : asked;
};

/** The default maximum of children. More are not faster. The grader itself has little work while they run. */
const CHILDREN_MAX = 2;

/** Creates a reusable grader. It keeps its bundler, because a rebuild is much faster than the first build. */
export const createGraderOn = (host: GraderHost, target: Target): Grader => {
  const { lab, children = Math.min(CHILDREN_MAX, host.cores) } = target;
  let bundler: Bundler | undefined;
  let spare: Promise<readonly Runner[]> | undefined;
  const open = (subject: Subject, asked = children): Promise<readonly Runner[]> => {
    // One child is enough under a debugger, or for a single check.
    const count = target.debug === true || asked < 2 ? 1 : children;
    const opened = Promise.all(
      Array.from({ length: count }, () => openRunner(host, target, subject)),
    );
    // An error is thrown where the runners are awaited.
    opened.catch(() => {});
    return opened;
  };

  const run = async (terms: GradeOptions): Promise<Result> => {
    checkSeed(terms.seed);
    const subject = subjectOf(host.files, target);
    if (!isProblem(subject)) {
      // The children are started first, so that they get ready while the grader loads everything else.
      const runners = await (spare ??= open(subject, terms.checks?.length)).catch(() => []);
      for (const runner of runners) runner.endRehearsal();
      bundler ??= await createBundler(host, subject);
    }
    const checkpoint = await lab.checkpoint();
    const own =
      target.folder === undefined ? undefined : await ownIn(host.files, checkpoint, target.folder);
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
        checks.map((check) => unable(host, check, error)),
      );

    if (isProblem(subject)) return fail(hashOf(new Map()), subject);
    // If the computer cannot search for a missing built-in, the verdict is still reported.
    const explain = async (result: Result, bundle: Bundle | LoadFailure): Promise<Result> =>
      bundle.ok
        ? withMissingBuiltIns(host, result, {
            target,
            subject,
            bundle,
            checks,
            seeds: terms,
          }).catch(() => result)
        : result;
    try {
      const others = await Promise.all((target.others ?? []).map((other) => bundleOf(host, other)));
      const whole = others.filter(isBundled);
      const loaded = await load(host, target, subject, bundler!, await spare!, whole);
      if (!loaded.ok) {
        const result = fail(loaded.code, loaded.problem);
        return loaded.problem.kind === 'threw'
          ? await explain(result, await bundler!.rebuild())
          : result;
      }
      const graded = await gradeAll(host, loaded.children, others, checks, own, terms);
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
      const subject = subjectOf(host.files, target);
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
export const gradeOn = async (
  host: GraderHost,
  request: Target & GradeOptions,
): Promise<Result> => {
  const grader = createGraderOn(host, request);
  try {
    return await grader.grade(request);
  } finally {
    await grader.close();
  }
};
