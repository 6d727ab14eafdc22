/** Edits of the solution, by file. */
import type { Edit } from '#labs/harness/grading/subject.ts';

const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const [inClocks, inFilter, inPull, inAnswers] = [
  inFile('clocks.ts'),
  inFile('filter.ts'),
  inFile('pull.ts'),
  inFile('answers.ts'),
] as const;
