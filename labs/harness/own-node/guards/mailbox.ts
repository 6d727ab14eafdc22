/**
 * Guards the mailbox in a learner's own node. Its messages are commands such as `pay`. The guard checks that each runs
 * at most once, and that its reported outcome is true.
 */
import type { Cancel } from '#contracts/host.ts';
import { POST_STATUSES, type CreateMailbox, type MailboxOptions } from '#contracts/mailbox.ts';
import type { Culprit, Reporter } from './reporter.ts';

const NEXT: Culprit = ['mailbox', 'next'];
/** The extra time that the learner's queue gets after a message's deadline to end that message. */
const GRACE_MS = 1_000;

interface Order<Message> {
  readonly message: Message;
  state: 'waiting' | 'running' | 'handled' | 'failed' | 'withdrawn';
  cancelTimer?: Cancel | undefined;
}

export const guardMailbox =
  (create: CreateMailbox, reporter: Reporter): CreateMailbox =>
  <Message>(options: MailboxOptions<Message>) => {
    const mailbox = create<Order<Message>>({
      ...options,
      async handle(order, handling) {
        if (order.state === 'withdrawn') return;
        if (order.state !== 'waiting') reporter.fail(NEXT, 'begins a message a second time');
        order.state = 'running';
        try {
          await options.handle(order.message, handling);
          order.state = 'handled';
        } catch (error) {
          order.state = 'failed';
          throw error;
        }
      },
      ended(order, ending, error) {
        order.cancelTimer?.();
        const isGivenUp = ending === 'aborted' || ending === 'deadline_exceeded';
        if (!isGivenUp && ending !== order.state) {
          reporter.fail(NEXT, `ends a message as ${ending}, although it is ${order.state}`);
        }
        // The caller is about to learn that the message has not begun, and may send it again. So it must not run later.
        if (order.state === 'waiting') order.state = 'withdrawn';
        options.ended(order.message, ending, error);
      },
    });
    return {
      post(message: Message) {
        const order: Order<Message> = { message, state: 'waiting' };
        const status = mailbox.post(order);
        if (!POST_STATUSES.includes(status))
          reporter.fail(['mailbox', 'post'], `answers a message with ${status}`);
        if (status !== 'accepted') return status;
        order.cancelTimer = options.deadline?.after(options.deadline.ms + GRACE_MS, () =>
          reporter.fail(NEXT, 'has not ended a message at its deadline'),
        );
        return status;
      },
      stop: mailbox.stop,
      abort: mailbox.abort,
      get length() {
        return mailbox.length;
      },
    };
  };
