/** 12.1: the size of a quorum. Every size passes that is safe and that the correct members can reach. */
import { check, type Check, type Finding } from '#checkpoint';
import { around } from '#labs/harness/checks/awkward.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { MESSAGE_AGENTS_MAX } from '#reference/swarm/engines/options.ts';
import { functionsOf } from '../parts.ts';

/** A majority, or two thirds in any rounding, are wrong at some of the first ones. */
const SIZES = [10, 4, 7, 5, 1, 2, 3, 6, 8, 100] as const;
const DRAWN = 40;
/** Each remainder of a division by 6, and each remainder of a division by 3 among large sizes. */
const BORDERS = [9, 11, 12, 13, 14, 15, ...around(300), ...around(MESSAGE_AGENTS_MAX - 1)];
/** The inputs that every seed has. */
const FIXED_SIZES: readonly number[] = [...SIZES, ...BORDERS];

/** `members 0 to 5`. */
const rangeText = (from: number, to: number): string => {
  if (from === to) return `member ${from}`;
  return `members ${from} ${from + 1 === to ? 'and' : 'to'} ${to}`;
};

const voteText = (from: number, to: number, state: string): string =>
  `${rangeText(from, to)} ${from === to ? 'votes' : 'vote'} for ${state}`;

export const quorumCheck: Check = check({
  id: '12.1',
  law: 'Two quorums share an honest member, and the correct members alone are a quorum',
  points: 12,
  place: { file: 'quorum.ts', symbol: 'votesMin' },
  inputs: ({ random }): readonly number[] => [
    ...FIXED_SIZES,
    ...Array.from({ length: DRAWN }, () => 1 + random.integer(MESSAGE_AGENTS_MAX)),
  ],
  observe: (parts, members: number) => functionsOf(parts).votesMin(members),
  judge(members, votes): Finding | undefined {
    const { faultsMax } = quorumOf(members);
    const correct = members - faultsMax;
    const found = {
      input: `${counted(members, 'member')}, of which ${faultsMax} may be faulty`,
      saw: `a quorum of ${votes}`,
    };
    if (votes > correct) {
      return {
        ...found,
        diagnosis: 'liars-can-stop-it',
        headline: `With ${counted(members, 'member')}, the correct ones alone are no quorum`,
        expected: `a quorum of at most ${correct}`,
        because: 'faulty members may never vote, and nobody can tell them from slow ones',
      };
    }
    // Two sets that overlap as little as possible.
    const shared = 2 * votes - members;
    if (shared > faultsMax) return undefined;
    const state = votes < 1 ? 'nobody has to vote' : voteText(0, votes - 1, 'a');
    const both =
      shared > 0
        ? `only ${rangeText(members - votes, votes - 1)} voted for both, and they may be Byzantine`
        : 'nobody has voted for both';
    return {
      ...found,
      diagnosis: 'two-decisions',
      headline: `With ${counted(members, 'member')}, two states can get a quorum`,
      expected: 'any two quorums share an honest member',
      because: 'a Byzantine member can vote for both states, and only an honest one never does',
      trace: [
        { text: state },
        ...(votes < 1 ? [] : [{ text: voteText(members - votes, members - 1, 'b') }]),
        { text: both, bad: true, mark: 'a and b are decided' },
      ],
    };
  },
  probes: [
    {
      // In a larger swarm, only a committee votes.
      name: 'many-members',
      inputs: () => [9_999, 99_999, 999_999].flatMap(around),
      text: (members) => `votesMin fails for ${members} members`,
    },
  ],
  smaller: (members) => (members > 10 ? FIXED_SIZES.filter((size) => size < members) : []),
  inputText: (members) => counted(members, 'member'),
  proves: (count) => `${count} sizes of up to 2 000 members, each with f faulty ones`,
});
