/**
 * The properties of a mailbox (lab 03) that are violated by doing nothing: a message begins or gets its answer too
 * late, or not at all. They are checked for each accepted message at the end of a story (a test scenario).
 */
import { ms, type Breach, type LocatedBreach } from './breach.ts';
import type { Message, Model } from './model.ts';
import type { Event, Story } from './play.ts';

type Absence = Required<Breach>;
type Law = (number: number, message: Message, model: Model, story: Story) => Absence | undefined;

/**
 * Diagnoses why a free handler got no message. The result describes the likely cause, and names the function to look
 * at.
 */
const whyIgnored = (
  sinceMs: number,
  { accepted, closedAtMs, patienceMs }: Model,
): Pick<Breach, 'diagnosis' | 'symbol' | 'because'> => {
  const [number, last] = [...accepted].findLast(([, { doneAtMs }]) => doneAtMs! <= sinceMs) ?? [];
  if (last?.isFailed) {
    const because = `the handler threw for message ${number}, and is free again`;
    return { diagnosis: 'stuck-after-a-failure', symbol: 'done', because };
  }
  if (last && last.doneAtMs! >= last.postedAtMs + patienceMs) {
    const because = `the handler came back late from message ${number}, and is free again`;
    return { diagnosis: 'never-begins', symbol: 'done', because };
  }
  if (closedAtMs.some((atMs) => atMs <= sinceMs)) {
    const because = "after close('finish'), accepted messages are still handled";
    return { diagnosis: 'drops-at-close', symbol: 'close', because };
  }
  const because = 'a free handler gets the oldest waiting message from the first call of next';
  return { diagnosis: 'never-begins', symbol: 'next', because };
};

const neverBegins: Law = (number, { postedAtMs, begunAtMs, end, ignoredSinceMs }, model) => {
  const isForgotten = begunAtMs === undefined && !end && model.busyWith === undefined;
  if (isForgotten && model.closed === 'give up') return undefined;
  const sinceMs = isForgotten ? Math.max(model.freeSinceMs, postedAtMs) : ignoredSinceMs;
  if (sinceMs === undefined || sinceMs >= postedAtMs + model.patienceMs) return undefined;
  const mayShed = isForgotten && !model.isFast;
  return {
    ...whyIgnored(sinceMs, model),
    headline: `Message ${number} is not begun, and the handler is free`,
    saw: `message ${number} ${begunAtMs === undefined ? 'is never begun' : `is begun only at ${ms(begunAtMs)}`}`,
    expected: `{ begin: ${number} } at ${ms(sinceMs)}${mayShed ? ', or deadline_exceeded for its caller if you shed it' : ''}`,
    missing: { atMs: sinceMs, text: `next does not begin message ${number}` },
  };
};

const noAnswerAfterWork: Law = (number, { postedAtMs, doneAtMs, isFailed, end }, model) => {
  if (doneAtMs === undefined || doneAtMs >= postedAtMs + model.patienceMs) return undefined;
  if (end && end.atMs <= doneAtMs) return undefined;
  return {
    diagnosis: 'no-answer-after-the-work',
    symbol: 'done',
    headline: `The caller of message ${number} gets no answer when the work is done`,
    saw: end ? `${end.as}, ${ms(end.atMs - doneAtMs)} later` : 'no answer',
    expected: `{ end: ${number}, as: '${isFailed ? 'failed' : 'handled'}' }`,
    because: 'the caller waits for this answer',
    missing: { atMs: doneAtMs, text: `no answer for message ${number}` },
  };
};

const gaveUpAt = ({ closes }: Story): number | undefined =>
  closes?.find(({ how }) => how === 'give up')?.atMs;

const noAnswerByDeadline: Law = (number, { postedAtMs, begunAtMs, end }, { patienceMs }, story) => {
  const dueMs = postedAtMs + patienceMs;
  if (gaveUpAt(story)! < dueMs || (end && end.atMs <= dueMs)) return undefined;
  const place = begunAtMs! < dueMs ? 'which has begun' : 'which waits in the queue';
  return {
    diagnosis: 'too-late',
    symbol: 'next',
    headline: `The caller of message ${number} waits longer than ${ms(patienceMs)}`,
    saw: end ? `${end.as}, ${ms(end.atMs - postedAtMs)} after the post` : 'no answer at all',
    expected: `{ end: ${number}, as: 'deadline_exceeded' } at ${postedAtMs} + ${patienceMs} = ${ms(dueMs)}`,
    because:
      'next is called exactly at the deadline, and must end every message whose deadline is now',
    missing: { atMs: dueMs, text: `next does not end message ${number}, ${place}` },
  };
};

const noAnswerAtClose: Law = (number, { postedAtMs, end }, { patienceMs }, story) => {
  const gaveUpAtMs = gaveUpAt(story);
  if (gaveUpAtMs === undefined || postedAtMs > gaveUpAtMs) return undefined;
  if (postedAtMs + patienceMs <= gaveUpAtMs) return undefined;
  if (end && end.atMs <= gaveUpAtMs) return undefined;
  return {
    diagnosis: 'silent-at-close',
    symbol: 'close',
    headline: `The caller of message ${number} is not told that the mailbox gave up`,
    saw: end ? `${end.as}, ${ms(end.atMs - gaveUpAtMs)} after it gave up` : 'no answer',
    expected: `{ end: ${number}, as: 'aborted' }`,
    because: 'the program stops, so this is the last chance to tell this caller',
    missing: { atMs: gaveUpAtMs, text: `no answer for message ${number}` },
  };
};

const LAWS: readonly Law[] = [neverBegins, noAnswerAfterWork, noAnswerByDeadline, noAnswerAtClose];

/** Returns the violations that consist of a missing event. `model` must be the state after the last event. */
export const absencesIn = (
  story: Story,
  events: readonly Event[],
  model: Model,
): readonly LocatedBreach[] => {
  const found: LocatedBreach[] = [];
  for (const [number, message] of model.accepted) {
    for (const law of LAWS) {
      const absence = law(number, message, model, story);
      if (!absence) continue;
      const after = events.findIndex(({ atMs }) => atMs > absence.missing.atMs);
      found.push({ ...absence, message: number, index: after === -1 ? events.length : after });
    }
  }
  return found;
};
