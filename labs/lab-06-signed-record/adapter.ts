/**
 * The adapter of lab 06 (signed records): builds the node's records layer from the learner's functions.
 *
 * The reference first checks the shape of a record, and refuses handshakes that make no sense, such as that of a node
 * with itself. The reference also signs, because signing needs the secret key.
 *
 * Two nodes connect only if both use the same format for the message that they sign in the handshake. Learners choose
 * their own format, but a peer may run the reference. Such a peer refuses the first Hello. Its own signature shows that
 * it uses the reference's format, so this node uses that format for their next connection.
 */
import { accepted, refused } from '#contracts/outcome.ts';
import type { CreateRecords, HelloFacts, Records, SignedRecord } from '#contracts/records.ts';
import { helloMessage } from '#reference/layers/records/hello.ts';
import { create as createReference } from '#reference/layers/records/records.ts';
import { encodeSignature } from '#reference/layers/records/signature.ts';
import type { Adapter } from '../checkpoint.ts';
import type { Verdict } from './given.ts';
import { functionsOf, wordsOf } from './parts.ts';
import { textOf, tools } from './tools.ts';

export const adapter: Adapter = (parts) => {
  const { didOf, keyOf, isSignedBy, open, helloText } = functionsOf(parts);

  const create: CreateRecords = ({ content, network }) => {
    // This instance accepts every signature, so the learner's function decides.
    const reference = createReference({ content, network, verify: () => true });

    const isProof = (did: string, message: Uint8Array, signature: string): boolean =>
      isSignedBy(tools, did, textOf(message), signature) === true;

    /** The bytes to sign for a Hello, in the learner's format. */
    const ownMessage = (signer: HelloFacts, peer: HelloFacts, binding: string): Uint8Array => {
      const text = content.canonicalize(helloText(signer, peer, binding));
      if (!text.ok) throw new Error(`helloText of lab 06 gives no JSON: ${text.reason}`);
      return new TextEncoder().encode(text.value);
    };

    /** The peers that have signed a Hello in the reference's format. They accept no other format. */
    const ofReference = new Set<string>();

    return {
      sign: reference.sign,
      did: (key) => didOf(key) as ReturnType<Records['did']>,
      publicKey(did) {
        const key = keyOf(did);
        if (key instanceof Uint8Array) return accepted(key);
        const right = reference.publicKey(did);
        return right.ok ? refused('did_invalid', `keyOf of lab 06 gives ${wordsOf(key)}`) : right;
      },
      verify: (did, message, signature) => isProof(did, message, encodeSignature(signature)),
      open(value) {
        const right = reference.open(value);
        if (!right.ok && right.status !== 'id_mismatch') return right;
        const record = value as unknown as SignedRecord;
        const verdict = open(tools, record) as Verdict;
        return verdict === 'accepted'
          ? accepted(record)
          : refused(
              verdict,
              `open in record.ts says ${wordsOf(verdict)} about record ${record.sequence} in ${record.topic}`,
            );
      },
      proveHello(transcript, signer) {
        const proof = reference.proveHello(transcript, signer); // This throws if the two must not connect.
        const { mine, theirs, binding } = transcript;
        if (ofReference.has(theirs.did)) return proof;
        return encodeSignature(signer.sign(ownMessage(mine, theirs, binding)));
      },
      checkHello(transcript, signature) {
        if (!reference.checkHello(transcript, signature)) return false;
        const { mine, theirs, binding } = transcript;
        if (isProof(theirs.did, ownMessage(theirs, mine, binding), signature)) return true;
        const right = helloMessage(content, { signer: theirs, peer: mine }, binding);
        const isOfReference = right.ok && isProof(theirs.did, right.value, signature);
        if (isOfReference) ofReference.add(theirs.did);
        return isOfReference;
      },
    };
  };
  return { records: create };
};
