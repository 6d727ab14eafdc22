/**
 * A mailbox: a bounded queue, and one handler that processes its messages one at a time. core.ts decides, and shell.ts
 * runs the handler and the timers.
 *
 * The node uses mailboxes where a fast producer meets a slow consumer: for the operator's changes, and for the events
 * of each watcher (daemon/). Gossip messages do not pass through one. They are handled synchronously, so only bytes
 * on a connection and commits to the disk can pile up, and both are bounded already. A queue would add a turn of the
 * event loop to every hop, and one more place where the order can differ from run to run.
 */
import type { CreateMailbox } from '#contracts/mailbox.ts';
import { create as createCore } from './core.ts';
import { mailboxWith } from './shell.ts';

/** The reference implementation of layer 3. */
export const create: CreateMailbox = mailboxWith(createCore);
