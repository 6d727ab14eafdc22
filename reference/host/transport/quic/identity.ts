/**
 * Converts Ed25519 keys to and from the formats of libp2p, because the native QUIC layer uses libp2p's certificate.
 *
 * The native layer takes a private key as the protobuf `PrivateKey{Type: Ed25519, Data: seed || public}`. It reports a
 * peer id as base58btc of an identity multihash of the protobuf `PublicKey{Type: Ed25519, Data}`. That is the key
 * itself and not a hash of it, so the key can be read back (libp2p specs, peer-ids.md).
 */
import { createPrivateKey, createPublicKey } from 'node:crypto';

/** Field 1 = type 1 (Ed25519), field 2 = 64 bytes. */
const PRIVATE_KEY_PREFIX = Buffer.from('08011240', 'hex');
/** Identity multihash of 36 bytes; field 1 = type 1 (Ed25519), field 2 = 32 bytes. */
const PEER_ID_PREFIX = '002408011220';
const PEER_ID_BYTES = 38;
/** 38 bytes take at most 52 base58 digits; nothing longer is worth decoding. */
const PEER_ID_DIGITS_MAX = 52;
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

/** The 32-byte public key of a 32-byte Ed25519 seed. */
export const publicKeyOf = (seed: Uint8Array): Uint8Array => {
  const key = createPrivateKey({ key: seed, format: 'raw-private', asymmetricKeyType: 'ed25519' });
  return new Uint8Array(createPublicKey(key).export({ format: 'raw-public' }));
};

/** The seed and its public key in libp2p's protobuf. */
export const privateKeyProto = (seed: Uint8Array): Uint8Array =>
  Buffer.concat([PRIVATE_KEY_PREFIX, seed, publicKeyOf(seed)]);

const decodeBase58 = (text: string): Buffer | undefined => {
  let value = 0n;
  for (const digit of text) {
    const at = BASE58.indexOf(digit);
    if (at < 0) return undefined;
    value = value * 58n + BigInt(at);
  }
  const hex = value.toString(16).padStart(PEER_ID_BYTES * 2, '0');
  return hex.length === PEER_ID_BYTES * 2 ? Buffer.from(hex, 'hex') : undefined;
};

/** The Ed25519 key in the peer id at the end of a multiaddr. Undefined if the multiaddr has no such key. */
export const provenKey = (multiaddr: string): Uint8Array | undefined => {
  const peerId = /\/p2p\/([^/]+)$/.exec(multiaddr)?.[1];
  if (peerId === undefined || peerId.length > PEER_ID_DIGITS_MAX) return undefined;
  const bytes = decodeBase58(peerId);
  if (bytes?.subarray(0, 6).toString('hex') !== PEER_ID_PREFIX) return undefined;
  return new Uint8Array(bytes.subarray(6));
};
