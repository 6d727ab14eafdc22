/** The plain solution: it walks the DAG again for each question, and remembers nothing but the entries. */
import type { Entry, Past } from '#given/lab-05-mini-ledger';
import { balancesOf } from './ledger.ts';

export const createPast = (): Past => {
  const kept = new Map<string, { readonly entry: Entry; readonly counts: boolean }>();
  return {
    keep(entry, counts) {
      kept.set(entry.id, { entry, counts });
    },
    balance(links, account) {
      const past = new Set(links);
      const counting: Entry[] = [];
      // The loop also visits what is added to the set while it runs.
      for (const id of past) {
        const { entry, counts } = kept.get(id)!;
        if (counts) counting.push(entry);
        for (const link of entry.links) past.add(link);
      }
      return balancesOf(counting).get(account) ?? 0n;
    },
  };
};
