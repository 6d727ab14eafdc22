/** Wrong checks of a signature: 06.3 and 06.4. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inRecord, remembering } from './edits.ts';

const TRIAL = 'return !tools.fits(key, `${text}!`, signature);';

export const signatures: readonly Mutant[] = [
  {
    name: 'any-text',
    misconception: 'The signature fits the key, so the text must be right.',
    edits: inRecord('!tools.fits(key, text, signature)', 'signature.length !== 86'),
    killedBy: '06.3',
    diagnosis: 'takes-another-signature',
  },
  {
    name: 'trims-the-text',
    misconception: 'A space at the end of a text does no harm.',
    edits: inRecord(
      '!tools.fits(key, text, signature)',
      '!tools.fits(key, text.trim(), signature)',
    ),
    killedBy: '06.3',
    diagnosis: 'takes-another-signature',
  },
  {
    name: 'joins-spaces',
    misconception: 'Two spaces are as good as one.',
    edits: inRecord(
      '!tools.fits(key, text, signature)',
      "!tools.fits(key, text.replaceAll(/ +/g, ' '), signature)",
    ),
    killedBy: '06.3',
    diagnosis: 'takes-another-signature',
  },
  {
    name: 'a-signature-counts-once',
    misconception: 'If a signature comes twice, somebody has copied it.',
    edits: remembering(
      'used',
      'if (!key || !tools.fits(key, text, signature)) return false;',
      'if (!key || !tools.fits(key, text, signature) || used.has(signature)) return false;\n  used.add(signature);',
    ),
    killedBy: '06.3',
    diagnosis: 'remembers-a-signature',
  },
  {
    name: 'it-fits',
    misconception: 'The signature fits, so the author has signed this text.',
    edits: inRecord(TRIAL, 'return true;'),
    killedBy: '06.4',
    diagnosis: 'fits-every-text',
  },
  {
    name: 'one-bad-key',
    misconception: 'There is one such key, and I know it.',
    edits: inRecord(TRIAL, 'return key[0] !== 1 || key[1] !== 0;'),
    killedBy: '06.4',
    diagnosis: 'fits-every-text',
  },
  {
    name: 'looks-for-zeros',
    misconception: 'Such a signature is full of zeros.',
    edits: inRecord(TRIAL, "return !signature.includes('AAAAAAAAAAAA');"),
    killedBy: '06.4',
    diagnosis: 'fits-every-text',
  },
  {
    name: 'tries-the-empty-text',
    misconception: 'Nobody signs an empty text.',
    edits: inRecord(TRIAL, "return !tools.fits(key, '', signature);"),
    killedBy: '06.4',
    diagnosis: 'refuses-a-signature',
  },
  {
    name: 'tries-one-other-text',
    misconception: 'Nobody signs the text that I try.',
    edits: inRecord(TRIAL, "return !tools.fits(key, 'another text', signature);"),
    killedBy: '06.4',
    diagnosis: 'refuses-a-signature',
  },
];
