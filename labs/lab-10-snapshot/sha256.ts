/**
 * Implements SHA-256 (FIPS 180-4) for `hash` in `given.ts` of lab 10 (snapshot). The checks start your program hundreds
 * of times, and each start loads all that it imports: a hash library would double their time. In your own programs, use
 * `node:crypto`.
 */

const BLOCK_BYTES = 64;
const ROUNDS = 64;
const LENGTH_BYTES = 8;

/** The first 32 bits after the point in the square roots of the first 8 primes, and the cube roots of the first 64. */
const INITIAL = new Int32Array([0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19]);
const CONSTANTS = new Int32Array([0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5, 0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da, 0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967, 0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070, 0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3, 0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2]);

/** The message schedule of the current block. */
const words = new Int32Array(ROUNDS);

/**
 * Mixes the block at this offset into the state. Rotations are written out, because function calls are slow in a
 * program that has just started.
 */
const compress = (state: Int32Array, message: DataView, offset: number): void => {
  for (let t = 0; t < 16; t++) words[t] = message.getInt32(offset + 4 * t);
  for (let t = 16; t < ROUNDS; t++) {
    const x = words[t - 15]!;
    const y = words[t - 2]!;
    const sigma0 = ((x >>> 7) | (x << 25)) ^ ((x >>> 18) | (x << 14)) ^ (x >>> 3);
    const sigma1 = ((y >>> 17) | (y << 15)) ^ ((y >>> 19) | (y << 13)) ^ (y >>> 10);
    words[t] = (words[t - 16]! + sigma0 + words[t - 7]! + sigma1) | 0;
  }
  let { 0: a = 0, 1: b = 0, 2: c = 0, 3: d = 0, 4: e = 0, 5: f = 0, 6: g = 0, 7: h = 0 } = state;
  for (let t = 0; t < ROUNDS; t++) {
    const sum0 = ((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10));
    const sum1 = ((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7));
    const first = (h + sum1 + ((e & f) ^ (~e & g)) + CONSTANTS[t]! + words[t]!) | 0;
    const second = (sum0 + ((a & b) ^ (a & c) ^ (b & c))) | 0;
    h = g;
    g = f;
    f = e;
    e = (d + first) | 0;
    d = c;
    c = b;
    b = a;
    a = (first + second) | 0;
  }
  const mixed = [a, b, c, d, e, f, g, h];
  for (let index = 0; index < mixed.length; index++) state[index]! += mixed[index]!;
};

/** The hash of the bytes, in hex. */
export const sha256 = (bytes: Uint8Array): string => {
  const blocks = Math.ceil((bytes.length + 1 + LENGTH_BYTES) / BLOCK_BYTES);
  const padded = Buffer.allocUnsafe(blocks * BLOCK_BYTES).fill(0, bytes.length);
  padded.set(bytes);
  padded[bytes.length] = 0x80;
  const message = new DataView(padded.buffer, padded.byteOffset, padded.length);
  message.setBigUint64(padded.length - LENGTH_BYTES, BigInt(8 * bytes.length));

  const state = new Int32Array(INITIAL);
  for (let block = 0; block < blocks; block++) compress(state, message, block * BLOCK_BYTES);
  // The message is no longer needed, and the hash takes its place.
  for (let index = 0; index < state.length; index++) message.setInt32(4 * index, state[index]!);
  return padded.toString('hex', 0, state.byteLength);
};
