/**
 * Writes the feedback of lab 04 (rate limiting) for a story (a test scenario) in which a peer was admitted too often,
 * or dropped for no reason.
 */
import type { Finding, TraceLine } from '#checkpoint';
import { RATES, type TrustClass } from '#given/lab-04-trust-gate';
import type { Breach } from './model.ts';
import { callText, endOf, nameOf, storyText, timeLine, type Answers, type Story } from './story.ts';

/** The story up to this message. */
export const upTo = (story: Story, index: number): Story => ({
  ...story,
  messages: story.messages.slice(0, index + 1),
});

/** The time line up to this message, which is the bad one. */
export const traceTo = (story: Story, answers: Answers, index: number, mark: string): TraceLine[] =>
  endOf(timeLine(upTo(story, index), answers), mark);

/**
 * Returns the interval, ending with this message, in which the peer's admitted messages come closest to the limit or
 * exceed it most.
 */
const stretchOf = (story: Story, answers: Answers, index: number, trust: TrustClass) => {
  const { peer, atMs } = story.messages[index]!;
  const { perSecond, burst } = RATES[trust];
  const heard = story.messages.filter(
    (each, at) => each.peer === peer && (at === index || (at < index && answers[at] === true)),
  );
  const stretches = heard.map((first, at) => {
    const ms = atMs - first.atMs;
    return { ms, times: heard.length - at, allowed: burst + (ms * perSecond) / 1000 };
  });
  return stretches.reduce((best, each) =>
    each.allowed - each.times < best.allowed - best.times ? each : best,
  );
};

/** What the limiter did with the last message. Anything but `true` drops it. */
export const lastText = (answer: Answers[number] | undefined): string =>
  typeof answer === 'string'
    ? `the limiter returns ${answer} for the last message, and only true admits it`
    : `the last message is ${answer ? 'admitted' : 'dropped'}`;

export const within = (ms: number): string => (ms === 0 ? 'at one moment' : `within ${ms} ms`);

/** The rate of a class, as a sentence. */
export const rateText = (trust: TrustClass): string =>
  `${trust} means a bucket of ${RATES[trust].burst} tokens, which refills continuously at ${RATES[trust].perSecond} a second`;

/** How often a peer is admitted with this message, and how often it may be: `3 times within 40 ms, where 2 are allowed`. */
export const timesText = (
  story: Story,
  answers: Answers,
  index: number,
  trust: TrustClass,
): string => {
  const { ms, times, allowed } = stretchOf(story, answers, index, trust);
  return `${times} times ${within(ms)}, where ${Math.floor(allowed)} are allowed`;
};

/** Like `timesText`, but counts messages: `3 messages within 40 ms, and 4 are allowed`. */
export const messagesText = (
  story: Story,
  answers: Answers,
  index: number,
  trust: TrustClass,
): string => {
  const { ms, times, allowed } = stretchOf(story, answers, index, trust);
  const messages = times === 1 ? '1 message' : `${times} messages`;
  return `${messages} ${within(ms)}, and ${Math.floor(allowed)} are allowed`;
};

/** The finding for a peer that is admitted more often than its class allows, or dropped although it keeps to it. */
export const findingOf = (story: Story, answers: Answers, breach: Breach): Finding => {
  const { index, from, trust, isSilenced } = breach;
  const peer = nameOf(breach.peer);
  const counted = [
    { ...story, messages: story.messages.slice(from) },
    answers.slice(from),
    index - from,
    trust,
  ] as const;
  const common = { input: storyText(upTo(story, index)), call: callText(story, index) };
  if (!isSilenced) {
    return {
      ...common,
      diagnosis: 'heard-too-often',
      headline: `${peer} is admitted ${timesText(...counted)}`,
      saw: 'the last message is admitted',
      expected: 'it is dropped',
      because: rateText(trust),
      trace: traceTo(story, answers, index, 'one too many'),
    };
  }
  const wasDropped = answers.slice(from, index).includes(false);
  return {
    ...common,
    diagnosis: 'refused-within-the-rate',
    headline: `${peer} keeps to the rate, and is dropped`,
    saw: lastText(answers[index]),
    expected: `it is admitted: that makes ${messagesText(...counted)}`,
    because: `${rateText(trust)}${wasDropped ? '; a dropped message costs no token' : ''}`,
    trace: traceTo(story, answers, index, 'keeps to the rate'),
  };
};

/**
 * Returns a finding if the limiter returned something other than a boolean. A limiter that is judged with `slack` (a
 * tolerance) is exempt, because it has already failed 04.3.
 */
export const noAnswer = (story: Story, answers: Answers): Finding | undefined => {
  const index = answers.findIndex((answer) => typeof answer !== 'boolean');
  if (index === -1 || story.slack) return undefined;
  return {
    diagnosis: 'no-answer',
    headline: 'The limiter returns neither true nor false',
    input: storyText(story),
    saw: String(answers[index]),
    expected: 'true if the message is admitted, false if it is dropped',
    because: 'the node asks for each message whether to admit it',
    call: callText(story, index),
  };
};
