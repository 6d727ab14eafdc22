/**
 * Grades one program (a subject) under many seeds, for `npm run matrix`. The child process is started once and reused,
 * because starting it costs more than grading. The code is loaded again for every check, as it is for a learner.
 */
import type { Check } from '#checkpoint';
import { gradeCheck } from '../grading/check.ts';
import { nodeHost } from '../grading/node/host.ts';
import { remarksOn } from '../grading/remarks.ts';
import type { CheckResult, Remark } from '../grading/result.ts';
import type { Runner } from '../grading/runner.ts';
import { type LoadedCode, openRunner, type Seeds, type Target } from '../grading/target.ts';
import { withLoaded } from '../grading/with-loaded.ts';

/** The results under one seed: one for each check, in the order of the checks. */
export interface SeedResult {
  readonly seed: string;
  readonly checks: readonly CheckResult[];
  /** The remarks of the probes. Only a subject that passes every check gets any. */
  readonly remarks: readonly Remark[];
  /** For each check, the largest share of its budget that one input has used. */
  readonly budgetShares: ReadonlyMap<string, number>;
}

/**
 * Keeps one child for subjects of the same lab that are graded one after the other. Most of the time of a verdict goes
 * to starting the child and compiling the checks.
 */
export interface SharedChild {
  readonly open: typeof openRunner;
  close(): void;
}

export const createSharedChild = (): SharedChild => {
  let kept: { readonly lab: string; readonly runner: Runner } | undefined;
  return {
    async open(host, target, subject) {
      if (kept?.lab !== target.lab.name) {
        kept?.runner.close();
        kept = { lab: target.lab.name, runner: await openRunner(host, target, subject) };
      }
      return { ...kept.runner, close() {} };
    },
    close: () => kept?.runner.close(),
  };
};

/** How a subject is graded. */
export interface SeedTerms {
  readonly checks: readonly Check[];
  readonly seeds: readonly string[];
  /** Whether the grading under a seed stops at the first check that does not pass. */
  readonly untilFirst: boolean;
  /** A child to reuse. Without it, the subject gets a new child, as a learner's code does. */
  readonly child?: SharedChild;
}

/** The seeds that the matrix uses: `1`, `2` and so on. */
export const seedNames = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => String(index + 1));

/** The seeds of one grading. The questions of a learner change with the seed as well. */
export const seedsOf = (seed: string): Seeds => ({ seed, ownSeed: `own${seed}` });

/** Wraps loaded code, so that `shares` receives the largest share of the budget that each check uses. */
const metered = (loaded: LoadedCode, shares: Map<string, number>): LoadedCode => ({
  ...loaded,
  runner: {
    ...loaded.runner,
    async *observe(check, ...rest) {
      for await (const reply of loaded.runner.observe(check, ...rest)) {
        shares.set(check, Math.max(shares.get(check) ?? 0, reply.budgetShare ?? 0));
        yield reply;
      }
    },
  },
});

/**
 * Grades a subject under each seed in turn.
 *
 * @throws Error if the code cannot be loaded, an edit does not apply, or the kit is at fault.
 */
export const gradeSeeds = async (
  target: Target,
  { checks, seeds, untilFirst, child }: SeedTerms,
): Promise<readonly SeedResult[]> => {
  const gradeAll = async (loaded: LoadedCode): Promise<readonly SeedResult[]> => {
    const { answersProblem } = loaded.code.subject;
    if (answersProblem) throw new Error(answersProblem.reason);
    const graded: SeedResult[] = [];
    for (const seed of seeds) {
      const terms = seedsOf(seed);
      const budgetShares = new Map<string, number>();
      const code = metered(loaded, budgetShares);
      const results: CheckResult[] = [];
      for (const check of checks) {
        const result = await gradeCheck(code, check, terms);
        results.push(result);
        if (untilFirst && result.verdict !== 'pass') break;
      }
      const remarks: Remark[] = [];
      if (results.every(({ verdict }) => verdict === 'pass')) {
        for (const check of checks) {
          remarks.push(...(await remarksOn({ loaded: code, check, seeds: terms })));
        }
      }
      graded.push({ seed, checks: results, remarks, budgetShares });
    }
    return graded;
  };
  const loaded = await withLoaded(nodeHost, target, gradeAll, [], child?.open);
  if (loaded.ok) return loaded.value;
  throw new Error(loaded.problem.reason);
};
