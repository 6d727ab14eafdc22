/** 12.5 and 12.6: whole swarms, with as many liars as allowed. They are silent, or they sign twice. */
import { check, type Check, type Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Memory, StateId } from '../given.ts';
import { functionsOf, type AgentRules } from '../parts.ts';
import * as agent from '../reference/agent.ts';
import * as quorum from '../reference/quorum.ts';
import { short, votesByState, votesText, type VotesByState } from './states.ts';
import { costOf, costText, playSwarm, type Cost, type Setting } from './swarm.ts';

const ROUNDS_MAX = 25;
const SEED_MAX = 2 ** 31;

const settingText = ({ agents, liars, lie }: Setting): string =>
  `${agents} agents, of which ${liars} ${lie === 'silent' ? 'are silent' : 'sign for two states'}`;

const drawSetting = (random: Random, lie: Setting['lie'], agents: number): Setting => ({
  agents,
  liars: quorumOf(agents).faultsMax,
  lie,
  seed: random.integer(SEED_MAX),
  roundsMax: ROUNDS_MAX,
});

// --- 12.5 ---------------------------------------------------------------------------------------------

interface Silence {
  readonly cost: Cost;
  /** Honest agents that have not accepted, with the number of votes that each has. */
  readonly undecided: readonly { readonly agent: number; readonly votes: number }[];
}

const costOfReference = remembering((setting: Setting) =>
  costOf(playSwarm(setting), setting.agents),
);

const silenceCheck: Check = check({
  id: '12.5',
  law: `If the writer is correct and f agents crash, all others decide within ${ROUNDS_MAX} rounds`,
  points: 12,
  place: { file: 'agent.ts', symbol: 'tells' },
  inputs: ({ random }): readonly Setting[] => [
    drawSetting(random, 'silent', 100),
    drawSetting(random, 'silent', 10),
    drawSetting(random, 'silent', 100),
  ],
  observe(parts, setting: Setting): Silence {
    // Only `tells` is the learner's: a mistake in another function does no harm here.
    const rules: AgentRules = { ...quorum, ...agent, tells: functionsOf(parts).tells };
    const waiting = new Map<number, number>();
    const run = playSwarm(setting, rules, (number, { votes }, accepted) => {
      if (accepted === undefined) waiting.set(number, votes.length);
      else waiting.delete(number);
    });
    return {
      cost: costOf(run, setting.agents),
      undecided: [...waiting].map(([number, votes]) => ({ agent: number, votes })),
    };
  },
  judge(setting, { undecided }): Finding | undefined {
    const honest = setting.agents - setting.liars;
    if (undecided.length === 0) return undefined;
    const { votesMin } = quorumOf(setting.agents);
    const fewest = undecided.toSorted((one, other) => one.votes - other.votes);
    return {
      diagnosis: 'votes-do-not-travel',
      headline: `After ${ROUNDS_MAX} rounds, ${undecided.length} of ${honest} honest agents have decided nothing`,
      input: settingText(setting),
      saw: `agent ${fewest[0]!.agent} has ${counted(fewest[0]!.votes, 'vote')}`,
      expected: `${votesMin} votes at each honest agent`,
      because:
        'in a round an agent meets only a few others, so most votes must come by way of others',
      trace: fewest.slice(0, 4).map(({ agent: number, votes }, place) => ({
        text: `agent ${number} has heard ${counted(votes, 'vote')}, and ${votesMin} decide`,
        ...(place === 0 && { bad: true, mark: `after round ${ROUNDS_MAX}` }),
      })),
    };
  },
  inputText: settingText,
  proves(count, observations, inputs) {
    const [setting] = inputs as readonly [Setting];
    const reference = costOfReference(setting);
    return `${count} swarms; of ${settingText(setting)}: ${costText(observations[0]!.cost)}; the reference needs ${costText(reference)}`;
  },
});

// --- 12.6 ---------------------------------------------------------------------------------------------

/** An honest agent at the moment at which it accepted a state, or at the end. */
interface Voted {
  readonly agent: number;
  readonly votes: VotesByState;
}

interface Accepted extends Voted {
  readonly state: StateId;
  /** So many of the votes for its state does it hand on. */
  readonly told: number;
}

interface Decisions {
  /** By the learner's quorum. */
  readonly votesMin: number;
  readonly accepted: readonly Accepted[];
  readonly waiting: readonly Voted[];
}

const votesOf = ({ votes }: Voted, state: StateId): number => new Map(votes).get(state) ?? 0;

const quorumPlace = { file: 'quorum.ts', symbol: 'votesMin' } as const;

/** Which function lets two agents accept different states. */
const causeOfSplit = (
  accepted: readonly Accepted[],
  yours: number,
  votesMin: number,
): Pick<Finding, 'because' | 'place'> => {
  if (accepted.some((each) => votesOf(each, each.state) < yours)) {
    return { because: 'a vote for one state is no vote for another state of the same version' };
  }
  return yours >= votesMin
    ? {
        because: 'both states have enough votes, so honest agents have signed for both',
        place: { file: 'agent.ts', symbol: 'vouch' },
      }
    : {
        because: `by your quorum, ${yours} votes decide, and both states have got so many`,
        place: quorumPlace,
      };
};

const acceptedText = (each: Accepted): string =>
  `agent ${each.agent} has ${votesText(each.votes)}; accepts ${short(each.state)}`;

const findSplit = (
  { votesMin: yours, accepted }: Decisions,
  votesMin: number,
): Finding | undefined => {
  const [one] = accepted;
  const other = accepted.find(({ state }) => state !== one?.state);
  if (!one || !other) return undefined;
  return {
    diagnosis: 'two-states-accepted',
    headline: 'Two honest agents accept different states of one version',
    saw: `agent ${one.agent} accepts ${short(one.state)}, agent ${other.agent} accepts ${short(other.state)}`,
    expected: `only a state with ${votesMin} votes is accepted`,
    ...causeOfSplit([one, other], yours, votesMin),
    trace: [
      { text: acceptedText(one) },
      { text: acceptedText(other), bad: true, mark: 'the other state' },
    ],
  };
};

/** An agent that accepts nothing, although it has enough votes, or although others have them. */
const findWaiting = (
  { votesMin: yours, accepted, waiting }: Decisions,
  votesMin: number,
): Finding | undefined => {
  const mostVotes = ({ votes }: Voted): number => Math.max(0, ...votes.map(([, count]) => count));
  const one = waiting.toSorted((left, right) => mostVotes(right) - mostVotes(left))[0];
  if (!one) return undefined;
  const hasEnough = mostVotes(one) >= votesMin;
  if (!hasEnough && accepted.length === 0) return undefined;
  const trace = [
    ...accepted.slice(0, 1).map((each) => ({ text: acceptedText(each) })),
    {
      text: `agent ${one.agent} has ${votesText(one.votes)}; accepts nothing`,
      bad: true,
      mark: `after round ${ROUNDS_MAX}`,
    },
  ];
  const found = { saw: `agent ${one.agent} accepts nothing`, trace };
  if (!hasEnough) {
    return {
      ...found,
      diagnosis: 'left-behind',
      headline: 'Some honest agents accept a state, and others never get enough votes',
      expected: `${votesMin} votes at each honest agent`,
      because: 'an agent that has decided must hand on the votes that convinced it',
      place: { file: 'agent.ts', symbol: 'tells' },
    };
  }
  return {
    ...found,
    diagnosis: 'enough-and-undecided',
    headline: `An honest agent has ${mostVotes(one)} votes for a state, and never accepts it`,
    expected: `a state with ${votesMin} votes is accepted`,
    ...(yours > votesMin
      ? { because: `by your quorum, ${yours} votes decide`, place: quorumPlace }
      : {
          because:
            'liars have signed for both states; if their votes did not count, some agents would decide, and others never',
        }),
  };
};

/** An agent that keeps to itself why it has decided. */
const findSilent = ({ accepted }: Decisions, votesMin: number): Finding | undefined => {
  const one = accepted.find(({ told }) => told < votesMin);
  if (!one) return undefined;
  const { agent: number, state, told } = one;
  return {
    diagnosis: 'proof-is-not-handed-on',
    headline: 'An agent accepts a state, and does not hand on the votes that decided',
    saw: `agent ${number} hands on ${counted(told, 'vote')} for ${short(state)}`,
    expected: `at least ${votesMin} votes for the state that it accepts`,
    because:
      'liars can give their votes to one agent only; without its help, all others never decide',
    place: { file: 'agent.ts', symbol: 'tells' },
    trace: [
      { text: acceptedText(one) },
      {
        text: `it hands on ${counted(told, 'vote')} for ${short(state)}`,
        bad: true,
        mark: 'too few',
      },
    ],
  };
};

const SWARMS = 12;

const splitCheck: Check = check({
  id: '12.6',
  law: 'If f agents equivocate, all honest agents decide on the same state, or none does',
  points: 12,
  place: { file: 'agent.ts', symbol: 'accepts' },
  after: ['12.1', '12.2', '12.3', '12.5'],
  inputs: ({ random }): readonly Setting[] => [
    ...Array.from({ length: SWARMS }, () => drawSetting(random, 'equivocate', 10)),
    drawSetting(random, 'equivocate', 100),
  ],
  observe(parts, setting: Setting): Decisions {
    const rules = functionsOf(parts);
    const accepted = new Map<number, Accepted>();
    const waiting = new Map<number, Memory>();
    playSwarm(setting, rules, (number, memory, state) => {
      if (state === undefined) {
        waiting.set(number, memory);
        return;
      }
      waiting.delete(number);
      const told = rules.tells(memory, number).filter((vote) => vote.state === state).length;
      accepted.set(number, { agent: number, state, votes: votesByState(memory), told });
    });
    return {
      votesMin: rules.votesMin(setting.agents),
      accepted: [...accepted.values()],
      waiting: [...waiting].map(([number, memory]) => ({
        agent: number,
        votes: votesByState(memory),
      })),
    };
  },
  judge(setting, decisions): Finding | undefined {
    const { votesMin } = quorumOf(setting.agents);
    const found =
      findSplit(decisions, votesMin) ??
      findWaiting(decisions, votesMin) ??
      findSilent(decisions, votesMin);
    return found && { ...found, input: settingText(setting) };
  },
  inputText: settingText,
  proves: () =>
    `${SWARMS} swarms with 3 liars of 10, and one with 33 of 100; one liar more can split them`,
});

export const swarmChecks: readonly [Check, Check] = [silenceCheck, splitCheck];
