/**
 * The handshake on a new connection: both sides send a Hello, and each proves that it has the secret key of its DID.
 *
 * The proof is a signature over both Hellos, with their nonces, and over the channel binding of the connection. So a
 * recorded proof cannot be replayed on another connection. If this node dialled a particular DID, it accepts no other.
 */
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import { PROTOCOL, type Hello, type HelloProof } from '#contracts/messages.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { HelloFacts, Records, Signer } from '#contracts/records.ts';
import type { Link } from '#contracts/transport.ts';

/** The reason with which a node refuses its own Hello, after it has dialled itself. */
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

/**
 * The state for detecting a twin: another node with this node's key, as opposed to a connection to this node itself.
 */
export interface Twins {
  /** The nonces of this node's own Hellos. */
  readonly nonces: Set<string>;
  /** Called when another node has proven that it has this node's key. */
  readonly onDuplicateKey: () => void;
}

export interface Handshake {
  /** The content of this node's Hello. */
  readonly mine: HelloFacts;
  /**
   * Checks the peer's Hello, and returns this node's proof. The proof is signed once, even if the peer repeats its
   * Hello.
   */
  answer(hello: Hello): Outcome<HelloProof, 'hello_refused'>;
  /**
   * Checks the peer's proof, and returns the DID that it proves. The caller must wait until `answer` has accepted a
   * Hello.
   */
  verify(proof: HelloProof): Outcome<Did, 'hello_refused'>;
}

/** Makes the handshake of one connection. The caller must pass a fresh `nonce` for every connection. */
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

  /**
   * Whether the Hello is from another node with this node's key. The same key in another network does no harm, because
   * each record names its network.
   */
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
      // The field `type` is left out, because both sides must sign the same facts.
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
      // `theirs` is set, because the session calls `verify` only after the peer's Hello.
      const transcript = { mine, theirs: theirs!, binding: link.binding };
      const { did } = transcript.theirs;
      if (given.nonce === nonce && records.checkHello(transcript, given.signature)) {
        return accepted(did);
      }
      return refused('hello_refused', `the proof of ${did} does not fit this link`);
    },
  };
};
