/** The three ledgers under lost messages and crashes, and with a planted fault in each. */
import { describe, expect, it } from 'vitest';
import { referenceLayers } from '#reference/layers/layers.ts';
import { create as raft } from '#reference/layers/raft/raft.ts';
import { create as service } from '#reference/layers/raft/service.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { firstCome } from '#reference/sim/canary/ledger.ts';
import { Flood } from '#reference/sim/ledgers/datagrams.ts';
import { gossipDesign, quorumDesign, raftDesign } from '#reference/sim/ledgers/designs.ts';
import { runStory } from '#reference/sim/ledgers/run.ts';
import { createVillage } from '#reference/sim/ledgers/village.ts';

const OPTIONS = { seed: '1', nodes: 5, cut: 2, seconds: 10, loss: 0 };

describe.each([gossipDesign(), quorumDesign(), raftDesign()])('$name', (design) => {
  it('repeats a run from its seed, with lost messages too', async () => {
    const options = { ...OPTIONS, nodes: 3, cut: 1, seconds: 2, loss: 0.1 };
    expect(await runStory(design, options)).toEqual(await runStory(design, options));
  });

  it('pays once if the node crashes at any moment of a payment, and refuses a payment above the limit', async () => {
    const village = await createVillage(design, { seed: '1', nodes: 3, loss: 0 });
    for (const afterMs of [0, 1, 2, 3, 4, 5, 30, 50, 70, 200, 0]) {
      await village.act({ act: 'pay', from: 'ann', to: 'ben', amount: 1 });
      await village.pass(afterMs);
      await village.act({ act: 'stop', node: 0 });
      await village.pass(200);
      await village.act({ act: 'restart', node: 0 });
      await village.pass(3_000);
    }
    await village.pass(20_000);
    const outcomes = village.attempts.map(({ outcome }) => outcome);
    expect(outcomes).toEqual([...Array(10).fill('confirmed'), 'refused']);
    expect(village.hasConverged()).toBe(true);
    expect(village.ledger.balances(2)!.get('ben')).toBe(10);
  });
});

describe('a planted fault', () => {
  const votes = (votesMin) => quorumDesign((members) => ({ ...quorumOf(members), votesMin }));
  const serving = (change) =>
    raftDesign(() => ({
      raft,
      service: (options) => ({ ...service(options), ...change(options) }),
    }));
  const answer = ({ client, serial }, result) => [{ effect: 'answer', client, serial, result }];

  it.each([
    [
      'gossip keeps the half that came first',
      gossipDesign({ ...referenceLayers, ledger: firstCome(referenceLayers.ledger) }),
      'converged',
    ],
    ['three of five votes make a certificate', votes(3), 'quorum'],
    ['two of five votes make a certificate', votes(2), 'once'],
    ['six of five votes make a certificate', votes(6), 'answered'],
    [
      'Raft executes each command twice',
      serving(({ execute }) => ({
        apply: (command) =>
          answer(command, execute(command.operation) && execute(command.operation)),
      })),
      'sums',
    ],
    [
      'each server of Raft knows only one peer',
      raftDesign(() => ({
        service,
        raft: (options) => raft({ ...options, peers: options.peers.slice(-1) }),
      })),
      'quorum',
    ],
    [
      'Raft answers before it commits',
      serving(({ raft }) => ({
        request: (command) => [...raft.propose(command), ...answer(command, { ok: true })],
      })),
      'linearizable',
    ],
    [
      'Raft confirms what it never proposes',
      serving(() => ({ request: (command) => answer(command, { ok: true }) })),
      'kept',
    ],
  ])('is caught: %s', async (_, design, law) => {
    const { verdict, violations } = await runStory(design, OPTIONS);
    expect(verdict).not.toBe('held');
    expect(violations.map((each) => each.law)).toContain(law);
  });

  it('ends a run in which messages multiply', async () => {
    let count = 0;
    const echoing = (options) => ({
      ...raft(options),
      receive: (_, message) =>
        options.peers.map((peer) => ({
          effect: 'send',
          peer,
          message: { ...message, count: count++ },
        })),
    });
    const design = raftDesign(() => ({ raft: echoing, service }));
    await expect(runStory(design, OPTIONS)).rejects.toThrow(Flood);
  });
});
