/** How much memory a limiter keeps after many keys, measured: what it says of itself proves nothing. */
import { Buffer } from 'node:buffer';
import type { CreateLimiter, TrustClass } from '#given/lab-04-trust-gate';
import { heldBytes } from '#labs/harness/checks/memory.ts';

/** Names so long that the memory of each key is seen among everything else. */
const NAME_LENGTH = 1_000;

/** Names that were kept, to the next thousand, after so many keys have sent one message each. */
export const keptAfter = (
  create: CreateLimiter,
  peersMax: number,
  keys: number,
  trust: TrustClass,
): number => {
  const isHeard = create(peersMax);
  const before = heldBytes();
  for (let key = 0; key < keys; key++) {
    // A string of its own: one that is put together would share its memory with the others.
    const name = Buffer.from(String(key).padStart(NAME_LENGTH, 'k')).toString('latin1');
    isHeard(0, name, trust);
  }
  const kept = Math.round((heldBytes() - before) / NAME_LENGTH / 1_000) * 1_000;
  // The limiter is still in use, so its memory is.
  isHeard(0, 'ann', trust);
  return Math.min(keys, Math.max(0, kept));
};
