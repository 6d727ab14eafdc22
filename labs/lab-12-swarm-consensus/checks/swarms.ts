/** 12.5 and 12.6: whole swarms, in which f agents crash or equivocate. */
import { check, type Check, type Finding } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Memory, StateId } from '../given.ts';
import { functionsOf, type AgentRules } from '../parts.ts';
import * as agent from '../reference/agent.ts';
import * as quorum from '../reference/quorum.ts';
import { countText, shorter, type Count } from './accepting.ts';
import {
  answersIn,
  findInOrder,
  genuine,
  mixedOrders,
  ORDERS,
  UNDECIDED,
  withheld,
  type Answers,
} from './equivocation.ts';
import { short, votesByState, votesText, type VotesByState } from './states.ts';
import { costOf, costText, playSwarm, type Cost, type Setting } from './swarm.ts';

const ROUNDS_MAX = 25;
const SEED_MAX = 2 ** 31;

const settingText = ({ agents, liars, lie }: Setting): string =>
  `${agents} agents, of which ${liars} ${lie === 'silent' ? 'have crashed' : 'equivocate'}`;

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
  /** The number of correct agents that have not decided. */
  readonly undecided: number;
  /** The one of them with the most votes, and the voters whose votes it does not relay. */
  readonly best?: {
    readonly agent: number;
    readonly votes: number;
    readonly omitted: readonly number[];
  };
}

const callOf = (number: number): string => `tells of agent ${number}`;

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
    drawSetting(random, 'silent', 31),
    drawSetting(random, 'silent', 4),
  ],
  observe(parts, setting: Setting): Silence {
    // Only `tells` is the learner's: a mistake in another function does no harm here.
    const { tells } = functionsOf(parts);
    const rules: AgentRules = {
      ...quorum,
      ...agent,
      tells: (memory, self) => named(callOf(self), () => tells(memory, self)),
    };
    const waiting = new Map<number, Memory>();
    const run = playSwarm(setting, rules, (number, memory, accepted) => {
      if (accepted === undefined) waiting.set(number, memory);
      else waiting.delete(number);
    });
    const seen = { cost: costOf(run, setting.agents), undecided: waiting.size };
    const [best] = [...waiting].sort(([, one], [, other]) => other.votes.length - one.votes.length);
    if (!best) return seen;
    const [number, memory] = best;
    const relayed = genuine(memory, rules.tells(memory, number));
    const omitted = memory.votes
      .filter((vote) => !relayed.includes(vote))
      .map(({ voter }) => voter);
    return { ...seen, best: { agent: number, votes: memory.votes.length, omitted } };
  },
  judge(setting, { undecided, best }): Finding | undefined {
    if (!best) return undefined;
    const { agent: number, votes, omitted } = best;
    const correct = setting.agents - setting.liars;
    const voters = `${omitted.slice(0, 5).join(', ')}${omitted.length > 5 ? ', ...' : ''}`;
    return {
      diagnosis: 'votes-do-not-travel',
      headline: `After ${ROUNDS_MAX} rounds, ${undecided} of ${correct} correct agents have not decided`,
      input: settingText(setting),
      saw: `agent ${number} has ${counted(votes, 'vote')}, and relays ${votes - omitted.length} of them`,
      expected: `${quorumOf(setting.agents).votesMin} votes at each correct agent`,
      because:
        'every correct vote is needed, and an agent contacts only a few others in a round, so votes must be relayed again and again',
      trace:
        omitted.length > 0 ? [{ text: `voters that agent ${number} leaves out: ${voters}` }] : [],
      call: callOf(number),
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

/** An honest agent at the moment at which it decided, or at the end. */
interface Voted {
  readonly agent: number;
  readonly votes: VotesByState;
}

interface Accepted extends Voted {
  readonly state: StateId;
  /** The number of votes for its state that it relays. */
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

/** Which function lets two agents decide differently. */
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
        because: 'both states have a quorum, so honest agents have voted for both',
        place: { file: 'agent.ts', symbol: 'vouch' },
      }
    : {
        because: `your votesMin is ${yours}, and both states have that many votes`,
        place: quorumPlace,
      };
};

const acceptedText = (each: Accepted): string =>
  `agent ${each.agent} has ${votesText(each.votes)}; decides ${short(each.state)}`;

const findSplit = (
  { votesMin: yours, accepted }: Decisions,
  votesMin: number,
): Finding | undefined => {
  const [one] = accepted;
  const other = accepted.find(({ state }) => state !== one?.state);
  if (!one || !other) return undefined;
  return {
    diagnosis: 'two-states-accepted',
    headline: 'Two honest agents decide on different states of one version',
    saw: `agent ${one.agent} decides ${short(one.state)}, agent ${other.agent} decides ${short(other.state)}`,
    expected: `only a state with ${votesMin} votes is decided`,
    ...causeOfSplit([one, other], yours, votesMin),
    trace: [
      { text: acceptedText(one) },
      { text: acceptedText(other), bad: true, mark: 'the other state' },
    ],
  };
};

/** An agent that has not decided, although it or another agent has a quorum. */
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
      text: `agent ${one.agent} has ${votesText(one.votes)}; undecided`,
      bad: true,
      mark: `after round ${ROUNDS_MAX}`,
    },
  ];
  const found = { saw: `agent ${one.agent} does not decide`, trace };
  if (!hasEnough) {
    return {
      ...found,
      diagnosis: 'left-behind',
      headline: 'Some honest agents decide, and others never receive a quorum',
      expected: `${votesMin} votes at each honest agent`,
      because: 'an agent that has decided must relay its certificate',
      place: { file: 'agent.ts', symbol: 'tells' },
    };
  }
  return {
    ...found,
    ...UNDECIDED,
    headline: `An honest agent has ${mostVotes(one)} votes for a state, and never decides`,
    expected: `a state with ${votesMin} votes is decided`,
    ...(yours > votesMin && { because: `your votesMin is ${yours}`, place: quorumPlace }),
  };
};

/** An agent that does not relay the votes on which it has decided. */
const findSilent = ({ accepted }: Decisions, votesMin: number): Finding | undefined => {
  const one = accepted.find(({ told }) => told < votesMin);
  return (
    one && { ...withheld(one.state, one.told, votesMin), trace: [{ text: acceptedText(one) }] }
  );
};

const decisionsIn = (rules: AgentRules, setting: Setting): Decisions => {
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
};

const findInSwarm = (setting: Setting, decisions: Decisions): Finding | undefined => {
  const { votesMin } = quorumOf(setting.agents);
  const found =
    findSplit(decisions, votesMin) ??
    findWaiting(decisions, votesMin) ??
    findSilent(decisions, votesMin);
  return found && { ...found, input: settingText(setting) };
};

const SWARMS = 12;

const splitCheck: Check = check({
  id: '12.6',
  law: 'If f agents equivocate, all honest agents decide on the same state, or none does',
  points: 12,
  place: { file: 'agent.ts', symbol: 'accepts' },
  after: ['12.1', '12.2', '12.3', '12.5'],
  inputs: ({ random }): readonly (Setting | Count)[] => [
    ...Array.from({ length: SWARMS }, () => drawSetting(random, 'equivocate', 10)),
    drawSetting(random, 'equivocate', 100),
    ...ORDERS,
    ...mixedOrders(),
  ],
  observe: (parts, input: Setting | Count): Decisions | Answers =>
    'agents' in input
      ? decisionsIn(functionsOf(parts), input)
      : answersIn(functionsOf(parts), input),
  judge: (input, seen): Finding | undefined =>
    'agents' in input ? findInSwarm(input, seen as Decisions) : findInOrder(input, seen as Answers),
  smaller: (input) => ('agents' in input ? ORDERS : shorter(input)),
  inputText: (input) => ('agents' in input ? settingText(input) : countText(input)),
  proves: (count) =>
    `${SWARMS} swarms in which 3 of 10 agents equivocate, one with 33 of 100, and ${count - SWARMS - 1} orders of votes that an attacker chose`,
});

export const swarmChecks: readonly [Check, Check] = [silenceCheck, splitCheck];
