/** The choice of an algorithm: its counts are those of real runs, it answers everybody, and it never wavers. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ALGORITHMS, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import { createSharedKeys } from '#reference/swarm/consensus/signing.ts';
import { runMessages } from '#reference/swarm/engines/message-engine.ts';
import {
  chooseStrategy,
  DELAYS_PER_GOSSIP_ROUND,
  FAULT_MODELS,
  STRATEGY_AGENTS_MAX,
  votePlanOf,
  type Candidate,
  type Demand,
} from '#reference/swarm/sizing/strategy.ts';
import { NO_FAULTS, runConsensus } from '../consensus/runs.ts';

const size = fc.integer({ min: 2, max: STRATEGY_AGENTS_MAX });
const demand = fc.record({
  agents: fc.oneof(fc.integer({ min: 2, max: 2_000 }), size),
  latencyMsMax: fc.oneof(fc.integer({ min: 0, max: 2_000 }), fc.constant(Infinity)),
  faults: fc.constantFrom(...FAULT_MODELS),
});

const among = (agents: number): Demand => ({ agents, latencyMsMax: 100, faults: 'byzantine' });
/** The estimate without a committee. */
const costOf = (algorithm: AlgorithmName, asked: Demand): Candidate =>
  chooseStrategy(asked).estimates.find((each) => each.algorithm === algorithm)!;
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

  it('of a vote by gossip are within a round of a run', () => {
    for (const agents of [4, 10, 31, 88]) {
      const run = runMessages({ agents, fanOut: 3, seed: 1, rule: 'relayed-votes', roundsMax: 60 });
      const [voteRounds, voters] = [votePlanOf(agents).rounds, at('gossip', agents).peakChecks];
      expect(Math.abs(voteRounds - run.rounds.length)).toBeLessThanOrEqual(1);
      expect(run.checks.asked / agents).toBeLessThanOrEqual(voters);
      expect(run.checks.asked / agents).toBeGreaterThan(voters / 2);
    }
  });

  it('of a vote by gossip are near the messages of a run', () => {
    const options = { agents: 88, fanOut: 3, seed: 1, faults: NO_FAULTS, keys };
    const { messages } = runConsensus({ ...options, algorithm: 'gossip' });
    expect(at('gossip', 88).messages / messages).toBeCloseTo(1, 1);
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

  it('of a committee are its vote, and the same spread for every algorithm', () => {
    const estimates = chooseStrategy(among(1_000_000)).estimates.slice(ALGORITHMS.length);
    const spreads = estimates.map(({ algorithm, committee, faultyMax, messages, delays }) => {
      expect([committee, faultyMax]).toEqual([88, 100_000]);
      const vote = at(algorithm, 88);
      return { messages: messages - vote.messages, delays: delays - vote.delays };
    });
    expect(spreads[0]!.messages).toBeGreaterThan(1_000_000);
    expect(spreads).toEqual(ALGORITHMS.map(() => spreads[0]));
  });

  it('only grow with the size', async () => {
    await fc.assert(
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
  it('is there for every size, deadline and kind of fault', async () => {
    await fc.assert(
      fc.property(demand, (asked) => {
        const chosen = chooseStrategy(asked);
        expect(chosen.isInTime).toBe(chosen.latencyMs <= asked.latencyMsMax);
        const { fit: _, ...cost } = chosen.candidates[ALGORITHMS.indexOf(chosen.algorithm)]!;
        expect(chosen).toMatchObject(cost);
        if (asked.faults === 'byzantine') expect(chosen.algorithm).not.toBe('raft');
      }),
    );
  });

  it('is gossip only if no consensus fits', async () => {
    await fc.assert(
      fc.property(demand, (asked) => {
        const { algorithm, estimates } = chooseStrategy(asked);
        const fitting = estimates.filter(({ fit }) => fit === 'fits').map((each) => each.algorithm);
        expect(algorithm === 'gossip').toBe(new Set(fitting).size === 1 && fitting[0] === 'gossip');
      }),
    );
  });

  it('comes out as one would say: PBFT for a few, HotStuff past the square, a committee for the many', () => {
    const choose = (
      agents: number,
      latencyMsMax: number,
      faults: Demand['faults'] = 'byzantine',
    ) => {
      const { algorithm, committee } = chooseStrategy({ agents, latencyMsMax, faults });
      return committee === null ? algorithm : `${algorithm} in ${committee}`;
    };
    expect(choose(4, 100)).toBe('pbft');
    expect(choose(1_000, 500)).toBe('pbft');
    expect(choose(1_001, 500)).toBe('hotstuff');
    expect(choose(1_000_000, 1_000)).toBe('pbft in 88');
    expect(choose(1_000, 100, 'crash')).toBe('raft');
    expect(choose(1_000_000, 1_000, 'crash')).toBe('raft in 88');
  });

  it('is the fastest consensus if none is fast enough', () => {
    const late = (agents: number) => chooseStrategy({ ...among(agents), latencyMsMax: 1 });
    expect(late(4)).toMatchObject({ algorithm: 'pbft', isInTime: false });
    expect(late(1_000_000)).toMatchObject({ algorithm: 'pbft', committee: 88, isInTime: false });
    const crashing = chooseStrategy({ agents: 1_000_000, latencyMsMax: 1, faults: 'crash' });
    expect(crashing).toMatchObject({ algorithm: 'raft', committee: 88 });
  });

  it('of nobody, of too many, or before now there is none', () => {
    for (const agents of [0, 2.5, STRATEGY_AGENTS_MAX + 1]) {
      expect(() => chooseStrategy(among(agents))).toThrow(/expected/);
    }
    expect(() => chooseStrategy({ ...among(2), latencyMsMax: NaN })).toThrow(/deadline/);
  });
});
