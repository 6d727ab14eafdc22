/**
 * The liveness laws of a mailbox, one function each: a begin or an answer is missing, or came too late. They are
 * judged for each accepted message at the end of a story.
 */
import { ms, type Breach, type LocatedBreach } from './breach.ts';
import type { Message, Model } from './model.ts';
import type { Event, Story } from './play.ts';

type Absence = Required<Breach>;
type Law = (number: number, message: Message, model: Model, story: Story) => Absence | undefined;

/** Why the free handler got no message from this time on. */
const whyIgnored = (
  sinceMs: number,
  { accepted, closed }: Model,
): Pick<Breach, 'kind' | 'symbol' | 'because'> => {
  for (const [number, { isFailed, doneAtMs, isFollowed }] of accepted) {
    if (!isFailed || doneAtMs! > sinceMs || isFollowed) continue;
    const because = `the handler threw for message ${number}, and is free again`;
    return { kind: 'stuck-after-a-failure', symbol: 'done', because };
  }
  const because = 'an accepted message is a promise to its caller';
  return closed === undefined
    ? { kind: 'never-begins', symbol: 'next', because }
    : { kind: 'drops-at-close', symbol: 'close', because };
};

const neverBegins: Law = (number, { postedAtMs, begunAtMs, end, ignoredSinceMs }, model) => {
  if (begunAtMs !== undefined || model.closed === 'give up') return undefined;
  const isForgotten = !end && model.busyWith === undefined;
  const sinceMs = isForgotten ? Math.max(model.freeSinceMs, postedAtMs) : ignoredSinceMs;
  if (sinceMs === undefined) return undefined;
  return {
    ...whyIgnored(sinceMs, model),
    headline: `Message ${number} is not begun, and the handler is free`,
    saw: `message ${number} waits, and is never begun`,
    expected: `begin ${number}`,
    missing: { atMs: sinceMs, text: `message ${number} still waits` },
  };
};

const noAnswerAfterWork: Law = (number, { postedAtMs, doneAtMs, isFailed, end }, model) => {
  if (doneAtMs === undefined || doneAtMs >= postedAtMs + model.patienceMs) return undefined;
  if (end && end.atMs <= doneAtMs) return undefined;
  return {
    kind: 'no-answer-after-the-work',
    symbol: 'done',
    headline: `The caller of message ${number} gets no answer when the work is done`,
    saw: end ? `${end.as}, ${ms(end.atMs - doneAtMs)} later` : 'no answer',
    expected: `{ end: ${number}, as: '${isFailed ? 'failed' : 'handled'}' }`,
    because: 'the caller waits for this answer',
    missing: { atMs: doneAtMs, text: `no answer for message ${number}` },
  };
};

const noAnswerByDeadline: Law = (number, { postedAtMs, end }, { closed, patienceMs }) => {
  const dueMs = postedAtMs + patienceMs;
  if (closed === 'give up' || (end && end.atMs <= dueMs)) return undefined;
  return {
    kind: 'too-late',
    symbol: 'next',
    headline: `The caller of message ${number} waits longer than ${ms(patienceMs)}`,
    saw: end ? `${end.as}, ${ms(end.atMs - postedAtMs)} after the post` : 'no answer at all',
    expected: `an answer at most ${ms(patienceMs)} after the post`,
    because: 'a caller that is told in time can do something else',
    missing: { atMs: dueMs, text: `the patience of caller ${number} ends without an answer` },
  };
};

const noAnswerAtClose: Law = (number, { postedAtMs, end }, _model, { closes }) => {
  const gaveUpAtMs = closes?.findLast(({ how }) => how === 'give up')?.atMs;
  if (gaveUpAtMs === undefined || postedAtMs > gaveUpAtMs) return undefined;
  if (end && end.atMs <= gaveUpAtMs) return undefined;
  return {
    kind: 'silent-at-close',
    symbol: 'close',
    headline: `The caller of message ${number} is not told that the mailbox gave up`,
    saw: end ? `${end.as}, ${ms(end.atMs - gaveUpAtMs)} after it gave up` : 'no answer',
    expected: `{ end: ${number}, as: 'aborted' }`,
    because: 'the program stops, so this is the last chance to tell this caller',
    missing: { atMs: gaveUpAtMs, text: `no answer for message ${number}` },
  };
};

const LAWS: readonly Law[] = [neverBegins, noAnswerAfterWork, noAnswerByDeadline, noAnswerAtClose];

/** Returns what is missing in the events. The model is the one after the last of them. */
export const absencesIn = (
  story: Story,
  events: readonly Event[],
  model: Model,
): readonly LocatedBreach[] =>
  [...model.accepted]
    .flatMap(([number, message]) => LAWS.flatMap((law) => law(number, message, model, story) ?? []))
    .map((absence) => {
      const after = events.findIndex(({ atMs }) => atMs > absence.missing.atMs);
      return { ...absence, index: after === -1 ? events.length : after };
    });
