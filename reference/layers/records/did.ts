/**
 * Converts between Ed25519 public keys and DIDs. A did:key is `did:key:z`, followed by the base58btc encoding of a
 * prefix of two bytes and the 32 bytes of the key.
 *
 * A DID is used as an account, as a key in maps and as a part of hashed content, so each public key must have exactly
 * one DID. The decoder therefore encodes the key again, and compares the two texts.
 */
import type { Did } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { decodeBase58, encodeBase58 } from './base58.ts';

const PREFIX = 'did:key:z';
/** The multicodec of an Ed25519 public key, 0xed as a varint. */
const MULTICODEC = [0xed, 0x01] as const;
const KEY_BYTES = 32;
/** 34 bytes that begin with 0xed01 are always 47 digits of base58, and the first three are `6Mk`. */
const DID_CHARACTERS = PREFIX.length + 47;

/** The DID of a public key. Throws if the key does not have 32 bytes. */
export const encodeDid = (publicKey: Uint8Array): Did => {
  if (publicKey.length !== KEY_BYTES) {
    throw new RangeError(`expected a key of ${KEY_BYTES} bytes, came ${publicKey.length}`);
  }
  return `${PREFIX}${encodeBase58([...MULTICODEC, ...publicKey])}` as Did;
};

/** The public key of a DID. The length is checked first, because decoding base58 takes quadratic time. */
export const decodeDid = (did: string): Outcome<Uint8Array, 'did_invalid'> => {
  const refuse = (expected: string) =>
    refused('did_invalid', `expected ${expected}, came ${JSON.stringify(did.slice(0, 80))}`);
  if (did.length !== DID_CHARACTERS) return refuse(`${DID_CHARACTERS} characters`);
  const bytes = decodeBase58(did.slice(PREFIX.length));
  const key = bytes?.slice(MULTICODEC.length) ?? new Uint8Array();
  // This one comparison checks the prefix, the kind of key and the encoding.
  if (key.length !== KEY_BYTES || encodeDid(key) !== did) {
    return refuse(`${PREFIX} and an Ed25519 key in its one spelling`);
  }
  return accepted(key);
};
