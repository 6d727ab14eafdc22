/**
 * The shell of a mailbox: it runs the handler and the timers, and gives callers their answers. A core decides what
 * happens next.
 *
 * The shell has no timer of its own: a deadline runs on the `after` that it is given, so a simulated clock can
 * drive it.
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

/** A message that was posted. Its handler knows it as its `Handling`. */
class Letter<Message> implements Handling {
  readonly message: Message;
  isBegun = false;
  ending: MessageEnding | undefined = undefined;
  /** What its handler threw. */
  error: unknown = undefined;
  cancelDeadline: Cancel | undefined = undefined;
  /** Made when the handler asks for its signal: with one for each, a message took 6.0 us in place of 0.8. */
  control: AbortController | undefined = undefined;

  constructor(message: Message) {
    this.message = message;
  }

  get signal(): AbortSignal {
    this.control ??= new AbortController();
    if (this.ending !== undefined) this.control.abort(this.ending);
    return this.control.signal;
  }
}

/** Makes mailboxes that decide as this core does. */
export const mailboxWith =
  (createCore: CreateMailboxCore): CreateMailbox =>
  <Message>(options: MailboxOptions<Message>): Mailbox<Message> => {
    const { lengthMax = MAILBOX_LENGTH_MAX, deadline, handle, ended } = options;
    // oxlint-disable-next-line no-restricted-globals -- The contract has this default.
    const now = deadline ? (deadline.now ?? (() => performance.now())) : () => 0;
    const core = createCore<Letter<Message>>(lengthMax, deadline?.ms ?? Infinity);
    /** What the core let begin, and the handler has not. */
    const begun: Letter<Message>[] = [];
    let waiting = 0;
    /** Something has happened since the core was asked last. */
    let isLookDue = false;
    let working: Promise<void> | undefined;

    /** Does what the core decides. */
    const look = (nowMs: number): void => {
      isLookDue = false;
      for (const effect of core.next(nowMs)) {
        const letter = 'begin' in effect ? effect.begin : effect.end;
        if (letter.ending !== undefined) continue;
        if (!letter.isBegun) waiting -= 1;
        letter.isBegun = true;
        if ('begin' in effect) {
          begun.push(letter);
          continue;
        }
        letter.ending = effect.as;
        letter.cancelDeadline?.();
        letter.control?.abort(effect.as);
        ended(letter.message, effect.as, letter.error);
      }
    };

    /** The next message for the handler. A caller who gets an answer may post again at once. */
    const nextLetter = (): Letter<Message> | undefined => {
      if (isLookDue) look(now());
      return begun.shift() ?? (isLookDue ? nextLetter() : undefined);
    };

    const work = async (): Promise<void> => {
      // The turn of whoever posted ends first.
      await Promise.resolve();
      for (let letter = nextLetter(); letter !== undefined; letter = nextLetter()) {
        let as: 'handled' | 'failed' = 'handled';
        try {
          const handled = handle(letter.message, letter);
          // A handler that is done need not be waited for: a wait of nothing costs as much as all the rest.
          if (handled !== undefined) await handled;
        } catch (error) {
          as = 'failed';
          letter.error = error;
        }
        core.done(now(), as);
        isLookDue = true;
      }
      working = undefined;
    };

    return {
      get length() {
        return waiting;
      },
      post(message) {
        const letter = new Letter(message);
        const postedAt = now();
        const status = core.post(postedAt, letter);
        if (status !== 'accepted') return status;
        if (deadline) {
          const until = postedAt + deadline.ms;
          letter.cancelDeadline = deadline.after(deadline.ms, () => look(Math.max(now(), until)));
        }
        waiting += 1;
        // One look for all that is posted in this turn.
        if (!isLookDue) {
          isLookDue = true;
          if (working === undefined) working = work();
          // oxlint-disable-next-line no-restricted-globals -- The shell runs promises. Its core does not.
          else queueMicrotask(() => isLookDue && look(now()));
        }
        return status;
      },
      stop() {
        core.close('finish');
        return working ?? Promise.resolve();
      },
      abort() {
        core.close('give up');
        look(now());
        return working ?? Promise.resolve();
      },
    };
  };
