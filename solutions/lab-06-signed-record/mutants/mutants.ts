/** Mutants of lab 06: what people write who have misunderstood something, as edits of the solution. */
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inDid = inFile('did.ts');
const inHello = inFile('hello.ts');
const inRecord = inFile('record.ts');
const inAnswers = inFile('answers.ts');

/** An edit of `record.ts` that uses a set outside its functions. */
const remembering = (set: string, find: string, replace: string): readonly Edit[] => [
  ...inRecord(find, replace),
  ...inRecord(
    'export const isSignedBy',
    `const ${set} = new Set<string>();\n\nexport const isSignedBy`,
  ),
];

const KEY_LINE = 'return key?.length === 32 && didOf(key) === did ? key : undefined;';

const TRIAL = 'return !tools.fits(key, `${text}!`, signature);';

/** A Hello that covers these facts and no others. */
const covering = (facts: string) =>
  inHello("): Json => ({\n  purpose: 'icn/v1/hello',", `): Json => (${facts}) ?? ({`);

export const mutants: readonly Mutant[] = [
  // Wrong DIDs: 06.1 and 06.2.
  {
    name: 'key-without-its-kind',
    misconception: 'The DID is the key in base58.',
    edits: inDid('[0xed, 0x01, ...key]', '[...key]'),
    killedBy: '06.1',
    diagnosis: 'no-kind-of-key',
  },
  {
    name: 'kind-as-a-number',
    misconception: 'The kind of key is the number 0xed in two bytes.',
    edits: inDid('[0xed, 0x01, ...key]', '[0x00, 0xed, ...key]'),
    killedBy: '06.1',
    diagnosis: 'no-kind-of-key',
  },
  {
    name: 'key-in-hex',
    misconception: 'Bytes are written in hex.',
    edits: inDid('toBase58([0xed, 0x01, ...key])', "'ed01' + Buffer.from(key).toString('hex')"),
    killedBy: '06.1',
    diagnosis: 'no-base58',
  },
  {
    name: 'whatever-decodes',
    misconception: 'If base58 can decode it, it is a key.',
    edits: inDid(KEY_LINE, 'return key;'),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'length-is-enough',
    misconception: 'A key has 32 bytes, so 32 bytes are a key.',
    edits: inDid(KEY_LINE, 'return key?.length === 32 ? key : undefined;'),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'last-32-bytes',
    misconception: 'The key is at the end, whatever comes before.',
    edits: inDid(
      KEY_LINE,
      "const last = fromBase58(did.slice(START.length))?.slice(-32);\n  return did.startsWith(START + '6Mk') || did.startsWith(START + '1') ? last : undefined;",
    ),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'looks-like-a-did',
    misconception: 'All DIDs begin with z6Mk and are 56 letters long, so this is one.',
    edits: inDid(KEY_LINE, 'return /^did:key:z6Mk.{44}$/.test(did) ? key : undefined;'),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'third-part',
    misconception: 'A DID has three parts, and the third one is the key.',
    edits: inDid(
      KEY_LINE,
      'return didOf(key ?? new Uint8Array()) === did ? key : undefined;',
    ).concat(
      inDid(
        '(did: string): Uint8Array | undefined => {',
        "(text: string): Uint8Array | undefined => {\n  const did = text.split(':').slice(0, 3).join(':');",
      ),
    ),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'tidies-up',
    misconception: 'A space at the end does no harm.',
    edits: inDid('did.slice(START.length)', 'did.trim().slice(START.length)').concat(
      inDid('didOf(key) === did', 'didOf(key) === did.trim()'),
    ),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'null-for-nothing',
    misconception: 'null and undefined are the same.',
    edits: inDid(
      KEY_LINE,
      '// @ts-expect-error null is no undefined\n  return key?.length === 32 && didOf(key) === did ? key : null;',
    ),
    killedBy: '06.2',
    diagnosis: 'refuses-otherwise',
  },
  {
    name: 'with-or-without-z',
    misconception: 'The z belongs to the start, and not to the key.',
    edits: inDid(
      'fromBase58(did.slice(START.length))',
      "fromBase58(did.slice(8).replace(/^z/, ''))",
    ).concat(
      inDid(
        'didOf(key) === did',
        "did.startsWith('did:key:') && didOf(key).endsWith(did.slice(9))",
      ),
    ),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },
  {
    name: 'any-number-of-z',
    misconception: 'Whatever stands in front of the letters of the key can go.',
    edits: inDid(
      '(did: string): Uint8Array | undefined => {',
      '(text: string): Uint8Array | undefined => {\n  const did = text.replace(/^did:key:z+/, START);',
    ),
    killedBy: '06.2',
    diagnosis: 'takes-another-text',
  },

  // Wrong checks of a signature: 06.3 and 06.4.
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

  // Wrong verdicts about records: 06.5 and 06.6.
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

  // Hellos that cover too little or too much: 06.7.
  {
    name: 'covers-own-nonce',
    misconception: 'My nonce is new, so my text is new.',
    edits: covering('[signer.did, signer.nonce]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-both-nonces',
    misconception: 'Both nonces are new, so this meeting is the only one.',
    edits: covering('[signer.nonce, peer.nonce]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-both-dids',
    misconception: 'If both names are in it, it is clear who talks to whom.',
    edits: covering('[signer.did, peer.did]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-the-link',
    misconception: 'The binding belongs to this link, so nothing else is needed.',
    edits: covering('[signer.did, peer.did, binding]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-all-but-the-link',
    misconception: 'Everything that both have said is covered.',
    edits: covering('[signer, peer]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-a-few-letters',
    misconception: 'Random letters differ, so a few of them are enough.',
    edits: covering('[peer.nonce.slice(0, 4), binding.slice(0, 4)]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-objects-as-text',
    misconception: 'An object in a string is its content.',
    edits: covering('`${String(signer)} ${String(peer)} ${binding}`'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-the-time',
    misconception: 'With the time in it, yesterday is another text.',
    edits: covering('[signer.did, Date.now(), binding]'),
    killedBy: '06.7',
    diagnosis: 'asks-for-more',
  },
  {
    name: 'numbers-its-texts',
    misconception: 'A number that grows makes every text new.',
    edits: [
      ...covering('[signer.nonce, peer.nonce, binding, ++made]'),
      ...inHello('export const helloText', 'let made = 0;\n\nexport const helloText'),
    ],
    killedBy: '06.7',
    diagnosis: 'two-texts-for-one-meeting',
  },
  {
    name: 'covers-a-missing-field',
    misconception: 'A Hello has an id.',
    edits: covering('{ id: (signer as { id?: string }).id!, nonce: peer.nonce, binding }'),
    killedBy: '06.7',
    diagnosis: 'no-text',
  },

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
];
