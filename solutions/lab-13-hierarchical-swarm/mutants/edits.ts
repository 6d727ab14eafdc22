/** Edits of the solution, by file. */
import type { Edit } from '#labs/harness/grading/subject.ts';

const inFile =
  (file: string) =>
  (find: string, replace: string): readonly Edit[] => [{ file, find, replace }];

export const [inOverlay, inAnswers] = [inFile('overlay.ts'), inFile('answers.ts')] as const;

/** The loop of `groups`, and its one line. */
export const GROUPS_LOOP = `for (let start = 0; start < members.length; start += size) {
    all.push(members.slice(start, start + size));
  }`;
/** The choice of `ambassadors`. */
export const CHOICE = 'group.toSorted((one, other) => rank(one) - rank(other)).slice(0, count)';
/** When `levels` goes on, and what it adds. */
export const MORE = 'all.at(-1)!.length > 1';
export const NEXT_LEVEL = 'all.length === 2 ? [members] : groups(members, size)';
