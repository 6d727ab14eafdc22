/** The plain solution: everything that both know. It is the message of the reference, so the two can connect. */
import type { Json } from '#contracts/identifiers.ts';
import type { Facts } from '#given/lab-06-signed-record';

export const helloText = (signer: Facts, peer: Facts, binding: string): Json => ({
  purpose: 'icn/v1/hello',
  signer: signer.did,
  peer: peer.did,
  network: signer.network,
  protocol: signer.protocol,
  signerNonce: signer.nonce,
  peerNonce: peer.nonce,
  binding,
});
