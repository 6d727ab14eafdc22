/** Mutants of lab 06: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { didMutants } from './did.ts';
import { helloMutants } from './hello.ts';
import { recordMutants } from './record.ts';

const inAnswers = inFile('answers.ts');

export const covers = ['labs/lab-06-signed-record'];

export const mutants: readonly Mutant[] = [
  ...didMutants,
  ...recordMutants,
  ...helloMutants,

  // Wrong answers: 06.8 and 06.9.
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
  {
    name: 'every-change-is-a-forgery',
    misconception: 'The signature covers the content, so it fails first.',
    edits: inAnswers("return 'id_mismatch'", "return 'signature_invalid'"),
    killedBy: '06.8',
    diagnosis: 'trace-verdict-wrong',
  },
  {
    name: 'ann-gets-her-own-nonce',
    misconception: 'The Hello for ann has the nonce of ann.',
    edits: inAnswers('nonce: now.ben', 'nonce: now.ann'),
    killedBy: '06.9',
    diagnosis: 'explain-own-hello',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['it-fits', 'asks-the-tool'] },
  { names: ['key-without-its-kind', 'length-is-enough'] },
  { names: ['key-without-its-kind', 'it-fits'] },
  { names: ['a-signature-counts-once', 'remembers-forged-ids'] },
];
