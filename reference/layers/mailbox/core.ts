/**
 * The core of the mailbox: a bounded queue that decides which message is refused, and which begins next.
 *
 * A queue does not make a handler faster. Under overload a long queue is worse than a short one: each message has
 * waited so long that its deadline passes while it is handled. So the core sheds load early.
 *
 * The core adapts the length of the queue at each timeout. The handler was never idle while the expired message waited,
 * so the messages that it finished meanwhile are all that it can do within one deadline. From then on at most half as
 * many may wait, and at least one. An idle mailbox resets the limit, because the next load may differ. Nothing is
 * refused early as long as every caller is answered in time.
 */
import type { CreateMailboxCore, Effect, MailboxCore } from '#contracts/mailbox-core.ts';
import type { MessageEnding } from '#contracts/mailbox.ts';

interface Envelope<Message> {
  readonly message: Message;
  /** The time at which the caller stops waiting. */
  readonly deadline: number;
  /** How many messages the handler had finished when this one was posted. */
  readonly doneBefore: number;
}

const NO_EFFECTS: readonly never[] = [];

/** Makes an empty queue in which at most `placesMax` messages wait. A caller waits `timeoutMs` for its answer. */
export const create: CreateMailboxCore = <Message>(
  placesMax: number,
  timeoutMs: number,
): MailboxCore<Message> => {
  /** The waiting messages in the order of their arrival, which is also the order of their deadlines. */
  let waiting: Envelope<Message>[] = [];
  /** The message that the handler works on. Its caller may have been answered already, by a timeout or an abort. */
  let current: Envelope<Message> | undefined;
  let isAnswered = false;
  /** How many messages the handler has finished. */
  let done = 0;
  /** How many messages may wait at present. */
  let places = placesMax;
  let isClosed = false;
  let pendingEffects: Effect<Message>[] = [];

  const end = ({ message }: Envelope<Message>, as: MessageEnding): void => {
    pendingEffects.push({ end: message, as });
  };

  /** Ends a message whose deadline has passed, and adapts the limit. */
  const expire = (envelope: Envelope<Message>): void => {
    end(envelope, 'deadline_exceeded');
    places = Math.min(placesMax, Math.max(1, Math.floor((done - envelope.doneBefore) / 2)));
  };

  return {
    post(now, message) {
      if (isClosed) return 'stopped';
      const isIdle = current === undefined && waiting.length === 0;
      if (isIdle) places = placesMax;
      else if (waiting.length >= places) return 'full';
      waiting.push({ message, deadline: now + timeoutMs, doneBefore: done });
      return 'accepted';
    },
    done(_now, as) {
      if (current && !isAnswered) end(current, as);
      current = undefined;
      done += 1;
    },
    close(how) {
      isClosed = true;
      if (how === 'finish') return;
      if (current && !isAnswered) end(current, 'aborted');
      isAnswered = true;
      for (const envelope of waiting) end(envelope, 'aborted');
      waiting = [];
    },
    next(now) {
      if (current && !isAnswered && current.deadline <= now) {
        expire(current);
        isAnswered = true;
      }
      while (waiting.length > 0 && waiting[0]!.deadline <= now) expire(waiting.shift()!);
      if (!current && waiting.length > 0) {
        current = waiting.shift()!;
        isAnswered = false;
        pendingEffects.push({ begin: current.message });
      }
      if (pendingEffects.length === 0) return NO_EFFECTS;
      const effects = pendingEffects;
      pendingEffects = [];
      return effects;
    },
  };
};
