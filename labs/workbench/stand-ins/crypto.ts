/**
 * `node:crypto` for a browser: SHA-256, SHA-512, HMAC and Ed25519, by the @noble packages. The browser's own cryptography
 * returns promises, so it cannot replace these functions.
 */
import * as ed25519 from '@noble/ed25519';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { unsupported } from './unsupported.ts';

ed25519.hashes.sha512 = sha512;

type Data = string | Uint8Array;

interface Hash {
  update(data: Data, encoding?: BufferEncoding): Hash;
  copy(): Hash;
  digest(encoding?: BufferEncoding | 'buffer'): Buffer | string;
}

/** A hash of @noble/hashes that has read some bytes. */
interface HashState {
  update(bytes: Uint8Array): unknown;
  clone(): HashState;
  digest(): Uint8Array;
}

const encoder = new TextEncoder();

const bytesOf = (data: Data, encoding?: BufferEncoding): Uint8Array => {
  if (typeof data !== 'string') return data;
  return encoding === undefined ? encoder.encode(data) : Buffer.from(data, encoding);
};

const hashOf = (state: HashState): Hash => ({
  update(data, encoding) {
    state.update(bytesOf(data, encoding));
    return this;
  },
  copy: () => hashOf(state.clone()),
  digest(encoding = 'buffer') {
    const bytes = Buffer.from(state.digest());
    return encoding === 'buffer' ? bytes : bytes.toString(encoding);
  },
});

/** Supports `sha256` and `sha512`. */
export const createHash = (algorithm: string): Hash => {
  if (algorithm === 'sha256') return hashOf(sha256.create());
  if (algorithm === 'sha512') return hashOf(sha512.create());
  return unsupported(`the hash ${algorithm}`);
};

/** Supports `sha256`. */
export const createHmac = (algorithm: string, key: Data): Hash =>
  algorithm === 'sha256'
    ? hashOf(hmac.create(sha256, bytesOf(key)))
    : unsupported(`an HMAC with ${algorithm}`);

/** The hash of `data`, in one call. */
export const hash = (algorithm: string, data: Data, encoding: BufferEncoding | 'buffer' = 'hex') =>
  createHash(algorithm).update(data).digest(encoding);

const KEY_BYTES = 32;
/** In DER, these bytes stand before the bytes of an Ed25519 key (RFC 8410). */
const DER_PREFIX = { pkcs8: '302e020100300506032b657004220420', spki: '302a300506032b6570032100' };

interface PrivateKey {
  readonly seed: Uint8Array;
}

interface PublicKey {
  readonly point: Uint8Array;
  export(options: { readonly format: string; readonly type?: string }): Buffer | object;
}

type EncodedKey =
  | { readonly format: 'der'; readonly key: Uint8Array }
  | { readonly format: 'jwk'; readonly key: { readonly crv: string; readonly x: string } };

const fromDer = ({ key, format }: EncodedKey, type: keyof typeof DER_PREFIX): Uint8Array =>
  format === 'der' && Buffer.from(key).subarray(0, -KEY_BYTES).toString('hex') === DER_PREFIX[type]
    ? Uint8Array.from(key.subarray(-KEY_BYTES))
    : unsupported(`a key other than Ed25519 as ${type}`);

const publicKeyOf = (point: Uint8Array): PublicKey => ({
  point,
  export({ format, type }) {
    if (format === 'jwk') {
      return { crv: 'Ed25519', x: Buffer.from(point).toString('base64url'), kty: 'OKP' };
    }
    if (format !== 'der' || type !== 'spki') return unsupported(`a key as ${format}`);
    return Buffer.concat([Buffer.from(DER_PREFIX.spki, 'hex'), point]);
  },
});

/** Supports an Ed25519 key in DER. */
export const createPrivateKey = (key: EncodedKey): PrivateKey => ({ seed: fromDer(key, 'pkcs8') });

/** Supports a private key, and an Ed25519 key in DER or as JWK. */
export const createPublicKey = (from: PrivateKey | EncodedKey): PublicKey => {
  if ('seed' in from) return publicKeyOf(ed25519.getPublicKey(from.seed));
  const isJwk = from.format === 'jwk' && from.key.crv === 'Ed25519';
  return publicKeyOf(isJwk ? Buffer.from(from.key.x, 'base64url') : fromDer(from, 'spki'));
};

/** Supports `ed25519`. */
export const generateKeyPairSync = (type: string) => {
  if (type !== 'ed25519') return unsupported(`a key of the type ${type}`);
  const privateKey = { seed: crypto.getRandomValues(new Uint8Array(KEY_BYTES)) };
  return { privateKey, publicKey: createPublicKey(privateKey) };
};

/** An Ed25519 signature. It has the same bytes as in Node.js. */
export const sign = (algorithm: string | null, message: Uint8Array, key: PrivateKey): Buffer =>
  algorithm === null
    ? Buffer.from(ed25519.sign(message, key.seed))
    : unsupported(`a signature with ${algorithm}`);

/** Checks an Ed25519 signature, strictly by RFC 8032. Node.js can differ for points with a part of small order. */
export const verify = (
  algorithm: string | null,
  message: Uint8Array,
  key: PublicKey,
  signature: Uint8Array,
): boolean =>
  algorithm === null
    ? signature.length === 2 * KEY_BYTES &&
      ed25519.verify(signature, message, key.point, { zip215: false })
    : unsupported(`a signature with ${algorithm}`);

/** Always throws. The code that prints a swarm's run imports this name, and does not use it. */
export const randomInt = (): number => unsupported('randomInt');
