/**
 * The causal history of an entry: its parents, their parents, and so
 * on. `links` has the ids of the parents.
 *
 * How you represent it is your decision. Several ways pass, and they
 * differ in work and memory. All state is inside `createPast`. To add
 * up the lines of entries, call your `balancesOf`.
 */
import { todo } from '#checkpoint';
import type { Past } from '#given/lab-05-mini-ledger';
import { balancesOf } from './ledger.ts';

/**
 * Creates a `past`: a store of entries that computes balances in their
 * causal histories.
 */
export const createPast = (): Past => {
  return {
    /**
     * Stores an entry, after its parents. `counts` is false if the
     * entry was refused.
     */
    keep(entry, counts) {
      todo('05.4');
    },

    /**
     * The balance of an account, in the causal history of an entry with
     * these parents.
     *
     * 05.4 The parents and all their ancestors count, each once, and
     * nothing else does. An account without lines has 0n.
     *
     * 05.5 A refused entry moves no hours. Its ancestors count all
     * the same.
     */
    balance(links, account) {
      return todo('05.4');
    },
  };
};
