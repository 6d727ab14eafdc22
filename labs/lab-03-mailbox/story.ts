/**
 * The scenario for the graft of lab 03 (mailbox), which runs the learner's code in a real node, `yours`. The node's
 * handler stalls, and more callers arrive than the mailbox has slots.
 *
 * The learner decides which load to shed. So the scenario demands only a bounded queue, an answer for each caller, and
 * one payment in the ledger for each caller that got a successful answer.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import { agree, balancesOf, pad, pay } from '#reference/commands/local-cluster.ts';
import { CHANGES_WAITING_MAX } from '#reference/daemon/serving/changes.ts';
import { counted } from '#reference/terminal/text.ts';
import { connecting, LayerFault, starting, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap, waitForTap } from '../harness/graft/tap.ts';
import { createTap, type Report } from './tap.ts';

const POST: Place = { file: 'mailbox.ts', symbol: 'post' };
const NEXT: Place = { file: 'mailbox.ts', symbol: 'next' };

const CALLERS = 50;

const postsIn = ({ posts }: Report): number => Object.values(posts).reduce((sum, count) => sum + count, 0);

/**
 * Waits for requests to the learner's node. Rejects as soon as the mailbox has lost one, whose caller would otherwise
 * wait for a minute.
 */
const answered = async <Value>({ yours }: Cast, requests: Promise<Value>): Promise<Value> => {
  let isSettled = false;
  void Promise.allSettled([requests]).then(() => (isSettled = true));
  await waitForTap<Report>(yours, 'an answer for each caller', ({ posts, open, running }) => {
    const odd = Object.keys(posts).find((status) => status !== 'accepted' && status !== 'full');
    if (odd) throw new LayerFault(`your open mailbox answers a post with ${odd}`, "'accepted' or 'full'", POST);
    // The node calls `next` at once after each event, so an idle handler will get nothing more.
    if (open > 0 && running === 0) {
      const saw = `the handler is idle, and ${counted(open, 'accepted message has', 'accepted messages have')} no answer`;
      throw new LayerFault(saw, 'next() begins and ends every message that post() has accepted', NEXT);
    }
    return isSettled;
  });
  return requests;
};

/** Returns the number of payments that were made. */
const overloading = async (cast: Cast): Promise<number> => {
  const { yours, say } = cast;
  const call = (): Promise<boolean> =>
    yours.ask('ledger.pay', { to: 'ann', amount: '1' }).then(
      () => true,
      () => false,
    );
  say(chalk.bold(`your node's handler stalls; ${CALLERS} callers each ask it to pay ann 1 h`));
  await askTap(yours, 'stall');
  const calls = Promise.all(Array.from({ length: CALLERS }, call));
  const { posts, open, waiting } = await waitForTap<Report>(
    yours,
    `${CALLERS} posts`,
    (report) => postsIn(report) >= CALLERS,
  );
  const { accepted = 0, full = 0 } = posts;
  const begun = open - waiting;
  if (begun > 1) throw new LayerFault(`your mailbox has begun ${begun} messages at once`, 'one at a time', NEXT);
  say(`${pad('yours')} accepts ${accepted}: ${begun} in the handler, ${waiting} in ${CHANGES_WAITING_MAX} slots`);
  say(`${pad('yours')} answers 'full' to ${full} callers, at once`);
  if (waiting > CHANGES_WAITING_MAX || (waiting === CHANGES_WAITING_MAX && full === 0)) {
    const saw = `your mailbox has ${CHANGES_WAITING_MAX} slots, and accepts ${accepted} messages while the handler stalls`;
    throw new LayerFault(saw, "'full' for each caller who finds no free slot", POST);
  }

  say(chalk.bold('the handler goes on'));
  await askTap(yours, 'resume');
  const served = (await answered(cast, calls)).filter((isServed) => isServed).length;
  const paid = Number((await balancesOf(yours))['ann'] ?? 0);
  say(`${pad('yours')} answers all ${accepted}: ${served} handled, ${accepted - served} shed; ann has got ${paid} h`);
  if (paid !== served || served === 0) {
    const saw = `${served} callers were told that they have paid, and the ledger has ${paid} payments`;
    throw new LayerFault(saw, "a message is begun once, and ends as 'handled' when the handler is done", NEXT);
  }
  return paid;
};

const recovering = async (cast: Cast): Promise<void> => {
  const { yours, ann, say } = cast;
  say(chalk.bold('the overload is over; a caller tries again'));
  const before = await askTap<Report>(yours);
  await answered(cast, pay(cast, yours, ann, '1')).catch(async (error: unknown) => {
    if ((await askTap<Report>(yours)).posts['full'] === before.posts['full']) throw error;
    throw new LayerFault("your mailbox is empty, and still answers 'full'", 'an idle mailbox always accepts', POST);
  });
};

export const story: Story = {
  quiet: true,
  createTap,
  async tell(cast) {
    await starting(cast);
    await answered(cast, connecting(cast));
    const hours = (await overloading(cast)) + 1;
    await recovering(cast);
    await agree(cast, { yours: `-${hours}.00`, ann: `+${hours}.00`, sum: '0.00' });
  },
};
