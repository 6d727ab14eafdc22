/** The learner's functions become a whole trust layer of the node: they are asked, and the rest is the reference. */
import { describe, expect, it } from 'vitest';
import type { Genesis } from '#contracts/genesis.ts';
import { BUCKETS_MAX, BUDGETS } from '#contracts/trust.ts';
import type { CreateLimiter, Peer, TrustClass } from '#given/lab-04-trust-gate';
import { adapter } from '#labs/lab-04-trust-gate/adapter.ts';
import * as solution from '#solutions/lab-04-trust-gate/trust.ts';
import { didOf, edge, ME } from '#test/support/attesting.ts';

const [ANN, BEN, CLEO] = [didOf('ann'), didOf('ben'), didOf('cleo')] as const;

/** Ann is trusted, ben holds a grant, and nobody knows cleo. */
const layerWith = (trust: { readonly [name: string]: unknown }) =>
  adapter({ trust }).trust!({
    self: ME,
    genesis: { trust: [edge(ME, ANN, 0.9)] } as unknown as Genesis,
    accessOf: (topic) =>
      topic === 'mail:friends' ? { access: 'TrustGated', minTrust: 'Partner' } : undefined,
    now: () => 0,
    isGranted: (who) => who === BEN,
  });

describe('a trust layer with the functions of a learner', () => {
  it('gives classes, opens topics and limits messages', () => {
    const layer = layerWith(solution);
    expect([ANN, BEN, CLEO].map(layer.classOf)).toEqual(['Federated', 'Known', 'Isolated']);
    expect([ANN, BEN, CLEO].map((peer) => layer.mayRead('mail:friends', peer))).toEqual([
      true,
      false,
      false,
    ]);
    expect(layer.mayPublish('mail:other', ANN)).toBe(false);
    const heard = Array.from({ length: 20 }, () => layer.spend(0, CLEO)).filter(Boolean);
    expect(heard).toHaveLength(BUDGETS.Isolated.messagesBurstMax);
  });

  it('asks the limiter about each message, with the class in which the peer is served', () => {
    const asked: unknown[] = [];
    const createLimiter: CreateLimiter = (peersMax) => {
      asked.push(peersMax);
      return (now: number, peer: Peer, trust: TrustClass) => asked.push([now, peer, trust]) > 0;
    };
    const layer = layerWith({ ...solution, createLimiter });
    layer.spend(5, ANN);
    layer.spend(6, BEN);
    for (let time = 0; time < 20; time++) layer.noted(7, ANN, 'forged');
    layer.spend(8, ANN);
    expect(asked).toEqual([
      BUCKETS_MAX,
      [5, ANN, 'Federated'],
      [6, BEN, 'Known'],
      [8, ANN, 'Isolated'],
    ]);
  });
});
