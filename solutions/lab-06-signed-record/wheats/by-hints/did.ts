/** Follows the third hint of each check word for word. */
import { fromBase58, toBase58 } from '#given/lab-06-signed-record';

// Put the bytes 0xed and 0x01 in front of the key, give the list to toBase58, and put did:key:z in front of the
// result.
export const didOf = (key: Uint8Array): string => `did:key:z${toBase58([0xed, 0x01, ...key])}`;

// Decode what is behind did:key:z; that can give undefined. Take what is behind the first two bytes. Return it only
// if it has 32 bytes and didOf gives the whole string for it.
export const keyOf = (did: string): Uint8Array | undefined => {
  const bytes = fromBase58(did.slice('did:key:z'.length));
  if (bytes === undefined) return undefined;
  const key = bytes.slice(2);
  return key.length === 32 && didOf(key) === did ? key : undefined;
};
