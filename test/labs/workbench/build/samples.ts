/** Results that must be the same in Node.js and with the stand-ins. */
import { isUtf8 } from 'node:buffer';
import { dirname } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { referenceLayers } from '#reference/layers/layers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate } from '#reference/sim/simulation.ts';
import { aggregatorOf, verifierOf } from '#reference/swarm/engines/keys.ts';

const FAULTS = { loss: 0.1, duplicates: 0.1, reorder: true, partitions: 1, crashes: 1 };

const run = async (seed: string) => {
  const plan = planWith({ seed, nodes: 3, entries: 12, ...FAULTS });
  const { verdict, traceHash } = await simulate({ plan, layersOf: () => referenceLayers });
  return { verdict, traceHash };
};

const throws = (act: () => unknown): boolean => {
  try {
    act();
    return false;
  } catch {
    return true;
  }
};

export const samples = async () => {
  const text = Buffer.from(JSON.stringify(Array.from({ length: 900 }, (_, at) => at ** 3)));
  const packed = deflateRawSync(text, { level: 1 });
  const key = aggregatorOf('a run');
  const signature = key.sign(text);
  return {
    runs: [await run('1'), await run('2')],
    base64url: Buffer.from('-_-_-w', 'base64url').toString('base64url'),
    isUtf8: [Buffer.from('李'), Buffer.from('c328', 'hex')].map((bytes) => isUtf8(bytes)),
    folders: ['', '/', 'a', 'a/', '/a', 'a/b', '/a/b/'].map((path) => dirname(path)),
    isInflated: inflateRawSync(packed).equals(text),
    isRefused: [
      throws(() => inflateRawSync(packed, { maxOutputLength: text.length - 1 })),
      throws(() => inflateRawSync(packed.subarray(0, 100))),
    ],
    signature: Buffer.from(signature).toString('hex'),
    fits: [text, packed].map((bytes) => verifierOf(key.publicKey).verify(0, bytes, signature)),
  };
};
