/**
 * Makes and reads the nonces of a session with a peer. Each contains the time at which it was made, and cannot be
 * guessed.
 *
 * The layout is that of a UUID of version 7 (RFC 9562, section 5.7): 48 bits of milliseconds since 1970, then 74 random
 * bits, with the bits for version and variant between them. The time lets nodes compare their clocks. A version of the
 * node that does not know this layout sees the 16 opaque bytes that it expects.
 */

/** Makes a nonce that contains `timeMs`. The caller must pass 16 random bytes. */
export const nonceAt = (timeMs: number, random: Uint8Array): string => {
  const bytes = Buffer.from(random);
  bytes.writeUIntBE(Math.min(Math.max(0, Math.floor(timeMs)), 2 ** 48 - 1), 0, 6);
  bytes[6] = 0x70 | (bytes[6]! & 0x0f);
  bytes[8] = 0x80 | (bytes[8]! & 0x3f);
  return bytes.toString('base64url');
};

/**
 * The time at which a nonce was made, by the sender's clock. Undefined if the nonce has another layout. One in 64 fully
 * random nonces has this layout by chance.
 */
export const timeOf = (nonce: string): number | undefined => {
  const bytes = Buffer.from(nonce, 'base64url');
  if (bytes.length !== 16 || bytes[6]! >> 4 !== 7 || bytes[8]! >> 6 !== 2) return undefined;
  return bytes.readUIntBE(0, 6);
};
