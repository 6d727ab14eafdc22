/** If one correct agent accepts a state, all do, however many states the writer signs. And memory stays bounded. */
import { describe, expect, it } from 'vitest';
import type { Proposal, Vote } from '#contracts/swarm.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { genesis } from '#reference/layers/swarm/state.ts';
import { propose } from '#reference/swarm/agents/adversaries.ts';
import { createAcceptance } from '#reference/swarm/agents/rules.ts';
import { createChecks } from '#reference/swarm/engines/checks.ts';
import { run, shares } from '../runs.ts';
import { KEYS, numbersBelow, votesFor } from '../support.ts';

it.each([
  ['relayed-votes', 4, 1, {}],
  ['relayed-votes', 10, 3, {}],
  ['direct-votes', 10, 1, {}],
  ['committee', 10, 1, { committee: [0, 1, 2, 3] }],
] as const)('three states stop nobody under %s: %i agents, %i lie', (rule, agents, liars, more) => {
  const played = run({ agents, rule, lie: 'three-states', liars, ...more });
  expect(shares(played)).toEqual([agents - liars]);
});

describe('an agent of four that has two states already', () => {
  const start = genesis(0);
  const states = numbersBelow(10).map((number) => propose(KEYS, start, Uint8Array.of(number)));
  const last = states.at(-1)!;

  const fullAgent = (rule: 'relayed-votes' | 'direct-votes') => {
    const config = { number: 3, agents: 4, start, committee: undefined, quorum: quorumOf(4) };
    const checks = createChecks(KEYS);
    const acceptance = createAcceptance(rule, { ...config, keys: KEYS, checks }, undefined);
    acceptance.take(0, { proposals: states.slice(0, 2), votes: [] });
    return {
      take: (from: number, proposal: Proposal, votes: readonly Vote[]) =>
        acceptance.take(from, { proposals: [proposal], votes }),
      stored() {
        acceptance.freeze();
        return acceptance.digest().candidates.length;
      },
      held: () => acceptance.held().id,
    };
  };

  it('stores one more, and only with a certificate, if votes are relayed', () => {
    const agent = fullAgent('relayed-votes');
    for (const each of states.slice(2)) agent.take(0, each, votesFor(each.state, [0, 1, 1]));
    const forged = votesFor(last.state, [0, 0, 0]).map((vote, voter) => ({ ...vote, voter }));
    expect(agent.take(0, last, forged)).toBe('false');
    expect(agent.stored()).toBe(2);
    for (const each of states.toReversed()) agent.take(1, each, votesFor(each.state, [0, 1, 2]));
    expect([agent.stored(), agent.held()]).toEqual([3, last.state.id]);
  });

  it('stores one more for the first vote of each sender, if votes are direct', () => {
    const agent = fullAgent('direct-votes');
    for (const each of states.slice(2)) agent.take(0, each, votesFor(each.state, [0, 1, 2]));
    expect(agent.stored()).toBe(3);
    agent.take(1, last, votesFor(last.state, [1]));
    expect(agent.stored()).toBe(4);
  });
});
