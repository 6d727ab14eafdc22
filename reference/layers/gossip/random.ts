/** The random choices of gossip. All use the injected generator, so that a simulation can be repeated. */
import type { GossipOptions } from '#contracts/gossip.ts';

type Random = GossipOptions['random'];

/** Chooses up to `count` random items of a list, with the first steps of a Fisher-Yates shuffle. */
export const sample = <Item>(list: readonly Item[], count: number, random: Random): Item[] => {
  const pool = [...list];
  for (let index = 0; index < Math.min(count, pool.length - 1); index++) {
    const other = index + Math.floor(random() * (pool.length - index));
    [pool[index], pool[other]] = [pool[other]!, pool[index]!];
  }
  return pool.slice(0, count);
};

const randomBase64url = (length: number, random: Random): string =>
  Buffer.from(Array.from({ length }, () => Math.floor(random() * 256))).toString('base64url');

/** 16 random bytes in base64url. */
export const randomNonce = (random: Random): string => randomBase64url(16, random);

/** 8 random bytes in base64url. */
export const randomSalt = (random: Random): string => randomBase64url(8, random);
