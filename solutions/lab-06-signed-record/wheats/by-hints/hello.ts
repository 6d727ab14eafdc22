/** Follows the third hint of each check word for word. */
import type { Json } from '#contracts/identifiers.ts';
import type { Facts } from '#given/lab-06-signed-record';

// The nonce of the peer is its challenge for this meeting: cover it. The binding tells connections to two nodes
// apart: cover it too. Any other fact is your choice.
export const helloText = (_: Facts, peer: Facts, binding: string): Json => ({
  challenge: peer.nonce,
  binding,
});
