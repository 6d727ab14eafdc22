/**
 * A ledger: it takes signed entries, gives each a verdict, and says who
 * has how many hours.
 *
 * No node is in charge, and entries come to each node in another order.
 * The comments say what must be true, not how to get there. The lab
 * page explains entries, lines and parents with an example.
 */
import { todo } from '#checkpoint';
import type {
  CreateLedger,
  Entry,
  Objection,
} from '#given/lab-05-mini-ledger';

/**
 * 05.1 The balance of each account after these entries, if all of them
 * count. Each account begins with 0. Amounts have any size.
 */
export const balancesOf = (
  entries: readonly Entry[],
): ReadonlyMap<string, bigint> => todo('05.1');

/**
 * Validates the lines of an entry. An objection is a reason to refuse
 * the entry: this returns the first one that applies, or undefined if
 * the lines are valid.
 *
 * 05.2 'unbalanced'     The total debits and the total credits differ.
 * 05.3 'unauthorised'   Somebody other than the author loses hours. All
 *                       lines of an account count together.
 *
 * To add up lines, call `balancesOf`, here and in `create`. A slip in
 * it then costs only the points of 05.1.
 */
export const objection = (entry: Entry): Objection | undefined =>
  todo('05.2');

/**
 * Creates a ledger. `limitOf(entry)` is the credit limit: the hours
 * that the author may owe after this entry. `past` is an empty store as
 * in past.ts. All state is inside `create`, because a node has a ledger
 * for each currency.
 */
export const create: CreateLedger = (limitOf, past) => {
  return {
    /**
     * The verdict of an entry whose parents all have theirs: what
     * `objection` returns for it, else 'over_limit' or 'accepted'. The
     * call changes nothing.
     *
     * 05.6 A verdict depends on the entry, its credit limit and its
     * causal history, and on no other entry of this ledger. After
     * an accepted entry, its author owes at most `limitOf(entry)` in
     * that history.
     */
    verdictOf(entry) {
      return todo('05.6');
    },

    /**
     * Takes an entry, and returns what was decided now: a list of
     * `{ id, verdict }`, or `[]`.
     *
     * 05.6 An entry gets the verdict of `verdictOf`, once, and
     * keeps it.
     *
     * 05.7 An entry has no verdict as long as one of its parents has
     * none, and not a moment longer. An entry with wrong lines waits
     * too, because it can be the parent of others.
     */
    add(entry) {
      return todo('05.6');
    },

    /**
     * 05.8 The balance of each account, by the accepted entries.
     * Ledgers that were given the same entries have the same balances,
     * in whatever order and however often the entries came, and however
     * large the amounts are.
     */
    balances() {
      return todo('05.8');
    },
  };
};
