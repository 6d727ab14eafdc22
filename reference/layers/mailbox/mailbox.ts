/**
 * A mailbox: a queue with an end, and one worker that empties it.
 *
 * Where the node uses one: what an operator asks to be changed, and the events of each watcher
 * (operations/), because there somebody fast waits for something slow. Where it does not: in the path of
 * gossip messages. A core answers a message before the call returns, so nothing can pile up between two of
 * them; what has to wait there is bytes on a link and commits on a disk, and each of these has a bound
 * already. A queue in between would add a turn of the event loop to every hop, and one more place where an
 * order can differ from run to run.
 */
import type { CreateMailbox } from '#contracts/mailbox.ts';
import { create as createCore } from './core.ts';
import { mailboxWith } from './shell.ts';

/** The reference implementation of layer 3. */
export const create: CreateMailbox = mailboxWith(createCore);
