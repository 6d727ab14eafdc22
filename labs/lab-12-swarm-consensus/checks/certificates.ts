/**
 * Check 12.4 of lab 12 (swarm consensus) tests `convinces`, which decides whether a list of votes is a certificate.
 * Some lists have votes that must not count.
 */
import { check, type Check, type Finding, type Probe, type TraceLine } from '#checkpoint';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Vote } from '../given.ts';
import { functionsOf, unroundedQuorum } from '../parts.ts';
import { dense, drawStates, frozen, series, short, STATES, votesIn, withoutOne } from './states.ts';

/** Why a vote does not count. */
export const INVALID = {
  repeated: {
    diagnosis: 'counts-repeated',
    headline: 'convinces counts a duplicate vote twice',
    words: 'a duplicate',
    because: 'a member has one vote, however often somebody copies it',
  },
  stranger: {
    diagnosis: 'counts-stranger',
    headline: 'convinces counts the vote of a non-member',
    words: 'not by a member',
    because: 'anybody can make keys and sign with them, so only the votes of members count',
  },
  'other-state': {
    diagnosis: 'counts-other-state',
    headline: 'convinces counts a vote for another state',
    words: 'for another state',
    because: 'a vote supports only the state whose whole hash it contains',
  },
} as const;
type Invalid = keyof typeof INVALID;

/** A flaw leaves the list one vote short of a quorum. An extra vote joins a list that has one. */
const FLAWS = ['short', 'repeated', 'stranger', 'other-state'] as const;
const EXTRAS = ['repeated', 'stranger', 'second-vote'] as const;
type Flaw = (typeof FLAWS)[number];
type Extra = (typeof EXTRAS)[number];

export interface Certificate {
  readonly state: string;
  readonly members: number;
  readonly votes: readonly Vote[];
  /** If set, `convinces` is first called with the same list and these arguments. */
  readonly earlier?: Pick<Certificate, 'state' | 'members'>;
  /** Whether the list is frozen, so that changing it throws. */
  readonly isFrozen?: boolean;
}

export interface Seen {
  /** The result of `convinces` for each list of `listsOf`. */
  readonly answers: readonly boolean[];
  /** The learner's quorum, right or wrong. NaN and Infinity arrive as null, which no finding shows. */
  readonly yours: number | null;
}

/** Chooses a number of members for which only one quorum size is correct. */
const drawMembers = (random: Random): number =>
  3 * (1 + random.integer(30)) + 1 + random.integer(2);

interface Variant {
  readonly flaw?: Flaw | undefined;
  readonly extra?: Extra | undefined;
}

/** A list with exactly a quorum, if there is no flaw. */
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
  };
};

export const fixed = (
  members: number,
  notation: string,
  state: string = STATES.a,
): Certificate => ({
  state,
  members,
  votes: votesIn(notation),
});

const FIXED: readonly Certificate[] = [
  // These cases include the first and the last member, and more votes than a quorum.
  ...['', '0a'].map((votes) => fixed(1, votes)),
  ...['', '0a 1a 2a', '3a 2a 1a', '0a 1a 2a 3a'].map((votes) => fixed(4, votes)),
  // Each kind of invalid vote comes at the start, in the middle and at the end, without and with a quorum.
  ...['4a', '1a', '3b', '1b'].flatMap((invalid) =>
    ['1a 2a', '1a 2a 0a'].flatMap((valid) =>
      [`${invalid} ${valid}`, valid.replace(' ', ` ${invalid} `), `${valid} ${invalid}`].map(
        (votes) => fixed(4, votes),
      ),
    ),
  ),
  // These lists have several invalid votes, which may outnumber the valid ones.
  ...['0a 1a 0a', '1a 1a 1a', '0a 1a 4a 5a', '0b 1b 2b', `0a 2a ${BEYOND.bits16}a`].map((votes) =>
    fixed(4, votes),
  ),
  ...['0a 0a 0a 1a 1a', series('a', 4, 9), series('b', 4, 9)].map((invalid) =>
    fixed(4, `${invalid} 0a 1a 2a`),
  ),
  fixed(4, '0c 1c 2d', STATES.c),
  fixed(7, '0b 1b 2b 3b 0a 1a 4a 5a 6a'),
  // The same voters are a quorum of four members, but not of five.
  fixed(5, '0a 1a 2a'),
  // These sizes have each remainder modulo 3, and some exceed a 32-bit mask or a counter of one byte.
  ...[2, 3, 5, 6, 7, 8, 49, 1_000].flatMap((members) => {
    const { faultsMax, votesMin } = quorumOf(members);
    return [
      fixed(members, series('a', 0, votesMin - 1)),
      fixed(members, series('a', faultsMax, members - faultsMax)),
    ];
  }),
  fixed(49, `${series('a', 17, 32)} 48a`),
  // With its invalid votes, this list has more votes than there are members.
  fixed(4, `0a ${series('a', 4, 1_100)} 1a ${series('b', 4, 1_100)} 2a`),
  // These lists have more copies of one vote than a byte can count, without and with a quorum.
  ...[BEYOND.bits8 - 1, BEYOND.bits8].flatMap((copies) =>
    ['1a', '1a 2a'].map((others) => fixed(4, '0a '.repeat(copies) + others)),
  ),
];

/** About a quorum of valid votes, and up to five invalid ones of any kind, in any order. */
const drawMixed = (random: Random): Certificate => {
  const members = 1 + random.integer(16);
  const [state, other] = random.shuffle([STATES.a, STATES.b]) as [string, string];
  const valid = random
    .shuffle(Array.from({ length: members }, (_, voter): Vote => ({ voter, state })))
    .slice(0, quorumOf(members).votesMin - 1 + random.integer(2));
  const invalid = Array.from({ length: random.integer(6) }, () =>
    random.pick([
      { voter: members + random.pick([0, 1, 10, 256]), state },
      { voter: random.integer(members + 1), state: other },
      ...random.shuffle(valid).slice(0, 1),
    ]),
  );
  return { state, members, votes: random.shuffle([...valid, ...invalid]) };
};

/** Returns for each vote the reason why it does not count, or undefined if it counts. */
export const reasonsIn = ({
  state,
  members,
  votes,
}: Certificate): readonly (Invalid | undefined)[] => {
  const voters = new Set<number>();
  return votes.map((vote) => {
    if (vote.voter >= members) return 'stranger';
    if (vote.state !== state) return 'other-state';
    if (voters.has(vote.voter)) return 'repeated';
    voters.add(vote.voter);
    return undefined;
  });
};

/** The same list without the votes that do not count. */
const cleaned = (certificate: Certificate): Certificate => {
  const reasons = reasonsIn(certificate);
  return { ...certificate, votes: certificate.votes.filter((_, index) => !reasons[index]) };
};

const VOTES_SHOWN = 8;

const textOf = ({ state, members, votes, earlier }: Certificate): string =>
  [
    `state ${short(state)}, ${counted(votes.length, 'vote')}, ${counted(members, 'member')} (0 to ${members - 1})`,
    ...(earlier
      ? [
          `the call before had the same list, state ${short(earlier.state)} and ${earlier.members} members`,
        ]
      : []),
  ].join('; ');

export const callOf = ({ votes }: Certificate): string =>
  `convinces(${counted(votes.length, 'vote')})`;

const traceOf = (certificate: Certificate): readonly TraceLine[] => {
  const reasons = reasonsIn(certificate);
  const lines = certificate.votes.map(({ voter, state }, index) => {
    const reason = reasons[index];
    return {
      text: `voter ${voter} votes for ${short(state)}${reason ? ` (${INVALID[reason].words})` : ''}`,
    };
  });
  if (lines.length <= VOTES_SHOWN) return lines;
  const between = { text: `(${lines.length - 6} more votes)` };
  return [...lines.slice(0, 3), between, ...lines.slice(-3)];
};

/**
 * Returns the smallest and the largest correct quorum size. They differ if the number of members is a multiple of 3.
 */
const sizesFor = (members: number): readonly [smallest: number, largest: number] => {
  const { faultsMax, votesMin } = quorumOf(members);
  return [votesMin, members - faultsMax];
};

/**
 * Returns the quorum sizes that this check accepts. They include the learner's `votesMin` even if it is wrong, because
 * that mistake belongs to 12.1. A `votesMin` that would make every answer the same is left out.
 */
export const quorumsFor = (members: number, yours: number | null): readonly number[] => {
  const isUsable = yours !== null && (members < 4 || (0 < yours && yours <= members));
  return [...(isUsable ? [yours] : []), ...sizesFor(members)];
};

/** Judges an answer, which is right if it is correct for one of the quorum sizes. */
const findingOf = (
  certificate: Certificate,
  convinced: boolean,
  yours: number | null,
  quorums = quorumsFor(certificate.members, yours),
): Finding | undefined => {
  const valid = cleaned(certificate).votes.length;
  if (quorums.some((each) => convinced === valid >= each)) return undefined;
  // Below 1, `yours` may stand for another value that the code has returned, such as null or -0.
  const quorum = quorums.find((each) => each >= 1) ?? sizesFor(certificate.members)[0];
  const found = {
    input: textOf(certificate),
    saw: String(convinced),
    expected: String(!convinced),
    trace: traceOf(certificate),
    call: callOf(certificate),
  };
  const [reason, ...more] = new Set(reasonsIn(certificate).filter((each) => each !== undefined));
  const size = `${yours === quorum ? 'your votesMin' : 'a quorum'} is ${quorum}`;
  const voted = `${valid} of the ${counted(certificate.members, 'member')} voted for this state`;
  if (convinced && reason && more.length === 0) {
    const { words: _, ...mistake } = INVALID[reason];
    return { ...found, ...mistake };
  }
  if (convinced) {
    return {
      ...found,
      diagnosis: 'counts-short',
      headline: 'Fewer votes than a quorum pass as a certificate',
      because: `${voted}, and ${size}`,
    };
  }
  return reason
    ? {
        ...found,
        diagnosis: 'one-vote-spoils-it',
        headline: 'convinces refuses a certificate because of an extra vote',
        because: `${voted}, and anybody can add votes to a list; without the added ones, your function returns true`,
      }
    : {
        ...found,
        diagnosis: 'enough-is-refused',
        headline: 'The votes of a quorum do not pass as a certificate',
        because: `${voted}, and ${size}`,
      };
};

/** A list with invalid votes is first tried without them: only then does a failure show that they are the cause. */
export const listsOf = (certificate: Certificate): readonly Certificate[] => {
  const clean = cleaned(certificate);
  return clean.votes.length < certificate.votes.length ? [clean, certificate] : [certificate];
};

const findIn = (certificate: Certificate, { answers, yours }: Seen): Finding | undefined =>
  listsOf(certificate)
    .map((list, index) => findingOf(list, answers[index]!, yours))
    .find((finding) => finding !== undefined);

const PROBES: readonly Probe<Certificate, Seen>[] = [
  {
    name: 'own-quorum',
    inputs: () => [3, 6, 9].map((members) => fixed(members, series('a', 0, (2 * members) / 3))),
    text: ({ votes, members }) =>
      `convinces and votesMin disagree about ${votes.length} votes of ${members}`,
    judge: (certificate, { answers, yours }) =>
      yours === null ? undefined : findingOf(certificate, answers[0]!, yours, [yours]),
  },
  {
    name: 'frozen-votes',
    inputs: () => [{ ...fixed(4, '2a 4a 0a 3b 0a 1a'), isFrozen: true }],
    text: () => 'convinces changes its argument votes',
  },
  {
    name: 'same-votes-again',
    inputs: () =>
      [
        { state: STATES.b, members: 4 },
        { state: STATES.a, members: 7 },
      ].map((earlier) => ({ ...fixed(4, '0a 1a 2a'), earlier })),
    text: () => 'convinces fails in a second call with the same list',
  },
  {
    // The number of a voter has 32 bits on the wire.
    name: 'huge-voter',
    inputs: () => [fixed(4, `0a 2a ${BEYOND.bits32}a`)],
    text: () => `convinces fails for the voter ${BEYOND.bits32}`,
  },
];

export const certificateCheck: Check = check({
  id: '12.4',
  law: 'Votes are a certificate if enough different members voted for this state',
  points: 12,
  place: { file: 'quorum.ts', symbol: 'convinces' },
  after: ['12.1'],
  inputs({ random }): readonly Certificate[] {
    const variants: readonly Variant[] = [
      {},
      ...FLAWS.map((flaw) => ({ flaw })),
      ...EXTRAS.map((extra) => ({ extra })),
    ];
    return [
      ...variants.map((variant) => drawCertificate(random, variant, 4)),
      ...variants.flatMap((variant) =>
        Array.from({ length: 3 }, () => drawCertificate(random, variant)),
      ),
      ...FIXED,
      ...dense(150, drawMixed),
    ];
  },
  observe(parts, certificate: Certificate): Seen {
    const { convinces } = functionsOf(parts);
    const { state, members, earlier, isFrozen } = certificate;
    const answers = listsOf(certificate).map((list) => {
      const votes = isFrozen ? frozen(list.votes) : list.votes.map((vote) => ({ ...vote }));
      if (earlier) {
        named('the call before', () => convinces(earlier.state, votes, earlier.members));
        // The list is restored, because the probe `frozen-votes` already tests whether `convinces` changes it.
        Object.assign(votes, list.votes);
      }
      return named(callOf(list), () => convinces(state, votes, members));
    });
    return { answers, yours: unroundedQuorum(parts, members) };
  },
  judge: (certificate, seen) =>
    findIn(certificate, seen) ?? findIn(certificate, { ...seen, yours: null }),
  // `convinces` may have its own copy of the formula in `votesMin`. Replacing `votesMin` by the reference's would not
  // repair that copy, so the answers of `convinces` must show whether it has the same mistake.
  causes({ input, observation, thrownAt }) {
    if (observation) return findIn(input, observation) ? [] : [{ check: '12.1' }];
    return [{ check: '12.1', isSame: (theirs) => theirs.thrownAt === thrownAt }];
  },
  probes: PROBES,
  smaller: (certificate) => [
    ...FIXED.filter((each) => each.votes.length < certificate.votes.length),
    ...withoutOne(certificate.votes).map((votes) => ({ ...certificate, votes })),
  ],
  inputText: textOf,
  proves: (count) =>
    `${count} lists of votes for up to 1 000 members, with duplicates, non-members and other states`,
});
