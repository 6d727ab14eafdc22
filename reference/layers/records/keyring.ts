/**
 * A bounded cache of public keys by DID, so that an author's key is decoded once and not for each record.
 *
 * The oldest key is evicted first. An invalid DID is not cached.
 */
import { accepted, type Outcome } from '#contracts/outcome.ts';
import { decodeDid } from './did.ts';
import { createVerifyingKey, type VerifyingKey } from './signature.ts';

/** The most keys in the cache. Each takes about 400 bytes. */
const KEYS_MAX = 4_096;

/** Returns the key that a DID encodes. The key is shared through the cache, so the caller must not mutate it. */
export type Keyring = (did: string) => Outcome<VerifyingKey, 'did_invalid'>;

/** Makes an empty keyring. */
export const createKeyring = (): Keyring => {
  const keys = new Map<string, VerifyingKey>();
  return (did) => {
    const known = keys.get(did);
    if (known !== undefined) return accepted(known);
    const publicKey = decodeDid(did);
    if (!publicKey.ok) return publicKey;
    const key = createVerifyingKey(publicKey.value);
    for (const oldest of keys.keys()) {
      if (keys.size < KEYS_MAX) break;
      keys.delete(oldest);
    }
    keys.set(did, key);
    return accepted(key);
  };
};
