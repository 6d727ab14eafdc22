/**
 * The handshake of a session: both sides send a Hello, and each proves that it has the key of its DID.
 *
 * The proof is a signature over both Hellos, with their nonces, and over the binding of the link. So a recorded proof
 * fits no other link. If this node dialled a DID, it accepts no other one.
 */
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import { PROTOCOL, type Hello, type HelloProof } from '#contracts/messages.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { HelloFacts, Records, Signer } from '#contracts/records.ts';
import type { Link } from '#contracts/transport.ts';

/** Why a node refuses its own Hello. */
export const OWN_ADDRESS = 'this is the address of this node itself';

export interface HandshakeOptions {
  readonly link: Pick<Link, 'proven' | 'binding'>;
  readonly records: Pick<Records, 'proveHello' | 'checkHello'>;
  readonly signer: Signer;
  readonly network: NetworkId;
  /** The DID that was dialled, if it was known. */
  readonly expected: Did | undefined;
  readonly twins?: Twins | undefined;
}

/** Finds out whether a peer with this node's key is this node itself or another one. */
export interface Twins {
  /** The nonces of this node's own Hellos. */
  readonly nonces: Set<string>;
  /** Another node has proven that it has this node's key. */
  readonly onDuplicateKey: () => void;
}

export interface Handshake {
  /** The content of our Hello. */
  readonly mine: HelloFacts;
  /** Takes their Hello. Returns our proof: signed once, however often they repeat their Hello. */
  answer(hello: Hello): Outcome<HelloProof, 'hello_refused'>;
  /** Takes their proof, after their Hello. Returns the DID that it proves. */
  verify(proof: HelloProof): Outcome<Did, 'hello_refused'>;
}

/** `nonce` is new for every link. */
export const createHandshake = (options: HandshakeOptions, nonce: string): Handshake => {
  const { link, records, signer, network, expected, twins } = options;
  const mine: HelloFacts = { did: signer.did, network, protocol: PROTOCOL, nonce };
  let theirs: HelloFacts | undefined;
  let proof: HelloProof | undefined;
  twins?.nonces.add(nonce);

  /** The reason to refuse a Hello, if there is one. */
  const objection = (hello: Hello): string | undefined => {
    if (hello.protocol !== PROTOCOL) return `expected protocol ${PROTOCOL}, got ${hello.protocol}`;
    if (hello.network !== network) return `expected network ${network}, got ${hello.network}`;
    if (hello.did === signer.did) {
      return twins?.nonces.has(hello.nonce) ? OWN_ADDRESS : 'the peer has the key of this node';
    }
    if (hello.nonce === nonce) return 'the peer sent back the nonce of this node';
    if (link.proven !== undefined && hello.did !== link.proven) {
      return `the link proves ${link.proven}, the Hello says ${hello.did}`;
    }
    if (expected !== undefined && hello.did !== expected) {
      return `dialled ${expected}, got ${hello.did}`;
    }
    if (theirs && (theirs.nonce !== hello.nonce || theirs.did !== hello.did)) {
      return 'a second Hello differs from the first';
    }
    return undefined;
  };

  /** In another network the same key does no harm, because each record names its network. */
  const isTwin = (hello: Hello): boolean =>
    hello.did === signer.did &&
    hello.network === network &&
    link.proven === signer.did &&
    twins?.nonces.has(hello.nonce) === false;

  return {
    mine,
    answer(hello) {
      const reason = objection(hello);
      if (reason !== undefined) {
        if (isTwin(hello)) twins?.onDuplicateKey();
        return refused('hello_refused', reason);
      }
      // Without `type`, because both sides must sign the same facts.
      const { did, protocol } = hello;
      theirs = { did, network: hello.network, protocol, nonce: hello.nonce };
      const transcript = { mine, theirs, binding: link.binding };
      proof ??= {
        type: 'hello-proof',
        nonce: hello.nonce,
        signature: records.proveHello(transcript, signer),
      };
      return accepted(proof);
    },
    verify(given) {
      // The session calls this only after their Hello.
      const transcript = { mine, theirs: theirs!, binding: link.binding };
      const { did } = transcript.theirs;
      if (given.nonce === nonce && records.checkHello(transcript, given.signature)) {
        return accepted(did);
      }
      return refused('hello_refused', `the proof of ${did} does not fit this link`);
    },
  };
};
