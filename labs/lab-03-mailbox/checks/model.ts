/**
 * A model of the mailbox under test in lab 03, built from its events. The properties in `laws.ts` judge each event
 * against this model.
 */
import type { Event, Story } from './play.ts';

export type EventOf<On extends Event['on']> = Extract<Event, { readonly on: On }>;

/** What has become of an accepted message so far. */
export interface Message {
  readonly postedAtMs: number;
  begunAtMs?: number;
  doneAtMs?: number;
  isFailed?: boolean;
  /** The answer that its caller got. */
  end?: { readonly as: string; readonly atMs: number };
  /** The time from which the message waited although the handler was free. */
  ignoredSinceMs?: number;
}

export interface Model {
  readonly placesMax: number;
  readonly patienceMs: number;
  /** Whether the handler needs less than a tenth of the timeout for a full queue, so that there is no load to shed. */
  readonly isFast: boolean;
  /** The accepted messages by number, in the order of their posts. */
  readonly accepted: Map<number, Message>;
  /** The numbers of the messages that wait, in the order of their posts. */
  readonly waiting: Set<number>;
  readonly refused: Set<number>;
  /** The message that the handler has. */
  busyWith: number | undefined;
  freeSinceMs: number;
  /** How the mailbox was closed: `finish` or `give up`. */
  closed: string | undefined;
  readonly closedAtMs: number[];
}

export const createModel = ({ placesMax, patienceMs, calls }: Story): Model => ({
  placesMax,
  patienceMs,
  isFast: calls.every(({ workMs }) => workMs !== null && placesMax * workMs < patienceMs / 10),
  accepted: new Map(),
  waiting: new Set(),
  refused: new Set(),
  busyWith: undefined,
  freeSinceMs: 0,
  closed: undefined,
  closedAtMs: [],
});

/** Notes if a message that leaves the queue now could have begun earlier. */
const onLeave = (model: Model, message: Message, atMs: number): void => {
  const couldBeginAtMs = Math.max(model.freeSinceMs, message.postedAtMs);
  if (model.busyWith === undefined && couldBeginAtMs < atMs)
    message.ignoredSinceMs = couldBeginAtMs;
};

const onBegin = (model: Model, { message, atMs }: EventOf<'begin'>): void => {
  const begun = model.accepted.get(message);
  if (!begun) return;
  if (!begun.end) onLeave(model, begun, atMs);
  begun.begunAtMs = atMs;
  model.waiting.delete(message);
  model.busyWith = message;
};

const onDone = (model: Model, { message, as, atMs }: EventOf<'done'>): void => {
  const done = model.accepted.get(message)!;
  done.doneAtMs = atMs;
  done.isFailed = as === 'failed';
  if (model.busyWith === message) model.busyWith = undefined;
  model.freeSinceMs = atMs;
};

const onEnd = (model: Model, { message, as, atMs }: EventOf<'end'>): void => {
  const ended = model.accepted.get(message);
  if (!ended || ended.end) return;
  ended.end = { as, atMs };
  model.waiting.delete(message);
  if (ended.begunAtMs === undefined) onLeave(model, ended, atMs);
};

/** Updates the model. A second answer changes nothing, nor does a message that was never accepted. */
export const apply = (model: Model, event: Event): void => {
  switch (event.on) {
    case 'post':
      if (event.answer !== 'accepted') model.refused.add(event.message);
      else {
        model.accepted.set(event.message, { postedAtMs: event.atMs });
        model.waiting.add(event.message);
      }
      break;
    case 'begin':
      onBegin(model, event);
      break;
    case 'done':
      onDone(model, event);
      break;
    case 'end':
      onEnd(model, event);
      break;
    case 'close':
      if (model.closed !== 'give up') model.closed = event.how;
      model.closedAtMs.push(event.atMs);
      break;
    case 'odd':
      break;
  }
};
