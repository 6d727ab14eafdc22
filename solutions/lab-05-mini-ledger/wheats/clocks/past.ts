/**
 * A version vector. Each author's entries form a chain, so a causal history has the first entries of each author, up to
 * a number. This keeps one number for each author, and the balances after each entry of an author.
 */
import type { Past } from '#given/lab-05-mini-ledger';

type Clock = ReadonlyMap<string, number>;
type Balances = ReadonlyMap<string, bigint>;

export const createPast = (): Past => {
  /** How many entries of each author belong to an entry and its causal history. */
  const clocks = new Map<string, Clock>();
  /** For each author, a list: item n has what the author's first n entries add to each account. */
  const totals = new Map<string, Balances[]>();

  const join = (links: readonly string[]): Map<string, number> => {
    const joined = new Map<string, number>();
    for (const link of links) {
      for (const [author, count] of clocks.get(link)!) {
        joined.set(author, Math.max(count, joined.get(author) ?? 0));
      }
    }
    return joined;
  };

  return {
    keep(entry, counts) {
      const own = totals.get(entry.author) ?? [new Map()];
      const next = new Map(own.at(-1));
      for (const { account, debit = 0n, credit = 0n } of counts ? entry.lines : []) {
        next.set(account, (next.get(account) ?? 0n) + debit - credit);
      }
      clocks.set(entry.id, join(entry.links).set(entry.author, own.length));
      own.push(next);
      totals.set(entry.author, own);
    },
    balance(links, account) {
      let balance = 0n;
      for (const [author, count] of join(links)) {
        balance += totals.get(author)![count]!.get(account) ?? 0n;
      }
      return balance;
    },
  };
};
