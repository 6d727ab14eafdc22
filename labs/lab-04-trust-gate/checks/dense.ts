/**
 * Generates short stories (test scenarios) for lab 04 (rate limiting) from a few awkward pauses and message counts, so
 * that edge cases combine in many ways. Their seeds are fixed, so no verdict depends on the seed of a run.
 */
import { RATES, TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { combinations } from '#labs/harness/checks/awkward.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import type { Message, Story } from './story.ts';
import { every, many, sends, storyOf } from './story-check.ts';

const TURNS = 10;
/**
 * Pauses near the times that matter: the refill of one token and of a whole burst, the 1 s for which an earlier class
 * still counts, and the 2 s after which an idle peer must make room.
 */
const PAUSES_MS = [0, 0, 0, 0, 1, 11, 45, 110, 195, 245, 255, 255, 600, 1_001, 2_000];
const NAMES = ['ann', 'ben', 'cleo', 'dora', 'emil', 'fay', 'gus', 'hana', 'ivo'];
const FRIENDLY = TRUST_CLASSES.slice(1);

/** The messages of some turns, with a pause before each turn but the first. */
const drawTurns = (
  random: Random,
  turn: (atMs: number) => readonly Message[],
): readonly Message[] => {
  let atMs = 0;
  return many(TURNS, (index) => turn((atMs += index && random.pick(PAUSES_MS)))).flat();
};

/** Draws one message, two messages, or one more than the burst. */
const drawBurst = (random: Random, peer: Peer, trust: TrustClass, atMs: number) =>
  sends(peer, trust, every(0, random.pick([1, 1, 2, RATES[trust].burst + 1]), atMs));

/**
 * Draws stories in which peers change their classes, and the limiter has plenty of memory. With `isSetBack`, the clock
 * jumps back twice.
 */
export const changingStories = (
  count: number,
  peers: number,
  isSetBack = false,
): readonly Story[] => {
  const random = createRandom(`changing ${peers}`);
  return many(count, () => {
    const classes = many(peers, () => random.pick(TRUST_CLASSES)).slice();
    const messages = drawTurns(random, (atMs) => {
      const who = random.integer(peers);
      if (random.next() < 0.4) classes[who] = random.pick(TRUST_CLASSES);
      return drawBurst(random, NAMES[who]!, classes[who]!, atMs);
    });
    const times = many(isSetBack ? 2 : 0, () => random.pick(messages).atMs);
    return { ...storyOf(messages), jumps: times.map((atMs) => ({ atMs, byMs: -3_600_000 })) };
  });
};

const CROWDS = combinations({
  peersMax: [2, 3, 4, 8],
  /**
   * A crowd has one friend (a peer above the class Isolated), enough to fill half of the memory, or more than fit in
   * it.
   */
  friendsShare: [0, 0.5, 2],
  isChanging: [false, true],
  draw: [1, 2],
});

/** Draws a story in which friends and the keys of the attacker Zoe compete for a small memory. */
const drawCrowd = (random: Random, crowd: (typeof CROWDS)[number]): Story => {
  const { peersMax, friendsShare, isChanging } = crowd;
  const friends = Math.min(peersMax + 1, Math.floor(friendsShare * peersMax)) || 1;
  const classes = many(friends, () => random.pick(FRIENDLY)).slice();
  const friendSends = (who: number, atMs: number) => {
    if (isChanging && random.next() < 0.3)
      classes[who] = random.pick(['Isolated', ...TRUST_CLASSES]);
    return drawBurst(random, NAMES[who]!, classes[who]!, atMs);
  };
  let key = 0;
  const zoeSends = (atMs: number) => {
    const times = every(0, random.pick([1, 2]), atMs);
    const keys = random.pick([1, peersMax, peersMax + 1]);
    return many(keys, () =>
      sends(`zoe-${1 + (key++ % (2 * peersMax + 1))}`, 'Isolated', times),
    ).flat();
  };
  const messages = drawTurns(random, (atMs) =>
    many(1 + random.integer(3), () =>
      random.next() < 0.4 ? zoeSends(atMs) : friendSends(random.integer(friends), atMs),
    ).flat(),
  );
  return { peersMax, messages };
};

/** Two stories for each kind of crowd, with or without changes of class. */
export const crowdedStories = (isChanging: boolean): readonly Story[] => {
  const random = createRandom('crowded');
  return CROWDS.map((crowd) => drawCrowd(random, crowd)).filter(
    (_, index) => CROWDS[index]!.isChanging === isChanging,
  );
};
