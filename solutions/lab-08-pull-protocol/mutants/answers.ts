/** Wrong answers to the questions: 08.9 and 08.10. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'filter-for-every-difference',
    misconception: 'If fingerprints differ, a filter is needed.',
    edits: inAnswers(' && higher(held, claimed).length === 0', ''),
    killedBy: '08.9',
    diagnosis: 'trace-nothing',
  },
  {
    name: 'counters-say-all',
    misconception: 'If all counters are equal, both have the same entries.',
    edits: inAnswers("isHidden ? 'filter' : 'nothing'", "isHidden ? 'nothing' : 'nothing'"),
    killedBy: '08.9',
    diagnosis: 'trace-filter',
  },
  {
    name: 'any-missing-entry',
    misconception: 'An entry that is not in the log never comes.',
    edits: inAnswers('if (isHidden(first) && !isHidden(second))', 'if (!isHidden(first))'),
    killedBy: '08.10',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'asks-for-an-entry-that-it-has',
    misconception: 'An entry hides itself.',
    edits: inAnswers(
      'return { has: [one, other], lacks };',
      'return { has: [one, lacks], lacks };',
    ),
    killedBy: '08.10',
    diagnosis: 'witness-no-log',
  },
];
