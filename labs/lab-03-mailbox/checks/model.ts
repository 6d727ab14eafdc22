/** A model of the mailbox under test, built from its events. The laws judge each event against this model. */
import type { Event } from './play.ts';

export type EventOf<On extends Event['on']> = Extract<Event, { readonly on: On }>;

/** What has become of an accepted message so far. */
export interface Message {
  readonly postedAtMs: number;
  begunAtMs?: number;
  doneAtMs?: number;
  isFailed?: boolean;
  /** The answer that its caller got. */
  end?: { readonly as: string; readonly atMs: number };
  /** Another message began after it. */
  isFollowed?: boolean;
  /** It waited from this time on, although the handler was free. */
  ignoredSinceMs?: number;
}

export interface Model {
  readonly placesMax: number;
  readonly patienceMs: number;
  /** The accepted messages by number, in the order of their posts. */
  readonly accepted: Map<number, Message>;
  /** The message that the handler has. */
  busyWith: number | undefined;
  freeSinceMs: number;
  /** How the mailbox was closed: `finish` or `give up`. */
  closed: string | undefined;
}

export const createModel = (placesMax: number, patienceMs: number): Model => ({
  placesMax,
  patienceMs,
  accepted: new Map(),
  busyWith: undefined,
  freeSinceMs: 0,
  closed: undefined,
});

/** The numbers of the messages that wait, in the order of their posts. */
export const waitingIn = ({ accepted }: Model): readonly number[] =>
  [...accepted]
    .filter(([, { begunAtMs, end }]) => begunAtMs === undefined && !end)
    .map(([number]) => number);

const onBegin = (model: Model, { message, atMs }: EventOf<'begin'>): void => {
  const begun = model.accepted.get(message);
  if (!begun) return;
  for (const other of model.accepted.values()) other.isFollowed = other.begunAtMs !== undefined;
  begun.begunAtMs = atMs;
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
  const couldBeginAtMs = Math.max(model.freeSinceMs, ended.postedAtMs);
  if (ended.begunAtMs === undefined && model.busyWith === undefined && couldBeginAtMs < atMs) {
    ended.ignoredSinceMs = couldBeginAtMs;
  }
};

/** Updates the model. A second answer changes nothing, nor does a message that was never accepted. */
export const apply = (model: Model, event: Event): void => {
  switch (event.on) {
    case 'post':
      if (event.answer !== 'accepted') break;
      model.accepted.set(event.message, { postedAtMs: event.atMs });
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
      break;
    case 'odd':
      break;
  }
};
