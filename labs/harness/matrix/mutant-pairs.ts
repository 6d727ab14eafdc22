/**
 * Grades programs with the mistakes of two mutants, to test both sides of the rule that a slip (a small mistake) costs
 * points only once.
 *
 * Adding a second mistake must not earn points, because fixing it would then cost them. And a slip must still be
 * charged only once when there is a second mistake.
 */
import { messageOf } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CheckResult } from '../grading/result.ts';
import { createSharedChild, gradeSeeds } from './grade-seeds.ts';
import type { MutantPair } from './mutant.ts';
import { loadMutants, solutionOf } from './subjects.ts';

type Marks = readonly Pick<CheckResult, 'id' | 'verdict' | 'points'>[];

export interface GradedPair extends MutantPair {
  /** The differences from what the pair declares. The list is empty if there are none. */
  readonly problems: readonly string[];
}

const pointsOf = (marks: Marks): number => marks.reduce((sum, { points }) => sum + points, 0);

const failedIn = (marks: Marks): readonly string[] =>
  marks.filter(({ verdict }) => verdict !== 'pass').map(({ id }) => id);

/** What is wrong with the marks of a pair, given those of each mutant alone. */
export const pairProblems = (
  { exception }: MutantPair,
  together: Marks,
  alone: readonly Marks[],
): readonly string[] => {
  const gain = pointsOf(together) - Math.min(...alone.map(pointsOf));
  const expected = alone.flatMap(failedIn);
  const broken = [
    ...(gain > 0 ? [`earns ${gain} more than the worse mutant alone`] : []),
    ...failedIn(together)
      .filter((id) => !expected.includes(id))
      .map((id) => `fails ${id}, which each mutant passes alone`),
  ];
  if (exception === undefined) return broken;
  return broken.length === 0 ? ['keeps both laws, and declares an exception'] : [];
};

/** Grades the code of each pair of a lab, and of its two mutants, under one seed. */
export const gradePairs = async (lab: Lab): Promise<readonly GradedPair[]> => {
  const { mutants, pairs = [] } = await loadMutants(lab);
  // Only the marks are read, so no failure is shrunk.
  const checks = (await lab.checkpoint()).checks
    .filter(({ verb }) => verb === 'implement')
    .map((check) => ({ ...check, smaller: () => [] }));
  const child = createSharedChild();
  const known = new Map<string, Marks>();
  const marksOf = async (...names: readonly string[]): Promise<Marks> => {
    const subject = names.join(' with ');
    if (known.has(subject)) return known.get(subject)!;
    const edits = names.flatMap((name) => {
      const mutant = mutants.find((each) => each.name === name);
      if (!mutant) throw new Error(`no mutant is called ${name}`);
      return mutant.edits;
    });
    const target = { lab, subject, folder: solutionOf(lab), edits };
    const [result] = await gradeSeeds(target, { checks, seeds: ['1'], untilFirst: false, child });
    known.set(subject, result!.checks);
    return result!.checks;
  };
  const graded: GradedPair[] = [];
  for (const pair of pairs) {
    const [first, second] = pair.names;
    try {
      const alone = [await marksOf(first), await marksOf(second)];
      graded.push({ ...pair, problems: pairProblems(pair, await marksOf(first, second), alone) });
    } catch (error) {
      graded.push({ ...pair, problems: [messageOf(error)] });
    }
  }
  child.close();
  return graded;
};
