/**
 * Check 04.6 (rate limiting): when a peer's trust class changes, the limiter gives it no more than the higher class
 * allows, and does not lock it out.
 */
import type { Check, Finding } from '#checkpoint';
import { RATES, TRUST_CLASSES, type TrustClass } from '#given/lab-04-trust-gate';
import { changingStories } from './dense.ts';
import { firstBreach } from './model.ts';
import type { Answers, Message, Story } from './story.ts';
import { every, many, sends, storyOf, storyCheck } from './story-check.ts';
import { findingOf, noAnswer, rateText } from './feedback.ts';

/** Classes between which a peer changes, the lower one first. */
const PAIRS = TRUST_CLASSES.flatMap((lower, rank) =>
  TRUST_CLASSES.slice(rank + 1).map((better) => [lower, better] as const),
);

/** The pause between pairs of messages that keeps a peer below the rate of the lowest class. */
const MODEST_MS = 260;

/** Judges a story with plenty of free memory, in which classes change. */
const judgeChanges = (story: Story, answers: Answers): Finding | undefined => {
  const odd = noAnswer(story, answers);
  const found = firstBreach(story, answers);
  if (odd || !found) return odd;
  const { index, peer, trust, role, isSilenced } = found;
  const finding = findingOf(story, answers, found);
  const own = story.messages.slice(0, index + 1).filter((each) => each.peer === peer);
  const other = own.findLast((each) => each.trust !== trust)?.trust;
  if (other === undefined) return finding;
  switch (role) {
    case 'better':
      return {
        ...finding,
        diagnosis: 'class-brings-a-burst',
        because: `${rateText(trust)}, also for a peer that is sometimes ${other}`,
      };
    case 'lower':
      return {
        ...finding,
        diagnosis: 'silenced-by-the-class',
        headline: `${peer} is dropped after a change of class, and keeps to the lower rate`,
      };
    case 'only':
      return {
        ...finding,
        diagnosis: 'keeps-the-old-class',
        headline: isSilenced
          ? `${peer} has been ${trust} for a second, keeps to that rate, and is dropped`
          : `${peer} has been ${trust} for a second, and gets more than that class allows`,
        because: `${rateText(trust)}; the earlier class counts only for 1 s after the first message in this one`,
      };
  }
};

export const classCheck: Check = storyCheck({
  id: '04.6',
  law: 'A change of class gives no peer more than the better class, and locks none out',
  points: 14,
  after: ['04.3'],
  stories: ({ random }) => [
    storyOf(
      sends(
        'ann',
        'Known',
        many(10, () => 0),
      ),
      sends('ann', 'Isolated', [1, 1]),
      sends(
        'ann',
        'Known',
        many(10, () => 2),
      ),
    ),
    // ann sends a whole burst, changes her class, pauses, and then sends one message more than the new burst.
    ...TRUST_CLASSES.flatMap((before) =>
      TRUST_CLASSES.filter((after) => after !== before).map((after) =>
        storyOf(
          sends(
            'ann',
            before,
            many(RATES[before].burst, () => 0),
          ),
          sends('ann', after, [100, ...many(RATES[after].burst + 1, () => 1_200)]),
        ),
      ),
    ),
    // A busy friend becomes a stranger, and is idle for a second.
    ...(['Partner', 'Federated'] as const).map((before) =>
      storyOf(
        sends(
          'ann',
          before,
          many(300, (at) => 10 * at),
        ),
        sends('ann', 'Isolated', [3_000, 4_100, 4_100, 4_100]),
      ),
    ),
    // For each pair of classes, the peer sends as much as it can in one story, and keeps to the lower rate in another.
    ...PAIRS.flatMap(([lower, better]) =>
      [false, true].map((isModest): Story => {
        const pauseMs = isModest ? MODEST_MS : 2;
        let trust: TrustClass = lower;
        return storyOf(
          many(isModest ? 40 : 400, (at): Message => {
            if (random.next() < (isModest ? 0.5 : 0.1)) trust = trust === lower ? better : lower;
            return { atMs: pauseMs * Math.floor(at / 2), peer: 'ann', trust };
          }),
        );
      }),
    ),
    // ann changes her class with an almost full bucket, pauses, and then exceeds the new burst and rate.
    ...PAIRS.flatMap((pair) => [pair, [pair[1], pair[0]] as const]).map(([before, after]) => {
      const burst = every(0, RATES[after].burst + 1, 1_200);
      return storyOf(
        sends('ann', before, [0]),
        sends('ann', after, [1, ...burst, ...every(3, 40, 1_203)]),
      );
    }),
    // The first message in the new class finds an empty bucket, or comes after a long pause.
    ...PAIRS.flatMap((pair) => [pair, [pair[1], pair[0]] as const]).flatMap(([before, after]) =>
      [0, 5_000].map((changeMs) =>
        storyOf(
          sends('ann', before, every(0, RATES[before].burst)),
          sends('ann', after, every(0, changeMs ? RATES[after].burst + 1 : 1, changeMs)),
          sends('ann', after, every(0, RATES[after].burst + 1, changeMs + 1_001)),
        ),
      ),
    ),
    ...changingStories(30, 1),
  ],
  judge: judgeChanges,
  probes: [
    {
      name: 'change-after-a-jump',
      inputs: () => changingStories(20, 3, true),
      text: () => 'createLimiter fails if classes change and the clock jumps',
    },
  ],
  proves: (count) => `${count} runs of a peer whose class changes again and again`,
});
