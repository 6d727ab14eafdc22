/** Mutants of lab 09: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { forkMutants } from './forks.ts';
import { inboxMutants } from './inbox.ts';

const inMerge = inFile('merge.ts');
const inAnswers = inFile('answers.ts');

export const covers = ['labs/lab-09-merge-quarantine'];

export const mutants: readonly Mutant[] = [
  ...forkMutants,

  // Wrong reports: 09.5.
  {
    name: 'looks-at-the-batch-only',
    listedAs: ['The report is about'],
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
    listedAs: ['The node now has'],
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
  {
    name: 'knows-only-what-counts',
    misconception: 'An entry that does not count was never stored.',
    edits: [
      ...inMerge('quarantined: ids.filter(', 'quarantined: batch.map(({ id }) => id).filter('),
      ...inMerge('(id) => known.has(id))', '(id) => known.has(id) && after.has(id))'),
    ],
    killedBy: '09.5',
    diagnosis: 'wrong-list',
  },
  {
    name: 'adds-to-held',
    misconception: 'A merge puts the new entries into the list of the node.',
    edits: inMerge(
      'const after = standing([...held, ...fresh]);',
      '(held as Entry[]).push(...fresh);\n  const after = standing(held);',
    ),
    killedBy: '09.5',
    remark: 'changed-batch',
    diagnosis: 'changes-the-list',
  },
  {
    name: 'standing-kept-for-a-list',
    misconception: 'In the same array, the same entries count.',
    edits: [
      ...inMerge(
        'const before = standing(held);',
        'const before = kept.get(held) ?? standing(held);\n  kept.set(held, before);',
      ),
      ...inMerge(
        'export const merge',
        'const kept = new WeakMap<object, ReadonlySet<string>>();\nexport const merge',
      ),
    ],
    killedBy: '09.5',
    remark: 'reused-held',
    diagnosis: 'not-displaced',
  },
  {
    name: 'searches-a-text',
    misconception: 'An id is known if the text of all ids contains it.',
    edits: inMerge('!known.has(id)', '![...known].join().includes(id)'),
    killedBy: '09.5',
    remark: 'prefix-of-an-id',
    diagnosis: 'in-no-list',
  },
  {
    name: 'quarantines-older-entries',
    misconception: 'Everything that does not count is quarantined.',
    edits: inMerge(
      'quarantined: ids.filter(',
      'quarantined: [...ids, ...[...known].filter((id) => !batch.some((entry) => entry.id === id))].filter(',
    ),
    killedBy: '09.5',
    diagnosis: 'one-id-too-many',
  },

  ...inboxMutants,

  // Wrong answers: 09.9 and 09.10.
  {
    name: 'adds-everything-up',
    misconception: 'After they have met, all payments count.',
    edits: inAnswers('of countingIn(payments)', 'of payments'),
    killedBy: '09.9',
    diagnosis: 'trace-together',
  },
  {
    name: 'waits-for-both-nodes',
    misconception: 'A payment counts only when both nodes have it.',
    edits: inAnswers(
      "payments.filter(({ on }) => on.includes('ben'))",
      'payments.filter(({ on }) => on.length > 1)',
    ),
    killedBy: '09.9',
    diagnosis: 'trace-apart',
  },
  {
    name: 'one-meeting-is-enough',
    misconception: 'Two nodes with other entries disagree, and that shows it.',
    edits: inAnswers('...meetings]', '...meetings.slice(0, 1)]'),
    killedBy: '09.10',
    diagnosis: 'witness-too-strong',
  },
  {
    name: 'gives-both-to-one-node',
    misconception: 'If two nodes count the same entry, they have the same entries.',
    edits: inAnswers('...meetings]', '`give ${rival} ${node}`, `give ${rival} ${third}`]'),
    killedBy: '09.10',
    diagnosis: 'witness-too-strong',
  },
  {
    name: 'the-wrong-one-first',
    misconception: 'It does not matter who gets which entry.',
    edits: [
      ...inAnswers('`give ${entry} ${node}`', '`give ${rival} ${node}`'),
      ...inAnswers('`give ${rival} ${second}`', '`give ${entry} ${second}`'),
    ],
    killedBy: '09.10',
    diagnosis: 'witness-of-another-harm',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['a-first-entry-has-no-rival', 'longest-branch'] },
  { names: ['neighbours-only', 'first-come'] },
  { names: ['oldest-first', 'saves-the-list'] },
  {
    names: ['a-fork-has-two', 'compares-two'],
    exception: 'forksIn drops each fork of three entries, so the rule for such a fork never runs',
  },
];
