/** Wrong answers: 12.8 to 12.10. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'liars-do-not-count',
    misconception: 'The votes of liars are worth nothing.',
    edits: inAnswers('honest + liars >=', 'honest >='),
    killedBy: '12.8',
    diagnosis: 'trace-outcome',
  },
  {
    name: 'one-side-is-enough',
    misconception: 'If one agent accepts a state too early, the others disagree.',
    edits: inAnswers("  `show b ${b[0]}`,\n  `meet ${b.join(' ')}`,\n", ''),
    killedBy: '12.9',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'the-other-way-round',
    misconception: 'It does not matter who accepts which state.',
    edits: [
      ...inAnswers('`show a ${a[0]}`', '`show b ${a[0]}`'),
      ...inAnswers('`show b ${b[0]}`', '`show a ${b[0]}`'),
    ],
    killedBy: '12.9',
    diagnosis: 'witness-of-another-harm',
  },
  {
    name: 'blames-the-messenger',
    misconception: 'An agent that brings votes for both states plays a double game.',
    edits: inAnswers(
      'one.voter === other.voter && one.state',
      'one.from === other.from && one.state',
    ).concat(inAnswers('proof[0]!.voter', 'proof[0]!.from')),
    killedBy: '12.10',
    diagnosis: 'debug-blames-the-messenger',
  },
  {
    name: 'one-vote-is-proof',
    misconception: 'The second vote of a liar is the lie.',
    edits: inAnswers('lines: proof.map', 'lines: proof.slice(1).map'),
    killedBy: '12.10',
    diagnosis: 'debug-lines-wrong',
  },
];
