/** Edits of the solution, by file. */
import type { Edit } from '#labs/harness/grading/subject.ts';

const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const [inDid, inRecord, inAnswers] = [
  inFile('did.ts'),
  inFile('record.ts'),
  inFile('answers.ts'),
] as const;

/** An edit of `record.ts` that uses a set outside its functions. */
export const remembering = (set: string, find: string, replace: string): readonly Edit[] => [
  ...inRecord(find, replace),
  ...inRecord(
    'export const isSignedBy',
    `const ${set} = new Set<string>();\n\nexport const isSignedBy`,
  ),
];
