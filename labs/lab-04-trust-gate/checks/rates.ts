/**
 * Checks 04.3 to 04.5 (rate limiting): each peer gets the rate of its trust class, whatever other peers send and even
 * if the clock jumps. In these checks the limiter has enough memory for all peers.
 */
import { TOP, type Check, type Finding } from '#checkpoint';
import { RATES, TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import {
  AWKWARD_STRINGS,
  BEYOND,
  CONFUSABLE,
  WALL_CLOCK_MS,
} from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';
import { firstBreach } from './model.ts';
import { nameOf, quoted, type Answers, type Story } from './story.ts';
import { between, every, LAST_TOKEN, many, sends, storyOf, storyCheck } from './story-check.ts';
import { findingOf, noAnswer, rateText } from './feedback.ts';

const HOUR_MS = 3_600_000;

/** Draws the times of messages. Some arrive together, and the pauses have all lengths. */
const drawTimes = (random: Random, count: number, pauseMsMax: number): readonly number[] => {
  let atMs = 0;
  return many(count, () => {
    if (random.next() < 0.5) atMs += random.integer(random.pick([5, 30, pauseMsMax]));
    return atMs;
  });
};

const judgeRates = (story: Story, answers: Answers): Finding | undefined => {
  const odd = noAnswer(story, answers);
  const found = firstBreach(story, answers);
  if (odd || !found) return odd;
  const finding = findingOf(story, answers, found);
  if (!story.beside) return finding;
  return {
    ...finding,
    diagnosis: 'state-outside-create',
    headline: 'Two limiters of one program share their state',
    saw: `only while another limiter is in use, ${finding.headline}`,
    expected: 'what happens in one limiter changes nothing in another',
    because: 'variables outside createLimiter belong to all limiters together',
    place: { file: 'trust.ts', symbol: TOP },
  };
};

const rateCheck = storyCheck({
  id: '04.3',
  law: 'A peer gets the rate and the burst of its class, and no more',
  points: 16,
  stories: ({ random }) => [
    LAST_TOKEN,
    // After a pause there is one burst, however long the pause was.
    storyOf(sends('ann', 'Isolated', [0, 0, 5_000, 5_000, 5_000])),
    // Around the end of a second, nothing special happens.
    storyOf(sends('ann', 'Isolated', [0, 990, 990, 1_010, 1_010])),
    // An eager peer is dropped most of the time, and admitted in between.
    storyOf(
      sends(
        'ann',
        'Isolated',
        // The story is long enough to expose a limiter that looks back only one second.
        many(2_000, (index) => 5 * index),
      ),
    ),
    storyOf(
      sends(
        'ann',
        'Known',
        many(60, (index) => 25 * index),
      ),
    ),
    ...TRUST_CLASSES.map((trust) => {
      const { burst, perSecond } = RATES[trust];
      const tooMany = many(burst + 1, () => 0);
      const later = tooMany.map(() => 5_000);
      const atRate = many(60, (index) => 5_001 + ((index + 1) * 1_000) / perSecond);
      return storyOf(sends('ann', trust, [...tooMany, ...later, ...atRate]));
    }),
    ...many(9, (index) => {
      const trust = TRUST_CLASSES[index % TRUST_CLASSES.length]!;
      return storyOf(sends('ann', trust, drawTimes(random, between(random, 60, 200), 400)));
    }),
    // Times have fractions, and a pause lasts for weeks.
    storyOf(sends('ann', 'Federated', every(0.75, 150))),
    storyOf(sends('ann', 'Isolated', [0, 0, ...every(0, 3, BEYOND.bits31)])),
    // A bucket that is almost full does not run over, and an empty one is not full too early.
    ...TRUST_CLASSES.map((trust) => {
      const { burst, perSecond } = RATES[trust];
      const almostMs = (1_000 * burst) / perSecond - 2;
      const times = [0, ...every(0, burst + 1, 153), ...every(0, burst, 153 + almostMs)];
      return storyOf(sends('ann', trust, times));
    }),
  ],
  judge: (story, answers) => judgeRates({ ...story, slack: undefined }, answers),
  probes: [
    {
      name: 'odd-time',
      inputs: () =>
        [0, WALL_CLOCK_MS].map((startMs) => ({
          ...storyOf(sends('ann', 'Isolated', [0, 0, 0, 60, 130, 130, 900, 900, 900])),
          startMs,
        })),
      text: ({ startMs }) => `createLimiter fails if now begins at ${startMs}`,
    },
  ],
  proves: (count) => `${count} runs of one peer: bursts, pauses, and sending faster than the rate`,
});

/** Keys that are equal if they are shortened or hashed. A peer can search for such a key. */
const SIMILAR_PEERS: readonly (readonly Peer[])[] = [
  ['did:key:z6MkAnnAnnAnnAnn1zzzzzzzz', 'did:key:z6MkAnnAnnAnnAnn2zzzzzzzz'],
  ['ab', 'ba'],
  // The usual hash of a string, 31 * hash + code, is equal for these two.
  ['Aa', 'BB'],
];

/** Keys that no peer of the node has, because there a key is a DID. */
const ODD_PEERS: readonly (readonly Peer[])[] = [
  ...AWKWARD_STRINGS.filter((peer) => peer !== '').map((peer) => [peer]),
  CONFUSABLE.prefix,
  CONFUSABLE.letterCase,
  CONFUSABLE.accent,
  ['ann', ' ann', 'ann '],
  ['1', '01', '1.0'],
];

/** A number of peers above the round numbers that a program might hard-code in place of `peersMax`. */
const MANY_PEERS = 1_025;

/** ann empties her bucket, many others send one message each, and her bucket is still empty. */
const amongMany = (trust: TrustClass): Story => ({
  ...storyOf(
    sends('ann', trust, every(0, RATES[trust].burst)),
    ...many(MANY_PEERS, (index) => sends(`peer-${index + 1}`, trust, [0])),
    sends('ann', trust, [0]),
  ),
  peersMax: 8 * MANY_PEERS,
});

/** Each of these strangers sends more than its burst, twice. */
const eager = (peers: readonly Peer[]): Story =>
  storyOf(...peers.map((peer) => sends(peer, 'Isolated', [0, 0, 0, 130, 130])));

const THREE_PEERS = eager(['ann', 'ben', 'cleo']);

const othersCheck = storyCheck({
  id: '04.4',
  law: 'The messages of one peer take nothing from another, and limiters share nothing',
  points: 8,
  after: ['04.3'],
  stories: ({ random }) => [
    storyOf(sends('ann', 'Isolated', [0, 0, 0]), sends('ben', 'Isolated', [10])),
    // Thirty friends send a lot at one moment, and then a stranger sends one message.
    storyOf(
      ...many(30, (index) =>
        sends(
          `friend-${index + 1}`,
          'Federated',
          many(RATES.Federated.burst, () => 0),
        ),
      ),
      sends('ann', 'Isolated', [0]),
    ),
    ...many(8, (index) => {
      const names = ['ben', 'cleo', 'dora', 'emil'].slice(0, between(random, 1, 4));
      const flood = sends(
        'ann',
        random.pick(TRUST_CLASSES),
        many(300, (at) => 3 * at),
      );
      const others = names.map((name) =>
        sends(name, TRUST_CLASSES[index % 4]!, drawTimes(random, 12, 300)),
      );
      return storyOf(flood, ...others);
    }),
    ...SIMILAR_PEERS.map(eager),
    THREE_PEERS,
    ...[0, 5_000].map((aheadMs) => ({ ...THREE_PEERS, beside: { aheadMs } })),
    // One peer sends more than all strangers together may.
    ...TRUST_CLASSES.map((trust) => ({
      ...storyOf(
        sends('ann', trust, every(0, RATES[trust].burst + 20)),
        sends('ben', trust, every(0, RATES[trust].burst)),
      ),
      peersMax: 8,
    })),
    // Other peers send between the messages of ann, before and after her bucket has refilled.
    ...TRUST_CLASSES.map((trust) => {
      const bursts = [0, 95, 290, 535].flatMap((atMs) => every(0, RATES[trust].burst, atMs));
      return storyOf(
        sends('ben', 'Isolated', every(47, 12)),
        sends('cleo', 'Federated', every(47, 12)),
        sends('ann', trust, bursts),
      );
    }),
    // Several peers of one class use their whole rate for a long time.
    ...(['Isolated', 'Known'] as const).map((trust) => {
      const times = every(1_050 / RATES[trust].perSecond, 60);
      return {
        ...storyOf(...many(4, (index) => sends(`peer-${index + 1}`, trust, times))),
        peersMax: 16,
      };
    }),
  ],
  probes: [
    {
      name: 'odd-key',
      inputs: () => ODD_PEERS.map(eager),
      text: ({ messages }) =>
        `createLimiter fails for the key ${[...new Set(messages.map(({ peer }) => quoted(peer)))].join(', ')}`,
    },
    {
      name: 'large-memory',
      inputs: () => [amongMany('Isolated'), amongMany('Known')],
      text: ({ peersMax }) => `createLimiter(${peersMax}) has no room for ${MANY_PEERS + 1} peers`,
    },
  ],
  judge(story, answers) {
    const finding = judgeRates(story, answers);
    const found = finding && firstBreach(story, answers);
    const isAlone = story.messages.every(({ peer }) => peer === found?.peer);
    if (!finding || !found || isAlone || story.beside) return finding;
    if (!found.isSilenced) {
      const because = `${finding.because}, whatever other peers send while there is plenty of free memory`;
      return { ...finding, because };
    }
    return {
      ...finding,
      diagnosis: 'takes-from-others',
      headline: `${nameOf(found.peer)} is dropped after messages of others`,
      because:
        'each key has a bucket of its own, and no message of another key, admitted or dropped, takes from it',
    };
  },
  proves: (count) => `${count} runs of several peers, some of which send without a pause`,
});

/** ann sends nothing while the clock is set back. ben does, so a limiter has met the new time before ann comes. */
const drawSilence = (random: Random, trust: TrustClass): Story => {
  const steady = many(60, (at) => 100 * at);
  const after = [...many(6, (at) => 4_000 + 120 * at), ...many(60, () => 5_500)];
  return {
    ...storyOf(
      sends('ann', trust, [...many(RATES[trust].burst, () => 0), ...after]),
      sends('ben', 'Isolated', steady),
    ),
    jumps: [{ atMs: between(random, 500, 3_000), byMs: -60_000 * between(random, 1, 500) }],
  };
};

/**
 * The clock is set twice. Before, between and after the jumps, ann sends more than two bursts, and then keeps to her
 * rate.
 */
const setTwice = (trust: TrustClass, firstMs: number, secondMs: number): Story => {
  const times = [0, 1_000, 2_000].flatMap((fromMs) => [
    ...every(0, 2 * RATES[trust].burst + 1, fromMs),
    ...every(120, 4, fromMs + 120),
  ]);
  const jumps = [
    { atMs: 900, byMs: firstMs },
    { atMs: 1_900, byMs: secondMs },
  ];
  return { ...storyOf(sends('ann', trust, times)), jumps };
};

/** ann and ben empty their buckets, the clock is set, and both go on sending more than they may. */
const setOnce = (trust: TrustClass, byMs: number): Story => {
  const { burst, perSecond } = RATES[trust];
  const times = [...every(0, burst), ...every(0, burst + 1, 1), ...every(600 / perSecond, 12, 2)];
  const messages = ['ann', 'ben'].map((peer) => sends(peer, trust, times));
  return { ...storyOf(...messages), jumps: [{ atMs: 1, byMs }] };
};

const clockCheck = storyCheck({
  id: '04.5',
  law: 'If the clock jumps, no peer is locked out, and none gains more than a burst',
  points: 10,
  after: ['04.3'],
  stories: ({ random }) => [
    ...[
      -HOUR_MS,
      HOUR_MS,
      // Clocks are also corrected by small amounts.
      -1_000,
      ...many(3, () => -1_000 * between(random, 2, 59)),
      ...many(6, (index) => (index % 2 ? 1 : -1) * 60_000 * between(random, 1, 500)),
    ].map((byMs, index) => {
      const trust = TRUST_CLASSES[index % 3]!;
      const before = many(30, (at) => 5 * at);
      // After the jump, ann first keeps to her rate, and then sends many messages at once.
      const after = [...many(6, (at) => 400 + 120 * at), ...many(60, () => 1_500)];
      return {
        ...storyOf(sends('ann', trust, [...before, ...after])),
        jumps: [{ atMs: between(random, 150, 300), byMs }],
      };
    }),
    ...many(3, (index) => drawSilence(random, TRUST_CLASSES[index]!)),
    setTwice('Isolated', -HOUR_MS, -2 * HOUR_MS),
    setTwice('Isolated', HOUR_MS, -HOUR_MS),
    setTwice('Federated', -HOUR_MS, HOUR_MS),
    // The jump is short.
    ...[-40, -400].map((byMs) => setOnce('Federated', byMs)),
    setOnce('Isolated', -400),
    // ann never needs her last token.
    { ...storyOf(sends('ann', 'Known', every(120, 6))), jumps: [{ atMs: 300, byMs: -HOUR_MS }] },
  ],
  judge(story, answers) {
    const finding = judgeRates(story, answers);
    const found = finding && firstBreach(story, answers);
    const jump =
      found && story.jumps!.findLast(({ atMs }) => atMs <= story.messages[found.index]!.atMs);
    if (!finding || !found || !jump) return finding;
    const way = jump.byMs < 0 ? 'back' : 'forwards';
    const { isSilenced } = found;
    return {
      ...finding,
      diagnosis: isSilenced ? 'silenced-by-the-clock' : 'more-by-the-clock',
      headline: isSilenced
        ? `${found.peer} is locked out after the clock was set ${way}`
        : `${found.peer} is admitted too often after the clock was set ${way}`,
      expected: isSilenced ? 'it is admitted' : 'it is dropped',
      because: isSilenced
        ? `a jump may empty the bucket, but from the next message of ${found.peer} on it refills at the normal rate`
        : `${rateText(found.trust)}; a jump of the clock fills it once at most`,
    };
  },
  proves: (count) => `${count} runs in which the clock is set once or twice, forwards or back`,
});

export const rateChecks: readonly Check[] = [rateCheck, othersCheck, clockCheck];
