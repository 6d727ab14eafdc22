/**
 * The core of the mailbox (layer 3): a bounded queue that only makes decisions.
 *
 * The core gets the time as an argument, and returns its decisions as values. It never reads the content of a message.
 * The shell around the core runs the handler and the timers.
 */
import type { MessageEnding, PostStatus } from './mailbox.ts';

/** A decision of the core. The shell performs the decisions in order. */
export type Effect<Message> =
  /** Start the handler with this message. */
  | { readonly begin: Message }
  /** Give this answer to the caller who posted the message. */
  | { readonly end: Message; readonly as: MessageEnding };

/** The queue in front of one handler. `now` is a time in milliseconds, and it never decreases. */
export interface MailboxCore<Message> {
  /** A caller posts a message. No two messages are equal: in the lab, each message is a new number. */
  post(now: number, message: Message): PostStatus;
  /** Reports that the handler has finished its message: it returned (`handled`) or it threw (`failed`). */
  done(now: number, as: 'handled' | 'failed'): void;
  /** Accepts no more messages. With `finish`, waiting messages are still handled. With `give up`, none is started. */
  close(how: 'finish' | 'give up'): void;
  /**
   * Returns the decisions that are due now. The shell calls it after each of the other methods, and when the timeout of
   * a caller expires. After several posts in a row, the shell calls it only once.
   */
  next(now: number): readonly Effect<Message>[];
}

/**
 * Makes an empty queue.
 *
 * - At most `placesMax` messages wait. The message that the handler is working on does not count.
 * - A caller waits `patienceMs` for the answer to an accepted message. `Infinity` means no time limit.
 */
export type CreateMailboxCore = <Message>(
  placesMax: number,
  patienceMs: number,
) => MailboxCore<Message>;
