/**
 * The handshake: two nodes meet on a new connection, and each proves
 * that it owns its DID.
 *
 * Both send a Hello, of the type `Facts`. Then each signs the message
 * that `helloText` builds, and the other one builds the same message
 * and verifies the signature.
 */
import { todo } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import type { Facts } from '#given/lab-06-signed-record';

/**
 * 06.7 Everything that the signature of a Hello covers, as one JSON
 * value: a string, a list or an object.
 *
 * `signer` has signed, and `peer` must be convinced. `binding` is the
 * channel binding, a string that both ends know. Connections to two
 * nodes never have the same binding, but two connections to one node
 * may. Two nonces or bindings can differ in a single character. The
 * message depends only on the arguments.
 *
 * A signature convinces one peer, on one connection, once. It helps
 * neither in a replay attack nor a man in the middle. What you cover is
 * your decision.
 */
export const helloText = (
  signer: Facts,
  peer: Facts,
  binding: string,
): Json => {
  return todo('06.7');
};
