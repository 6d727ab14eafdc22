/** Mutants of lab 04: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { evictionMutants } from './eviction.ts';
import { rateMutants } from './rates.ts';
import { ruleMutants } from './rules.ts';

const inAnswers = inFile('answers.ts');

export const covers = ['labs/lab-04-trust-gate'];

export const mutants: readonly Mutant[] = [
  ...ruleMutants,
  ...rateMutants,
  ...evictionMutants,

  // Wrong answers to its questions (04.8, 04.9).
  {
    name: 'refused-ones-count',
    misconception: 'Two messages in 200 ms are allowed, and each message counts.',
    edits: inAnswers('tokens < 1', 'atMs - (sentAtMs[index - 2] ?? -200) < 200'),
    killedBy: '04.8',
    diagnosis: 'trace-heard',
  },
  {
    name: 'a-pause-saves-up',
    misconception: 'After half a second, five messages are free.',
    edits: inAnswers('Math.min(burst, ', 'Math.min(Infinity, '),
    killedBy: '04.8',
    diagnosis: 'trace-refused',
  },
  {
    name: 'the-class-is-enough',
    misconception: 'A new class brings a burst, so the burst of the new class shows it.',
    edits: inAnswers('return [`${who} sends 2`, `${who} is Known`', 'return [`${who} is Known`'),
    killedBy: '04.9',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'one-other-is-enough',
    misconception: 'Somebody else sends something, and the first peer is evicted.',
    edits: inAnswers('...others.map(', '...others.slice(1).map('),
    killedBy: '04.9',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'steps-in-own-words',
    misconception: 'A step may say it in any words.',
    edits: inAnswers('is Known', 'becomes Known'),
    killedBy: '04.9',
    diagnosis: 'witness-no-step',
  },
  {
    name: 'counts-from-zero',
    misconception: 'The first message has number 0.',
    edits: inAnswers('[index + 1]', '[index]'),
    killedBy: '04.8',
    diagnosis: 'no-list',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['keeps-the-last-token', 'goes-on-as-a-friend'] },
  { names: ['drops-without-an-answer', 'forgets-too-early'] },
  { names: ['half-a-token-is-enough', 'new-class-new-start'] },
  {
    names: ['keeps-the-last-token', 'forgets-too-early'],
    exception:
      'A new stranger spends one token of its two, so strangers really keep to their limit.',
  },
];
