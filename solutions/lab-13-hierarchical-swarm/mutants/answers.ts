/** Wrong answers: 13.8. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'half-silent-is-silent',
    misconception: 'A group needs all its ambassadors.',
    edits: inAnswers('ambassadors[letter].every', 'ambassadors[letter].some'),
    killedBy: '13.8',
    diagnosis: 'trace-first',
  },
  {
    name: 'silence-goes-one-way',
    misconception: 'A silent ambassador keeps news out, but not in.',
    edits: inAnswers(
      'islands.includes(start) ? LETTERS.filter((letter) => letter !== start) : islands',
      'islands.filter((letter) => letter !== start)',
    ),
    killedBy: '13.8',
    diagnosis: 'trace-second',
  },
];
