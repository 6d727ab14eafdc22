/** Grades every change of one correct program, and finds the survivors: the changes that still pass all checks. */
import type { Check } from '#checkpoint';
import { nodeHost } from '../grading/node/host.ts';
import { inputsOf, runCheck } from '../grading/run.ts';
import { ANSWERS } from '../grading/subject.ts';
import type { LoadedCode, Target } from '../grading/target.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import { changesOf, type Change } from './changes.ts';
import { createSharedChild, seedNames, seedsOf, type SharedChild } from './grade-seeds.ts';

/** How the changes of a program are graded. */
export interface MutationTerms {
  readonly checks: readonly Check[];
  /** The number of seeds under which a change must pass to be a survivor. */
  readonly seeds: number;
  /** The number of changes that are graded at the same time. */
  readonly atOnce: number;
}

/** A change that no check has failed. */
export interface Survivor extends Change {
  readonly file: string;
  /** The error of a check that could not judge this change, which is a defect of that check. */
  readonly defect?: string;
}

/** The result for one program: the reason why it does not pass unchanged, or else its survivors. */
export type Mutation =
  | { readonly problem: string }
  | { readonly changes: number; readonly survivors: readonly Survivor[] };

interface Failure {
  readonly reason: string;
  readonly isDefect: boolean;
}

/** Finds the first input that does not pass. Nobody reads the feedback, so the input is not shrunk. */
const firstFailure = async (
  loaded: LoadedCode,
  { checks, seeds }: MutationTerms,
): Promise<Failure | undefined> => {
  for (const seed of seedNames(seeds)) {
    // Without `causes`, a run ends at its first failure, whichever check would lose the points for it.
    for (const { causes: _, ...check } of checks) {
      const inputs = inputsOf(check, seedsOf(seed), loaded.code.subject);
      const [miss] = (await runCheck(loaded, check, inputs, [])).misses;
      if (!miss) continue;
      const { judgement } = miss;
      const why = 'finding' in judgement ? judgement.finding.headline : judgement.reason;
      const reason = `seed ${seed}: ${check.id} ${judgement.verdict}, ${why}`;
      return { reason, isDefect: judgement.verdict === 'defect' };
    }
  }
  return undefined;
};

const gradeChange = async (
  target: Target,
  terms: MutationTerms,
  child: SharedChild,
): Promise<Failure | undefined> => {
  const grade = (loaded: LoadedCode) => firstFailure(loaded, terms);
  const graded = await withLoaded(nodeHost, target, grade, [], child.open);
  return graded.ok ? graded.value : { reason: graded.problem.reason, isDefect: false };
};

/** Puts the checks about this file first, because they are the most likely to fail. */
const orderedFor = (file: string, checks: readonly Check[]): readonly Check[] => [
  ...checks.filter(({ place }) => place.file === file),
  ...checks.filter(({ place }) => place.file !== file),
];

/**
 * Confirms that a program passes, and then grades each change of its files.
 *
 * @param only The files to change. By default, these are all files of the program except its answers.
 */
export const findSurvivors = async (
  target: Target,
  terms: MutationTerms,
  only?: readonly string[],
): Promise<Mutation> => {
  const unchanged = await withLoaded(nodeHost, target, async (loaded) => ({
    ...loaded.code,
    failure: await firstFailure(loaded, terms),
  }));
  if (!unchanged.ok) return { problem: unchanged.problem.reason };
  const { bundle, subject, failure } = unchanged.value;
  if (failure) return { problem: failure.reason };

  const isCode = (file: string): boolean =>
    file !== ANSWERS && !file.endsWith('.json') && !Object.hasOwn(subject.given, file);
  const changes = [...bundle.texts.keys()]
    .filter((file) => isCode(file) && (only?.includes(file) ?? true))
    .sort()
    .flatMap((file) => changesOf(bundle.texts.get(file)!).map((change) => ({ ...change, file })));

  const outcomes: (Survivor | undefined)[] = [];
  // The workers share this iterator, so each change is graded once.
  const open = changes.entries();
  const work = async (): Promise<void> => {
    const child = createSharedChild();
    try {
      for (const [index, change] of open) {
        const { file, text } = change;
        const edits = [{ file, find: bundle.texts.get(file)!, replace: text }];
        const checks = orderedFor(file, terms.checks);
        const found = await gradeChange({ ...target, edits }, { ...terms, checks }, child);
        if (!found) outcomes[index] = change;
        else if (found.isDefect) outcomes[index] = { ...change, defect: found.reason };
      }
    } finally {
      child.close();
    }
  };
  await Promise.all(Array.from({ length: terms.atOnce }, work));
  return { changes: changes.length, survivors: outcomes.filter((each) => each !== undefined) };
};
