/**
 * Forks: an author has equivocated, and signed two entries after the
 * same entry.
 *
 * Each of them looks right by itself, and each has a valid signature.
 * Nodes get them in different orders, and nobody can be asked which one
 * is true. The comments say what must hold, not how to get there.
 */
import { todo } from '#checkpoint';
import { families, type Entry } from '#given/lab-09-merge-quarantine';

/**
 * 09.1 The forks among these entries, in any order. Each fork is one
 * list with the ids of all its conflicting entries.
 *
 * Entries conflict if one author signed them after the same entry,
 * or if they are first entries of one author. `families(entries)`
 * groups entries by author and `previous`, and returns a list of lists
 * of entries.
 */
export const forksIn = (
  entries: readonly Entry[],
): readonly (readonly string[])[] => {
  return todo('09.1');
};

/**
 * The fork choice rule. It returns the ids of the entries that
 * "still stand", or count: their hours are in the balances. The list
 * has every entry that is referenced in `previous` or `parents`. An
 * entry can come before one that it references.
 *
 * Call `forksIn` to find the forks, so that a slip there costs only the
 * points of 09.1.
 *
 * Which of the conflicting entries count is your decision: one of them,
 * none, or all. The lab page has a harder goal.
 *
 * 09.2 Two nodes with the same entries give the same answer, whatever
 * came first. Without a fork, every entry counts.
 *
 * 09.3 A fork costs nobody else an entry. What its author signed before
 * the fork also goes on counting.
 *
 * 09.4 What an author signs after one of her conflicting entries never
 * counts, on any branch. An entry that has stopped counting never
 * counts again, whatever comes. One that has never counted may begin to
 * count later.
 */
export const standing = (
  entries: readonly Entry[],
): ReadonlySet<string> => {
  return todo('09.2');
};
