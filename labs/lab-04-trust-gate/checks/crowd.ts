/**
 * Check 04.7 (rate limiting): tests the limiter under a Sybil attack, in which one person, Zoe, has many keys. The
 * learner decides which peers the limiter evicts. A stranger is a peer of the class Isolated, and any other peer is a
 * friend.
 */
import { check, type Check, type Finding, type Probe, type Rule } from '#checkpoint';
import { TRUST_CLASSES, type CreateLimiter } from '#given/lab-04-trust-gate';
import { remembering } from '#labs/harness/checks/remembering.ts';
import type { Random } from '#reference/sim/random.ts';
import { createLimiter as referenceCreate } from '../reference.ts';
import { admittedFrom, FLOOD_LIMITS, FLOOD_MS, floodText, judgeFlood, NEWCOMERS } from './flood.ts';
import { playFlood, runOf, type Flood, type Heard } from './flood.ts';
import { judgeMemory, memoryText, playMemory, smallerMemory, type Memory } from './memory.ts';
import { crowdedStories } from './dense.ts';
import * as stories from './evictions.ts';
import { judgeLimits, type LimitName } from './limits.ts';
import { createOf, play, smaller, storyText, timeLine, type Answers, type Story } from './story.ts';
import { judgingTwice, slackOf, type Played } from './story-check.ts';

/** A story (a test scenario), and the limits that it tests. */
interface Told extends Story {
  readonly kind: 'story';
  readonly limits: readonly LimitName[];
}

type Crowd = Memory | Flood | Told;
type Seen = number | Answers | Heard;

const told = (all: readonly Story[], ...limits: readonly LimitName[]): readonly Told[] =>
  all.map((story) => ({ ...story, kind: 'story', limits }));

/** The number of messages from newcomers that must be admitted in the first flood, to meet the check's goal. */
const NEWCOMERS_GOAL = NEWCOMERS / 2;

const drawRing = (random: Random): Story => {
  const peersMax = 3 + random.integer(20);
  return stories.ring(peersMax, peersMax + 1 + random.integer(10));
};

const drawCrowds = (random: Random): readonly Crowd[] => [
  { kind: 'memory', classes: ['Isolated'], peersMax: 4, keys: 10 },
  { kind: 'memory', classes: [...TRUST_CLASSES, 'Isolated'], peersMax: 6, keys: 10 },
  ...told(
    [stories.ring(2, 3), drawRing(random), drawRing(random)],
    'strangersShareALimit',
    'peersComeInAtOnce',
  ),
  // A stranger that inherits the bucket of a friend changes its class, and a mistake in that belongs to 04.6.
  ...told(stories.AMONG_FRIENDS, 'strangersShareALimit', 'peersComeInAgain'),
  ...told(stories.FRIEND_STAYS, 'friendsGetNoNewTokens'),
  ...told(stories.FRIEND_COMES, 'friendsGetThrough'),
  ...told(
    [stories.TWO_ATTACKS, ...stories.WAVES, ...crowdedStories(false)],
    'strangersShareALimit',
  ),
  // Floods come last, because they are too long to follow by hand.
  { kind: 'flood', peersMax: 64, keys: 1_000, atOnce: 1 },
  { kind: 'flood', peersMax: 64, keys: 100, atOnce: 1 },
  // Each key sends its burst, and never comes back. It is evicted after 128 ms, or after 192 ms.
  { kind: 'flood', peersMax: 64, keys: FLOOD_MS, atOnce: 2 },
  { kind: 'flood', peersMax: 64, keys: FLOOD_MS, atOnce: 3 },
];

const EVERY_LIMIT = ['strangersShareALimit', 'friendsGetThrough', 'friendsGetNoNewTokens'] as const;

/**
 * Tests without points: what a good eviction policy does beyond the check's property, and inputs that cannot occur in
 * the node.
 */
const probes: readonly Probe<Crowd, Played<Seen>>[] = [
  {
    name: 'dropped-when-full',
    inputs: () =>
      told(
        [...stories.ROOM_FOR_A_FRIEND, ...stories.AMONG_FRIENDS],
        'friendsGetThrough',
        'peersComeInAtOnce',
      ),
    text: ({ peersMax }) => `createLimiter(${peersMax}) drops a new peer, but could make room`,
  },
  {
    name: 'friend-evicted-early',
    inputs: () => told([...stories.ALMOST_IDLE, ...crowdedStories(false)], 'friendsGetNoNewTokens'),
    text: ({ peersMax }) => `createLimiter(${peersMax}) gives a friend new tokens in an attack`,
  },
  {
    name: 'change-when-full',
    inputs: () => [
      ...told(stories.CHANGES_WHEN_FULL, ...EVERY_LIMIT),
      ...told(crowdedStories(true), 'strangersShareALimit'),
    ],
    text: ({ peersMax }) => `createLimiter(${peersMax}) fails if it is full and a class changes`,
  },
  {
    name: 'jump-when-full',
    inputs: () => told(stories.JUMPS_WHEN_FULL, 'strangersShareALimit', 'peersComeInAgain'),
    text: ({ peersMax }) => `createLimiter(${peersMax}) fails if it is full and the clock jumps`,
  },
  {
    name: 'empty-key',
    inputs: () => [
      { kind: 'memory', classes: ['Isolated'], peersMax: 2, keys: 4, hasEmptyKey: true },
      ...told([stories.EMPTY_KEY], ...EVERY_LIMIT, 'peersComeInAtOnce'),
    ],
    text: () => "createLimiter fails for the key ''",
  },
];

const observe = (create: CreateLimiter, crowd: Crowd): Seen => {
  switch (crowd.kind) {
    case 'memory':
      return playMemory(create, crowd);
    case 'flood':
      return playFlood(create, crowd);
    case 'story':
      return play(create, crowd);
  }
};

const limitsOf = (crowd: Crowd): readonly LimitName[] => {
  if (crowd.kind === 'memory') return [];
  return crowd.kind === 'flood' ? FLOOD_LIMITS : crowd.limits;
};

const judge = (
  crowd: Crowd,
  { seen, slack }: Played<Seen>,
  limits = limitsOf(crowd),
): Finding | undefined => {
  switch (crowd.kind) {
    case 'memory':
      return judgeMemory(crowd, seen as number);
    case 'flood':
      return judgeFlood(crowd, seen as Heard, slack, limits);
    case 'story':
      return judgeLimits({ ...crowd, slack }, seen as Answers, limits);
  }
};

/** A rule judges a whole run by its own limits, so an earlier breach of another rule hides nothing. */
const ruleOf = (name: string, ...limits: readonly LimitName[]): Rule<Crowd, Played<Seen>> => {
  const triedBy = (crowd: Crowd) => limitsOf(crowd).filter((limit) => limits.includes(limit));
  return {
    name,
    isTriedBy: (crowd) => triedBy(crowd).length > 0,
    judge: (crowd, played) => judge(crowd, played, triedBy(crowd)),
  };
};

const rules: readonly Rule<Crowd, Played<Seen>>[] = [
  { name: 'memory is bounded', isTriedBy: ({ kind }) => kind === 'memory' },
  ruleOf('strangers share a limit', 'strangersShareALimit'),
  ruleOf('idle peers make room', 'peersComeInAtOnce', 'peersComeInAgain'),
  ruleOf('friends get no extra tokens', 'friendsGetNoNewTokens'),
  ruleOf('friends get through', 'friendsGetThrough'),
];

const totalsOf = (flood: Flood, heard: Heard) => {
  const run = runOf(flood, heard);
  return { zoe: admittedFrom(run, 'zoe'), newcomers: admittedFrom(run, 'new') };
};

const heardByReference = remembering((flood: Flood) =>
  totalsOf(flood, playFlood(referenceCreate, flood)),
);

/** Returns the results of the first flood, which is the same under every seed. */
const firstFlood = (observations: readonly Played<Seen>[], crowds: readonly Crowd[]) => {
  const at = crowds.findIndex(({ kind }) => kind === 'flood');
  const flood = crowds[at] as Flood;
  return {
    flood,
    yours: totalsOf(flood, observations[at]!.seen as Heard),
    theirs: heardByReference(flood),
  };
};

const judging = judgingTwice(judge);

export const crowdCheck: Check = check<Crowd, Played<Seen>>({
  id: '04.7',
  law: 'In a Sybil attack, memory is bounded, strangers share a limit, and friends get through',
  points: 22,
  place: { file: 'trust.ts', symbol: 'createLimiter' },
  after: ['04.3'],
  inputs: ({ random }) => drawCrowds(random),
  probes,
  observe: (parts, crowd, _others, load = () => parts) => ({
    seen: observe((peersMax) => createOf(load())(peersMax), crowd),
    slack: slackOf(load()),
  }),
  ...judging,
  rules,
  smaller(crowd): readonly Crowd[] {
    if (crowd.kind === 'memory') return smallerMemory(crowd);
    return crowd.kind === 'story' ? told(smaller(crowd), ...crowd.limits) : [];
  },
  inputText(crowd) {
    switch (crowd.kind) {
      case 'memory':
        return memoryText(crowd);
      case 'flood':
        return floodText(crowd);
      case 'story':
        return storyText(crowd);
    }
  },
  describe: (crowd, played) =>
    judging.judge(crowd, played)?.trace ??
    (crowd.kind === 'story' ? timeLine(crowd, played.seen as Answers) : []),
  proves(count, observations, crowds) {
    const { flood, yours, theirs } = firstFlood(observations, crowds);
    return [
      `${count} runs. From Zoe, who has ${flood.keys} keys, you admit ${yours.zoe} of ${FLOOD_MS} messages`,
      `(reference: ${theirs.zoe}), and from honest newcomers ${yours.newcomers} of ${NEWCOMERS}`,
      `(reference: ${theirs.newcomers})`,
    ].join(' ');
  },
  figure(observations, crowds) {
    const { yours, theirs } = firstFlood(observations, crowds);
    return {
      value: yours.newcomers,
      reference: theirs.newcomers,
      unit: 'honest newcomers admitted during an attack',
      better: 'more',
    };
  },
  goal(observations, crowds) {
    const { newcomers } = firstFlood(observations, crowds).yours;
    return {
      isMet: newcomers >= NEWCOMERS_GOAL,
      text: `admit half of the newcomers during the attack: ${NEWCOMERS_GOAL} of ${NEWCOMERS}, and you admit ${newcomers}`,
    };
  },
});
