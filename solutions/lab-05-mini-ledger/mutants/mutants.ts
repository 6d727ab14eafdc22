/** Mutants of lab 05: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { lineMutants } from './line.ts';
import { pastMutants } from './past.ts';
import { verdictMutants } from './verdict.ts';
import { waitingMutants } from './waiting.ts';

const inAnswers = inFile('answers.ts');

export const covers = ['labs/lab-05-mini-ledger'];

export const mutants: readonly Mutant[] = [
  ...lineMutants,
  ...pastMutants,
  ...verdictMutants,
  ...waitingMutants,

  // Wrong answers to its questions (05.9, 05.10).
  {
    name: 'everybody-knows-everything',
    misconception: 'An entry is judged by all entries before it.',
    edits: inAnswers('const past = new Set(links);', 'const past = new Set(accepted);'),
    killedBy: '05.9',
    diagnosis: 'trace-verdict-wrong',
  },
  {
    name: 'both-orders-are-the-same',
    misconception: 'An author over the limit shows the fault.',
    edits: inAnswers('second: [1, 3, 2]', 'second: [1, 2, 3]'),
    killedBy: '05.10',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'counts-from-0',
    misconception: 'The first entry has the number 0.',
    edits: inAnswers('second: [1, 3, 2]', 'second: [0, 2, 1]'),
    killedBy: '05.10',
    diagnosis: 'no-witness',
  },
  {
    name: 'begins-with-the-limit',
    misconception: 'Everybody begins with the hours that they may owe.',
    edits: inAnswers('[name, balance(name, accepted)]', '[name, LIMIT + balance(name, accepted)]'),
    killedBy: '05.9',
    diagnosis: 'trace-balance-wrong',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['one-line-for-each-account', 'first-line-of-the-author'] },
  { names: ['equal-sides-are-enough', 'wrong-lines-do-not-wait'] },
  { names: ['one-line-for-each-account', 'amounts-as-numbers'] },
];
