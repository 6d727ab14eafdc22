/** 04.6: one peer whose class changes. */
import type { Check, Finding } from '#checkpoint';
import { RATES, TRUST_CLASSES, type TrustClass } from '#given/lab-04-trust-gate';
import { createAccount } from './accounts.ts';
import type { Answers, Message, Story } from './story.ts';
import { many, sends, storyOf, storyCheck } from './story-check.ts';
import { noAnswer, rateText, tooLittle, tooMuch } from './feedback.ts';

/** Classes between which a peer changes, the lower one first. */
const PAIRS = TRUST_CLASSES.flatMap((lower, rank) =>
  TRUST_CLASSES.slice(rank + 1).map((better) => [lower, better] as const),
);

/** Two messages each time: slower than the rate of the lowest class. */
const MODEST_MS = 260;

/** After so long in one class, whatever was before makes no difference. */
const SETTLED_MS = 1_000;

/** A peer whose class changed a while ago, and that is heard as if it had not. */
const oldClass = (story: Story, answers: Answers): Finding | undefined => {
  const { messages } = story;
  const change = messages.findLastIndex(
    ({ trust }, index) => index > 0 && trust !== messages[index - 1]!.trust,
  );
  if (change === -1) return undefined;
  const { atMs: changedMs, trust } = messages[change]!;
  // What was left at the change is for others to judge.
  const account = createAccount(trust, true);
  for (const [index, { atMs }] of messages.entries()) {
    if (index < change) continue;
    const expected = account.expects(atMs);
    const isHeard = answers[index] === true;
    if (expected === !isHeard && atMs >= changedMs + SETTLED_MS) {
      const told = expected ? tooLittle : tooMuch;
      // Only messages since the change count against the rate of the new class.
      const since = { ...story, messages: messages.slice(change) };
      const { input, trace } = told(story, answers, index, trust);
      return {
        ...told(since, answers.slice(change), index - change, trust),
        ...(input && { input }),
        ...(trace && { trace }),
        diagnosis: 'keeps-the-old-class',
        headline: expected
          ? `ann has been ${trust} for a while, keeps to that rate, and is refused`
          : `ann has been ${trust} for a while, and is heard as before`,
      };
    }
    account.note(isHeard);
  }
  return undefined;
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
    // A whole burst, a new class, a pause, and then as much as the new class allows.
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
    // A busy friend becomes a stranger, and is silent for a second.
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
    // One peer takes what it can get, and one keeps to the lower rate.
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
  ],
  judge(story, answers) {
    const odd = noAnswer(story, answers);
    if (odd) return odd;
    const ranks = story.messages.map(({ trust }) => TRUST_CLASSES.indexOf(trust));
    const better = TRUST_CLASSES[Math.max(...ranks)]!;
    const lower = TRUST_CLASSES[Math.min(...ranks)]!;
    const account = createAccount(better);
    // What the lower class allows, if all messages are heard.
    const modest = createAccount(lower);
    let isModest = true;
    for (const [index, { atMs }] of story.messages.entries()) {
      const isHeard = answers[index] === true;
      if (account.expects(atMs) === false && isHeard) {
        return {
          ...tooMuch(story, answers, index, better),
          diagnosis: 'class-brings-a-burst',
          because: `${rateText(better)}, also for a peer that is sometimes ${lower}`,
        };
      }
      isModest &&= modest.expects(atMs) === true;
      modest.note(true);
      if (!isHeard && isModest) {
        return {
          ...tooLittle(story, answers, index, lower),
          diagnosis: 'silenced-by-the-class',
          headline: 'ann is refused after a change of class, and keeps to the lower rate',
        };
      }
      // A refusal may come of the lower class, and says nothing about the better one.
      if (isHeard) account.note(true);
    }
    return oldClass(story, answers);
  },
  proves: (count) => `${count} stories of a peer whose class changes again and again`,
});
