/**
 * Defines how `versus` compares the learner's code with the reference in lab 12 (swarm consensus). Both must agree on
 * quorums, certificates and decisions. Runs of whole swarms also show the cost in rounds and bytes.
 */
import { comparison, type Comparison } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { acceptedIn, drawCount, type Count } from './accepting.ts';
import { drawCertificate } from './certificates.ts';
import { costOf, playSwarm } from './swarm.ts';

interface VersusInput {
  readonly count: Count;
  readonly certificate: ReturnType<typeof drawCertificate>;
  readonly seed: number;
}

/** The swarms that are played: the faulty agents crash in one, and equivocate in the other. */
const SWARM = { agents: 10, liars: 3, roundsMax: 60 } as const;
const RUNS = 20;

const LISTS = [
  {},
  { flaw: 'short' },
  { flaw: 'repeated' },
  { extra: 'stranger' },
  { extra: 'second-vote' },
] as const;

const draw = (random: Random): VersusInput => {
  // The size is 3f + 1, because at some other sizes two quorum sizes are correct.
  const members = 3 * (1 + random.integer(30)) + 1;
  return {
    count: drawCount(random, members, random.pick(['silent', 'split'])),
    certificate: drawCertificate(random, random.pick(LISTS)),
    seed: random.integer(2 ** 31),
  };
};

export const versus: Comparison = comparison<VersusInput>({
  noun: 'swarm',
  place: { file: 'agent.ts', symbol: 'accepts' },
  inputs: ({ random }) => Array.from({ length: RUNS }, () => draw(random)),
  observe(parts, { count, certificate, seed }) {
    const rules = functionsOf(parts);
    const { state, votes, members } = certificate;
    const accepted = acceptedIn(rules.accepts, count).findIndex((each) => each !== null);
    const silent = playSwarm({ ...SWARM, lie: 'silent', seed }, rules);
    const twoStates = playSwarm({ ...SWARM, lie: 'equivocate', seed }, rules);
    const { rounds, bytes } = costOf(silent, SWARM.agents);
    return {
      points: [
        {
          at: `${count.members} members`,
          shows: { votesMin: String(rules.votesMin(count.members)) },
        },
        {
          at: `${votes.length} votes of ${members} members`,
          shows: { convinces: String(rules.convinces(state, votes, members)) },
        },
        {
          at: `votes of ${count.members} members, one by one`,
          shows: { accepts: accepted < 0 ? 'never' : `after vote ${accepted}` },
        },
        {
          at: `${SWARM.agents} agents, of which ${SWARM.liars} equivocate`,
          shows: {
            'agents that decide': [...twoStates.accepted.values()].join(' and ') || '0',
          },
        },
      ],
      costs: { rounds, bytes },
    };
  },
  inputText: ({ count, certificate }) =>
    `${count.members} members; ${certificate.votes.length} votes of ${certificate.members}`,
  costWords: {
    rounds: `of ${RUNS} swarms together, each with 10 agents, until all but the 3 crashed ones have decided`,
    bytes: 'an agent, in all these swarms together',
  },
});
