/** Agents with a learner's functions behave in a swarm as those of the reference do, if the functions do. */
import { describe, expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-12-swarm-consensus/checkpoint.ts';
import { costOf, playSwarm, type Setting } from '#labs/lab-12-swarm-consensus/checks/swarm.ts';
import { outcomeOf, traceCheck } from '#labs/lab-12-swarm-consensus/checks/trace.ts';
import type { Memory, Swarm } from '#labs/lab-12-swarm-consensus/given.ts';
import { holdingOf } from '#labs/lab-12-swarm-consensus/acceptance.ts';
import { functionsOf } from '#labs/lab-12-swarm-consensus/parts.ts';
import { createRandom } from '#reference/sim/random.ts';
import { runMessages } from '#reference/swarm/engines/message-engine.ts';
import { committeeOf } from '#reference/swarm/sizing/committee.ts';
import * as agent from '#solutions/lab-12-swarm-consensus/agent.ts';
import * as quorum from '#solutions/lab-12-swarm-consensus/quorum.ts';

const mind = functionsOf({ quorum: { ...quorum }, agent: { ...agent } });
const setting = { agents: 60, liars: 19, lie: 'silent', seed: 3, roundsMax: 40 } as const;

describe('a swarm with the solution', () => {
  it.each<[string, Partial<Setting>]>([
    ['everybody votes', {}],
    ['a committee votes', { committee: committeeOf(60, 31, { seed: 3, epoch: 0 }), liars: 6 }],
  ])('takes as many rounds and bytes as the reference: %s', (_, change) => {
    const [yours, reference] = [mind, undefined].map((each) =>
      playSwarm({ ...setting, ...change }, each),
    );
    expect(yours!.isLive).toBe(true);
    expect(costOf(yours!, 60)).toEqual(costOf(reference!, 60));
    expect(yours!.traceHash).toBe(reference!.traceHash);
  });

  it('listens to no forger', () => {
    const options = {
      agents: 20,
      fanOut: 3,
      seed: 1,
      rule: 'relayed-votes',
      roundsMax: 40,
    } as const;
    const adversary = { lie: 'forge', liars: [3, 4, 5, 6, 7, 8] } as const;
    const run = runMessages({ ...options, adversary, holding: holdingOf(mind) });
    expect(run.isLive).toBe(true);
    expect(run.drops.get('shunned')).toBeGreaterThan(0);
  });
});

describe('question 12.8', () => {
  const seeds = Array.from({ length: 12 }, (_, seed) => createRandom(`own ${seed}`));
  const swarms = seeds
    .flatMap((own) => traceCheck.inputs({ random: own, own }) as Swarm[][])
    .flat();

  const played = ({ members, liars, a }: Swarm) => {
    const lying = Array.from({ length: liars }, (_, index) => index);
    const shownFirst = Array.from({ length: a }, (_, index) => liars + index);
    const run = runMessages({
      agents: members,
      fanOut: 3,
      seed: 1,
      rule: 'relayed-votes',
      roundsMax: 20,
      adversary: { lie: 'equivocate', liars: lying, shownFirst },
    });
    return ['none', 'one', 'both'][run.accepted.size];
  };

  it('has the answer that the swarm gives', () => {
    expect(swarms.map(played)).toEqual(swarms.map(outcomeOf));
  });
});

describe('check 12.6', () => {
  const check = checkpoint.checks.find(({ id }) => id === '12.6')!;
  const random = createRandom('split');
  const inputs = check.inputs({ random, own: random }).filter((input) => 'agents' in Object(input));

  it.each<[string, object, object]>([
    ['vouch', { vouch: ({ states }: Memory) => states.at(-1) }, {}],
    ['votesMin', {}, { votesMin: (members: number) => Math.floor(members / 2) + 1 }],
    ['accepts', { accepts: ({ states }: Memory) => states[0] }, {}],
  ])('shows the function that lets a swarm split: %s', (symbol, ownAgent, ownQuorum) => {
    const parts = { agent: { ...agent, ...ownAgent }, quorum: { ...quorum, ...ownQuorum } };
    const findings = inputs.flatMap(
      (input) => check.judge(input, check.observe(parts, input)) ?? [],
    );
    const shown = findings.map(({ place = check.place }) => place.symbol);
    expect(new Set(shown)).toEqual(new Set([symbol]));
  });
});
