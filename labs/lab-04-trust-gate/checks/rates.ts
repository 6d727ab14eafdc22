/** 04.3 to 04.5: a few peers that all have room in memory, and the rate of each. */
import { TOP, type Check, type Finding } from '#checkpoint';
import { RATES, TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import type { Random } from '#reference/sim/random.ts';
import { createAccount, type Account } from './accounts.ts';
import { clockAt, type Answers, type Story } from './story.ts';
import { between, many, sends, storyOf, storyCheck } from './story-check.ts';
import { noAnswer, rateText, tooLittle, tooMuch } from './feedback.ts';

const HOUR_MS = 3_600_000;

/** Now and then several messages at once, and pauses of all lengths. */
const drawTimes = (random: Random, count: number, pauseMsMax: number): readonly number[] => {
  let atMs = 0;
  return many(count, () => {
    if (random.next() < 0.5) atMs += random.integer(random.pick([5, 30, pauseMsMax]));
    return atMs;
  });
};

/** The first message that was judged wrongly, by the account of each peer. */
const firstBreach = (story: Story, answers: Answers) => {
  const accounts = new Map<Peer, Account>();
  for (const [index, { atMs, peer, trust }] of story.messages.entries()) {
    const account = accounts.get(peer) ?? createAccount(trust);
    accounts.set(peer, account);
    const expected = account.expects(clockAt(story, atMs));
    const isHeard = answers[index] === true;
    if (expected === !isHeard) return { isSilenced: expected, index, peer, trust };
    account.note(isHeard);
  }
  return undefined;
};

const judgeRates = (story: Story, answers: Answers): Finding | undefined => {
  const odd = noAnswer(story, answers);
  const found = firstBreach(story, answers);
  if (odd || !found) return odd;
  const { isSilenced, index, trust } = found;
  const finding = (isSilenced ? tooLittle : tooMuch)(story, answers, index, trust);
  if (!story.beside) return finding;
  return {
    ...finding,
    diagnosis: 'state-outside-create',
    headline: 'Two limiters of one program share their state',
    saw: 'a peer is refused here after it has sent a lot to another node',
    expected: 'what happens in one limiter changes nothing in another',
    because: 'variables outside createLimiter belong to all limiters together',
    place: { file: 'trust.ts', symbol: TOP },
  };
};

const rateCheck = storyCheck({
  id: '04.3',
  law: 'A peer gets the rate and the burst of its class, and no more',
  points: 16,
  stories: ({ random }) => {
    const atOnce = storyOf(sends('ann', 'Isolated', [0, 0, 0]));
    return [
      atOnce,
      { ...atOnce, beside: true },
      // After a pause there is one burst, however long it was.
      storyOf(sends('ann', 'Isolated', [0, 0, 5_000, 5_000, 5_000])),
      // Around the end of a second, nothing special happens.
      storyOf(sends('ann', 'Isolated', [0, 990, 990, 1_010, 1_010])),
      // An eager peer is refused most of the time, and heard in between.
      storyOf(
        sends(
          'ann',
          'Isolated',
          // So long that a limiter which looks back only a second is found out.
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
    ];
  },
  judge: judgeRates,
  proves: (count) => `${count} stories of one peer: bursts, pauses, and an eager one`,
});

const othersCheck = storyCheck({
  id: '04.4',
  law: 'The messages of one peer take nothing from another',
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
  ],
  judge(story, answers) {
    const finding = judgeRates(story, answers);
    const found = firstBreach(story, answers);
    const isAlone = story.messages.every(({ peer }) => peer === found?.peer);
    if (!finding || !found?.isSilenced || isAlone) return finding;
    return {
      ...finding,
      diagnosis: 'takes-from-others',
      headline: `${found.peer} is refused after messages of others`,
      because: 'each peer has a rate of its own',
    };
  },
  proves: (count) => `${count} stories of 2 to 30 peers, some of which send without a pause`,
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
    clock: { atMs: between(random, 500, 3_000), byMs: -60_000 * between(random, 1, 500) },
  };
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
      // Clocks are also put right by a little.
      -1_000,
      ...many(3, () => -1_000 * between(random, 2, 59)),
      ...many(6, (index) => (index % 2 ? 1 : -1) * 60_000 * between(random, 1, 500)),
    ].map((byMs, index) => {
      const trust = TRUST_CLASSES[index % 3]!;
      const before = many(30, (at) => 5 * at);
      // At its rate, then all at once.
      const after = [...many(6, (at) => 400 + 120 * at), ...many(60, () => 1_500)];
      return {
        ...storyOf(sends('ann', trust, [...before, ...after])),
        clock: { atMs: between(random, 150, 300), byMs },
      };
    }),
    ...many(3, (index) => drawSilence(random, TRUST_CLASSES[index]!)),
  ],
  judge(story, answers) {
    const finding = judgeRates(story, answers);
    const found = firstBreach(story, answers);
    const { clock, messages } = story;
    if (!finding || !found || messages[found.index]!.atMs < clock!.atMs) return finding;
    const way = clock!.byMs < 0 ? 'back' : 'forwards';
    const { isSilenced } = found;
    return {
      ...finding,
      diagnosis: isSilenced ? 'silenced-by-the-clock' : 'more-by-the-clock',
      headline: isSilenced
        ? `${found.peer} is refused, because the clock was set ${way}`
        : `${found.peer} is heard too often, because the clock was set ${way}`,
      saw: `the last message is ${isSilenced ? 'refused' : 'heard'}`,
      expected: isSilenced ? 'it is heard' : 'it is refused',
      because: isSilenced
        ? `right after the step you may refuse ${found.peer}, but only until the next message is due at the normal rate`
        : `${rateText(found.trust)}, whatever the clock does`,
    };
  },
  proves: (count) => `${count} stories in which the clock is set, up to 8 hours forwards or back`,
});

export const rateChecks: readonly Check[] = [rateCheck, othersCheck, clockCheck];
