/** Follows the third hint of each check word for word. */
import type { Entry, Past } from '#given/lab-05-mini-ledger';

export const createPast = (): Past => {
  // Keep each entry together with counts. When you follow the parents, go through all entries. When you add up,
  // leave out those that do not count.
  const kept = new Map<string, Entry & { readonly counts: boolean }>();
  return {
    // keep: store the entry under its id. balance: begin with a Set of the given ids. For each id in the set, add
    // the parents of this entry to the set. A loop over a Set also visits what is added to it meanwhile. Then add
    // up the lines of the account in these entries, from 0n.
    keep: (entry, counts) => void kept.set(entry.id, { ...entry, counts }),
    balance(links, account) {
      const ids = new Set(links);
      for (const id of ids) for (const parent of kept.get(id)!.links) ids.add(parent);
      let sum = 0n;
      for (const id of ids) {
        const { counts, lines } = kept.get(id)!;
        for (const line of counts ? lines : []) {
          if (line.account === account) sum += (line.debit ?? 0n) - (line.credit ?? 0n);
        }
      }
      return sum;
    },
  };
};
