/** 04.7: one person with many keys. The learner decides whom the limiter evicts. */
import { check, type Check, type Finding } from '#checkpoint';
import { RATES, TRUST_CLASSES, type CreateLimiter } from '#given/lab-04-trust-gate';
import { remembering } from '#labs/harness/checks/remembering.ts';
import type { Random } from '#reference/sim/random.ts';
import { createLimiter as referenceCreate } from '../reference.ts';
import { FLOOD_MS, floodText, judgeFlood, NEWCOMERS, playFlood } from './flood.ts';
import type { Flood, Heard } from './flood.ts';
import { friendsText, judgeFriends, playFriends, type Friends } from './friends.ts';
import { judgeMemory, memoryText, playMemory, smallerMemory, type Memory } from './memory.ts';
import { judgeRing, playRing, ringText, type Ring } from './ring.ts';
import { judgeChanges } from './classes.ts';
import { changingStories, crowdedStories } from './dense.ts';
import { EVICTIONS } from './evictions.ts';
import { judgeLimits } from './limits.ts';
import {
  createOf,
  PEERS_MAX,
  play,
  smaller,
  storyText,
  type Answers,
  type Story,
} from './story.ts';

/** Any messages. They are judged by 04.3 to 04.6 if there is plenty of memory, and otherwise by the limits of 04.7. */
interface Told extends Story {
  readonly kind: 'story';
}

type Crowd = Memory | Ring | Friends | Flood | Told;

const told = (story: Story): Told => ({ ...story, kind: 'story' });

/** The goal: so many messages of newcomers are admitted in the first flood. */
const NEWCOMERS_GOAL = NEWCOMERS / 2;

const AWKWARD = { hasEmptyKey: true, isSetBack: true };

const drawRing = (random: Random): Ring => {
  const peersMax = 3 + random.integer(20);
  return { kind: 'ring', peersMax, keys: peersMax + 1 + random.integer(10) };
};

const drawCrowds = (random: Random): readonly Crowd[] => [
  { kind: 'memory', classes: ['Isolated'], peersMax: 4, keys: 10, ...AWKWARD },
  { kind: 'memory', classes: [...TRUST_CLASSES, 'Isolated'], peersMax: 6, keys: 14, ...AWKWARD },
  { kind: 'ring', peersMax: 2, keys: 3 },
  { kind: 'ring', peersMax: 2, keys: 3, isAmongFriends: true },
  { kind: 'ring', peersMax: 2, keys: 3, isSetBack: true },
  { kind: 'ring', peersMax: 2, keys: 3, isAmongFriends: true, isSetBack: true },
  // A friend has free keys as well.
  {
    kind: 'friends',
    peersMax: 2,
    friends: 1,
    keys: 3,
    rounds: 3,
    everyMs: 0,
    atOnce: 1,
    wereStrangers: true,
  },
  // She comes when memory is full, and is idle for almost as long as a whole burst takes to come back.
  { kind: 'friends', peersMax: 2, friends: 1, keys: 3, rounds: 3, everyMs: 48, atOnce: 10 },
  // More friends than there is memory for, and none of them sends much.
  { kind: 'friends', peersMax: 2, friends: 3, keys: 0, rounds: 4, everyMs: 600, atOnce: 1 },
  { kind: 'flood', peersMax: 64, keys: 1_000, atOnce: 1 },
  { kind: 'flood', peersMax: 64, keys: 100, atOnce: 1 },
  // Each key sends its burst, and never comes back. It is evicted after 128 ms, or after 192 ms.
  { kind: 'flood', peersMax: 64, keys: FLOOD_MS, atOnce: 2 },
  { kind: 'flood', peersMax: 64, keys: FLOOD_MS, atOnce: 3 },
  drawRing(random),
  drawRing(random),
  // A second attack gets no more than the first, and a friend comes in after the clock was set back.
  { kind: 'ring', peersMax: 4, keys: 9, isRepeated: true },
  { kind: 'ring', peersMax: 2, keys: 3, isAmongFriends: true, isSetBack: true, late: 'Known' },
  // Friends of every class keep their buckets.
  ...(['Partner', 'Federated'] as const).map((trust): Crowd => ({
    kind: 'friends',
    trust,
    peersMax: 2,
    friends: 1,
    keys: 3,
    rounds: 3,
    everyMs: 36,
    atOnce: RATES[trust].burst,
  })),
  // Friends fill the memory. Then one more comes, when the bucket of the first has been full for a moment.
  { kind: 'friends', peersMax: 4, friends: 4, keys: 0, rounds: 2, everyMs: 0, atOnce: 1 },
  { kind: 'friends', peersMax: 2, friends: 3, keys: 0, rounds: 2, everyMs: 260, atOnce: 1 },
  // The limit of all strangers still holds after the clock was set back.
  { kind: 'ring', peersMax: 4, keys: 9, isRepeated: true, isSetBack: true },
  ...[...EVICTIONS, ...crowdedStories(), ...changingStories(20, 3, true)].map(told),
];

const observe = (create: CreateLimiter, crowd: Crowd): number | Answers | Heard => {
  switch (crowd.kind) {
    case 'memory':
      return playMemory(create, crowd);
    case 'ring':
      return playRing(create, crowd);
    case 'friends':
      return playFriends(create, crowd);
    case 'flood':
      return playFlood(create, crowd);
    case 'story':
      return play(create, crowd);
  }
};

const heardByReference = remembering((flood: Flood) => playFlood(referenceCreate, flood));

const firstFlood = (observations: readonly unknown[], crowds: readonly Crowd[]) => {
  const at = crowds.findIndex(({ kind }) => kind === 'flood');
  return { flood: crowds[at] as Flood, yours: observations[at] as Heard };
};

export const crowdCheck: Check = check({
  id: '04.7',
  law: 'In a Sybil attack, memory is bounded, strangers share a limit, and friends get through',
  points: 22,
  place: { file: 'trust.ts', symbol: 'createLimiter' },
  after: ['04.3'],
  inputs: ({ random }) => drawCrowds(random),
  observe: (parts, crowd: Crowd) => observe(createOf(parts), crowd),
  judge(crowd, observed): Finding | undefined {
    switch (crowd.kind) {
      case 'memory':
        return judgeMemory(crowd, observed as number);
      case 'ring':
        return judgeRing(crowd, observed as Answers);
      case 'friends':
        return judgeFriends(crowd, observed as Answers);
      case 'flood':
        return judgeFlood(crowd, observed as Heard);
      case 'story':
        return (crowd.peersMax === PEERS_MAX ? judgeChanges : judgeLimits)(
          crowd,
          observed as Answers,
        );
    }
  },
  smaller(crowd): readonly Crowd[] {
    if (crowd.kind === 'memory') return smallerMemory(crowd);
    return crowd.kind === 'story' ? smaller(crowd).map(told) : [];
  },
  inputText(crowd) {
    switch (crowd.kind) {
      case 'memory':
        return memoryText(crowd);
      case 'ring':
        return ringText(crowd);
      case 'friends':
        return friendsText(crowd);
      case 'flood':
        return floodText(crowd);
      case 'story':
        return storyText(crowd);
    }
  },
  proves(count, observations, crowds) {
    const { flood, yours } = firstFlood(observations, crowds);
    const theirs = heardByReference(flood);
    return [
      `${count} runs. From Zoe, who has ${flood.keys} keys, you admit ${yours.zoe} of ${FLOOD_MS} messages`,
      `(the reference ${theirs.zoe}), and from honest newcomers ${yours.newcomers} of ${NEWCOMERS}`,
      `(the reference ${theirs.newcomers})`,
    ].join(' ');
  },
  goal(observations, crowds) {
    const { newcomers } = firstFlood(observations, crowds).yours;
    return {
      isMet: newcomers >= NEWCOMERS_GOAL,
      text: `admit half of the newcomers during the attack: ${NEWCOMERS_GOAL} of ${NEWCOMERS}, and you admit ${newcomers}`,
    };
  },
});
