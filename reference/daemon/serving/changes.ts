/**
 * The control server's queue for requests that change something. They run one at a time, in the order of arrival.
 * Requests that only read do not wait for them, except the review of a payment (`orders.ts`). If the queue is full, a
 * request gets `busy` at once. If it takes too long, it gets `deadline_exceeded`, with a reason that says whether it
 * was begun.
 */
import type { CreateMailbox } from '#contracts/mailbox.ts';
import { refused } from '#contracts/outcome.ts';
import { after } from '#reference/host/timer.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';

/** The most changes that may wait for their turn. */
export const CHANGES_WAITING_MAX = 32;
/** The longest time from a request to its answer. One batch of an import takes seconds. */
export const CHANGE_MS_MAX = 60_000;

export interface Changes {
  /** Calls `run` when its turn comes. Rejects if `run` throws. */
  ask(run: () => MethodAnswer | Promise<MethodAnswer>): Promise<MethodAnswer>;
  /** Answers all waiting requests. A change that has begun may or may not take effect. */
  close(): void;
}

interface Change {
  readonly run: () => MethodAnswer | Promise<MethodAnswer>;
  readonly resolve: (answer: MethodAnswer) => void;
  readonly reject: (error: unknown) => void;
  isBegun: boolean;
  answer: MethodAnswer | undefined;
}

const doubt = (isBegun: boolean): string =>
  isBegun
    ? 'the request may be done or not: check before you repeat it'
    : 'the request was not begun';

export interface ChangesOptions {
  readonly createMailbox: CreateMailbox;
  /** The default is `CHANGE_MS_MAX`. */
  readonly changeMsMax?: number;
}

export const createChanges = (options: ChangesOptions): Changes => {
  const { createMailbox, changeMsMax = CHANGE_MS_MAX } = options;
  const mailbox = createMailbox<Change>({
    lengthMax: CHANGES_WAITING_MAX,
    deadline: { ms: changeMsMax, after },
    async handle(change) {
      change.isBegun = true;
      change.answer = await change.run();
    },
    ended({ isBegun, answer, resolve, reject }, ending, error) {
      switch (ending) {
        case 'handled':
          resolve(answer!);
          break;
        case 'failed':
          reject(error);
          break;
        case 'deadline_exceeded':
          resolve(refused(ending, `not done after ${changeMsMax} ms; ${doubt(isBegun)}`));
          break;
        case 'aborted':
          resolve(refused('node_not_running', `the node is stopping; ${doubt(isBegun)}`));
          break;
      }
    },
  });
  return {
    ask: (run) =>
      new Promise((resolve, reject) => {
        const posted = mailbox.post({ run, resolve, reject, isBegun: false, answer: undefined });
        if (posted === 'full') {
          resolve(refused('busy', 'earlier changes are not done yet: ask again in a moment'));
        } else if (posted === 'stopped') {
          resolve(refused('node_not_running', `the node is stopping; ${doubt(false)}`));
        }
      }),
    close: () => void mailbox.abort(),
  };
};
