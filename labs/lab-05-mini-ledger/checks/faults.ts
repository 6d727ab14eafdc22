/**
 * A faulty ledger for the questions of lab 05 (mini-ledger). It judges an entry by all entries that it has accepted so
 * far, instead of by the entry's causal history.
 */
import type { CreateLedger, Past } from '#given/lab-05-mini-ledger';
import { balancesOf, create } from '../reference/ledger.ts';

export const judgesOnArrival: CreateLedger = (limitOf, past) => {
  // The real ledger decides when an entry is ready. Its credit limit is huge, so it refuses only invalid lines.
  const ledger = create(() => 2n ** 200n, past);
  const entries = new Map<string, Parameters<typeof limitOf>[0]>();
  const accepted: Parameters<Past['keep']>[0][] = [];
  return {
    ...ledger,
    add(entry) {
      entries.set(entry.id, entry);
      return ledger.add(entry).map(({ id, verdict }) => {
        const each = entries.get(id)!;
        const balance = balancesOf([...accepted, each]).get(each.author) ?? 0n;
        if (verdict !== 'accepted') return { id, verdict };
        if (balance < -limitOf(each)) return { id, verdict: 'over_limit' };
        accepted.push(each);
        return { id, verdict };
      });
    },
  };
};
