/**
 * The adapter of lab 03 (mailbox): builds the node's mailbox from the learner's queue and the reference's shell, which
 * runs the handler and the timers. The queue gets only a number for each message.
 */
import type { Adapter } from '#checkpoint';
import type { CreateMailboxCore, Effect, MailboxCore } from '#contracts/mailbox-core.ts';
import type { CreateQueue } from '#given/lab-03-mailbox';
import { mailboxWith } from '#reference/layers/mailbox/shell.ts';

const numbering =
  (create: CreateQueue): CreateMailboxCore =>
  <Message>(placesMax: number, patienceMs: number): MailboxCore<Message> => {
    const queue = create(placesMax, patienceMs);
    /** The messages whose callers wait for an answer, by number. */
    const open = new Map<number, Message>();
    let posted = 0;
    return {
      post(now, message) {
        posted += 1;
        const status = queue.post(now, posted);
        if (status === 'accepted') open.set(posted, message);
        return status;
      },
      done: (now, as) => queue.done(now, as),
      close: (how) => queue.close(how),
      next: (now) =>
        queue.next(now).flatMap((effect): readonly Effect<Message>[] => {
          const number = 'begin' in effect ? effect.begin : effect.end;
          const message = open.get(number);
          if (message === undefined) return [];
          if ('begin' in effect) return [{ begin: message }];
          open.delete(number);
          return [{ end: message, as: effect.as }];
        }),
    };
  };

export const adapter: Adapter = ({ mailbox }) => ({
  mailbox: mailboxWith(numbering(mailbox!['create'] as CreateQueue)),
});
