/** Wrong verdicts about records: 06.5 and 06.6. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inRecord, remembering } from './edits.ts';

export const records: readonly Mutant[] = [
  {
    name: 'believes-the-id',
    misconception: 'The author has signed the id, so the record is as it was.',
    edits: inRecord("if (tools.idOf(content) !== id) return 'id_mismatch';", 'void content;'),
    killedBy: '06.5',
    diagnosis: 'believes-the-id',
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
  },
  {
    name: 'deletes-from-the-record',
    misconception: 'The record is mine now.',
    edits: inRecord(
      'const { id, signature, ...content } = record;',
      'const { id, signature } = record;\n  const content = record as Partial<SignedRecord> as { id?: string; signature?: string };\n  delete content.id;\n  delete content.signature;',
    ),
    killedBy: '06.5',
    diagnosis: 'changes-the-record',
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
    diagnosis: 'refuses-an-honest-record',
  },
  {
    name: 'ids-in-capitals',
    misconception: 'Hex can be written in small letters or in capitals.',
    edits: inRecord('tools.idOf(content) !== id', 'tools.idOf(content) !== id.toLowerCase()'),
    killedBy: '06.5',
    diagnosis: 'believes-the-id',
  },
  {
    name: 'part-of-the-id',
    misconception: 'A short id is good enough, as in git.',
    edits: inRecord('tools.idOf(content) !== id', '!tools.idOf(content).startsWith(id)'),
    killedBy: '06.5',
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
    diagnosis: 'believes-the-id',
  },
  {
    name: 'id-is-enough',
    misconception: 'The id belongs to the content, so nobody has changed it.',
    edits: inRecord("isSigned ? 'accepted'", "isSigned || true ? 'accepted'"),
    killedBy: '06.6',
    diagnosis: 'believes-the-author',
  },
  {
    name: 'signs-the-id-alone',
    misconception: 'The author signs the id.',
    edits: inRecord('`icn/v1/record:${id}`', 'id'),
    killedBy: '06.6',
    diagnosis: 'refuses-an-honest-record',
  },
  {
    name: 'asks-who-owes',
    misconception: 'ann owes the hours, so ann must have signed.',
    edits: inRecord(
      'isSignedBy(tools, record.author,',
      "isSignedBy(tools, (record as SignedRecord<'icn/entry/1'>).body.accounts[1]!.account,",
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
];
