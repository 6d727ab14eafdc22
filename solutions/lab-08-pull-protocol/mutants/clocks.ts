/** Wrong comparisons of clocks: 08.1. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inClocks } from './edits.ts';

export const clocks: readonly Mutant[] = [
  {
    name: 'begins-at-the-counter',
    misconception: 'The counter 4 means that entry 4 is the next one.',
    edits: inClocks('(held[author] ?? 0) + 1', 'held[author] ?? 1'),
    killedBy: '08.1',
    diagnosis: 'asks-for-what-it-has',
  },
  {
    name: 'different-is-missing',
    misconception: 'If two counters differ, something is missing.',
    edits: inClocks(
      '.filter(({ from, to }) => from <= to)',
      '.filter(({ from, to }) => from !== to + 1)',
    ),
    killedBy: '08.1',
    diagnosis: 'asks-for-no-entry',
  },
  {
    name: 'known-authors-only',
    misconception: 'An author that is not in my clock has nothing for me.',
    edits: inClocks('from <= to)', 'from > 1 && from <= to)'),
    killedBy: '08.1',
    diagnosis: 'leaves-a-run-out',
  },
  {
    name: 'newest-only',
    misconception: 'The counter names the entry that is new.',
    edits: inClocks('from: (held[author] ?? 0) + 1', 'from: Math.max(to, (held[author] ?? 0) + 1)'),
    killedBy: '08.1',
    diagnosis: 'leaves-a-run-out',
  },
  {
    name: 'one-run-for-each-entry',
    misconception: 'Each missing entry is a question of its own.',
    edits: inClocks(
      '.filter(({ from, to }) => from <= to)',
      '.flatMap(({ author, from, to }) =>\n      Array.from({ length: Math.max(0, to - from + 1) }, (_, index) => ({ author, from: from + index, to: from + index })),\n    )',
    ),
    killedBy: '08.1',
    diagnosis: 'several-runs',
  },
];
