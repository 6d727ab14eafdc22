/** 04.7: one person with many keys. The learner decides whom the limiter forgets. */
import { Buffer } from 'node:buffer';
import { check, type Check, type Finding } from '#checkpoint';
import type { CreateLimiter, TrustClass } from '#given/lab-04-trust-gate';
import { heldBytes } from '#labs/harness/checks/memory.ts';
import { remembering } from '#labs/harness/checks/remembering.ts';
import type { Random } from '#reference/sim/random.ts';
import { createLimiter as referenceCreate } from '../reference.ts';
import { FLOOD_MS, floodText, judgeFlood, NEWCOMERS, playFlood } from './flood.ts';
import type { Flood, Heard } from './flood.ts';
import { friendsText, judgeFriends, playFriends, type Friends } from './friends.ts';
import { judgeRing, playRing, ringText, type Ring } from './ring.ts';
import { createOf, type Answers } from './story.ts';

/** So many keys send one message each, all at one moment. */
interface Memory {
  readonly kind: 'memory';
  readonly trust: TrustClass;
  readonly peersMax: number;
  readonly keys: number;
}

type Crowd = Memory | Ring | Friends | Flood;

/** Names so long that the memory of each key is seen among everything else. */
const NAME_LENGTH = 1_000;

/**
 * Counts the names that a limiter keeps after so many keys have sent one message each, to the nearest thousand.
 * The memory is measured, because what a limiter reports of itself proves nothing.
 */
const keptAfter = (
  create: CreateLimiter,
  peersMax: number,
  keys: number,
  trust: TrustClass,
): number => {
  const isHeard = create(peersMax);
  const before = heldBytes();
  for (let key = 0; key < keys; key++) {
    // A string of its own: one that is put together would share its memory with the others.
    const name = Buffer.from(String(key).padStart(NAME_LENGTH, 'k')).toString('latin1');
    isHeard(0, name, trust);
  }
  const kept = Math.round((heldBytes() - before) / NAME_LENGTH / 1_000) * 1_000;
  // The limiter is still in use, so its memory is.
  isHeard(0, 'ann', trust);
  return Math.min(keys, Math.max(0, kept));
};

const memoryText = ({ peersMax, keys, trust }: Memory): string =>
  `memory for ${peersMax} peers; ${keys} ${trust} peers send one message each`;

const judgeMemory = (memory: Memory, kept: number): Finding | undefined => {
  const { peersMax, keys, trust } = memory;
  if (kept < keys / 4) return undefined;
  return {
    diagnosis: 'remembers-everybody',
    headline: `The limiter remembers about ${kept} peers, and has memory for ${peersMax}`,
    input: memoryText(memory),
    saw: `the names of about ${kept} peers are kept`,
    expected: `at most ${peersMax}`,
    because:
      trust === 'Isolated'
        ? 'keys are free, so somebody can fill all the memory of your node'
        : 'a network can have more members than your node has memory for',
  };
};

const drawRing = (random: Random): Ring => {
  const peersMax = 3 + random.integer(20);
  return { kind: 'ring', peersMax, keys: peersMax + 1 + random.integer(10) };
};

const drawFlood = (random: Random): Flood => {
  const peersMax = 32 + random.integer(65);
  const keys = peersMax + 20 + random.integer(3_000);
  return { kind: 'flood', peersMax, keys, atOnce: 1 + random.integer(3) };
};

const drawCrowds = (random: Random): readonly Crowd[] => [
  { kind: 'memory', trust: 'Isolated', peersMax: 64, keys: 10_000 },
  { kind: 'memory', trust: 'Known', peersMax: 64, keys: 10_000 },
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
  // She comes when memory is full, and is silent for almost as long as a whole burst takes to come back.
  { kind: 'friends', peersMax: 2, friends: 1, keys: 3, rounds: 3, everyMs: 48, atOnce: 10 },
  // More friends than places, and none of them sends much.
  { kind: 'friends', peersMax: 2, friends: 3, keys: 0, rounds: 4, everyMs: 600, atOnce: 1 },
  { kind: 'flood', peersMax: 64, keys: 1_000, atOnce: 1 },
  { kind: 'flood', peersMax: 64, keys: 100, atOnce: 1 },
  // Each key sends its burst, and never comes back. It is forgotten after 128 ms, or after 192 ms.
  { kind: 'flood', peersMax: 64, keys: FLOOD_MS, atOnce: 2 },
  { kind: 'flood', peersMax: 64, keys: FLOOD_MS, atOnce: 3 },
  drawRing(random),
  drawRing(random),
  drawFlood(random),
  drawFlood(random),
];

const observe = (create: CreateLimiter, crowd: Crowd): number | Answers | Heard => {
  switch (crowd.kind) {
    case 'memory':
      return keptAfter(create, crowd.peersMax, crowd.keys, crowd.trust);
    case 'ring':
      return playRing(create, crowd);
    case 'friends':
      return playFriends(create, crowd);
    case 'flood':
      return playFlood(create, crowd);
  }
};

const heardByReference = remembering((flood: Flood) => playFlood(referenceCreate, flood));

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
    }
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
    }
  },
  proves(count, observations, crowds) {
    const at = crowds.findIndex(({ kind }) => kind === 'flood');
    const flood = crowds[at] as Flood;
    const yours = observations[at] as Heard;
    const theirs = heardByReference(flood);
    return [
      `${count} crowds. Of Zoe, who has ${flood.keys} keys, you hear ${yours.zoe} of ${FLOOD_MS} messages`,
      `(the reference ${theirs.zoe}), and of newcomers ${yours.newcomers} of ${NEWCOMERS}`,
      `(the reference ${theirs.newcomers})`,
    ].join(' ');
  },
});
