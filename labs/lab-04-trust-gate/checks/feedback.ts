/** The feedback for a story in which a peer was heard too often, or refused for no reason. */
import type { Finding, TraceLine } from '#checkpoint';
import { RATES, type TrustClass } from '#given/lab-04-trust-gate';
import { endOf, storyText, timeLine, type Answers, type Story } from './story.ts';

/** The time line up to this message, which is the bad one. */
const traceTo = (story: Story, answers: Answers, index: number, mark: string): TraceLine[] =>
  endOf(timeLine({ ...story, messages: story.messages.slice(0, index + 1) }, answers), mark);

/** The stretch of time that shows best how often a peer is heard, with this message. */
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

const within = (ms: number): string => (ms === 0 ? 'at one moment' : `within ${ms} ms`);

/** The rate of a class, as a sentence. */
export const rateText = (trust: TrustClass): string =>
  `${trust} means ${RATES[trust].burst} at one moment, and ${RATES[trust].perSecond} more in each second`;

/** How often a peer is heard with this message, and how often it may be: `3 times within 40 ms, where 2 are allowed`. */
export const timesText = (
  story: Story,
  answers: Answers,
  index: number,
  trust: TrustClass,
): string => {
  const { ms, times, allowed } = stretchOf(story, answers, index, trust);
  return `${times} times ${within(ms)}, where ${Math.floor(allowed)} are allowed`;
};

/** The same with the word: `3 messages within 40 ms, and 4 are allowed`. */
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

/** A peer is heard more often than this class may be. */
export const tooMuch = (
  story: Story,
  answers: Answers,
  index: number,
  trust: TrustClass,
): Finding => {
  const { peer } = story.messages[index]!;
  return {
    diagnosis: 'heard-too-often',
    headline: `${peer} is heard ${timesText(story, answers, index, trust)}`,
    input: storyText(story),
    saw: 'the last message is heard',
    expected: 'it is refused',
    because: rateText(trust),
    trace: traceTo(story, answers, index, 'one too many'),
  };
};

/** A peer is refused, and has sent no more than this class may. */
export const tooLittle = (
  story: Story,
  answers: Answers,
  index: number,
  trust: TrustClass,
): Finding => {
  const { peer } = story.messages[index]!;
  return {
    diagnosis: 'refused-within-the-rate',
    headline: `${peer} keeps to the rate, and is refused`,
    input: storyText(story),
    saw: 'the last message is refused',
    expected: `it is heard: that makes ${messagesText(story, answers, index, trust)}`,
    because: `${rateText(trust)}; only messages that are heard count`,
    trace: traceTo(story, answers, index, 'keeps to the rate'),
  };
};

/** The limiter returned something else than an answer. */
export const noAnswer = (story: Story, answers: Answers): Finding | undefined => {
  const index = answers.findIndex((answer) => typeof answer !== 'boolean');
  if (index === -1) return undefined;
  return {
    diagnosis: 'no-answer',
    headline: 'The limiter returns neither true nor false',
    input: storyText(story),
    saw: String(answers[index]),
    expected: 'true if the message is heard, false if it is refused',
    because: 'the node asks for each message whether it may listen to it',
  };
};
