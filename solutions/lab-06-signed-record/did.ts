/** The plain solution: a DID is read, written again, and must be the same string. */
import { fromBase58, toBase58 } from '#given/lab-06-signed-record';

const START = 'did:key:z';

export const didOf = (key: Uint8Array): string => START + toBase58([0xed, 0x01, ...key]);

export const keyOf = (did: string): Uint8Array | undefined => {
  const key = fromBase58(did.slice(START.length))?.slice(2);
  return key?.length === 32 && didOf(key) === did ? key : undefined;
};
