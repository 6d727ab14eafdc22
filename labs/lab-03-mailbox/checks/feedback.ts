/** What a learner is told of a story: the story in a sentence, its time line, and the first breach of a law. */
import { TOP, type Finding, type TraceLine } from '#checkpoint';
import type { BreachKind } from './breach.ts';
import { breachesIn } from './laws.ts';
import type { Event, Story, Work } from './play.ts';

const workText = ({ workMs, isFailing = false, asks }: Work): string => {
  if (workMs === null) return 'the handler never comes back';
  if (asks) return `after ${workMs} ms the handler posts the next message and waits for its answer`;
  return `${workMs} ms of work${isFailing ? ', then the handler throws' : ''}`;
};

/** No story with so much patience is about patience. */
const PATIENCE_TOLD_MS = 10_000;

/** A story in a sentence. */
export const storyText = ({ placesMax, patienceMs, calls, closes = [] }: Story): string =>
  [
    `${placesMax} ${placesMax === 1 ? 'place' : 'places'}`,
    ...(patienceMs < PATIENCE_TOLD_MS ? [`callers wait ${patienceMs} ms`] : []),
    ...calls.map((call, index) => `post ${index + 1} at ${call.atMs} ms: ${workText(call)}`),
    ...closes.map(({ atMs, how }) => `close('${how}') at ${atMs} ms`),
  ].join('; ');

const textOf = (event: Event): string => {
  switch (event.on) {
    case 'post':
      return `post ${event.message}: ${event.answer}`;
    case 'begin':
      return `begin ${event.message}`;
    case 'done':
      return event.as === 'handled'
        ? `the handler is done with ${event.message}`
        : `the handler throws for ${event.message}`;
    case 'end':
      return `answer to ${event.message}: ${event.as}`;
    case 'close':
      return `close: ${event.how}`;
    case 'odd':
      return `next returns ${event.text}`;
  }
};

/** Everything that happened, as a time line. */
export const timeLine = (events: readonly Event[]): TraceLine[] =>
  events.map((event) => ({ atMs: event.atMs, inMs: true, text: textOf(event) }));

const LINES_MAX = 8;

const BESIDE = {
  post: 'a message was posted',
  begin: 'a message was begun',
  close: 'somebody gave up',
} as const;

/** The same story went well before anything happened to another mailbox. */
const sharing = (story: Story, trace: readonly TraceLine[]): Finding => ({
  diagnosis: 'state-outside-create',
  headline: 'Two mailboxes of one program share their state',
  input: storyText(story),
  saw: `this mailbox does something else after ${BESIDE[story.beside!]} in another one`,
  expected: 'what happens in one mailbox changes nothing in another',
  because: 'variables outside create belong to all mailboxes together',
  trace,
  place: { file: 'mailbox.ts', symbol: TOP },
});

/** What a learner is told of the first breach that this check looks at. */
export const judgeBy =
  (kinds: readonly BreachKind[]) =>
  (story: Story, events: readonly Event[]): Finding | undefined => {
    const found = breachesIn(story, events).find(({ kind }) => kinds.includes(kind));
    if (!found) return undefined;
    if (story.beside !== undefined) return sharing(story, timeLine(events).slice(0, LINES_MAX));
    const { kind, index, headline, saw, expected, because, symbol, missing } = found;
    const lines = timeLine(events);
    const bad: TraceLine = missing
      ? { ...missing, inMs: true, bad: true, mark: 'missing here' }
      : { ...lines[index]!, bad: true };
    const trace = [...lines.slice(0, index), bad].slice(-LINES_MAX);
    const place = { file: 'mailbox.ts', symbol };
    return {
      diagnosis: kind,
      headline,
      input: storyText(story),
      saw,
      expected,
      because,
      trace,
      place,
    };
  };
