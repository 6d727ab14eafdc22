/** Mutants of lab 90, one for each check. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'begins-at-held',
    misconception: 'A counter of 4 says that entry 4 is lacking.',
    edits: [{ file: 'lacking.ts', find: '?? 0) + 1', replace: '?? 0)' }],
    killedBy: '90.1',
    diagnosis: 'wrong-range',
  },
  {
    name: 'asks-for-friends-alone',
    misconception: 'Whom I never heard of cannot have written what I lack.',
    edits: [
      {
        file: 'lacking.ts',
        find: '[...claimed]',
        replace: '[...claimed].filter(([did]) => held.has(did))',
      },
    ],
    killedBy: '90.2',
    diagnosis: 'behind-and-silent',
  },
  {
    name: 'off-by-one',
    misconception: 'The run begins where mine ends.',
    edits: [{ file: 'answers.ts', find: 'held + 1', replace: 'held' }],
    killedBy: '90.3',
    diagnosis: 'wrong-answer',
  },
];
