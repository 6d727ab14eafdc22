/** Digests between whole nodes carry only the changes of a clock, and gossip cannot tell the difference. */
import { describe, expect, it } from 'vitest';
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Digest } from '#contracts/messages.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { allAgree, nodeOf, run, runUntil, startCluster } from '#test/support/clusters.ts';
import {
  createAuthors,
  createDigestTap,
  withoutDeltas,
  type Arrival,
} from '#test/support/many-authors.ts';
import { startMixed } from '#test/support/mixed.ts';

const isDelta = ({ digest }: Arrival): boolean => digest.base !== undefined;

/** Layers whose gossip notes each digest that it sends, by nonce, and each digest that it receives. */
const noting = () => {
  const sent = new Map<string, Digest>();
  const received: Digest[] = [];
  const note = (effects: readonly Effect[]): readonly Effect[] => {
    for (const effect of effects) {
      if (effect.effect === 'send' && effect.message.type === 'digest')
        sent.set(effect.message.nonce, effect.message);
    }
    return effects;
  };
  const layers: NodeLayers = {
    ...referenceLayers,
    gossip(options): Gossip {
      const gossip = referenceLayers.gossip(options);
      return {
        ...gossip,
        import: (now, claims) => note(gossip.import(now, claims)),
        joined: (now, peer) => note(gossip.joined(now, peer)),
        elapsed: (now, timer) => note(gossip.elapsed(now, timer)),
        receive(now, peer, message) {
          if (message.type === 'digest') received.push(message);
          return note(gossip.receive(now, peer, message));
        },
      };
    },
  };
  return { layers, sent, received };
};

describe('digests with deltas', () => {
  it('name no author while 200 authors are idle, and only those who have written', async () => {
    const { arrivals, hostOf } = createDigestTap();
    const cluster = await startCluster('idle', 2, { hostOf });
    const write = createAuthors(cluster, 200);
    const authorsNamedIn = async (milliseconds: number): Promise<number> => {
      arrivals.length = 0;
      await run(cluster, milliseconds);
      return Math.max(...arrivals.map(({ digest }) => Object.keys(digest.clock).length));
    };
    await write(0, 200);
    expect(await authorsNamedIn(30_000)).toBe(200);
    expect(await authorsNamedIn(100_000)).toBe(0);
    await write(1, 3);
    expect(await authorsNamedIn(30_000)).toBe(3);
    expect(arrivals.filter(({ bytes }) => bytes > 500)).toEqual([]);
  });

  it('reach gossip as they were sent, under loss, duplicates, reordering, cuts and restarts', async () => {
    const { layers, sent, received } = noting();
    const { arrivals, hostOf } = createDigestTap();
    const events = new Set<string>();
    const cluster = await startCluster('faults', 3, {
      hostOf,
      layersOf: () => layers,
      log: (_, { event }) => void events.add(event),
      settings: readSettings({
        digestIntervalMs: 400,
        digestJitterMs: 100,
        digestSpacingMs: 200,
        pingMissesMax: 10,
      }),
    });
    const write = createAuthors(cluster, 30);
    await write(0, 30);
    await run(cluster, 3_000);
    cluster.network.set({ dropRate: 0.4, duplicateRate: 0.2, reorder: true, delayMsMax: 1_000 });
    for (let step = 0; step < 100; step++) {
      await write(0, 1);
      if (step === 30) cluster.crash(1);
      if (step === 35) await cluster.start(1);
      if (step === 60) nodeOf(cluster.places[2]).cut([cluster.places[0]!.did]);
      if (step === 65) nodeOf(cluster.places[2]).heal();
      await run(cluster, 300);
    }
    expect(await runUntil(cluster, () => allAgree(cluster))).toBeDefined();

    expect(received).toEqual(received.map(({ nonce }) => sent.get(nonce)));
    expect(arrivals.filter(isDelta).length).toBeGreaterThan(100);
    expect(events).toContain('digest_base_unknown');
    expect(events).not.toContain('frame_refused');
  });

  it('go to a released node, but neither to nor from a frames layer without them', async () => {
    const { arrivals, hostOf } = createDigestTap();
    const [RELEASED, LEARNER] = [2, 3];
    const { cluster, brokenLaws } = await startMixed('deltas', 4, {
      hostOf,
      isOld: (index) => index === RELEASED,
      layersOf: (index) => (index === LEARNER ? withoutDeltas : referenceLayers),
    });
    const write = createAuthors(cluster, 12);
    for (let step = 0; step < 6; step++) {
      await write(step % 2, step === 0 ? 12 : 1);
      await run(cluster, 10_000);
    }
    expect(await brokenLaws()).toEqual([]);
    expect(nodeOf(cluster.places[RELEASED]).knowledge(TOPIC).count).toBe(17);
    expect(new Set(arrivals.map(({ to }) => to)).size).toBe(4);
    expect(new Set(arrivals.filter(isDelta).map(({ to }) => to))).toEqual(
      new Set([0, 1, RELEASED]),
    );
  });
});
