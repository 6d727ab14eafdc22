/** Keeps the ancestors of each entry as a set of ids: fast answers, and memory that grows with the square. */
import type { Entry, Past } from '#given/lab-05-mini-ledger';

export const createPast = (): Past => {
  const pasts = new Map<string, ReadonlySet<string>>();
  const accepted = new Map<string, Entry>();

  const pastOf = (links: readonly string[]): ReadonlySet<string> =>
    new Set(links.flatMap((link) => [link, ...(pasts.get(link) ?? [])]));

  return {
    keep(entry, counts) {
      pasts.set(entry.id, pastOf(entry.links));
      if (counts) accepted.set(entry.id, entry);
    },
    balance(links, account) {
      let balance = 0n;
      for (const id of pastOf(links)) {
        for (const line of accepted.get(id)?.lines ?? []) {
          if (line.account === account) balance += (line.debit ?? 0n) - (line.credit ?? 0n);
        }
      }
      return balance;
    },
  };
};
