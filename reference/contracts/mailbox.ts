/**
 * Layer 3, mailbox: a bounded queue whose messages are handled one at a time. A full mailbox is a normal result of
 * `post`, not an error.
 *
 * The caller of `post` learns at once whether the message was accepted. Every accepted message gets exactly one ending,
 * whatever the handler does. So no caller waits for an answer that never comes.
 */
import type { Cancel } from './host.ts';

/** The result of `post`, in order of precedence. Only an accepted message is handled or gets an ending. */
export const POST_STATUSES = ['stopped', 'full', 'accepted'] as const;
/** One of `POST_STATUSES`. */
export type PostStatus = (typeof POST_STATUSES)[number];

/**
 * How an accepted message ended, in order of precedence.
 *
 * - `aborted`, `deadline_exceeded`: the caller no longer waits for the message. The handler has not started it, or may
 *   have done a part of the work.
 * - `failed`: the handler threw.
 * - `handled`: the handler returned.
 */
export const MESSAGE_ENDINGS = ['aborted', 'deadline_exceeded', 'failed', 'handled'] as const;
/** One of `MESSAGE_ENDINGS`. */
export type MessageEnding = (typeof MESSAGE_ENDINGS)[number];

/** The default for the maximum number of waiting messages. */
export const MAILBOX_LENGTH_MAX = 32;

/** Layer 3: a queue in front of one handler. */
export interface Mailbox<Message> {
  /** Queues a message, or returns at once why it is refused. The handler never runs on the caller's stack. */
  post(message: Message): PostStatus;
  /** Accepts no more messages, handles the queued ones, and then resolves. Safe to call twice. */
  stop(): Promise<void>;
  /**
   * Accepts no more messages, and aborts the queued messages and the current one. Resolves when the running handler has
   * returned or thrown. Safe to call twice, and after `stop`.
   */
  abort(): Promise<void>;
  /** The number of waiting messages, without the message that the handler is working on. */
  readonly length: number;
}

/** The context that a handler gets with a message. */
export interface Handling {
  /**
   * A signal that is aborted when the caller no longer waits for the message. Its `reason` is the `MessageEnding`. The
   * signal is created on first access.
   */
  readonly signal: AbortSignal;
}

/** The handler of a mailbox, and its limits. */
export interface MailboxOptions<Message> {
  /** Maximum number of waiting messages. Default: `MAILBOX_LENGTH_MAX`. */
  readonly lengthMax?: number;
  /** How long a message may take from its post to its ending. By default, there is no limit. */
  readonly deadline?: {
    readonly ms: number;
    readonly after: (delayMs: number, run: () => void) => Cancel;
    /** The clock that `after` uses, in milliseconds. Default: the clock of the process. */
    readonly now?: () => number;
  };
  /**
   * Handles one message at a time, in the order of the posts. The next call starts only after this call has finished.
   *
   * A deadline aborts the signal, but cannot stop a handler that ignores the signal. Messages that wait behind such a
   * handler end at their own deadlines, without being started.
   */
  readonly handle: (message: Message, handling: Handling) => void | Promise<void>;
  /** Called exactly once for each accepted message. If the handler failed, `error` is the value that it threw. */
  readonly ended: (message: Message, ending: MessageEnding, error?: unknown) => void;
}

/** Makes layer 3: a mailbox that is open and empty. */
export type CreateMailbox = <Message>(options: MailboxOptions<Message>) => Mailbox<Message>;
