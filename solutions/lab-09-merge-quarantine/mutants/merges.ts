/** Wrong reports: 09.5. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inMerge } from './edits.ts';

export const merges: readonly Mutant[] = [
  {
    name: 'looks-at-the-batch-only',
    misconception: 'A report about a batch is about the entries of this batch.',
    edits: inMerge('[...before].filter((id) => !after.has(id))', '[]'),
    killedBy: '09.5',
    diagnosis: 'not-displaced',
  },
  {
    name: 'judges-the-batch-alone',
    misconception: 'The older entries have been judged already.',
    edits: inMerge('standing([...held, ...fresh])', 'new Set([...before, ...standing(fresh)])'),
    killedBy: '09.5',
    diagnosis: 'not-displaced',
  },
  {
    name: 'copies-are-rivals',
    misconception: 'With the batch, a node has both lists, one after the other.',
    edits: inMerge('standing([...held, ...fresh])', 'standing([...held, ...batch])'),
    killedBy: '09.5',
    diagnosis: 'entry-twice',
  },
  {
    name: 'accepts-duplicates',
    misconception: 'An entry that counts is accepted, also if it came before.',
    edits: inMerge('accepted: ids', 'accepted: batch.map(({ id }) => id)'),
    killedBy: '09.5',
    diagnosis: 'in-two-lists',
  },
  {
    name: 'displaces-what-never-counted',
    misconception: 'Every older entry that does not count is displaced.',
    edits: inMerge('[...before].filter', '[...known].filter'),
    killedBy: '09.5',
    diagnosis: 'displaced-without-a-reason',
  },
  {
    name: 'says-nothing-of-copies',
    misconception: 'Nothing happens to an entry that was there, so there is nothing to report.',
    edits: inMerge('.filter((id) => known.has(id))', '.filter(() => false)'),
    killedBy: '09.5',
    diagnosis: 'in-no-list',
  },
];
