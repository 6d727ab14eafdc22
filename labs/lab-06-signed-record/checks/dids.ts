/**
 * Checks 06.1 and 06.2 of lab 06 (signed record): `didOf` must encode a public key as a DID, and `keyOf` must decode
 * that one DID of each key and refuse every other string.
 */
import { check, type Check, type Finding } from '#checkpoint';
import {
  BYTE_FORMS,
  handOver,
  INHERITED_NAMES,
  type ByteForm,
} from '#labs/harness/checks/awkward.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { decodeBase58, encodeBase58 } from '#reference/layers/records/base58.ts';
import type { Random } from '#reference/sim/random.ts';
import { fromBase58 } from '../given.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import * as reference from '../reference/did.ts';
import { DID_OF } from './earlier.ts';
import { quoted } from './watched.ts';

const START = 'did:key:z';

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

/** Keys at the ends of the range, with zeros at either end, and with the bytes ed 01 inside. */
const AWKWARD_KEYS = [
  '07'.padStart(64, '0'),
  '07'.padEnd(64, '0'),
  'fe'.padEnd(64, 'e'),
  'ed01'.repeat(16),
];

// --- 06.1 ---------------------------------------------------------------------------------------------

/** The keys of the five Ed25519 test vectors of did:key (W3C Credentials Community Group). */
const VECTORS = [
  'did:key:z6MkiTBz1ymuepAQ4HEHYSF1H8quG5GLVVQR3djdX3mDooWp',
  'did:key:z6MkjchhfUsD6mmvni8mCdXHw216Xrm9bQe2mBH1P5RDjVJG',
  'did:key:z6MknGc3ocHs3zdPiJbnaaqDi58NGb4pk1Sp9WxWufuXSdxf',
  'did:key:z6MkvqoYXQfDDJRv8L4wKzxYeuKyVZBfi9Qo6Ro8MiLH3kDQ',
  'did:key:z6MkwYMhwTvsq376YBAcJHy3vyRWzBgn5vKfVqqDCgm7XVKU',
].map((did) => hexOf(reference.keyOf(did)!));

type Words = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

/** Explains what is wrong with a string that should be a DID. */
const wordsFor = (text: string): Words => {
  if (!text.startsWith(START)) {
    return {
      diagnosis: 'no-did-key',
      headline: 'The result is not a string that begins with did:key:z',
      because: 'the prefix says how to read the rest: a key, written in base58',
    };
  }
  const bytes = decodeBase58(text.slice(START.length));
  if (!bytes) {
    return {
      diagnosis: 'no-base58',
      headline: 'The key in this DID is not written in base58',
      because: 'the z says base58, and base58 has no 0, O, I or l',
    };
  }
  if (bytes[0] !== 0xed || bytes[1] !== 1) {
    return {
      diagnosis: 'no-kind-of-key',
      headline: 'This DID does not say that its key is an Ed25519 key',
      because:
        'in base58 there are first the bytes ed 01, and then the key: there are other kinds of keys',
    };
  }
  return {
    diagnosis: 'another-key',
    headline: 'This is the DID of another key',
    because: 'everybody reads the key out of the DID, and checks signatures with it',
  };
};

interface Key {
  readonly hex: string;
  readonly form: ByteForm;
}

interface Encoded {
  /** The returned DID, or a description of the result if it was not a string. */
  readonly did: string;
  /** The key after the call. */
  readonly after: string;
}

const keyText = ({ hex, form }: Key): string =>
  `the key ${hex}${form === 'plain' ? '' : `, in ${BYTE_FORMS[form]}`}`;

const judgeDid = (key: Key, { did }: Encoded): Finding | undefined => {
  const expected = reference.didOf(Uint8Array.fromHex(key.hex));
  if (did === expected) return undefined;
  const found = { ...wordsFor(did), input: keyText(key), saw: did, expected };
  return key.form === 'plain'
    ? found
    : { ...found, because: 'this key begins at key.byteOffset in a larger key.buffer' };
};

const didCheck: Check = check({
  id: '06.1',
  law: 'A DID is the key itself, encoded as a string',
  points: 8,
  place: { file: 'did.ts', symbol: 'didOf' },
  inputs: ({ random }): readonly Key[] =>
    [
      ...VECTORS,
      ...Array.from({ length: 10 }, () => hexOf(random.bytes(32))),
      hexOf(new Uint8Array(32).fill(7, 16)),
      ...AWKWARD_KEYS,
      ...['00', 'ff'].map((byte) => byte.repeat(32)),
    ].map((hex) => ({ hex, form: 'plain' })),
  observe: (parts, { hex, form }: Key) =>
    handOver(Uint8Array.fromHex(hex), form, (key): Encoded => {
      const did = functionsOf(parts).didOf(key);
      return { did: typeof did === 'string' ? did : wordsOf(did), after: hexOf(key) };
    }),
  judge: judgeDid,
  // These inputs cost no points, because in the node only the learner's own code calls `didOf`.
  probes: [
    {
      name: 'key-in-a-view',
      inputs: () => (['view', 'buffer'] as const).map((form) => ({ hex: VECTORS[0]!, form })),
      text: ({ form }) =>
        `didOf fails for a key in a ${form === 'view' ? 'view of a larger array' : 'Buffer'}`,
    },
    {
      name: 'changed-key',
      inputs: (): readonly Key[] => [{ hex: VECTORS[0]!, form: 'plain' }],
      text: () => 'didOf changes the key that it gets',
      judge: (key, { after }) =>
        after === key.hex
          ? undefined
          : {
              diagnosis: 'changes-an-argument',
              headline: 'didOf changes the key that it was given',
              input: keyText(key),
              saw: after,
              expected: key.hex,
              because: 'a caller may go on using its key; work on a copy',
            },
    },
  ],
  inputText: keyText,
  proves: (count) => `${count} keys, 5 of them from the test vectors of did:key`,
});

// --- 06.2 ---------------------------------------------------------------------------------------------

interface Text {
  readonly text: string;
  /** Why the text is not a valid DID in this network. It is undefined for a valid one. */
  readonly fault?: string;
  /** The number of calls with other DIDs that follow. */
  readonly laterCalls?: number;
}

/** DIDs of other kinds of keys, from the test vectors of did:key and from its specification. */
const OTHERS: readonly Text[] = [
  {
    text: 'did:key:z6LSeu9HkTHSfLLeUs2nnzUSNedgDUevfNQgQjQC23ZCit6F',
    fault: 'this is an X25519 key, which signs nothing: its bytes begin with ec 01',
  },
  {
    text: 'did:key:zQ3shokFTS3brHcDQrn82RUDfCZESWL1ZdCEJwekUDPQiYBme',
    fault: 'this is a secp256k1 key: its bytes begin with e7 01, and it has 33 bytes',
  },
  {
    text: 'did:key:zDnaerx9CtbPJ1q36T5Ln5wYt3MQYeGRG5ehnPAmxcf5mDZpv',
    fault: 'this is a P-256 key: its bytes begin with 80 24, and it has 33 bytes',
  },
];

/** Strings that look like the DID of this key. */
const variantsOf = (key: Uint8Array, random: Random): readonly Text[] => {
  const did = reference.didOf(key);
  const coded = did.slice(START.length);
  const withBytes = (...bytes: readonly number[]): string => START + encodeBase58(bytes);
  const at = START.length + 5 + random.integer(40);
  return [
    {
      text: did.replace(START, 'did:key:Z'),
      fault: 'the z says base58, and Z says something else',
    },
    {
      text: did.replace('did:key', 'did:web'),
      fault: 'did:web is another method: its DIDs hold no key',
    },
    {
      text: did.replace('did:key', 'DID:KEY'),
      fault: 'this would be a second DID for the same key',
    },
    { text: coded, fault: 'the prefix is missing: this would be a second DID for the same key' },
    {
      text: did.replace(START, 'did:key:'),
      fault: 'the z is missing: this would be a second DID for the same key',
    },
    {
      text: did.replace(START, 'did:key:zz'),
      fault: 'there is a second z: this would be a second DID for the same key',
    },
    { text: `${START}1${coded}`, fault: 'there is a byte 00 in front of ed 01' },
    { text: `${did}#${coded}`, fault: 'this names a part of a document, and not a member' },
    ...[' ', '\n', ':ann', '/ann', '?ann', ';ann'].map((end) => ({
      text: did + end,
      fault: 'there is something behind the key: this would be a second DID for the same key',
    })),
    { text: `ann ${did}`, fault: 'this string begins with something else' },
    {
      text: did.replace('key', '\uff4bey'),
      fault:
        'the k is another letter that looks alike: this would be a second DID for the same key',
    },
    {
      text: withBytes(0xed, 1, ...key, 0),
      fault: 'the key has 33 bytes, and an Ed25519 key has 32',
    },
    {
      text: withBytes(0xed, 1, ...key.slice(1)),
      fault: 'the key has 31 bytes, and an Ed25519 key has 32',
    },
    // These two begin with z6Mk, as a DID does, and have its length.
    {
      text: withBytes(0xed, 2, 0, ...key.slice(1)),
      fault: 'the bytes begin with ed 02, and not with ed 01',
    },
    {
      text: withBytes(0xed, 0, 255, ...key.slice(1)),
      fault: 'the bytes begin with ed 00, and not with ed 01',
    },
    { text: did.slice(0, -1), fault: 'the last character is missing, so these are other bytes' },
    { text: `${did}1`, fault: 'there is a character too many, so these are other bytes' },
    {
      text: withBytes(...key),
      fault: 'the bytes ed 01 are missing: nothing says which kind of key it is',
    },
    { text: `${did.slice(0, at)}0${did.slice(at + 1)}`, fault: 'base58 has no 0' },
  ];
};

/** More strings that are no DID, although the key can be read from most of them. */
const awkwardOf = (did: string): readonly Text[] => [
  ...[' ', '\n', '\uFEFF', START].map((start) => ({
    text: start + did,
    fault: 'there is something in front of the DID: this would be a second DID for the same key',
  })),
  ...['xid:key:z', 'did-key:z', 'did:kez:z', 'did:key-z', 'did:key:u'].map((start) => ({
    text: did.replace(START, start),
    fault: 'a DID begins with exactly did:key:z',
  })),
  { text: `${did.slice(0, 20)} ${did.slice(20)}`, fault: 'base58 has no space' },
  { text: START + encodeBase58([0xed, 1]), fault: 'there is no key behind ed 01' },
  ...INHERITED_NAMES.map((text) => ({ text, fault: 'a DID begins with did:key:z' })),
  ...['\r', '\t', '\0', '\u2028', '=', ':', '#', '0', START].map((end) => ({
    text: did + end,
    fault: 'there is something behind the key: this would be a second DID for the same key',
  })),
  ...['did:Key:z', 'Did:key:z', 'did::key:z', 'did:key::z', 'did:key:1:z', 'did%3Akey%3Az'].map(
    (start) => ({
      text: did.replace(START, start),
      fault: 'a DID begins with exactly did:key:z',
    }),
  ),
  ...['01ed', 'ee00', 'ed81', 'ed11', '6d01', '00ed01', 'ed01ed01'].map((start) => ({
    text: START + encodeBase58([...Uint8Array.fromHex(start), ...reference.keyOf(did)!]),
    fault: `the bytes in front of the key are ${start.replaceAll(/..(?=.)/g, '$& ')}, and not ed 01`,
  })),
];

/** DIDs of other keys that differ from this one in one character: the last one, or the case of a letter. */
const neighboursOf = (did: string): readonly Text[] =>
  [did.replace(/.$/, 'q'), did.replace('HEH', 'HeH'), did.replace('z6Mki', 'z6Mkj')].map(
    (text) => ({ text }),
  );

/** Returns the DID of a different key for each number. */
const laterDid = (number: number): string =>
  reference.didOf(Uint8Array.fromHex(number.toString(16).padStart(64, '7')));

const keyCheck: Check = check({
  id: '06.2',
  law: 'Each key has exactly one DID, and any other string is refused',
  points: 12,
  place: { file: 'did.ts', symbol: 'keyOf' },
  uses: [DID_OF],
  inputs({ random }): readonly Text[] {
    const keys = Array.from({ length: 6 }, () => random.bytes(32));
    return [
      ...keys.map((key) => ({ text: reference.didOf(key) })),
      ...OTHERS,
      ...variantsOf(keys[0]!, random),
      { text: '', fault: 'there is nothing in it' },
      { text: 'ann', fault: 'a name is not a DID' },
      { text: START, fault: 'there is no key in it' },
      ...[...AWKWARD_KEYS, ...VECTORS].map((hex) => ({
        text: reference.didOf(Uint8Array.fromHex(hex)),
      })),
      ...awkwardOf(reference.didOf(keys[0]!)),
      ...neighboursOf(reference.didOf(Uint8Array.fromHex(VECTORS[0]!))),
    ];
  },
  observe(parts, { text, laterCalls = 0 }) {
    const key = functionsOf(parts).keyOf(text);
    if (!(key instanceof Uint8Array)) return { other: wordsOf(key) };
    const before = hexOf(key);
    for (let call = 1; call <= laterCalls; call++)
      quietly(() => functionsOf(parts).keyOf(laterDid(call)));
    return { key: before, later: hexOf(key) };
  },
  judge({ text, fault, laterCalls }, { key, other, later }): Finding | undefined {
    const right = reference.keyOf(text);
    if (right === undefined) {
      if (other === 'undefined') return undefined;
      const isRefused = ['null', 'false', 'NaN', '0', '-0', '""'].includes(other ?? '');
      return {
        diagnosis: isRefused ? 'refuses-otherwise' : 'takes-another-text',
        headline: isRefused
          ? `keyOf refuses a string with ${other}, and not with undefined`
          : 'keyOf accepts a string that is not the DID of an Ed25519 key',
        input: quoted(text),
        saw: key === undefined ? other : `a key of ${key.length / 2} bytes`,
        expected: 'undefined',
        because: isRefused ? 'callers look for undefined' : fault!,
      };
    }
    const expected = hexOf(right);
    if (key === expected && later === expected) return undefined;
    if (key === expected) {
      return {
        diagnosis: 'result-changes-later',
        headline: 'A later call of keyOf changes the key that the first one has returned',
        input: `${quoted(text)}; then ${laterCalls} calls with other DIDs`,
        saw: `${later} in the first result`,
        expected,
        because: 'a caller may keep a key, so each key needs bytes of its own',
      };
    }
    return {
      diagnosis: 'refuses-a-did',
      headline: 'keyOf does not return the key that is in a DID',
      input: quoted(text),
      saw: key ?? other,
      expected: `a Uint8Array with the 32 bytes ${expected}`,
      because: 'the key is what is left of the bytes behind ed 01',
    };
  },
  // This input costs no points, because the node only asks whether there is a key, and keeps none.
  probes: [
    {
      name: 'kept-key',
      inputs: (): readonly Text[] => [{ text: laterDid(0), laterCalls: 300 }],
      text: () => 'keyOf overwrites a key that it has returned before',
    },
  ],
  inputText: ({ text }) => quoted(text),
  describe({ text }) {
    const bytes = fromBase58(text.slice(START.length));
    const words = bytes ? `${bytes.length} bytes: ${hexOf(bytes)}` : 'undefined';
    return [
      { text: `the first ${START.length} characters are ${quoted(text.slice(0, START.length))}` },
      { text: `fromBase58 of the others gives ${words}` },
    ];
  },
  proves: (count) =>
    `${count} strings: DIDs, other kinds of keys, and strings that look like a DID`,
});

export const didChecks: readonly Check[] = [didCheck, keyCheck];
