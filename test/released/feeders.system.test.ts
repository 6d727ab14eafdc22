/** Networks that are large enough for feeders: next to released nodes, and under faults. */
import { describe, expect, it } from 'vitest';
import type { CreateGossip } from '#contracts/gossip.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { run } from '#test/support/clusters.ts';
import { trade } from '#test/support/lives.ts';
import { startMixed } from '#test/support/mixed.ts';

const NODES = 14;
const isOld = (index: number): boolean => index % 4 === 1;

describe('released nodes and new nodes, with feeders', () => {
  it.each([0, 0.2])('agree and blame nobody if a share of %d is lost', async (dropRate) => {
    const askers = new Set<string>();
    const gossip: CreateGossip = (options) => {
      const inner = referenceLayers.gossip(options);
      return {
        ...inner,
        receive(now, peer, message) {
          if (message.type === 'digest' && message.nonce.startsWith('push-all')) askers.add(peer);
          return inner.receive(now, peer, message);
        },
      };
    };
    const { cluster, brokenLaws } = await startMixed('feeders', NODES, {
      isOld,
      layersOf: () => ({ ...referenceLayers, gossip }),
    });
    await run(cluster, 5_000);
    expect([...askers].sort()).toEqual(cluster.places.map(({ did }) => did).sort());
    cluster.network.set({ dropRate });
    await trade(cluster, 14);
    cluster.crash(0);
    await trade(cluster, 14);
    await cluster.start(0);
    cluster.network.set({ dropRate: 0 });
    expect(await brokenLaws()).toEqual([]);
  });
});
