/** The choice of an algorithm: its counts are those of real runs, it answers everybody, and it never wavers. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ALGORITHMS, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import { createSharedKeys } from '#reference/swarm/consensus/signing.ts';
import { runMessages } from '#reference/swarm/engines/message-engine.ts';
import {
  chooseStrategy,
  costOf,
  DELAYS_PER_GOSSIP_ROUND,
  FAULT_MODELS,
  gossipPlanOf,
  STRATEGY_AGENTS_MAX,
  type Demand,
} from '#reference/swarm/sizing/strategy.ts';
import { NO_FAULTS, runConsensus } from './consensus/runs.ts';

const size = fc.integer({ min: 2, max: STRATEGY_AGENTS_MAX });
const demand = fc.record({
  agents: fc.oneof(fc.integer({ min: 2, max: 2_000 }), size),
  latencyMsMax: fc.oneof(fc.integer({ min: 0, max: 2_000 }), fc.constant(Infinity)),
  faults: fc.constantFrom(...FAULT_MODELS),
});

const among = (agents: number): Demand => ({ agents, latencyMsMax: 100, faults: 'byzantine' });
const at = (algorithm: AlgorithmName, agents: number) => costOf(algorithm, among(agents));

describe('the costs', () => {
  const keys = createSharedKeys();

  it.each(['raft', 'pbft', 'hotstuff'] as const)('of %s are the counts of a run', (algorithm) => {
    for (const agents of [4, 5, 6, 7, 31, 100]) {
      const run = runConsensus({ algorithm, agents, seed: 1, faults: NO_FAULTS, keys });
      const { messages, peakLoad, peakChecks } = run;
      const delays = run.rounds.length;
      expect(at(algorithm, agents)).toMatchObject({ delays, messages, peakLoad, peakChecks });
    }
  });

  it('of a committee are within a round of its vote', () => {
    for (const agents of [4, 10, 31, 88]) {
      const run = runMessages({ agents, fanOut: 3, seed: 1, rule: 'relayed-votes', roundsMax: 60 });
      const { voteRounds, voters } = gossipPlanOf(among(agents));
      expect(Math.abs(voteRounds - run.rounds.length)).toBeLessThanOrEqual(1);
      expect(run.checks.asked / agents).toBeLessThanOrEqual(voters);
      expect(run.checks.asked / agents).toBeGreaterThan(voters / 2);
    }
  });

  it('of a round of gossip are as many delays as the two engines differ by', () => {
    let [delays, rounds] = [0, 0];
    for (let seed = 1; seed <= 5; seed++) {
      const options = { agents: 31, fanOut: 3, seed };
      delays += runConsensus({ ...options, algorithm: 'gossip', faults: NO_FAULTS, keys }).rounds
        .length;
      rounds += runMessages({ ...options, rule: 'relayed-votes', roundsMax: 60 }).rounds.length;
    }
    expect(Math.abs(delays / rounds - DELAYS_PER_GOSSIP_ROUND)).toBeLessThan(0.25);
  });

  it('of gossip make no agent much busier in a larger swarm', () => {
    expect(at('gossip', 1_000_000).peakLoad).toBeLessThan(3 * at('gossip', 1_000).peakLoad);
  });

  it('only grow with the size', () => {
    fc.assert(
      fc.property(demand, fc.integer({ min: 1, max: 2_000 }), (asked, more) => {
        for (const algorithm of ALGORITHMS) {
          const agents = Math.min(STRATEGY_AGENTS_MAX, asked.agents + more);
          const [here, there] = [costOf(algorithm, asked), costOf(algorithm, { ...asked, agents })];
          expect(there.messages).toBeGreaterThanOrEqual(here.messages);
          expect(there.latencyMs).toBeGreaterThanOrEqual(here.latencyMs);
          expect(there.peakLoad).toBeGreaterThanOrEqual(here.peakLoad);
        }
      }),
    );
  });
});

describe('the choice', () => {
  it('is there for every size, deadline and kind of fault', () => {
    fc.assert(
      fc.property(demand, (asked) => {
        const chosen = chooseStrategy(asked);
        expect(chosen.isInTime).toBe(chosen.latencyMs <= asked.latencyMsMax);
        expect(chosen).toMatchObject(costOf(chosen.algorithm, asked));
        if (asked.faults === 'byzantine') expect(chosen.algorithm).not.toBe('raft');
      }),
    );
  });

  it('moves down the list as the swarm grows, and never back', () => {
    fc.assert(
      fc.property(demand, size, (asked, other) => {
        const [few, many] = [asked.agents, other].sort((left, right) => left - right);
        const rank = (agents: number): number =>
          ALGORITHMS.indexOf(chooseStrategy({ ...asked, agents }).algorithm);
        expect(rank(many!)).toBeGreaterThanOrEqual(rank(few!));
      }),
    );
  });

  it('comes out as one would say: PBFT for a few, HotStuff past the square, gossip for the many', () => {
    const choose = (agents: number, latencyMsMax: number, faults: Demand['faults'] = 'byzantine') =>
      chooseStrategy({ agents, latencyMsMax, faults }).algorithm;
    expect(choose(4, 100)).toBe('pbft');
    expect(choose(1_000, 500)).toBe('pbft');
    expect(choose(1_001, 500)).toBe('hotstuff');
    expect(choose(1_000_000, 1_000)).toBe('gossip');
    expect(choose(1_000, 100, 'crash')).toBe('raft');
    expect(choose(1_000_000, 1_000, 'crash')).toBe('gossip');
  });

  it('is the fastest algorithm if none is fast enough', () => {
    const late = (agents: number) => chooseStrategy({ ...among(agents), latencyMsMax: 1 });
    expect(late(4)).toMatchObject({ algorithm: 'pbft', isInTime: false });
    expect(late(1_000_000)).toMatchObject({ algorithm: 'gossip', isInTime: false });
  });

  it('of nobody, of too many, or before now there is none', () => {
    for (const agents of [0, 2.5, STRATEGY_AGENTS_MAX + 1]) {
      expect(() => chooseStrategy(among(agents))).toThrow(/expected/);
    }
    expect(() => chooseStrategy({ ...among(2), latencyMsMax: NaN })).toThrow(/deadline/);
  });
});
