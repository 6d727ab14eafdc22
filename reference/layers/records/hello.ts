/**
 * Builds the text that each node signs in the handshake: signer, peer, network, protocol, both nonces and the channel
 * binding. A _Hello_ is a node's first message in the handshake, with its DID and its nonce.
 *
 * The signature is therefore valid for one handshake only. It cannot be replayed to another peer, at another time or on
 * another connection, and it cannot be reflected to its signer.
 */
import type { Content } from '#contracts/content.ts';
import type { HelloFacts, HelloTranscript } from '#contracts/records.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';

/** A tag for domain separation: the signature of a Hello is never valid for a record, nor the other way round. */
const PURPOSE = 'icn/v1/hello';

interface Direction {
  readonly signer: HelloFacts;
  readonly peer: HelloFacts;
}

/** The bytes that `signer` signs for `peer`, or the reason why the two must not connect. */
export const helloMessage = (
  content: Content,
  { signer, peer }: Direction,
  binding: HelloTranscript['binding'],
): Outcome<Uint8Array, 'hello_refused'> => {
  const reason = refuseHandshake({ signer, peer });
  if (reason !== undefined) return refused('hello_refused', reason);
  const text = content.canonicalize({
    purpose: PURPOSE,
    signer: signer.did,
    peer: peer.did,
    network: signer.network,
    protocol: signer.protocol,
    signerNonce: signer.nonce,
    peerNonce: peer.nonce,
    binding,
  });
  return text.ok
    ? accepted(new TextEncoder().encode(text.value))
    : refused('hello_refused', text.reason);
};

const refuseHandshake = ({ signer, peer }: Direction): string | undefined => {
  if (signer.did === peer.did) return 'expected another peer, came our own DID';
  if (signer.nonce === peer.nonce) return 'expected two nonces, came one twice';
  if (signer.network !== peer.network) {
    return `expected one network, came ${signer.network} and ${peer.network}`;
  }
  if (signer.protocol !== peer.protocol) {
    return `expected one protocol, came ${signer.protocol} and ${peer.protocol}`;
  }
  return undefined;
};
