/**
 * The adapter of lab 02 makes a whole layer of a learner's frames: nodes run on it through everything that the
 * simulator does to them, and a wrong function is told at the first byte that is wrong.
 */
import { describe, expect, it } from 'vitest';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter } from '#labs/lab-02-frames/adapter.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate } from '#reference/sim/simulation.ts';
import * as solution from '#solutions/lab-02-frames/frames.ts';

const layers = { ...referenceLayers, ...adapter({ frames: solution }) };

describe('a cluster in which every other node has the frames of the solution', () => {
  it('holds every law through loss, partitions and crashes', async () => {
    const plan = planWith({
      seed: 'frames',
      nodes: 4,
      entries: 30,
      loss: 0.3,
      duplicates: 0.2,
      reorder: true,
      partitions: 2,
      crashes: 2,
    });
    const layersOf = (index: number) => (index % 2 === 0 ? layers : referenceLayers);
    const { violations, acknowledged } = await simulate({ plan, layersOf });
    expect(violations).toEqual([]);
    expect(acknowledged).toBeGreaterThan(0);
  });
});

describe('a wrong function', () => {
  const framesWith = (wrong: Parts[string]) =>
    adapter({ frames: { ...solution, ...wrong } }).frames!({ content: createContent() });
  const ping = { type: 'ping', nonce: 'AAAAAAAAAAAAAAAAAAAAAA' } as const;
  const one = framesWith({}).encode(ping);

  it('is told before a peer is sent a wrong frame', () => {
    const frames = framesWith({
      frame: (body: Uint8Array) => solution.frame(solution.frame(body)),
    });
    expect(() => frames.encode(ping)).toThrow(
      /^cannot send: frame gives 000000(..)000000(..)\.\.\., and the reference 000000\2/,
    );
  });

  it('is told at the first frame that it loses', () => {
    const createDecoder = (bodyBytesMax: number) => {
      const decoder = solution.createDecoder(bodyBytesMax);
      return { ...decoder, push: (bytes: Uint8Array) => decoder.push(bytes).slice(0, 1) };
    };
    const decoder = framesWith({ createDecoder }).decoder();
    expect(decoder.push(one)).toEqual([{ ok: true, value: ping }]);
    const body = `a body of ${one.length - 4} bytes`;
    expect(() => decoder.push(Buffer.concat([one, one]))).toThrow(
      `misreads a chunk of ${2 * one.length} bytes: push gives [${body}], and the reference [${body}, ${body}]`,
    );
  });
});
