/**
 * Encodes and decodes a wish, which states which pushes of gossip a node wants from one peer (see feeders.ts).
 *
 * It is sent as the prefix of a digest's nonce. Every digest therefore repeats it, and earlier versions ignore it.
 */

/**
 * `push-all` asks for every record. `push-few` asks for random pushes only in a record's first two hops from its
 * author. `push-any` asks for the usual random pushes.
 */
const WISHES = ['push-all', 'push-few', 'push-any'] as const;
export type Wish = (typeof WISHES)[number];

export const withWish = (nonce: string, wish: Wish): string => wish + nonce.slice(wish.length);

export const wishIn = (nonce: string): Wish | undefined =>
  WISHES.find((wish) => nonce.startsWith(wish));
