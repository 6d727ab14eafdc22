/** The stories of 04.7 that no seed draws: each brings a small memory to the point where one wrong eviction shows. */
import { RATES, TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { combinations, INHERITED_NAMES } from '#labs/harness/checks/awkward.ts';
import type { Message, Story } from './story.ts';
import { every, many, sends, storyOf } from './story-check.ts';

const FRIENDLY = TRUST_CLASSES.slice(1);

const within = (peersMax: number, ...messages: readonly (readonly Message[])[]): Story => ({
  ...storyOf(...messages),
  peersMax,
});

const burst = (peer: Peer, trust: TrustClass, atMs: number, more = 0) =>
  sends(peer, trust, every(0, RATES[trust].burst + more, atMs));

/** So many keys send a burst each. */
const zoe = (keys: number, atMs: number, firstKey = 1) =>
  many(keys, (key) => burst(`zoe-${firstKey + key}`, 'Isolated', atMs)).flat();

/** So many friends send one message each. */
const friends = (count: number, trust: TrustClass, atMs: number, first = 1) =>
  many(count, (index) => sends(`friend-${first + index}`, trust, [atMs])).flat();

export const EVICTIONS: readonly Story[] = [
  ...FRIENDLY.flatMap((trust) => {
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
      // A new friend gets its whole burst in place of a stranger, or of a friend of any class.
      within(2, zoe(2, 0), burst('ann', trust, 0)),
      ...FRIENDLY.map((other) => within(2, friends(2, other, 0), burst('ann', trust, 251))),
      within(2, friends(1, 'Federated', 0), zoe(1, 0), burst('ann', trust, 0)),
    ];
  }),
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
  // A friend that has become a stranger makes room like one, and a stranger that has become a friend is kept like one.
  ...[2, 4].flatMap((peersMax) => [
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
  ]),
  // The peer that is next to be evicted has an awkward key.
  ...combinations({ peer: ['', '0', ...INHERITED_NAMES], trust: TRUST_CLASSES.slice(0, 2) }).map(
    ({ peer, trust }) =>
      within(
        2,
        sends(peer, trust, [0]),
        sends('ben', trust, [0]),
        burst('ann', 'Known', trust === 'Isolated' ? 0 : 300, 1),
        zoe(5, 300),
        zoe(5, 2_300, 6),
      ),
  ),
  // Strangers use up their limit again and again, with and without a new friend in between.
  ...combinations({ pauseMs: [30, 130, 190], newFriends: [0, 1] }).map(({ pauseMs, newFriends }) =>
    within(
      3,
      ...many(8, (round) => [
        ...zoe(4, round * pauseMs, 1 + 4 * round),
        ...friends(newFriends, 'Known', round * pauseMs, 1 + round),
      ]),
    ),
  ),
];
