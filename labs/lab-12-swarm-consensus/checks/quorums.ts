/** 12.1 and 12.4: how many votes decide, and what they prove to a stranger. */
import { check, type Check, type Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Vote } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { drawStates } from './states.ts';

// --- 12.1 ---------------------------------------------------------------------------------------------

const MEMBERS_MAX = 10_000;
/** A majority, or two thirds in any rounding, are wrong at some of the first ones. */
const SIZES = [10, 4, 7, 5, 1, 2, 3, 6, 8, 100] as const;
const DRAWN = 40;

/** `members 0 to 5`. */
const rangeText = (from: number, to: number): string => {
  if (from === to) return `member ${from}`;
  return `members ${from} ${from + 1 === to ? 'and' : 'to'} ${to}`;
};

const quorumCheck: Check = check({
  id: '12.1',
  law: 'Two quorums share an honest member, and the correct members alone are a quorum',
  points: 12,
  place: { file: 'quorum.ts', symbol: 'votesMin' },
  inputs: ({ random }): readonly number[] => [
    ...SIZES,
    ...Array.from({ length: DRAWN }, () => 1 + random.integer(MEMBERS_MAX)),
  ],
  observe: (parts, members: number) => functionsOf(parts).votesMin(members),
  judge(members, votes): Finding | undefined {
    const { faultsMax } = quorumOf(members);
    const honest = members - faultsMax;
    const found = {
      input: `${members} members, of which ${faultsMax} lie`,
      saw: `${votes} votes decide`,
    };
    if (votes > honest) {
      return {
        ...found,
        diagnosis: 'liars-can-stop-it',
        headline: `With ${members} members, the liars can stop every decision`,
        expected: `the ${honest} honest members are enough`,
        because: 'liars can be silent, and nobody can tell them from members that are late',
      };
    }
    // Two sets that overlap as little as possible.
    const shared = 2 * votes - members;
    if (shared > faultsMax) return undefined;
    const state = votes < 1 ? 'nobody has to vote' : `${rangeText(0, votes - 1)} vote for a`;
    const both =
      shared > 0
        ? `only ${rangeText(members - votes, votes - 1)} voted for both, and all of these may lie`
        : 'nobody has voted for both';
    return {
      ...found,
      diagnosis: 'two-decisions',
      headline: `With ${members} members, two states can get enough votes`,
      expected: 'two sets of so many voters always share an honest member',
      because: 'an honest member signs for one state, so it cannot be in both sets',
      trace: [
        { text: state },
        ...(votes < 1 ? [] : [{ text: `${rangeText(members - votes, members - 1)} vote for b` }]),
        { text: both, bad: true, mark: 'a and b are decided' },
      ],
    };
  },
  inputText: (members) => `${members} members`,
  proves: (count) =>
    `${count} sizes of up to ${MEMBERS_MAX} members, always with as many liars as allowed`,
});

// --- 12.4 ---------------------------------------------------------------------------------------------

const FLAWS = {
  short: {
    headline: 'Too few votes convince a stranger',
    words: 'one vote is missing',
    because: 'with fewer votes, another state can be decided too',
  },
  repeated: {
    headline: 'A vote that is in the list twice counts twice',
    words: 'one voter is there twice',
    because: 'a member has one vote, however often somebody copies it',
  },
  stranger: {
    headline: 'The vote of somebody who is no member counts',
    words: 'one voter is no member',
    because: 'everybody can make as many keys as he likes, and sign with each',
  },
  'other-state': {
    headline: 'A vote for another state counts',
    words: 'one vote is for another state',
    because: 'a member that voted for another state has said nothing about this one',
  },
} as const;
type Flaw = keyof typeof FLAWS;

/** One vote more than needed, which counts for nothing. */
const EXTRAS = {
  repeated: 'one of them is there twice',
  stranger: 'one more is by somebody who is no member',
  'second-vote': 'one of the voters has also signed for another state',
} as const;
type Extra = keyof typeof EXTRAS;

interface Certificate {
  readonly state: string;
  readonly members: number;
  readonly votes: readonly Vote[];
  /** Without it, the list proves the state. */
  readonly flaw?: Flaw;
  /** In a list that has enough votes without it. */
  readonly extra?: Extra;
}

/** Sizes at which only one number of votes is right. */
const drawMembers = (random: Random): number =>
  3 * (1 + random.integer(30)) + 1 + random.integer(2);

interface Variant {
  readonly flaw?: Flaw | undefined;
  readonly extra?: Extra | undefined;
}

/** As many votes as decide, if there is no flaw. */
export const drawCertificate = (
  random: Random,
  { flaw, extra }: Variant = {},
  members = drawMembers(random),
): Certificate => {
  const { votesMin } = quorumOf(members);
  const [state, other] = drawStates(random);
  const voters = random.shuffle(Array.from({ length: members }, (_, member) => member));
  const votes = voters.slice(0, votesMin).map((voter): Vote => ({ voter, state }));
  const [first, ...others] = votes as [Vote, ...Vote[]];
  const stranger: Vote = { voter: members + random.integer(3), state };
  const flawed = {
    short: others,
    repeated: [others[0]!, ...others],
    stranger: [stranger, ...others],
    'other-state': [{ ...first, state: other }, ...others],
  };
  const added = { repeated: first, stranger, 'second-vote': { ...first, state: other } };
  const list = flaw === undefined ? votes : flawed[flaw];
  return {
    state,
    members,
    votes: random.shuffle(extra === undefined ? list : [...list, added[extra]]),
    ...(flaw && { flaw }),
    ...(extra && { extra }),
  };
};

const certificateText = ({ members, votes, flaw, extra }: Certificate): string => {
  const list = `${counted(votes.length, 'vote')} of ${members} members`;
  if (flaw !== undefined) return `${list}; ${FLAWS[flaw].words}`;
  return extra === undefined
    ? list
    : `${votes.length - 1} good votes of ${members} members; ${EXTRAS[extra]}`;
};

const strangerCheck: Check = check({
  id: '12.4',
  law: 'Votes are a certificate if enough different members voted for this state',
  points: 12,
  place: { file: 'quorum.ts', symbol: 'convinces' },
  after: ['12.1'],
  inputs({ random }): readonly Certificate[] {
    const flaws = (Object.keys(FLAWS) as Flaw[]).map((flaw): Variant => ({ flaw }));
    const extras = (Object.keys(EXTRAS) as Extra[]).map((extra): Variant => ({ extra }));
    const variants = [{}, ...flaws, ...extras];
    return [
      ...variants.map((variant) => drawCertificate(random, variant, 4)),
      ...variants.flatMap((variant) =>
        Array.from({ length: 3 }, () => drawCertificate(random, variant)),
      ),
    ];
  },
  observe: (parts, { state, votes, members }: Certificate) =>
    functionsOf(parts).convinces(state, votes, members),
  judge(certificate, convinced): Finding | undefined {
    const { flaw, extra, votes, members } = certificate;
    if (convinced === (flaw === undefined)) return undefined;
    const found = {
      input: certificateText(certificate),
      saw: String(convinced),
      expected: String(!convinced),
    };
    const shown = votes
      .slice(0, 7)
      .map(({ voter, state }) => ({ text: `member ${voter} votes for ${state}` }));
    const trace = votes.length <= 7 ? shown : [];
    if (extra !== undefined) {
      return {
        ...found,
        diagnosis: 'one-vote-spoils-it',
        headline: 'One vote more makes a good certificate worthless',
        because: `the ${votes.length - 1} other votes are enough, and a liar can add a vote to any list`,
        trace,
      };
    }
    if (flaw === undefined) {
      return {
        ...found,
        diagnosis: 'enough-is-refused',
        headline: 'Enough votes do not convince a stranger',
        because: `${votes.length} different members of ${members} voted for this state, and so many decide`,
        trace,
      };
    }
    const { headline, because } = FLAWS[flaw];
    return { ...found, diagnosis: `counts-${flaw}`, headline, because, trace };
  },
  inputText: certificateText,
  proves: (count) =>
    `${count} lists of votes: some lack one, and some have one that does not count`,
});

export const quorumChecks: readonly [Check, Check] = [quorumCheck, strangerCheck];
