/** Old and new nodes in one simulated network: a released program runs at half of the places. */
import { describe, expect, it } from 'vitest';
import type { Frames } from '#contracts/frames.ts';
import type { NodePlace } from '#reference/sim/cluster.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { nodeOf, run, runUntil } from '#test/support/clusters.ts';
import { trade } from '#test/support/lives.ts';
import { startMixed } from '#test/support/mixed.ts';
import { VERSIONS } from '#test/support/released.ts';
import { underFaults } from './under-faults.ts';

describe.each(VERSIONS)('nodes of %s and new nodes', (version) => {
  it('hold every law with a crash, a failing disk, a partition and a liar', async () => {
    const verdict: unknown = expect.stringMatching(/^(?:held|unknown)$/);
    expect(await underFaults(version, 'mixed 34')).toEqual({
      verdict,
      violations: [],
      refusals: [],
    });
  });

  it('keep one set of books, accept what stewards decide on either side, and change places', async () => {
    const old = new Set([1, 3, 5]);
    const isOld = (index: number): boolean => old.has(index);
    const { cluster, brokenLaws } = await startMixed('one network', 6, {
      stewards: 4,
      isOld,
      version,
    });
    const settle = async ({ index }: NodePlace): Promise<void> => {
      await trade(cluster, 6);
      const { council } = nodeOf(cluster.places[index]);
      const { accepted } = council.view();
      const checkpoint = council.checkpoint([]);
      if (checkpoint.ok) void council.propose(checkpoint.value);
      expect(await runUntil(cluster, () => council.view().accepted > accepted)).toBeDefined();
    };
    await run(cluster, 2_000);
    const [newOne, oldOne] = cluster.places as [NodePlace, NodePlace];
    await settle(newOne);
    await settle(oldOne);
    expect(await brokenLaws()).toEqual([]);

    // One is updated, another goes back to the program it had before.
    for (const { index } of [newOne, oldOne]) {
      cluster.crash(index);
      if (!old.delete(index)) old.add(index);
      await cluster.start(index);
    }
    await run(cluster, 2_000);
    await settle(oldOne);
    expect(await brokenLaws()).toEqual([]);
  });

  it('are found out where the new ones say what the old ones cannot read', async () => {
    const frames: typeof referenceLayers.frames = (options) => {
      const layer: Frames = referenceLayers.frames(options);
      return {
        ...layer,
        encode: (message) =>
          layer.encode(
            message.type === 'announce'
              ? ({ ...message, mood: 'good' } as typeof message)
              : message,
          ),
      };
    };
    const layersOf = () => ({ ...referenceLayers, frames });
    const { cluster, brokenLaws } = await startMixed('too new', 2, { layersOf, version });
    await run(cluster, 2_000);
    cluster.pay(0, 1, 100n);
    expect((await brokenLaws()).join('\n')).toMatch(/node-2 counts frame_refused: .*mood/);
  });
});
