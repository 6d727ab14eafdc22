/** Mutants of DIDs (06.1 and 06.2). */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inDid = inFile('did.ts');

const KEY_LINE = 'return key?.length === 32 && didOf(key) === did ? key : undefined;';

export const didMutants: readonly Mutant[] = [
  {
    name: 'key-without-its-kind',
    misconception: 'The DID is the key in base58.',
    edits: inDid('[0xed, 0x01, ...key]', '[...key]'),
    killedBy: '06.1',
    diagnosis: 'no-kind-of-key',
    listedAs: ['The DID is the key'],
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
    listedAs: ['If base58'],
  },
  {
    name: 'length-is-enough',
    misconception: 'A key has 32 bytes, so 32 bytes are a key.',
    edits: inDid(KEY_LINE, 'return key?.length === 32 ? key : undefined;'),
    killedBy: '06.2',
    isSlip: true,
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
    isSlip: true,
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
    isSlip: true,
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
  {
    name: 'whole-buffer-of-the-key',
    misconception: 'The buffer of a key has its bytes.',
    edits: inDid('...key]', '...new Uint8Array(key.buffer).slice(-32)]'),
    killedBy: '06.1',
    remark: 'key-in-a-view',
    diagnosis: 'another-key',
  },
  {
    name: 'one-array-for-all-keys',
    misconception: 'One array saves allocations.',
    edits: [
      ...inDid('? key : undefined', '? (result.set(key), result) : undefined'),
      ...inDid('export const keyOf', 'const result = new Uint8Array(32);\n\nexport const keyOf'),
    ],
    killedBy: '06.2',
    remark: 'kept-key',
    diagnosis: 'result-changes-later',
  },
  {
    name: 'forgets-the-z',
    misconception: 'The z is a part of the base58.',
    edits: inDid("'did:key:z'", "'did:key:'"),
    killedBy: '06.1',
    diagnosis: 'no-did-key',
  },
  {
    name: 'key-with-its-kind',
    misconception: 'All bytes of a DID are the key.',
    edits: inDid('?.slice(2)', ''),
    killedBy: '06.2',
    diagnosis: 'refuses-a-did',
  },
  {
    name: 'wipes-the-key',
    misconception: 'A key is erased after use.',
    edits: [
      ...inDid(
        'START + toBase58([0xed, 0x01, ...key]);',
        '{\n  const did = START + toBase58([0xed, 0x01, ...key]);\n  key.fill(0);\n  return did;\n};',
      ),
      ...inDid('didOf(key) ===', 'didOf(key.slice()) ==='),
    ],
    killedBy: '06.1',
    remark: 'changed-key',
    diagnosis: 'changes-an-argument',
  },
];
