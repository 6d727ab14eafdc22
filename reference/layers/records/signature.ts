/**
 * Ed25519 verification: the only place that decides whether a signature is valid.
 *
 * RFC 8032 leaves some cases open: verifiers disagree on keys of small order, on non-canonical encodings of points, and
 * on points with a small-order component. Nodes that disagree on a signature would have different ledgers. So one
 * strict verifier defines validity: @noble/ed25519 without ZIP 215.
 *
 * That verifier is slow (800 signatures a second, where OpenSSL does 10 000), so OpenSSL is a fast path for ordinary
 * keys and points. OpenSSL checks S*B = R + k*A, which implies the equation of the strict verifier, 8*S*B = 8*R +
 * 8*k*A. Only OpenSSL's "yes" is final, because it refuses some points with a small-order component that the strict
 * verifier accepts.
 */
import { createHash, createPublicKey, verify as verifyFast, type KeyObject } from 'node:crypto';
import { hashes, verify as verifyStrict } from '@noble/ed25519';

hashes.sha512 = (message) => createHash('sha512').update(message).digest();

/** A public key that is prepared once for many signatures. */
export interface VerifyingKey {
  readonly publicKey: Uint8Array;
  /** Whether the key is encoded canonically and is not of small order. */
  readonly isOrdinary: boolean;
  /**
   * Returns OpenSSL's form of the key. It is made at first use: that costs 90 microseconds, as much as a verification.
   */
  prepared(): KeyObject;
}

/** Prepares a key. It does not check that the key is a point on the curve. */
export const createVerifyingKey = (publicKey: Uint8Array): VerifyingKey => {
  let keyObject: KeyObject | undefined;
  return {
    publicKey,
    isOrdinary: isOrdinaryPoint(publicKey),
    prepared: () => (keyObject ??= importKey(publicKey)),
  };
};

/**
 * Whether `signature` is a valid signature of `message` by `key`. If the caller passes `fastAnswer`, it must be
 * OpenSSL's answer for the same key, message and signature.
 */
export const isSignature = (
  key: VerifyingKey,
  message: Uint8Array,
  signature: Uint8Array,
  fastAnswer?: boolean,
): boolean => {
  if (signature.length !== SIGNATURE_BYTES) return false;
  const isOrdinary =
    key.isOrdinary &&
    isOrdinaryPoint(signature.subarray(0, POINT_BYTES)) &&
    littleEndian(signature.subarray(POINT_BYTES)) < GROUP_ORDER;
  if (isOrdinary && (fastAnswer ?? verifyFast(null, message, key.prepared(), signature))) {
    return true;
  }
  return verifyStrict(signature, message, key.publicKey, { zip215: false });
};

/** The text that the author of a record signs. The prefix is for domain separation: no other signed text has it. */
export const recordText = (id: string): string => `icn/v1/record:${id}`;

/** A signature as text: base64url without padding. */
export const encodeSignature = (signature: Uint8Array): string =>
  Buffer.from(signature).toString('base64url');

/**
 * The text of a signature: 86 characters for 64 bytes. The last character encodes only two bits, so the pattern
 * restricts it, and each signature has exactly one text.
 */
export const SIGNATURE_PATTERN = /^[A-Za-z0-9_-]{85}[AQgw]$/;

/** Decodes the text of a signature. Returns undefined if the text does not match `SIGNATURE_PATTERN`. */
export const decodeSignature = (text: string): Uint8Array | undefined =>
  SIGNATURE_PATTERN.test(text) ? Buffer.from(text, 'base64url') : undefined;

const SIGNATURE_BYTES = 64;
const POINT_BYTES = 32;
/** The sizes of the field and of the group of Ed25519 (RFC 8032, 5.1). */
const FIELD_PRIME = 2n ** 255n - 19n;
const GROUP_ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;
/** The y coordinate of a point of order 8. */
const ORDER_8 = 0x05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826n;
/** The y coordinates of the eight points whose order divides 8. Two points with the same y differ in the sign of x. */
const SMALL_ORDER = new Set([0n, 1n, FIELD_PRIME - 1n, ORDER_8, FIELD_PRIME - ORDER_8]);

/** Whether a point is encoded canonically and is not of small order. It may still be off the curve. */
const isOrdinaryPoint = (encoded: Uint8Array): boolean => {
  const y = BigInt.asUintN(255, littleEndian(encoded)); // The 256th bit is the sign of x.
  return y < FIELD_PRIME && !SMALL_ORDER.has(y);
};

const littleEndian = (bytes: Uint8Array): bigint =>
  BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);

const importKey = (publicKey: Uint8Array): KeyObject => {
  const x = Buffer.from(publicKey).toString('base64url');
  return createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' });
};
