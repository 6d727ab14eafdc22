/**
 * The fixed stories (test scenarios) of check 04.7 (rate limiting). Each fills a limiter's small memory so that one
 * wrong eviction shows in its answers. Zoe is the attacker with many keys, a stranger is a peer of the class Isolated,
 * and any other peer is a friend.
 */
import { RATES, TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { combinations } from '#labs/harness/checks/awkward.ts';
import { QUIET_MS } from './limits.ts';
import type { Message, Story } from './story.ts';
import { every, many, sends, storyOf } from './story-check.ts';

const FRIENDLY = TRUST_CLASSES.slice(1);

const within = (peersMax: number, ...messages: readonly (readonly Message[])[]): Story => ({
  ...storyOf(...messages),
  peersMax,
});

const burst = (peer: Peer, trust: TrustClass, atMs: number, more = 0) =>
  sends(peer, trust, every(0, RATES[trust].burst + more, atMs));

/** Makes the messages of `keys` keys of Zoe, which send one burst each. */
const zoe = (keys: number, atMs: number, firstKey = 1) =>
  many(keys, (key) => burst(`zoe-${firstKey + key}`, 'Isolated', atMs)).flat();

/** Makes the messages of `count` friends, which send one message each. */
const friends = (count: number, trust: TrustClass, atMs: number, first = 1) =>
  many(count, (index) => sends(`friend-${first + index}`, trust, [atMs])).flat();

/** Makes the messages of `keys` keys of Zoe, which send one message each, one after the other. */
const inTurn = (keys: number, fromMs: number, everyMs = 0) =>
  many(keys, (key) => sends(`zoe-${1 + key}`, 'Isolated', [fromMs + key * everyMs])).flat();

/** Zoe goes through her keys five times at one moment. Before each round, `friendCount` friends send. */
const attack = (keys: number, atMs: number, friendCount = 0) =>
  many(5, () => [...friends(friendCount, 'Known', atMs), ...inTurn(keys, atMs)]).flat();

/** dora sends after a quiet time (2 s without any message), and again after another one. */
const dora = (trust: TrustClass) => sends('dora', trust, [QUIET_MS, 2 * QUIET_MS]);

/** Zoe has more keys than there is memory for, and later a stranger comes. */
export const ring = (peersMax: number, keys: number): Story =>
  within(peersMax, attack(keys, 0), burst('dora', 'Isolated', QUIET_MS));

export const TWO_ATTACKS = within(4, attack(9, 0), attack(9, QUIET_MS));

/** Friends fill the memory during an attack, and later a stranger or a friend comes. */
export const AMONG_FRIENDS = (['Isolated', 'Known'] as const).map((trust) =>
  within(2, attack(3, 0, 2), dora(trust)),
);

/** Strangers use up their limit again and again, with and without a new friend in between. */
export const WAVES = combinations({ pauseMs: [30, 130, 190], newFriends: [0, 1] }).map(
  ({ pauseMs, newFriends }) =>
    within(
      3,
      ...many(8, (round) => [
        ...zoe(4, round * pauseMs, 1 + 4 * round),
        ...friends(newFriends, 'Known', round * pauseMs, 1 + round),
      ]),
    ),
);

/** A friend comes when strangers have filled the memory. */
export const FRIEND_COMES: readonly Story[] = [
  within(
    2,
    ...every(192, 3).flatMap((atMs) => [inTurn(3, atMs, 48), burst('ann', 'Known', atMs + 144)]),
  ),
  ...FRIENDLY.map((trust) => within(2, zoe(2, 0), sends('ann', trust, [0]))),
];

/**
 * Stories in which a friend empties its bucket, and sends again while strangers compete for the memory. The friend was
 * a stranger before, comes before the strangers, or comes after them.
 */
export const FRIEND_STAYS: readonly Story[] = [
  within(
    2,
    sends('ann', 'Isolated', [0]),
    sends('ann', 'Known', [1_000]),
    burst('ann', 'Known', 2_000),
    ...many(3, () => [...inTurn(3, 2_000), ...sends('ann', 'Known', [2_000])]),
  ),
  within(2, burst('ann', 'Known', 0), inTurn(3, 48, 48), burst('ann', 'Known', 144)),
  within(2, inTurn(3, 0, 48), burst('ann', 'Known', 144, 2)),
];

/** The clock is set back after an attack. */
export const JUMPS_WHEN_FULL = [
  within(2, attack(3, 0), dora('Isolated')),
  ...AMONG_FRIENDS,
  TWO_ATTACKS,
].map((story): Story => ({ ...story, jumps: [{ atMs: 1_000, byMs: -3_600_000 }] }));

/** A new friend could have its whole burst, in place of a stranger or of an idle friend. */
export const ROOM_FOR_A_FRIEND: readonly Story[] = [
  ...FRIENDLY.flatMap((trust) => [
    ...FRIENDLY.map((other) => within(2, friends(2, other, 0), burst('ann', trust, 260))),
    within(2, zoe(2, 0), burst('ann', trust, 0)),
    within(2, friends(1, 'Federated', 0), zoe(1, 0), burst('ann', trust, 0)),
  ]),
  within(4, friends(4, 'Known', 0), friends(4, 'Known', 0)),
  // Of three friends, only the first, the second or the third is idle when a new one comes.
  ...[0, 1, 2].map((idle) =>
    within(
      3,
      friends(3, 'Known', 0),
      friends(3, 'Known', 200).toSpliced(idle, 1),
      sends('ann', 'Known', [300]),
    ),
  ),
  // Dropped strangers do not make idle friends look busy.
  within(2, friends(2, 'Known', 0), zoe(3, 200), burst('ann', 'Known', 260)),
];

/** Stories for each class in which a friend looks idle, although the limiter still needs its bucket. */
export const ALMOST_IDLE = FRIENDLY.flatMap((trust) => {
  const tokenMs = 1_000 / RATES[trust].perSecond;
  const almostMs = (RATES[trust].burst - 0.2) * tokenMs;
  return [
    // Strangers come when the bucket of a friend is almost full, or lacks one token.
    within(2, burst('ann', trust, 0), zoe(2, almostMs), burst('ann', trust, almostMs)),
    within(2, sends('ann', trust, [0]), zoe(2, 0), burst('ann', trust, 0)),
    // The friend has been busy for longer than any timeout.
    within(
      2,
      ...every(150, 9)
        .flatMap((atMs) => [zoe(2, atMs, 1 + atMs / 75), burst('ann', trust, atMs + 1)])
        .slice(1),
    ),
  ];
});

/** A friend that has become a stranger makes room like one, and a stranger that has become a friend is kept like one. */
export const CHANGES_WHEN_FULL = [2, 4].flatMap((peersMax) => [
  within(
    peersMax,
    friends(peersMax, 'Known', 0),
    ...[10, 1_100].map((atMs) => friends(peersMax, 'Isolated', atMs)),
    burst('ann', 'Known', 1_100),
  ),
  within(
    peersMax,
    burst('ann', 'Isolated', 0),
    sends('ann', 'Known', [0]),
    burst('ann', 'Known', 1_100),
    zoe(peersMax, 1_100),
    sends('ann', 'Known', [1_100]),
  ),
]);

/** The peer that is next to be evicted has the empty key. */
export const EMPTY_KEY = within(
  2,
  burst('', 'Isolated', 0),
  zoe(5, 0),
  zoe(5, QUIET_MS),
  sends('ann', 'Known', [QUIET_MS]),
);
