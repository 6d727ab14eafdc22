/** 12.3: an agent hears votes, one after the other. Some agents are silent, or vote for another state. Nobody votes twice. */
import { check, type Check, type Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Memory, StateId, Vote } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { drawStates, votesByState, votesText } from './states.ts';

/** `split`: some members vote for another state, and the agent that is asked is one of them. `silent`: they do not vote. */
type Others = 'silent' | 'split';

export interface Count {
  readonly members: number;
  /** The last one is decided. */
  readonly states: readonly StateId[];
  /** In the order in which they come. */
  readonly votes: readonly Vote[];
  /** The first vote is that of the agent itself. Otherwise it has no vote. */
  readonly isVoter: boolean;
}

export const drawCount = (random: Random, members: number, others: Others): Count => {
  const { faultsMax, votesMin } = quorumOf(members);
  const [state, other] = drawStates(random);
  const voters = random.shuffle(Array.from({ length: members }, (_, member) => member));
  const votesFor = (id: StateId, from: number, to?: number): readonly Vote[] =>
    voters.slice(from, to).map((voter) => ({ voter, state: id }));
  if (others === 'silent') {
    return { members, states: [state], votes: votesFor(state, faultsMax), isVoter: true };
  }
  const [own, ...against] = votesFor(other, votesMin);
  const votes = [own!, ...random.shuffle([...against, ...votesFor(state, 0, votesMin)])];
  return { members, states: [other, state], votes, isVoter: true };
};

const memoriesOf = ({ states, votes, isVoter }: Count): readonly Memory[] =>
  Array.from({ length: votes.length + 1 }, (_, count) =>
    Object.freeze({
      states: Object.freeze([...states]),
      votes: Object.freeze(votes.slice(0, count)),
      ...(isVoter && count > 0 && { vouched: votes[0]!.state }),
    }),
  );

/** The answer of `accepts` before the first vote, and after each. */
export const acceptedIn = (
  accepts: (memory: Memory, votesMin: number) => StateId | undefined,
  count: Count,
): readonly (StateId | null)[] => {
  const { votesMin } = quorumOf(count.members);
  return memoriesOf(count).map((memory) => accepts(memory, votesMin) ?? null);
};

const textOf = ({ members, states, votes, isVoter }: Count): string => {
  const silent = members - votes.length;
  return [
    `${members} members${silent > 0 ? `, ${silent} of them silent` : ''}`,
    `votesMin is ${quorumOf(members).votesMin}`,
    `the agent has heard of ${counted(states.length, 'state')}, and ${isVoter ? `signs for ${votes[0]!.state}` : 'has no vote'}`,
  ].join('; ');
};

export const acceptCheck: Check = check({
  id: '12.3',
  law: 'An agent decides as soon as a state has a quorum, and not before',
  points: 12,
  place: { file: 'agent.ts', symbol: 'accepts' },
  inputs: ({ random }): readonly Count[] => [
    drawCount(random, 4, 'silent'),
    drawCount(random, 4, 'split'),
    { ...drawCount(random, 10, 'silent'), isVoter: false },
    drawCount(random, 10, 'split'),
    ...Array.from({ length: 8 }, (_, index) =>
      drawCount(random, 4 + random.integer(60), index % 2 === 0 ? 'silent' : 'split'),
    ),
  ],
  observe: (parts, count: Count) => acceptedIn(functionsOf(parts).accepts, count),
  judge(count, answers): Finding | undefined {
    const { votesMin } = quorumOf(count.members);
    const tallies = memoriesOf(count).map(votesByState);
    const decided = tallies.map(
      (tally) => tally.find(([, votes]) => votes >= votesMin)?.[0] ?? null,
    );
    const wrong = answers.findIndex((answer, step) => answer !== decided[step]);
    if (wrong < 0) return undefined;
    const answer = answers[wrong] ?? null;
    const found = {
      input: textOf(count),
      saw: `with ${votesText(tallies[wrong]!)}: ${answer ?? 'undefined'}`,
      trace: answers
        .slice(0, wrong + 1)
        .map((accepted, step) => ({
          text: `${votesText(tallies[step]!)}: accepts ${accepted ?? 'nothing'}`,
          ...(step === wrong && { bad: true, mark: 'wrong' }),
        }))
        .slice(-4),
    };
    const votesOf = (id: StateId): number => new Map(tallies[wrong]).get(id) ?? 0;
    if (answer !== null) {
      return {
        ...found,
        diagnosis: 'accepts-too-early',
        headline: `A state is accepted after ${counted(votesOf(answer), 'vote')}, and ${votesMin} decide`,
        expected: decided[wrong] ?? `undefined, until ${votesMin} agents have voted for one state`,
        because:
          'only votes for this very state count, and the others can still decide for another one',
      };
    }
    const isSplit = count.states.length > 1;
    const others = count.isVoter
      ? 'and the silent agents never vote'
      : 'also for an agent that has no vote itself';
    return {
      ...found,
      diagnosis: isSplit ? 'refuses-the-other-state' : 'waits-for-more',
      headline: `A state has ${votesOf(decided[wrong]!)} votes, and is not accepted`,
      expected: decided[wrong]!,
      because: isSplit
        ? `${votesMin} votes decide, also for an agent that signed for the other state`
        : `${votesMin} votes decide, ${others}`,
    };
  },
  inputText: textOf,
  proves: (count) =>
    `${count} counts of votes, with silent agents, or with votes for a second state`,
});
