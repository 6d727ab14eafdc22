/** 06.1 and 06.2: a DID is a key, and each key has one. */
import { check, type Check, type Finding } from '#checkpoint';
import { decodeBase58, encodeBase58 } from '#reference/layers/records/base58.ts';
import type { Random } from '#reference/sim/random.ts';
import { fromBase58 } from '../given.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import * as reference from '../reference/did.ts';

const START = 'did:key:z';

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const fromHex = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));

/** A text between quotes. Characters beyond ASCII stand by their numbers, because some look alike. */
const shown = (text: string): string =>
  JSON.stringify(text).replaceAll(
    /[^ -~]/g,
    (character) => `<U+${character.charCodeAt(0).toString(16).toUpperCase()}>`,
  );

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

/** What is wrong with a text that should be a DID. */
const wordsFor = (text: string): Words => {
  if (!text.startsWith(START)) {
    return {
      diagnosis: 'no-did-key',
      headline: 'This text does not begin with did:key:z',
      because: 'the start says how to read the rest: a key, written in base58',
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

const didCheck: Check = check({
  id: '06.1',
  law: 'A DID is the key itself, encoded as a string',
  points: 8,
  place: { file: 'did.ts', symbol: 'didOf' },
  inputs: ({ random }) => [
    ...VECTORS,
    ...Array.from({ length: 10 }, () => hexOf(random.bytes(32))),
    hexOf(new Uint8Array(32).fill(7, 16)),
  ],
  observe: (parts, key: string) => {
    const did = functionsOf(parts).didOf(fromHex(key));
    return typeof did === 'string' ? { did } : { other: wordsOf(did) };
  },
  judge(key, { did, other }): Finding | undefined {
    const expected = reference.didOf(fromHex(key));
    if (did === expected) return undefined;
    const noText: Words = {
      diagnosis: 'no-did-key',
      headline: 'didOf must return a text',
      because: 'a DID is a text that people can copy',
    };
    const words = did === undefined ? noText : wordsFor(did);
    return { ...words, input: `the key ${key}`, saw: did ?? other, expected };
  },
  inputText: (key) => `the key ${key}`,
  proves: (count) => `${count} keys, 5 of them from the test vectors of did:key`,
});

// --- 06.2 ---------------------------------------------------------------------------------------------

interface Text {
  readonly text: string;
  /** Why it is no DID of this network; undefined if it is one. */
  readonly fault?: string;
}

/** Of other kinds of keys, from the test vectors of did:key and from its text. */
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

/** Texts that look like the DID of this key. */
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
      fault: 'this would be a second text for the same key',
    },
    { text: coded, fault: 'the start is missing: this would be a second text for the same key' },
    {
      text: did.replace(START, 'did:key:'),
      fault: 'the z is missing: this would be a second text for the same key',
    },
    {
      text: did.replace(START, 'did:key:zz'),
      fault: 'there is a second z: this would be a second text for the same key',
    },
    { text: `${START}1${coded}`, fault: 'there is a byte 00 in front of ed 01' },
    { text: `${did}#${coded}`, fault: 'this names a part of a document, and not a member' },
    ...[' ', '\n', ':ann', '/ann', '?ann', ';ann'].map((end) => ({
      text: did + end,
      fault: 'there is something behind the key: this would be a second text for the same key',
    })),
    { text: `ann ${did}`, fault: 'this text begins with something else' },
    {
      text: did.replace('key', '\uff4bey'),
      fault:
        'the k is another letter that looks alike: this would be a second text for the same key',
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
    { text: did.slice(0, -1), fault: 'the last letter is missing, so these are other bytes' },
    { text: `${did}1`, fault: 'there is a letter too many, so these are other bytes' },
    {
      text: withBytes(...key),
      fault: 'the bytes ed 01 are missing: nothing says which kind of key it is',
    },
    { text: `${did.slice(0, at)}0${did.slice(at + 1)}`, fault: 'base58 has no 0' },
  ];
};

const keyCheck: Check = check({
  id: '06.2',
  law: 'Each key has exactly one DID, and any other string is refused',
  points: 12,
  place: { file: 'did.ts', symbol: 'keyOf' },
  inputs({ random }): readonly Text[] {
    const keys = Array.from({ length: 6 }, () => random.bytes(32));
    return [
      ...keys.map((key) => ({ text: reference.didOf(key) })),
      ...OTHERS,
      ...variantsOf(keys[0]!, random),
      { text: '', fault: 'there is nothing in it' },
      { text: 'ann', fault: 'a name is no key' },
      { text: START, fault: 'there is no key in it' },
    ];
  },
  observe(parts, { text }) {
    const key = functionsOf(parts).keyOf(text);
    return key instanceof Uint8Array ? { key: hexOf(key) } : { other: wordsOf(key) };
  },
  judge({ text, fault }, { key, other }): Finding | undefined {
    const right = reference.keyOf(text);
    if (right === undefined) {
      if (other === 'undefined') return undefined;
      const isRefused = other === 'null' || other === 'false';
      return {
        diagnosis: isRefused ? 'refuses-otherwise' : 'takes-another-text',
        headline: isRefused
          ? `keyOf refuses a text with ${other}, and not with undefined`
          : 'keyOf accepts a text that is not the DID of an Ed25519 key',
        input: shown(text),
        saw: key === undefined ? other : `a key of ${key.length / 2} bytes`,
        expected: 'undefined',
        because: isRefused ? 'callers look for undefined' : fault!,
      };
    }
    const expected = hexOf(right);
    if (key === expected) return undefined;
    return {
      diagnosis: key === undefined ? 'refuses-a-did' : 'reads-another-key',
      headline:
        key === undefined
          ? 'keyOf finds no key in a DID'
          : 'keyOf gives another key than the one in the DID',
      input: shown(text),
      saw: key ?? other,
      expected: `a Uint8Array with the 32 bytes ${expected}`,
      because: 'the key is what is left of the bytes behind ed 01',
    };
  },
  inputText: ({ text }) => shown(text),
  describe({ text }) {
    const bytes = fromBase58(text.slice(START.length));
    const words = bytes ? `${bytes.length} bytes: ${hexOf(bytes)}` : 'undefined';
    return [
      { text: `the first ${START.length} characters are ${shown(text.slice(0, START.length))}` },
      { text: `fromBase58 of the others gives ${words}` },
    ];
  },
  proves: (count) => `${count} texts: DIDs, other kinds of keys, and texts that look like a DID`,
});

export const didChecks: readonly Check[] = [didCheck, keyCheck];
