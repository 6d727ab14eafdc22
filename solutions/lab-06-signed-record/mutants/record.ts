/** Mutants of signatures and records (06.3 to 06.6). */
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile, NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inRecord = inFile('record.ts');

/** An edit of `record.ts` that uses a set outside its functions. */
const remembering = (set: string, find: string, replace: string): readonly Edit[] => [
  ...inRecord(find, replace),
  ...inRecord(
    'export const isSignedBy',
    `const ${set} = new Set<string>();\n\nexport const isSignedBy`,
  ),
];

const TRIAL = 'return !tools.fits(key, `${text}!`, signature);';

export const recordMutants: readonly Mutant[] = [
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
    remark: 'odd-message',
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
    remark: 'odd-message',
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
    isSlip: true,
    diagnosis: 'remembers-a-signature',
  },
  {
    name: 'it-fits',
    misconception: 'The signature fits, so the author has signed this text.',
    edits: inRecord(TRIAL, 'return true;'),
    killedBy: '06.4',
    diagnosis: 'fits-every-text',
    listedAs: ['The equation holds'],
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
    remark: 'chosen-message',
    diagnosis: 'refuses-a-signature',
  },
  {
    name: 'tries-one-other-text',
    misconception: 'Nobody signs the text that I try.',
    edits: inRecord(TRIAL, "return !tools.fits(key, 'another text', signature);"),
    killedBy: '06.4',
    remark: 'chosen-message',
    diagnosis: 'refuses-a-signature',
  },
  {
    name: 'tries-a-short-message',
    misconception: 'The beginning of the message and one more character is another message.',
    edits: inRecord(TRIAL, "return !tools.fits(key, text.slice(0, 100) + '!', signature);"),
    killedBy: '06.4',
    remark: 'chosen-message',
    diagnosis: 'refuses-a-signature',
  },

  // Wrong verdicts about records: 06.5 and 06.6.
  {
    name: 'believes-the-id',
    misconception: 'The author has signed the id, so the record is as it was.',
    edits: inRecord("if (tools.idOf(content) !== id) return 'id_mismatch';", 'void content;'),
    killedBy: '06.5',
    diagnosis: 'believes-the-id',
    listedAs: ['The author has signed the id'],
  },
  {
    name: 'corrects-the-id',
    misconception: 'If the id is wrong, I compute the right one and go on with it.',
    edits: inRecord(
      "const { id, signature, ...content } = record;\n  if (tools.idOf(content) !== id) return 'id_mismatch';",
      'const { id: _, signature, ...content } = record;\n  const id = tools.idOf(content);',
    ),
    killedBy: '06.5',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'compares-the-beginning',
    misconception: 'If the first letters of two hashes are equal, the hashes are equal.',
    edits: inRecord(
      'tools.idOf(content) !== id',
      'tools.idOf(content).slice(0, 8) !== id.slice(0, 8)',
    ),
    killedBy: '06.5',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'id-covers-the-signature',
    misconception: 'The id covers everything except itself.',
    edits: inRecord('tools.idOf(content)', 'tools.idOf({ ...content, signature })'),
    killedBy: '06.5',
    diagnosis: 'refuses-an-honest-record',
    listedAs: ['The id covers'],
  },
  {
    name: 'deletes-from-the-record',
    misconception: 'The record is mine now.',
    edits: inRecord(
      'const { id, signature, ...content } = record;',
      'const { id, signature } = record;\n  const content = record as Partial<SignedRecord> as { id?: string; signature?: string };\n  delete content.id;\n  delete content.signature;',
    ),
    killedBy: '06.5',
    isSlip: true,
    diagnosis: 'changes-the-record',
    listedAs: ['`delete record.id`'],
  },
  {
    name: 'signature-first',
    misconception: 'A record without a good signature needs no other look.',
    edits: inRecord(
      'if (tools.idOf(content) !== id)',
      "if (!isSignedBy(tools, record.author, `icn/v1/record:${id}`, signature)) return 'signature_invalid';\n  if (tools.idOf(content) !== id)",
    ),
    killedBy: '06.5',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'sorts-the-parents',
    misconception: 'The order of a list means nothing.',
    edits: inRecord(
      'tools.idOf(content)',
      'tools.idOf({ ...content, parents: [...content.parents].sort() })',
    ),
    killedBy: '06.5',
    remark: 'malformed-record',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'drops-null',
    misconception: 'null means that there is nothing.',
    edits: inRecord(
      'tools.idOf(content)',
      'tools.idOf(Object.fromEntries(Object.entries(content).filter(([, value]) => value !== null)))',
    ),
    killedBy: '06.5',
    isSlip: true,
    diagnosis: 'refuses-an-honest-record',
  },
  {
    name: 'ids-in-capitals',
    misconception: 'Hex can be written in small letters or in capitals.',
    edits: inRecord('tools.idOf(content) !== id', 'tools.idOf(content) !== id.toLowerCase()'),
    killedBy: '06.5',
    remark: 'malformed-record',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'part-of-the-id',
    misconception: 'A short id is good enough, as in git.',
    edits: inRecord('tools.idOf(content) !== id', '!tools.idOf(content).startsWith(id)'),
    killedBy: '06.5',
    remark: 'malformed-record',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'needs-no-id',
    misconception: 'Without an id there is nothing to compare.',
    edits: inRecord(
      'tools.idOf(content) !== id',
      "id !== ('' as string) && tools.idOf(content) !== id",
    ),
    killedBy: '06.5',
    remark: 'malformed-record',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'id-is-enough',
    misconception: 'The id belongs to the content, so nobody has changed it.',
    edits: inRecord("isSigned ? 'accepted'", "isSigned || true ? 'accepted'"),
    killedBy: '06.6',
    diagnosis: 'believes-the-author',
    listedAs: ['The id is right'],
  },
  {
    name: 'signs-the-id-alone',
    misconception: 'The author signs the id.',
    edits: inRecord('`icn/v1/record:${id}`', 'id'),
    killedBy: '06.6',
    diagnosis: 'refuses-an-honest-record',
    listedAs: ['The author signs the id without'],
  },
  {
    name: 'asks-who-owes',
    misconception: 'ann owes the hours, so ann must have signed.',
    edits: inRecord(
      'isSignedBy(tools, record.author,',
      "isSignedBy(tools, (record as SignedRecord<'icn/entry/1'>).body.accounts?.[1]!.account ?? record.author,",
    ),
    killedBy: '06.6',
    diagnosis: 'refuses-an-honest-record',
  },
  {
    name: 'with-or-without-a-purpose',
    misconception: 'A signature over the id is good too.',
    edits: inRecord(
      'const isSigned = ',
      'const isSigned = isSignedBy(tools, record.author, id, signature) || ',
    ),
    killedBy: '06.6',
    diagnosis: 'believes-the-author',
  },
  {
    name: 'asks-the-tool',
    misconception: 'fits says it all.',
    edits: inRecord(
      'const isSigned = isSignedBy(tools, record.author,',
      'const isSigned = tools.fits(keyOf(record.author)!,',
    ),
    killedBy: '06.6',
    isSlip: true,
    diagnosis: 'believes-the-author',
  },
  {
    name: 'needs-no-signature',
    misconception: 'Without a signature there is nothing to check.',
    edits: inRecord(
      "return isSigned ? 'accepted'",
      "return isSigned || signature === '' ? 'accepted'",
    ),
    killedBy: '06.6',
    remark: 'empty-signature',
    diagnosis: 'believes-the-author',
  },
  {
    name: 'believes-first-records',
    misconception: 'The first record of an author has nothing to be compared with.',
    edits: inRecord(
      "return isSigned ? 'accepted'",
      "return isSigned || record.sequence === 1 ? 'accepted'",
    ),
    killedBy: '06.6',
    diagnosis: 'believes-the-author',
  },
  {
    name: 'accepts-a-record-once',
    misconception: 'A record that comes twice is a copy, so it is forged.',
    edits: remembering(
      'seen',
      "return isSigned ? 'accepted' : 'signature_invalid';",
      "if (seen.has(id)) return 'signature_invalid';\n  if (isSigned) seen.add(id);\n  return isSigned ? 'accepted' : 'signature_invalid';",
    ),
    killedBy: '06.6',
    diagnosis: 'remembers-a-record',
  },
  {
    name: 'remembers-forged-ids',
    misconception: 'An id that was refused once is refused for good.',
    edits: remembering(
      'refused',
      "return isSigned ? 'accepted' : 'signature_invalid';",
      "if (!isSigned) refused.add(id);\n  return refused.has(id) ? 'signature_invalid' : 'accepted';",
    ),
    killedBy: '06.6',
    diagnosis: 'remembers-a-record',
  },
  {
    name: 'bans-the-author',
    misconception: 'If a signature is wrong, its author is a cheat.',
    edits: remembering(
      'banned',
      "return isSigned ? 'accepted' : 'signature_invalid';",
      "if (!isSigned) banned.add(record.author);\n  return banned.has(record.author) ? 'signature_invalid' : 'accepted';",
    ),
    killedBy: '06.6',
    diagnosis: 'remembers-a-record',
  },
  {
    name: 'cache-by-id',
    misconception: 'A record with a known id was verified before.',
    edits: remembering(
      'verified',
      "if (tools.idOf(content) !== id) return 'id_mismatch';",
      "if (verified.has(id)) return 'accepted';\n  if (tools.idOf(content) !== id) return 'id_mismatch';\n  verified.add(id);",
    ),
    killedBy: '06.6',
    isSlip: true,
    diagnosis: 'remembers-a-record',
    listedAs: ['A cache of verdicts'],
  },
  {
    name: 'every-author-has-a-key',
    misconception: 'The node has checked the author.',
    edits: inRecord('!key || ', ''),
    killedBy: '06.3',
    isSlip: true,
    diagnosis: NO_RESULT,
  },
  {
    name: 'trims-the-signature',
    misconception: 'A space behind a signature does no harm.',
    edits: inRecord('(key, text, signature)', '(key, text, signature.trim())'),
    killedBy: '06.3',
    remark: 'malformed-argument',
    diagnosis: 'takes-another-signature',
  },
  {
    name: 'replaces-the-last-character',
    misconception: 'With a 0 as its last character, it is another message.',
    edits: inRecord(TRIAL, "return !tools.fits(key, text.slice(0, -1) + '0', signature);"),
    killedBy: '06.4',
    diagnosis: 'refuses-a-signature',
  },
];
