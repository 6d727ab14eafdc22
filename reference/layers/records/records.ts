/**
 * The layer of signed records: the id of a record is the hash of its content, and its author signs the id.
 *
 * `open` verifies a received record, and trusts no value that it can compute itself. It does the cheap checks first:
 * the shape (shape.ts), the network and the id. The signature comes last, because it costs eight times as much as those
 * together (110 microseconds, and 1 ms if it is invalid).
 */
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import type { CreateRecords } from '#contracts/records.ts';
import { encodeDid } from './did.ts';
import { createPrefetch } from './prefetch.ts';
import { helloMessage } from './hello.ts';
import { createKeyring } from './keyring.ts';
import { createReadShape } from './shape.ts';
import { decodeSignature, encodeSignature, isSignature, recordText } from './signature.ts';

// The keyring caches the public key of each DID, and `readShape` caches compiled schemas. Both cache only results of
// pure functions, so all nodes of a process can share them.
const keyring = createKeyring();
const readShape = createReadShape((text) => keyring(text).ok);

/** The reference implementation of layer 6. */
export const create: CreateRecords = ({ content, network, verify: customVerify, checkAhead }) => {
  // For a large batch, OpenSSL checks the signatures in advance on other cores. Its result is `fastAnswer`.
  const prefetch = createPrefetch(keyring, checkAhead);

  const verify = (
    did: Did,
    message: Uint8Array,
    signature: Uint8Array,
    fastAnswer?: boolean,
  ): boolean => {
    if (customVerify) return customVerify(did, message, signature);
    const key = keyring(did);
    return key.ok && isSignature(key.value, message, signature, fastAnswer);
  };

  const verifyText = (
    did: Did,
    message: Uint8Array,
    text: string,
    fastAnswer?: boolean,
  ): boolean => {
    const signature = decodeSignature(text);
    return signature !== undefined && verify(did, message, signature, fastAnswer);
  };

  return {
    did: encodeDid,

    publicKey(did) {
      const key = keyring(did);
      return key.ok ? accepted(key.value.publicKey.slice()) : key; // The copy protects the cached key.
    },

    sign(draft, signer) {
      const hash = content.id({ ...draft });
      if (!hash.ok) throw new Error(`a draft has no canonical form: ${hash.reason}`);
      const id = hash.value as RecordId;
      return { ...draft, id, signature: encodeSignature(signer.sign(recordMessage(id))) };
    },

    open(value) {
      const shape = readShape(value);
      if (!shape.ok) return shape;
      const record = shape.value;
      const hash = content.id(value as { readonly [key: string]: Json });
      if (!hash.ok) return refused('malformed', `${hash.status}, ${hash.reason}`);
      if (record.network !== network) {
        return refused('network_mismatch', `expected ${network}, came ${record.network}`);
      }
      if (hash.value !== record.id) {
        return refused('id_mismatch', `expected ${hash.value}, came ${record.id}`);
      }
      const fastAnswer = prefetch.answer(record);
      if (!verifyText(record.author, recordMessage(record.id), record.signature, fastAnswer)) {
        return refused(
          'signature_invalid',
          `expected a signature of ${record.author} over ${record.id}`,
        );
      }
      return accepted(record);
    },

    expecting: prefetch.during,

    verify: (did, message, signature) => verify(did, message, signature),

    // In the handshake, a node proves that it has its key. The signature covers both DIDs, both nonces and the
    // connection.
    proveHello({ mine, theirs, binding }, signer) {
      if (signer.did !== mine.did) {
        throw new Error(`expected the signer of ${mine.did}, came that of ${signer.did}`);
      }
      const message = helloMessage(content, { signer: mine, peer: theirs }, binding);
      if (!message.ok) throw new Error(`no Hello to prove: ${message.reason}`);
      return encodeSignature(signer.sign(message.value));
    },

    checkHello({ mine, theirs, binding }, signature) {
      const message = helloMessage(content, { signer: theirs, peer: mine }, binding);
      return message.ok && verifyText(theirs.did, message.value, signature);
    },
  };
};

const recordMessage = (id: RecordId): Uint8Array => Buffer.from(recordText(id));
