/**
 * The core of the mailbox: who waits, who is refused, and what begins next.
 *
 * A queue does not make a handler faster. If more messages come than it can handle, a long queue is worse than
 * a short one: the first in the queue has waited so long that it runs out of time under the handler, and so does
 * the next. So the core refuses in time.
 *
 * It learns from callers who waited in vain. Since such a message was posted, the handler has never been idle, so
 * the messages that it let go of meanwhile are all that it can do while a caller waits. From then on at most half
 * as many may wait, and always one. An idle mailbox forgets that: the next load may be another one. So nothing is
 * refused early as long as every caller is answered in time, and no clock is needed to measure the handler.
 */
import type { CreateMailboxCore, Effect, MailboxCore } from '#contracts/mailbox-core.ts';
import type { MessageEnding } from '#contracts/mailbox.ts';

interface Letter<Message> {
  readonly message: Message;
  /** When its caller stops waiting. */
  readonly until: number;
  /** How many messages the handler had let go of when this one was posted. */
  readonly doneBefore: number;
}

const NOTHING: readonly never[] = [];

/** The core of the reference's mailbox. */
export const create: CreateMailboxCore = <Message>(
  placesMax: number,
  patienceMs: number,
): MailboxCore<Message> => {
  /** In the order of the posts, so in the order of their deadlines. */
  let waiting: Letter<Message>[] = [];
  /** Under the handler; its caller may have been answered. */
  let current: Letter<Message> | undefined;
  let isAnswered = false;
  let done = 0;
  /** How many may wait. */
  let places = placesMax;
  let isClosed = false;
  let decided: Effect<Message>[] = [];

  const end = ({ message }: Letter<Message>, as: MessageEnding): void => {
    decided.push({ end: message, as });
  };

  /** Its caller waited in vain. */
  const expire = (letter: Letter<Message>): void => {
    end(letter, 'deadline_exceeded');
    places = Math.min(placesMax, Math.max(1, Math.floor((done - letter.doneBefore) / 2)));
  };

  return {
    post(now, message) {
      if (isClosed) return 'stopped';
      const isIdle = current === undefined && waiting.length === 0;
      if (isIdle) places = placesMax;
      else if (waiting.length >= places) return 'full';
      waiting.push({ message, until: now + patienceMs, doneBefore: done });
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
      for (const letter of waiting) end(letter, 'aborted');
      waiting = [];
    },
    next(now) {
      if (current && !isAnswered && current.until <= now) {
        expire(current);
        isAnswered = true;
      }
      while (waiting.length > 0 && waiting[0]!.until <= now) expire(waiting.shift()!);
      if (!current && waiting.length > 0) {
        current = waiting.shift()!;
        isAnswered = false;
        decided.push({ begin: current.message });
      }
      if (decided.length === 0) return NOTHING;
      const effects = decided;
      decided = [];
      return effects;
    },
  };
};
