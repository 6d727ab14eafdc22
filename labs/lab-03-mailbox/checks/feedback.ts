/**
 * Writes the feedback of lab 03 (mailbox) for a story (a test scenario): a summary in one sentence, its timeline, and
 * the first violation of a property.
 */
import { TOP, type Finding, type TraceLine } from '#checkpoint';
import type { BreachKind } from './breach.ts';
import { breachesIn } from './laws.ts';
import { callText, numberText, type Event, type Story, type Work } from './play.ts';
import { LONG_MS } from './stories.ts';

export const workText = ({ workMs, isFailing = false, asks }: Work): string => {
  if (workMs === null) return 'the handler never comes back';
  if (asks) return `after ${workMs} ms the handler posts the next message and waits for its answer`;
  return `${workMs} ms of work${isFailing ? ', then the handler throws' : ''}`;
};

const CALLS_TOLD_MAX = 7;

const callsText = (calls: Story['calls']): readonly string[] => {
  if (calls.length <= CALLS_TOLD_MAX) {
    return calls.map((call, index) => `post ${index + 1} at ${call.atMs} ms: ${workText(call)}`);
  }
  const last = calls.at(-1)!;
  const which = calls.every((call) => workText(call) === workText(last)) ? 'each' : 'the last';
  return [
    `${calls.length} posts from ${calls[0]!.atMs} to ${last.atMs} ms, ${which}: ${workText(last)}`,
  ];
};

/** A story in a sentence. */
export const storyText = (story: Story): string => {
  const { placesMax, patienceMs, calls, closes = [], startMs, beside } = story;
  return [
    `${placesMax} ${placesMax === 1 ? 'slot' : 'slots'}`,
    ...(patienceMs !== LONG_MS ? [`timeout ${patienceMs} ms`] : []),
    ...(startMs ? [`now is ${startMs} at 0 ms`] : []),
    ...(beside ? ['a second mailbox is in use'] : []),
    ...(story.sharesTimers ? ['one call of next for equal deadlines'] : []),
    ...callsText(calls),
    ...closes.map(({ atMs, how }) => `close('${how}') at ${atMs} ms`),
  ].join('; ');
};

export const eventText = (event: Event): string => {
  switch (event.on) {
    case 'post':
      return `post ${event.message}: ${event.answer}`;
    case 'begin':
      return `begin ${numberText(event)}`;
    case 'done':
      return event.as === 'handled'
        ? `the handler is done with ${event.message}`
        : `the handler throws for ${event.message}`;
    case 'end':
      return `answer to ${numberText(event)}: ${event.as}`;
    case 'close':
      return `close: ${event.how}`;
    case 'odd':
      return `next returns ${event.text}`;
  }
};

/** Everything that happened, as a time line. */
export const timeLine = (events: readonly Event[]): TraceLine[] =>
  events.map((event) => ({ atMs: event.atMs, inMs: true, text: eventText(event) }));

const LINES_MAX = 8;

const BESIDE = {
  post: 'after a message was posted to another one',
  begin: 'after a message was begun in another one',
  close: 'after another one gave up',
  turns: 'if another one, with a slow handler, is called between its calls',
  always: 'if another one is called before each call of next',
} as const;

/** Returns the finding for a breach that the same story does not show without a second mailbox. */
const sharing = (story: Story, trace: readonly TraceLine[]): Finding => ({
  diagnosis: 'state-outside-create',
  headline: 'Two mailboxes of one program share their state',
  input: storyText(story),
  saw: `this mailbox does not make the marked mistake alone, but it does ${BESIDE[story.beside!]}`,
  expected: 'what happens in one mailbox changes nothing in another',
  because: 'variables outside create belong to all mailboxes together',
  trace,
  place: { file: 'mailbox.ts', symbol: TOP },
});

/** Makes a judge that reports the first breach of one of the `kinds`, or else of one of the `others`. */
export const judgeBy =
  (kinds: readonly BreachKind[], others: readonly BreachKind[] = []) =>
  (story: Story, events: readonly Event[]): Finding | undefined => {
    const all = breachesIn(story, events);
    const found =
      all.find(({ diagnosis }) => kinds.includes(diagnosis)) ??
      all.find(({ diagnosis }) => others.includes(diagnosis));
    if (!found) return undefined;
    const { diagnosis, index, headline, saw, expected, because, symbol, missing } = found;
    const lines = timeLine(events);
    const bad: TraceLine = missing
      ? { ...missing, inMs: true, bad: true, mark: 'missing here' }
      : { ...lines[index]!, bad: true };
    const trace = [...lines.slice(0, index), bad].slice(-LINES_MAX);
    if (story.beside !== undefined) return sharing(story, trace);
    const atMs = bad.atMs!;
    const event = events[index];
    // A wrong effect comes out of `next`, but `done` or `close` may have decided it at the same moment.
    const isDecided =
      symbol !== 'post' && events.some((each) => each.on === symbol && each.atMs === atMs);
    const call =
      !missing && event?.on === 'post' ? `post ${event.message}` : isDecided ? symbol : 'next';
    const place = { file: 'mailbox.ts', symbol };
    return {
      diagnosis,
      headline,
      input: storyText(story),
      saw,
      expected,
      because,
      trace,
      call: callText(call, atMs),
      place,
    };
  };
