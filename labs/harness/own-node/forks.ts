/**
 * Compares the learner's fork choice rule from lab 09 (merge and quarantine) with the reference's rule, on a fixed list
 * of forks. The learner's own node does this when it starts.
 */
import type { SignedRecord } from '#contracts/records.ts';
import { signs, type Entry, type Rule } from '#given/lab-09-merge-quarantine';
import { standing } from '#reference/layers/ledger/plain/fork-rule.ts';
import { listed } from '../context/layout.ts';

const RIVALS = [signs('ann#1'), signs('ann#2a', 'ann#1'), signs('ann#2b', 'ann#1')];

const FORKS: { readonly [story: string]: readonly Entry[] } = {
  'ann signs ann#1a and ann#1b': [signs('ann#1a'), signs('ann#1b')],
  'ann signs ann#2a and ann#2b after ann#1': RIVALS,
  'ann signs three entries after ann#1': [...RIVALS, signs('ann#2c', 'ann#1')],
  'ann signs ann#3 after ann#2a, which conflicts with ann#2b': [
    ...RIVALS,
    signs('ann#3', 'ann#2a'),
  ],
  'ann signs ann#3 after ann#2b, which conflicts with ann#2a': [
    ...RIVALS,
    signs('ann#3', 'ann#2b'),
  ],
  'ben#1 has the parent ann#2b, which conflicts with ann#2a': [
    ...RIVALS,
    signs('ben#1', null, ['ann#2b']),
  ],
  'ann and ben both sign two entries with the same sequence number': [
    ...RIVALS,
    signs('ben#1a'),
    signs('ben#1b'),
  ],
};

const countedBy = (counting: ReadonlySet<string>, entries: readonly Entry[]): string =>
  listed(entries.flatMap(({ id }) => (counting.has(id) ? [id] : [])).sort()) || 'no entry';

/** Describes the first fork at which the rules differ. A result of undefined does not prove that they are equal. */
export const differenceAtForks = (rule: Rule): string | undefined => {
  for (const [story, entries] of Object.entries(FORKS)) {
    const expected = countedBy(standing(entries as readonly SignedRecord[]), entries);
    for (const order of [entries, entries.toReversed()]) {
      const saw = countedBy(rule(structuredClone(order)), entries);
      if (saw !== expected)
        return `if ${story}, it counts ${saw}, and the reference counts ${expected}`;
    }
  }
  return undefined;
};
