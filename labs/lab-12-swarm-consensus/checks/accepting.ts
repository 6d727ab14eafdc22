/**
 * Check 12.3 of lab 12 (swarm consensus) tests that an agent decides as soon as a state has a quorum, and not before.
 * The agent receives votes one by one. Some members never vote, or vote for another state.
 */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Memory, StateId, Vote } from '../given.ts';
import { functionsOf } from '../parts.ts';
import {
  dense,
  drawStates,
  frozen,
  series,
  short,
  STATES,
  votesByState,
  votesIn,
  votesText,
  withoutOne,
} from './states.ts';

/**
 * `split`: some members vote for another state, and the agent that is asked is one of them. `silent`: they do not vote.
 */
type Others = 'silent' | 'split';

export interface Count {
  readonly members: number;
  readonly states: readonly StateId[];
  /** The votes, in the order of their arrival. */
  readonly votes: readonly Vote[];
  /** The agent that is asked. At most one of the votes is its own. */
  readonly self: number;
  /** If set, each memory is first passed to `accepts` with this value as `votesMin`. */
  readonly earlier?: number;
}

const ownIn = ({ self }: Count, votes: readonly Vote[]): Vote | undefined =>
  votes.find(({ voter }) => voter === self);

export const drawCount = (random: Random, members: number, others: Others): Count => {
  const { faultsMax, votesMin } = quorumOf(members);
  const [state, other] = drawStates(random);
  const voters = random.shuffle(Array.from({ length: members }, (_, member) => member));
  const votesFor = (id: StateId, from: number, to?: number): readonly Vote[] =>
    voters.slice(from, to).map((voter) => ({ voter, state: id }));
  if (others === 'silent') {
    return {
      members,
      states: [state],
      votes: votesFor(state, faultsMax),
      self: voters[faultsMax]!,
    };
  }
  const [own, ...against] = votesFor(other, votesMin);
  const votes = [own!, ...random.shuffle([...against, ...votesFor(state, 0, votesMin)])];
  return { members, states: [other, state], votes, self: own!.voter };
};

/** Up to ten members vote in any order. Most are for one state, and up to f equivocate, if that is allowed. */
export const drawOrder = (random: Random, mayEquivocate: boolean): Count => {
  const members = 1 + random.integer(10);
  const liars = mayEquivocate ? quorumOf(members).faultsMax : 0;
  const [state, other] = random.shuffle([STATES.a, STATES.b]) as [string, string];
  // The last agent is not a member, and only relays.
  const agents = [
    ...random.shuffle(Array.from({ length: members }, (_, member) => member)),
    members,
  ];
  const votes = agents.slice(0, members).flatMap((voter, index) => {
    const states =
      index < liars
        ? [state, other]
        : random.pick([[state], [state], [state], [state], [other], []]);
    return states.map((id) => ({ voter, state: id }));
  });
  const picked = random.pick(agents.slice(liars));
  const own = votes.find(({ voter }) => voter === picked);
  const others = random.shuffle(votes.filter((vote) => vote !== own));
  if (!own)
    return { members, states: random.shuffle([state, other]), votes: others, self: members };
  // A member votes for its first state before it receives any vote.
  const states = own.state === state ? [state, other] : [other, state];
  return { members, states, votes: [own, ...others], self: picked };
};

/** Returns smaller inputs: each lacks one vote, or a state that has no votes. */
export const shorter = (count: Count): readonly Count[] => [
  ...withoutOne(count.votes).map((votes) => ({ ...count, votes })),
  ...withoutOne(count.states)
    .filter((states) => count.votes.every(({ state }) => states.includes(state)))
    .map((states) => ({ ...count, states })),
];

/** A fixed case, in the notation of `votesIn`. The first voter is the agent, unless that has no vote. */
export const countOf = (members: number, notation: string, isVoter = true): Count => {
  const votes = votesIn(notation);
  const states = [...new Set(votes.map(({ state }) => state))];
  return { members, states, votes, self: isVoter ? votes[0]!.voter : members };
};

/** Fixed cases in which no member equivocates, because 12.6 tests equivocation. */
const FIXED: readonly Count[] = [
  countOf(4, '', false),
  countOf(1, '0a'),
  // Nobody has a quorum.
  ...['0a 1b 2a 3b', '0c 1d 2c'].map((votes) => countOf(4, votes)),
  // Votes arrive after the decision, and the first state wins as well as the second.
  ...['0a 1a 2a 3a', '3a 2a 0a 1b', '1a 0b 2a 3a', '0b 1a 2a 3a'].map((votes) => countOf(4, votes)),
  countOf(4, '0a 1b 2b 3b', false),
  countOf(7, '0a 1a 2b 3b 4b 5b 6b'),
  // The first case has too many votes for a 32-bit mask, and the second too many for a counter of one byte.
  countOf(49, series('a', 0, 33)),
  countOf(1_000, `${series('b', 0, 333)} ${series('a', 333, 667)}`),
  // If the counts are compared as strings, "11" is less than "5".
  countOf(16, `${series('b', 11, 5)} ${series('a', 0, 11)}`),
];

/** The inputs of 12.3 that every seed has. */
const fixedCounts = (): readonly Count[] => [
  ...FIXED,
  ...dense(100, (random) => drawOrder(random, false)),
];

/** If a list has more votes than this, only its last three steps are tested. */
const STEPS_MAX = 100;

/** The memory before the first vote, and after each. */
export const memoriesOf = (count: Count): readonly Memory[] => {
  const { states, votes } = count;
  const all = frozen(votes);
  const lengths = Array.from({ length: votes.length + 1 }, (_, length) => length);
  return lengths.slice(votes.length > STEPS_MAX ? -3 : 0).map((length) => {
    const received = Object.freeze(all.slice(0, length));
    const own = ownIn(count, received);
    return Object.freeze({
      states: Object.freeze([...states]),
      votes: received,
      ...(own && { vouched: own.state }),
    });
  });
};

/** The name of a call with this memory. */
export const callOf = (symbol: string, { votes }: Memory): string =>
  `${symbol}(${counted(votes.length, 'vote')})`;

/** The answer of `accepts` for each memory. */
export const acceptedIn = (
  accepts: (memory: Memory, votesMin: number) => StateId | undefined,
  count: Count,
): readonly (StateId | null)[] => {
  const { votesMin } = quorumOf(count.members);
  const { earlier } = count;
  return memoriesOf(count).map((memory) => {
    if (earlier) named('the call before', () => accepts(memory, earlier));
    return named(callOf('accepts', memory), () => accepts(memory, votesMin)) ?? null;
  });
};

/** The state that has a quorum in this memory. */
export const decidedIn = (memory: Memory, { members }: Count): StateId | null =>
  votesByState(memory).find(([, votes]) => votes >= quorumOf(members).votesMin)?.[0] ?? null;

export const countText = (count: Count): string => {
  const { members, states, votes, self, earlier } = count;
  const own = ownIn(count, votes);
  return [
    `${counted(members, 'member')}, so votesMin is ${quorumOf(members).votesMin}`,
    `agent ${self} has received ${states.map(short).join(' and then ') || 'no state'}, and ${own ? `votes for ${short(own.state)}` : 'has no vote'}`,
    ...(earlier ? [`the call before had the same memory, and votesMin ${earlier}`] : []),
  ].join('; ');
};

/** A line for each vote up to the bad step, with the decision after it. */
export const traceTo = (
  count: Count,
  answers: readonly (StateId | null)[],
  bad: number,
): readonly TraceLine[] =>
  memoriesOf(count)
    .slice(0, bad + 1)
    .map(({ votes }, step) => {
      const [vote, answer = null] = [votes.at(-1), answers[step]];
      const event = vote
        ? `vote ${votes.length}, by agent ${vote.voter} for ${short(vote.state)}`
        : 'no vote yet';
      return {
        text: `${event}: ${answer === null ? 'undecided' : `decides ${short(answer)}`}`,
        ...(step === bad && { bad: true, mark: 'wrong' }),
      };
    })
    .slice(-7);

/**
 * Returns a finding for the first wrong answer of `accepts`. The right answer is the state with a quorum, if there is
 * one.
 */
export const findWrongDecision = (
  count: Count,
  answers: readonly (StateId | null)[],
): Finding | undefined => {
  const { votesMin } = quorumOf(count.members);
  const memories = memoriesOf(count);
  const wrong = memories.findIndex((memory, step) => answers[step] !== decidedIn(memory, count));
  if (wrong < 0) return undefined;
  const [memory, answer = null] = [memories[wrong]!, answers[wrong]];
  const decided = decidedIn(memory, count);
  const tally = votesByState(memory);
  const found = {
    input: countText(count),
    saw: `${answer === null ? 'undefined' : literalOf(answer && short(answer))}, with ${votesText(tally) || 'an empty memory'}`,
    expected:
      decided === null
        ? `undefined, until one state has ${counted(votesMin, 'vote')}`
        : `"${short(decided)}"`,
    trace: traceTo(count, answers, wrong),
    call: callOf('accepts', memory),
  };
  const votes = counted(new Map(tally).get((answer ?? decided)!) ?? 0, 'vote');
  if (answer !== null) {
    return {
      ...found,
      diagnosis: 'accepts-too-early',
      headline: `The agent decides on a state with ${votes}, and a quorum is ${votesMin}`,
      because: 'until this very state has a quorum, other agents can still decide on another one',
    };
  }
  const isOther = memory.vouched !== undefined && decided !== memory.vouched;
  return {
    ...found,
    diagnosis: isOther ? 'refuses-the-other-state' : 'waits-for-more',
    headline: `A state has ${votes}, and the agent does not decide`,
    because: `a state with ${counted(votesMin, 'vote')} or more is decided, whatever else is in the memory, and however this agent voted`,
  };
};

export const acceptCheck: Check = check({
  id: '12.3',
  law: 'An agent decides as soon as a state has a quorum, and not before',
  points: 12,
  place: { file: 'agent.ts', symbol: 'accepts' },
  inputs: ({ random }): readonly Count[] => [
    drawCount(random, 4, 'silent'),
    drawCount(random, 4, 'split'),
    { ...drawCount(random, 10, 'silent'), self: 10 },
    drawCount(random, 10, 'split'),
    ...Array.from({ length: 8 }, (_, index) =>
      drawCount(random, 4 + random.integer(60), index % 2 === 0 ? 'silent' : 'split'),
    ),
    ...fixedCounts(),
  ],
  observe: (parts, count: Count) => acceptedIn(functionsOf(parts).accepts, count),
  judge: findWrongDecision,
  probes: [
    {
      // This is only a probe, which costs no points, because the `votesMin` of a real agent never changes.
      name: 'same-memory-again',
      inputs: () => [2, 4].map((earlier) => ({ ...countOf(4, '0a 1a 2a'), earlier })),
      text: () => 'accepts fails for the same memory with another votesMin',
    },
  ],
  smaller: (count) => [
    ...FIXED.filter((each) => each.votes.length < count.votes.length),
    ...shorter(count),
  ],
  inputText: countText,
  proves: (count) =>
    `${count} sequences of votes by up to 1 000 members, with crashes or with a second state`,
});
