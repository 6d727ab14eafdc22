/** Wrong answers: 09.9 and 09.10. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'adds-everything-up',
    misconception: 'After they have met, all payments count.',
    edits: inAnswers('of countingIn(payments)', 'of payments'),
    killedBy: '09.9',
    diagnosis: 'trace-together',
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
