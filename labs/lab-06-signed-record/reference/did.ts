/** Exports the reference's DID encoding and decoding with the interface of lab 06 (signed record). */
import { decodeDid, encodeDid } from '#reference/layers/records/did.ts';

export const didOf: (key: Uint8Array) => string = encodeDid;

export const keyOf = (did: string): Uint8Array | undefined => {
  const key = decodeDid(did);
  return key.ok ? key.value : undefined;
};
