/** The plain solution: a counter is the number of the last entry, so the next one is missing. */
import type { Clock, Run } from '#given/lab-08-pull-protocol';

export const lacking = (mine: Clock, theirs: Clock): readonly Run[] =>
  Object.entries(theirs)
    .map(([author, to]) => ({ author, from: (mine[author] ?? 0) + 1, to }))
    .filter(({ from, to }) => from <= to);
