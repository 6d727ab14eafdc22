/** Old and new nodes in one simulated network: the released program runs at half of the places. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Frames } from '#contracts/frames.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Outcome } from '#contracts/outcome.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { CURRENCY, TOPIC, type NodePlace } from '#reference/sim/cluster.ts';
import { grantFor } from '#reference/sim/founding.ts';
import { drawMixture } from '#reference/sim/nemesis/draw.ts';
import { answerOf, claimsOf, nodeOf, run, runUntil } from '#test/support/clusters.ts';
import { trade } from '#test/support/lives.ts';
import { startMixed } from '#test/support/mixed.ts';
import { ann, ben, cleo, dan, names, over } from '#test/support/stewards.ts';
import { signersOfSteps } from './ordering-steps.ts';
import { underFaults } from './under-faults.ts';

describe('released nodes and new nodes', () => {
  it('hold every law with a crash, a failing disk, a partition and a liar', async () => {
    expect(await underFaults(drawMixture('mixed 34'))).toEqual({
      verdict: 'held',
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

  it('confirm payments, and answer sync and compare', async () => {
    const { cluster, brokenLaws } = await startMixed('delivery', 2, { names: ['ann', 'ben'] });
    const [node, peer] = [nodeOf(cluster.places[0]), nodeOf(cluster.places[1])];
    const payment = { currency: CURRENCY, to: peer.did, amount: 1n };
    const { value: entry } = await answerOf(cluster, node.pay(payment));
    expect(await answerOf(cluster, node.waitForDelivery(1_500))).toBe(true);
    expect(await answerOf(cluster, node.sync(1_500))).toMatchObject({ isComplete: true });
    expect(await answerOf(cluster, runMethod(node, 'network.compare', { entry }))).toMatchObject({
      value: { entry: { holders: ['ann', 'ben'] }, findings: [] },
    });
    expect(await brokenLaws()).toEqual([]);
  });

  it('take the payment of a released newcomer, and serve her only after her admission', async () => {
    const disconnected: string[] = [];
    const { cluster, brokenLaws } = await startMixed('newcomer', 2, {
      unlisted: 1,
      happened: ({ name }, { event }) => event === 'disconnected' && disconnected.push(name),
    });
    const [steward, newcomer] = [nodeOf(cluster.places[0]), nodeOf(cluster.places[1])];
    const payment = { currency: CURRENCY, to: newcomer.did, amount: 100n };
    const { value: wage } = await answerOf(cluster, steward.pay(payment));
    await run(cluster, 70_000);
    expect(newcomer.knowledge(TOPIC).count).toBe(0);

    // She has no credit, so she can pay only with hours that reach her in a file.
    await answerOf(cluster, newcomer.imported(TOPIC, claimsOf(cluster.places[0]!)));
    const { value: hers } = await answerOf(cluster, newcomer.pay({ ...payment, to: steward.did }));
    const { value: unseen } = await answerOf(cluster, steward.pay(payment));
    await run(cluster, 1_000);
    expect([wage, hers, unseen].map((id) => steward.knowledge(TOPIC).has(id))).toEqual([
      true,
      true,
      true,
    ]);
    expect(newcomer.knowledge(TOPIC).has(unseen)).toBe(false);

    const grants = [grantFor(newcomer.did)];
    const proposal = await answerOf(cluster, steward.council.propose({ kind: 'grant', grants }));
    await answerOf(cluster, steward.council.vote(proposal.value));
    expect(
      await runUntil(cluster, () => newcomer.knowledge(TOPIC).has(unseen), 3_000),
    ).toBeDefined();
    expect(await brokenLaws()).toEqual([]);
    expect(disconnected).toEqual([]);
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
    const { cluster, brokenLaws } = await startMixed('too new', 2, { layersOf });
    await run(cluster, 2_000);
    cluster.pay(0, 1, 100n);
    expect((await brokenLaws()).join('\n')).toMatch(/node-2 counts frame_refused: .*mood/);
  });
});

describe('two released stewards and two new stewards', () => {
  /** Ben and Dan run the release. The quorum is three, so neither kind decides alone. */
  const start = async (seed: string) => {
    const mixed = await startMixed(seed, 4, { stewards: 4, names: names.slice(0, 4) });
    const { cluster } = mixed;
    const council = over(cluster);
    await run(cluster, 2_000);
    const valueOf = async (promise: Promise<Outcome<RecordId, string>>): Promise<RecordId> => {
      const answer = await answerOf(cluster, promise);
      if (!answer.ok) throw new Error(answer.reason);
      return answer.value;
    };
    /** Proposes credit for one founding member, and gives the id. */
    const propose = async (steward: number): Promise<RecordId> => {
      const grants = cluster.cooperative.genesis.grants.slice(steward, steward + 1);
      return valueOf(council.at(steward).council.propose({ kind: 'grant', grants }));
    };
    const approve = async (id: RecordId, stewards: readonly number[]): Promise<void> => {
      await run(cluster, 1_000);
      for (const steward of stewards) await valueOf(council.at(steward).council.vote(id));
    };
    return { ...mixed, ...council, propose, approve };
  };

  it.each([ann, ben, cleo, dan])('order a decision while steward %d is away', async (away) => {
    const { cluster, brokenLaws, at, propose, approve, accepted } = await start('one away');
    cluster.crash(away);
    const present = [ann, ben, cleo, dan].filter((steward) => steward !== away);
    await approve(await propose(present[0]!), present);
    expect(await accepted()).toEqual([1]);

    await cluster.start(away);
    expect(await brokenLaws()).toEqual([]);
    const dids = present.map((steward) => at(steward).did).sort();
    const { prevote, precommit } = signersOfSteps(at(away).exported(COUNCIL_TOPIC), 1);
    expect({ prevote, precommit }).toEqual({ prevote: dids, precommit: dids });
  });

  it('honour a withdrawal of the other kind', async () => {
    const { brokenLaws, at, propose, withdraw, status, cluster } = await start('withdrawn');
    const [ofNew, ofOld] = [await propose(ann), await propose(ben)];
    await withdraw(ann, ofNew);
    await withdraw(ben, ofOld);
    await run(cluster, 20_000);
    for (const steward of [cleo, dan]) expect(at(steward).council.view().open).toEqual([]);
    expect((await status(cleo)).withdrawn).toHaveLength(2);
    expect(await brokenLaws()).toEqual([]);
  });

  it('certify both decisions that they began on two sides of a partition', async () => {
    const { brokenLaws, cut, propose, approve, accepted, evidence } = await start('two to two');
    const heal = cut([ann, cleo], [ben, dan]);
    const [ofNew, ofOld] = [await propose(ann), await propose(ben)];
    // Direct votes would be split now, two to two.
    await approve(ofNew, [ann, cleo]);
    await approve(ofOld, [ben, dan]);
    heal();
    expect(await accepted()).toEqual([0]);

    await approve(ofNew, [ben]);
    await approve(ofOld, [ann]);
    expect([await accepted(), evidence()]).toEqual([[2], []]);
    expect(await brokenLaws()).toEqual([]);
  });
});
