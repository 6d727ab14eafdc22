/**
 * The shell of a mailbox: it runs the handler and the timers, and gives callers their answers. A core, such as the one
 * in core.ts, decides what happens next.
 *
 * The shell has no timer of its own. It schedules deadlines with the function `deadline.after` from its options, so a
 * simulated clock can drive it.
 */
import type { Cancel } from '#contracts/host.ts';
import type { CreateMailboxCore } from '#contracts/mailbox-core.ts';
import {
  MAILBOX_LENGTH_MAX,
  type CreateMailbox,
  type Handling,
  type Mailbox,
  type MailboxOptions,
  type MessageEnding,
} from '#contracts/mailbox.ts';

/** A posted message and its state. The handler gets it as its `Handling`. */
class Envelope<Message> implements Handling {
  readonly message: Message;
  isBegun = false;
  ending: MessageEnding | undefined = undefined;
  /** The value that the handler threw for this message. */
  error: unknown = undefined;
  cancelDeadline: Cancel | undefined = undefined;
  /**
   * The source of `signal`. It is created only if the handler asks for its signal, because it raises the cost of a
   * message from 0.8 to 6.0 microseconds.
   */
  controller: AbortController | undefined = undefined;

  constructor(message: Message) {
    this.message = message;
  }

  get signal(): AbortSignal {
    this.controller ??= new AbortController();
    if (this.ending !== undefined) this.controller.abort(this.ending);
    return this.controller.signal;
  }
}

/** Returns a function that makes mailboxes. Each mailbox gets its decisions from a core that `createCore` makes. */
export const mailboxWith =
  (createCore: CreateMailboxCore): CreateMailbox =>
  <Message>(options: MailboxOptions<Message>): Mailbox<Message> => {
    const { lengthMax = MAILBOX_LENGTH_MAX, deadline, handle, ended } = options;
    // oxlint-disable-next-line no-restricted-globals -- The contract has this default.
    const now = deadline ? (deadline.now ?? (() => performance.now())) : () => 0;
    const core = createCore<Envelope<Message>>(lengthMax, deadline?.ms ?? Infinity);
    /** The messages that the core has begun, and that the handler has not received yet. */
    const ready: Envelope<Message>[] = [];
    let waiting = 0;
    /** Whether something has happened since the last poll. */
    let isPollDue = false;
    let working: Promise<void> | undefined;

    /** Asks the core for its effects, and performs them. */
    const poll = (nowMs: number): void => {
      isPollDue = false;
      for (const effect of core.next(nowMs)) {
        const envelope = 'begin' in effect ? effect.begin : effect.end;
        if (envelope.ending !== undefined) continue;
        if (!envelope.isBegun) waiting -= 1;
        envelope.isBegun = true;
        if ('begin' in effect) {
          ready.push(envelope);
          continue;
        }
        envelope.ending = effect.as;
        envelope.cancelDeadline?.();
        envelope.controller?.abort(effect.as);
        ended(envelope.message, effect.as, envelope.error);
      }
    };

    /** Returns the next message for the handler. It may poll again, because an answered caller may post at once. */
    const nextEnvelope = (): Envelope<Message> | undefined => {
      if (isPollDue) poll(now());
      return ready.shift() ?? (isPollDue ? nextEnvelope() : undefined);
    };

    const work = async (): Promise<void> => {
      // The handler must not run on the stack of `post`, so the code that posted finishes first.
      await Promise.resolve();
      for (let envelope = nextEnvelope(); envelope !== undefined; envelope = nextEnvelope()) {
        let as: 'handled' | 'failed' = 'handled';
        try {
          const handled = handle(envelope.message, envelope);
          // A synchronous handler is not awaited, because that would double the cost of a message.
          if (handled !== undefined) await handled;
        } catch (error) {
          as = 'failed';
          envelope.error = error;
        }
        core.done(now(), as);
        isPollDue = true;
      }
      working = undefined;
    };

    return {
      get length() {
        return waiting;
      },
      post(message) {
        const envelope = new Envelope(message);
        const postedAt = now();
        const status = core.post(postedAt, envelope);
        if (status !== 'accepted') return status;
        if (deadline) {
          const deadlineAt = postedAt + deadline.ms;
          envelope.cancelDeadline = deadline.after(deadline.ms, () =>
            poll(Math.max(now(), deadlineAt)),
          );
        }
        waiting += 1;
        // One poll serves all messages that are posted in this turn of the event loop.
        if (!isPollDue) {
          isPollDue = true;
          if (working === undefined) working = work();
          // oxlint-disable-next-line no-restricted-globals -- The shell runs promises. Its core does not.
          else queueMicrotask(() => isPollDue && poll(now()));
        }
        return status;
      },
      stop() {
        core.close('finish');
        return working ?? Promise.resolve();
      },
      abort() {
        core.close('give up');
        poll(now());
        return working ?? Promise.resolve();
      },
    };
  };
