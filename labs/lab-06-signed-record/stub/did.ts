/**
 * DIDs: an identifier that is a key.
 *
 * Nobody gives out identifiers in this network. Each node has a key
 * pair, and its DID is the public key, encoded as a string.
 */
import { todo } from '#checkpoint';
import { fromBase58, toBase58 } from '#given/lab-06-signed-record';

/**
 * 06.1 The DID of an Ed25519 key of 32 bytes.
 *
 * The format is `did:key:z`, and then in base58 the two bytes `ed 01`,
 * which mean Ed25519, and the key.
 */
export const didOf = (key: Uint8Array): string => {
  return todo('06.1');
};

/**
 * 06.2 The key of a DID, or `undefined`.
 *
 * It comes from somebody else, and can be any string. Each key has
 * exactly one DID. If two strings meant one key, one member could have
 * two accounts.
 */
export const keyOf = (did: string): Uint8Array | undefined => {
  return todo('06.2');
};
