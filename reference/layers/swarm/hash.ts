/** The hash function of the swarm (BLAKE3), and the two forms of a hash: 32 bytes, or 64 lower-case hex digits. */
export { blake3, HASH_BYTES } from './blake3.ts';

/** Encodes bytes as lower-case hex digits. */
export const toHex = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('hex');

/** Decodes hex digits. The caller must have validated them. */
export const fromHex = (text: string): Uint8Array => Buffer.from(text, 'hex');

/** Whether a value is a hash in its text form: 64 lower-case hex digits. */
export const isHash = (text: unknown): text is string =>
  typeof text === 'string' && HASH_PATTERN.test(text);

const HASH_PATTERN = /^[0-9a-f]{64}$/;
