/** Members who join late, leave for good, or leave and return: the plans, the laws, and the words of the command. */
import { describe, expect, it, vi } from 'vitest';
import type { CreateGossip, Gossip } from '#contracts/gossip.ts';
import { progressLine } from '#reference/commands/sim/progress.ts';
import { sim } from '#reference/commands/sim/sim.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { canaries } from '#reference/sim/canary/canary.ts';
import { foundCooperative } from '#reference/sim/founding.ts';
import { withChurn } from '#reference/sim/nemesis/churn.ts';
import { drawMixture, planOf } from '#reference/sim/nemesis/draw.ts';
import type { FaultAction, Plan } from '#reference/sim/nemesis/plan.ts';
import { simulate, type Progress, type SimulationOptions } from '#reference/sim/simulation.ts';

type Step = readonly [atMs: number, deed: FaultAction];

/** A plan for three founders and, if one joins, the newcomer at place 3. */
const planWithSteps = (...steps: readonly Step[]): Plan => {
  const newcomers = steps.some(([, deed]) => deed.do === 'join') ? 1 : 0;
  const actions = steps.map(([atMs, deed]) => ({ atMs, nemesis: 'test', deed }));
  const plan = planOf('churn', { nodes: 3 + newcomers, spanMs: 8_000 }, actions);
  return { ...plan, newcomers, peers: [[], [0], [0, 1], [0]] };
};

const run = (plan: Plan, more: Partial<SimulationOptions> = {}) =>
  simulate({ plan, layersOf: () => referenceLayers, ...more });

const planted = (name: string) => () => canaries[name]!.plant!(referenceLayers);

const pay = (from: number): FaultAction => ({
  do: 'pay',
  from,
  to: from === 0 ? 1 : 0,
  amount: 100,
});
const LEAVE: FaultAction = { do: 'leave', node: 2, forMs: undefined };
const JOIN: FaultAction = { do: 'join', node: 3, to: 1, amount: 500 };
const muted = (forMs: number): FaultAction => ({
  do: 'part',
  forMs,
  cuts: [{ from: [2], to: [0, 1] }],
});

/** What the command prints. */
const printed = async (words: string): Promise<string> => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  try {
    await sim(words.split(' '));
    return log.mock.calls.join('\n');
  } finally {
    log.mockRestore();
  }
};

describe('a plan with churn', () => {
  const empty = (seed: string, nodes: number): Plan => planOf(seed, { nodes, spanMs: 30_000 }, []);

  it('keeps the other actions, and is not drawn unless asked for', () => {
    const plan = drawMixture('same');
    expect(withChurn(plan, {})).toBe(plan);
    expect(withChurn(plan, { churn: 0 })).toBe(plan);
    const { actions } = withChurn(plan, { churn: 0.5 });
    expect(actions.filter(({ nemesis }) => nemesis !== 'churn')).toEqual(plan.actions);
  });

  it.each([
    [200, 0.2, [14, 13, 13]],
    [5, 0.01, [1, 0, 0]],
    [5, 1, [2, 1, 1]],
    [2, 1, [1, 0, 0]],
  ])('of %i nodes and the share %f has these changes', (nodes, churn, expected) => {
    const deeds = withChurn(empty('count', nodes), { churn }).actions.map(({ deed }) => deed);
    const leaves = deeds.filter((deed) => deed.do === 'leave');
    expect([
      deeds.filter((deed) => deed.do === 'join').length,
      leaves.filter(({ forMs }) => forMs === undefined).length,
      leaves.filter(({ forMs }) => forMs !== undefined).length,
    ]).toEqual(expected);
  });

  it('connects every node to the steward through founders who stay', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const plan = withChurn(empty(`tree ${seed}`, 30), { churn: 1, peers: 1 });
      const absent = plan.actions.flatMap(({ deed }) =>
        deed.do === 'join' || (deed.do === 'leave' && deed.forMs === undefined) ? deed.node : [],
      );
      for (const [node, [peer]] of [...plan.peers!.entries()].slice(1)) {
        expect(peer).toBeLessThan(node);
        expect(absent).not.toContain(peer);
      }
    }
  });
});

describe('a newcomer', () => {
  it('is not in the founding document', () => {
    const founded = foundCooperative({ seed: 'new', nodes: 3, unlisted: 1 }, referenceLayers);
    const text = JSON.stringify(founded.cooperative.genesis);
    expect(founded.signers.map(({ did }) => text.includes(did))).toEqual([true, true, false]);
  });

  it('waits for a record behind a partition, and pays only then', async () => {
    const report = await run(
      planWithSteps([0, muted(2_500)], [100, pay(2)], [500, JOIN], [2_000, pay(3)]),
    );
    // The four records are two payments, the proposal of the grant, and the vote for it.
    expect(report).toMatchObject({ verdict: 'held', records: 4, acknowledged: 2, stable: 2 });
    expect(report.members).toMatchObject({ joined: 1, caughtUp: 1, paid: 1 });
    expect(report.members?.catchUpMs?.all).toBeGreaterThan(2_000);
  });

  it('gets credit although the steward crashes between proposal and vote', async () => {
    const crash: FaultAction = {
      do: 'crash',
      node: 0,
      point: 'durable',
      survivors: 0,
      downMs: 1_000,
    };
    const report = await run(planWithSteps([400, crash], [500, JOIN]));
    expect(report).toMatchObject({ verdict: 'held', records: 3, members: { paid: 1 } });
  });
});

describe('a member who leaves', () => {
  it('for good takes along a record that no other node has stored', async () => {
    const report = await run(
      planWithSteps([0, muted(2_000)], [100, pay(2)], [500, JOIN], [1_000, LEAVE]),
    );
    expect(report).toMatchObject({ verdict: 'held', acknowledged: 2, stable: 1 });
    expect(report.members).toMatchObject({ left: 1, recordsGone: 1, caughtUp: 1 });
  });

  it('for good may leave a record that waits for one that is gone', async () => {
    const gossips: Gossip[] = [];
    const gossip: CreateGossip = (options) => {
      gossips.push(referenceLayers.gossip(options));
      return gossips.at(-1)!;
    };
    // The first payment is lost on the way. The second arrives, but no request for the first reaches its author.
    const deaf: FaultAction = { do: 'part', forMs: 1_000, cuts: [{ from: [0, 1], to: [2] }] };
    const plan = planWithSteps(
      [0, muted(500)],
      [100, pay(2)],
      [400, deaf],
      [600, pay(2)],
      [700, LEAVE],
      [800, pay(0)],
    );
    const report = await run(plan, { layersOf: () => ({ ...referenceLayers, gossip }) });
    expect(gossips.filter((each) => each.waiting().records === 1)).toHaveLength(2);
    expect(report).toMatchObject({ verdict: 'held', records: 1, acknowledged: 3 });
  });

  it('for a while brings such a record back', async () => {
    const away: FaultAction = { do: 'leave', node: 2, forMs: 3_000 };
    const report = await run(
      planWithSteps([0, muted(2_000)], [100, pay(2)], [500, JOIN], [1_000, away]),
    );
    expect(report).toMatchObject({ verdict: 'held', acknowledged: 2, stable: 2 });
    expect(report.members).toMatchObject({ left: 0, returned: 1, recordsGone: 0 });
  });

  it('is not started again after an earlier crash', async () => {
    const crash: FaultAction = { do: 'crash', node: 2, point: 'now', survivors: 0, downMs: 1_000 };
    const starts: number[] = [];
    const report = await run(planWithSteps([0, pay(0)], [100, crash], [500, LEAVE]), {
      hostOf: (index, host) => (starts.push(index), host),
    });
    expect(report.verdict).toBe('held');
    expect(starts).toEqual([0, 1, 2]);
  });
});

describe('the law "kept"', () => {
  const steps: readonly Step[] = [
    [0, pay(2)],
    [1_000, LEAVE],
    [6_000, JOIN],
  ];

  it('asks for a record of a member who left, if a remaining node has stored it', async () => {
    expect((await run(planWithSteps(...steps))).verdict).toBe('held');
    const { violations, members } = await run(planWithSteps(...steps), {
      layersOf: planted('absent-author'),
    });
    expect(violations).toContainEqual(expect.objectContaining({ law: 'kept', node: 'node-4' }));
    expect(violations).toContainEqual(expect.objectContaining({ law: 'agreed', node: 'node-4' }));
    expect(members).toMatchObject({ joined: 1, caughtUp: 0, paid: 0, recordsGone: 0 });
  });

  it('holds with that canary if nobody leaves', async () => {
    const plan = planWithSteps(...steps.filter(([, deed]) => deed !== LEAVE));
    expect((await run(plan, { layersOf: planted('absent-author') })).verdict).toBe('held');
  });

  it('asks for a record that only a remaining node has stored', async () => {
    const { violations } = await run(planWithSteps([0, pay(0)], [1_000, LEAVE]), {
      layersOf: planted('hoard'),
    });
    expect(violations).toContainEqual(expect.objectContaining({ law: 'kept', node: 'node-2' }));
  });
});

describe('the command', () => {
  const WORDS = 'seed 1 nodes 5 entries 10 churn 0.6';

  it('counts who came and went, and its replay command gives the same run', async () => {
    const text = await printed(`${WORDS} show`);
    expect(text).toMatch(/churn +node 5 joins/);
    expect(text).toMatch(/node 5 dials \d\+\d\+\d\n/);
    expect(text).toContain('members: 1 joined, 1 left for good, 1 left and returned');
    expect(text).toMatch(/newcomers: 1 caught up after [\d.]+ s .*; 1 paid/);
    const replay = /^npm run sim (.* churn 0.6 peers 3)$/m.exec(text)![1];
    const line = JSON.parse(await printed(`${replay} json`)) as { readonly traceHash: string };
    expect(line).toMatchObject({ ok: true, churn: 0.6, peers: 3, members: { joined: 1 } });
    expect(text).toContain(`trace ${line.traceHash.slice(0, 16)}`);
  });

  it('draws members who come and go, and does not call that a crash', async () => {
    const text = await printed(`${WORDS} crashes 0 text`);
    for (const step of ['n5 is not a member at first', 'n5 joins', 'leaves for good', 'returns']) {
      expect(text).toContain(step);
    }
    expect(text).not.toMatch(/crashes|starts again/);
  });

  it('reports progress in lines that fit, without a change of the run', async () => {
    const plan = planWithSteps([0, pay(0)]);
    const seen = new Map<string, Progress>();
    const watched = await run(plan, { progressed: (now) => void seen.set(now.phase, now) });
    expect(watched).toEqual(await run(plan));
    expect([...seen.keys()]).toEqual(['linking', 'faults', 'healing', 'quiet']);
    expect(progressLine(seen.get('faults')!, 80)).toMatch(/: [78]\.\d of 8 simulated s$/);
    expect(progressLine(seen.get('faults')!, 20)).toHaveLength(19);
  });
});
