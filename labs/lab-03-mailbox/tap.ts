/**
 * Counts what happens in the mailbox for the requests of the node's owner. This tap is part of lab 03's graft (a run of
 * the learner's code in a real node). It runs inside that node, and reports to `story.ts`. Between the commands `stall`
 * and `resume` the handler waits, so the mailbox fills up on a computer of any speed.
 */
import type { CreateMailbox } from '#contracts/mailbox.ts';
import { CHANGES_WAITING_MAX } from '#reference/daemon/serving/changes.ts';
import type { Tap } from '../harness/graft/tap.ts';

/** Counts of the mailbox's messages. */
export interface Report {
  /** How often `post` gave each answer, since the last `stall`. */
  readonly posts: { readonly [status: string]: number };
  /** The number of accepted messages without an answer. */
  readonly open: number;
  /** The number of accepted messages that wait in the queue. */
  readonly waiting: number;
  /** The number of messages in the handler. */
  readonly running: number;
}

export const createTap = (): Tap<Report> => {
  let posts: { [status: string]: number } = {};
  let open = 0;
  let running = 0;
  let waiting = (): number => 0;
  let stall: Promise<void> | undefined;
  let resume = (): void => {};

  const tapped =
    (create: CreateMailbox): CreateMailbox =>
    (options) => {
      // The node's other mailboxes, for streams of events, are larger.
      if (options.lengthMax !== CHANGES_WAITING_MAX) return create(options);
      const mailbox = create<Parameters<typeof options.handle>[0]>({
        ...options,
        async handle(message, handling) {
          running += 1;
          try {
            await stall;
            await options.handle(message, handling);
          } finally {
            running -= 1;
          }
        },
        ended(message, ending, error) {
          open -= 1;
          options.ended(message, ending, error);
        },
      });
      waiting = () => mailbox.length;
      return {
        ...mailbox,
        get length() {
          return mailbox.length;
        },
        post(message) {
          const status = mailbox.post(message);
          posts[status] = (posts[status] ?? 0) + 1;
          if (status === 'accepted') open += 1;
          return status;
        },
      };
    };

  return {
    layers: ({ mailbox }) => ({ mailbox: tapped(mailbox) }),
    answer(command) {
      if (command === 'resume') resume();
      if (command === 'stall') {
        posts = {};
        stall = new Promise((resolve) => (resume = resolve));
      }
      return { posts, open, waiting: waiting(), running };
    },
  };
};
