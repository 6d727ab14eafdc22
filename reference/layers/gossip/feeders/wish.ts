/**
 * A wish says which pushes a node wants from one peer.
 *
 * It is sent as the prefix of a digest's nonce. Every digest therefore repeats it, and earlier versions ignore it.
 */

/** Every record; random pushes in the first two hops only; random pushes. */
const WISHES = ['push-all', 'push-few', 'push-any'] as const;
export type Wish = (typeof WISHES)[number];

export const withWish = (nonce: string, wish: Wish): string => wish + nonce.slice(wish.length);

export const wishIn = (nonce: string): Wish | undefined =>
  WISHES.find((wish) => nonce.startsWith(wish));
