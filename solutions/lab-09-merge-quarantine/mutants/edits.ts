/** Edits of the solution, by file. */
import type { Edit } from '#labs/harness/grading/subject.ts';

const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const [inForks, inMerge, inInbox, inAnswers] = [
  inFile('forks.ts'),
  inFile('merge.ts'),
  inFile('inbox.ts'),
  inFile('answers.ts'),
] as const;
