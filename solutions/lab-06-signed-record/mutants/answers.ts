/** Wrong answers: 06.8 and 06.9. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'signed-by-somebody',
    misconception: 'ben has signed it, so there is a good signature.',
    edits: inAnswers(
      'return isBens === isSignedByBen',
      'return isSignedByBen || isBens === isSignedByBen',
    ),
    killedBy: '06.8',
    diagnosis: 'trace-signature_invalid',
  },
  {
    name: 'cleo-as-herself',
    misconception: 'cleo greets ann under her own name.',
    edits: inAnswers("toAnn: { did: 'ben'", "toAnn: { did: 'cleo'"),
    killedBy: '06.9',
    diagnosis: 'explain-no-binding',
  },
  {
    name: 'a-new-nonce-for-ben',
    misconception: 'cleo needs the nonce of today.',
    edits: inAnswers('nonce: old.ann', 'nonce: old.benToday'),
    killedBy: '06.9',
    diagnosis: 'explain-no-peer-nonce',
  },
];
