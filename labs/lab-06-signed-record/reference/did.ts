/** The DIDs of the reference behind the learner's interface. */
import { decodeDid, encodeDid } from '#reference/layers/records/did.ts';

export const didOf: (key: Uint8Array) => string = encodeDid;

export const keyOf = (did: string): Uint8Array | undefined => {
  const key = decodeDid(did);
  return key.ok ? key.value : undefined;
};
