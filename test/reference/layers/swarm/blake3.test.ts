/** The short BLAKE3 is BLAKE3: official vectors, the library at every length, and the specification's tree. */
import { blake3 as library } from '@noble/hashes/blake3.js';
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { blake3 } from '#reference/layers/swarm/blake3.ts';

/** The input of the official vectors: 0 to 250, again and again. */
const vectorInput = (length: number): Uint8Array =>
  Uint8Array.from({ length }, (_, index) => index % 251);

/** The first 32 bytes of `hash` in test_vectors.json of BLAKE3-team/BLAKE3. */
const VECTORS: readonly (readonly [length: number, hash: string])[] = [
  [0, 'af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262'],
  [1, '2d3adedff11b61f14c886e35afa036736dcd87a74d27b5c1510225d0f592e213'],
  [1023, '10108970eeda3eb932baac1428c7a2163b0e924c9a9e25b35bba72b28f70bd11'],
  [1024, '42214739f095a406f3fc83deb889744ac00df831c10daa55189b5d121c855af7'],
  [1025, 'd00278ae47eb27b34faecf67b4fe263f82d5412916c1ffd97c8cb7fb814b8444'],
  [2048, 'e776b6028c7cd22a4d0ba182a8bf62205d2ef576467e838ed6f2529b85fba24a'],
  [2049, '5f4d72f40d7a5f82b15ca2b2e44b1de3c2ef86c426c95c1af0b6879522563030'],
  [3072, 'b98cb0ff3623be03326b373de6b9095218513e64f1ee2edd2525c7ad1e5cffd2'],
];

describe('BLAKE3 of short inputs', () => {
  it.each(VECTORS)('gives the official hash of %i bytes', (length, hash) => {
    expect(bytesToHex(blake3(vectorInput(length)))).toBe(hash);
  });

  it('equals the library at every length of a chunk, and beyond', () => {
    for (let length = 0; length <= 1_100; length++) {
      const bytes = vectorInput(length).map((byte) => byte ^ (length & 0xff));
      expect(bytesToHex(blake3(bytes)), `${length} bytes`).toBe(bytesToHex(library(bytes)));
    }
  });

  it('equals the library on random inputs, wherever in a buffer they lie', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 1_100 }), fc.nat(7), (bytes, before) => {
        const inside = concatBytes(new Uint8Array(before).fill(255), bytes).subarray(before);
        expect(blake3(inside)).toEqual(library(bytes));
      }),
      { numRuns: 500 },
    );
  });

  it('remembers nothing of the input before', () => {
    const [long, short] = [vectorInput(1_000), vectorInput(3)];
    const alone = blake3(short);
    blake3(long);
    expect(blake3(short)).toEqual(alone);
  });
});
