/**
 * Check 12.1 of lab 12 (swarm consensus) tests `votesMin`, the size of a quorum. A size passes if it is safe, and the
 * correct members alone can reach it.
 */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { around } from '#labs/harness/checks/awkward.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { MESSAGE_AGENTS_MAX } from '#reference/swarm/engines/options.ts';
import { functionsOf } from '../parts.ts';

/** Numbers of members. A simple majority, or two thirds with any rounding, is wrong for some of the first ones. */
const SIZES = [10, 4, 7, 5, 1, 2, 3, 6, 8, 100] as const;
const DRAWN = 40;
/** Together with `SIZES`, these cover each remainder modulo 6. The large sizes cover each remainder modulo 3. */
const BORDERS = [9, 11, 12, 13, 14, 15, ...around(300), ...around(MESSAGE_AGENTS_MAX - 1)];
/** The inputs that every seed has. */
const FIXED_SIZES: readonly number[] = [...SIZES, ...BORDERS];

/** Formats a range like `members 0 to 5`. */
const rangeText = (from: number, to: number): string => {
  if (from === to) return `member ${from}`;
  return `members ${from} ${from + 1 === to ? 'and' : 'to'} ${to}`;
};

const voteText = (from: number, to: number, state: string): string =>
  `${rangeText(from, to)} ${from === to ? 'votes' : 'vote'} for ${state}`;

const membersText = (members: number): string =>
  `${counted(members, 'member')}, of which ${quorumOf(members).faultsMax} may be faulty`;

/** The smallest number of members that two quorums of this size share. */
const sharedBy = (members: number, votes: number): number => 2 * votes - members;

/** Shows how two states get a quorum that is too small. */
const splitOf = (members: number, votes: number): readonly TraceLine[] => {
  const state = votes < 1 ? 'nobody has to vote' : voteText(0, votes - 1, 'a');
  const both =
    sharedBy(members, votes) > 0
      ? `only ${rangeText(members - votes, votes - 1)} voted for both, and they may be Byzantine`
      : 'nobody has voted for both';
  return [
    { text: state },
    ...(votes < 1 ? [] : [{ text: voteText(members - votes, members - 1, 'b') }]),
    { text: both, bad: true, mark: 'a and b are decided' },
  ];
};

/** Shows the worst that the faulty members can do to a quorum of this size. */
const worstCaseOf = (members: number, votes: number): readonly TraceLine[] => {
  const { faultsMax } = quorumOf(members);
  const [correct, shared] = [members - faultsMax, sharedBy(members, votes)];
  if (votes > correct) return [{ text: `only ${voteText(0, correct - 1, 'a')}: nobody decides` }];
  if (shared <= faultsMax) return splitOf(members, votes);
  return [
    { text: voteText(0, votes - 1, 'a') },
    { text: `b needs ${shared} of these voters too, but at most ${faultsMax} can vote twice` },
  ];
};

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
      input: membersText(members),
      saw: `a quorum of ${votes}`,
    };
    if (votes > correct) {
      return {
        ...found,
        diagnosis: 'liars-can-stop-it',
        headline: `With ${counted(members, 'member')}, the correct ones alone are not a quorum`,
        expected: `a quorum of at most ${correct}`,
        because: 'faulty members may never vote, and nobody can tell them from slow ones',
      };
    }
    if (sharedBy(members, votes) > faultsMax) return undefined;
    return {
      ...found,
      diagnosis: 'two-decisions',
      headline: `With ${counted(members, 'member')}, two states can get a quorum`,
      expected: 'any two quorums share an honest member',
      because: 'a Byzantine member can vote for both states, and only an honest one never does',
      trace: splitOf(members, votes),
    };
  },
  probes: [
    {
      // This is only a probe, which costs no points, because in a swarm of this size only a committee votes.
      name: 'many-members',
      inputs: () => [9_999, 99_999, 999_999].flatMap(around),
      text: (members) => `votesMin fails for ${members} members`,
    },
  ],
  smaller: (members) => (members > 10 ? FIXED_SIZES.filter((size) => size < members) : []),
  inputText: (members) => counted(members, 'member'),
  describe: (members, votes) => [
    { text: `${membersText(members)}: votesMin returns ${votes}` },
    ...worstCaseOf(members, votes),
  ],
  proves: (count) => `${count} sizes of up to 2 000 members, each with f faulty ones`,
});
