/** Edits of the solution, by file. */
import type { Edit } from '#labs/harness/grading/subject.ts';

const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const [inQuorum, inAgent, inAnswers] = [
  inFile('quorum.ts'),
  inFile('agent.ts'),
  inFile('answers.ts'),
] as const;
