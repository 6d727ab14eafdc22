/**
 * The story of the graft: ann floods the node with the learner's gate, and ben's payments arrive all the same.
 *
 * A real node sends what its owner asks for. So ann's owner publishes notes as fast as her node takes them. Her
 * connection to ben is cut, so all that she sends goes to yours.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { RATES } from '#given/lab-04-trust-gate';
import { within } from '#reference/commands/node-process.ts';
import { agree, balancesOf, pad, pay } from '#reference/commands/local-cluster.ts';
import { finding, type Cast, type Story } from '../harness/graft/story.ts';

const TOPIC = 'garden:notes';
const FLOOD_MS = 4_000;
/** Notes that are under way at a time. */
const LANES = 16;
const PAYMENTS = 5;
const ARRIVAL_MS = 6_000;
/** On a busy machine the flood goes on after the payments, but not longer than this. */
const FLOOD_MS_MAX = 20_000;

/** Nobody trusts ann any more, so she is Isolated: the gate admits ten messages of hers in a second. */
const distrusting = async ({ yours, ben, say }: Cast): Promise<void> => {
  for (const actor of [yours, ben]) await actor.ask('trust.attest', { who: 'ann', score: 0 });
  await within('yours to see ann as Isolated', ARRIVAL_MS, async () => {
    const [ann] = await yours.ask('trust.list', { who: 'ann' });
    return ann?.class === 'Isolated' ? true : undefined;
  });
  say('yours and ben say that they do not trust ann: she is Isolated now');
};

/** Notes of ann until it is over. */
const flooding = async ({ ann }: Cast, isOver: () => boolean): Promise<void> => {
  const lane = async (): Promise<void> => {
    for (let note = 1; !isOver(); note++) {
      await ann.ask('gossip.publish', { topic: TOPIC, text: `note ${note}` });
    }
  };
  await Promise.all(Array.from({ length: LANES }, lane));
};

/** Payments of ben to yours, one after the other; gives the longest time until one arrived. */
const paying = async (cast: Cast): Promise<number> => {
  const { yours, ben } = cast;
  let slowestMs = 0;
  for (let paid = 1; paid <= PAYMENTS; paid++) {
    const before = (await balancesOf(yours))['yours'];
    const beganAt = performance.now();
    await pay(cast, ben, yours, '1');
    await within(`payment ${paid} of ben to arrive at yours`, ARRIVAL_MS, async () =>
      (await balancesOf(yours))['yours'] === before ? undefined : true,
    );
    slowestMs = Math.max(slowestMs, performance.now() - beganAt);
    await new Promise((resolve) => setTimeout(resolve, FLOOD_MS / PAYMENTS));
  }
  return slowestMs;
};

/** Messages that cost their sender something: the gate is asked about each. */
const KINDS = ['announces', 'requests', 'responses', 'pull_requests'];

const sentBy = async ({ ann }: Cast): Promise<number> => {
  const { counters } = await ann.ask('network.stats');
  return KINDS.reduce((sum, kind) => sum + (counters[`icn_gossip_${kind}_sent_total`] ?? 0), 0);
};

const refusedBy = async ({ yours }: Cast): Promise<number> =>
  (await yours.ask('network.status')).counters['rate_exceeded'] ?? 0;

/** How many messages of a stranger may be admitted in this time. */
const allowedIn = (ms: number): number =>
  Math.floor(RATES.Isolated.burst + (ms * RATES.Isolated.perSecond) / 1_000);

/**
 * Waits until ann has sent so much that a gate without a limit must show, also after the wait for her last
 * messages. Rejects if she does not, because then the run says nothing about the gate.
 */
const waitForFlood = async (cast: Cast, sentBefore: number, beganAt: number): Promise<void> => {
  for (;;) {
    const sent = (await sentBy(cast)) - sentBefore;
    const passedMs = performance.now() - beganAt;
    if (sent > allowedIn(passedMs + 2 * ARRIVAL_MS)) return;
    if (passedMs > FLOOD_MS_MAX) {
      throw new Fault(
        'usage',
        `there was no flood, so your gate was not tested: ann sent only ${sent} messages in ${FLOOD_MS_MAX / 1_000} s`,
      );
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
};

export const story: Story = {
  async tell(cast) {
    const { yours, ann, say } = cast;
    await finding(cast);
    await distrusting(cast);
    await ann.ask('network.fault', { cut: ['ben'] });
    for (const actor of [yours, ann]) await actor.ask('gossip.open', { topic: TOPIC });
    say(chalk.bold(`${pad('ann')} sends notes to yours without a pause; ben pays`));
    const [sent, refused] = [await sentBy(cast), await refusedBy(cast)];
    const beganAt = performance.now();
    let isOver = false;
    const flood = flooding(cast, () => isOver);
    let slowestMs: number;
    try {
      slowestMs = await paying(cast);
      await waitForFlood(cast, sent, beganAt);
    } finally {
      isOver = true;
    }
    await flood;
    const all = (await sentBy(cast)) - sent;
    const look = async () => {
      const lost = (await refusedBy(cast)) - refused;
      const seconds = (performance.now() - beganAt) / 1_000;
      return { lost, seconds, allowed: allowedIn(1_000 * seconds) };
    };
    // Some messages are still under way to the gate.
    const isDone = ({ lost, allowed }: Awaited<ReturnType<typeof look>>) => all - lost <= allowed;
    let seen = await look();
    for (const untilMs = performance.now() + ARRIVAL_MS; !isDone(seen); seen = await look()) {
      if (performance.now() > untilMs) break;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    const { lost, seconds, allowed } = seen;
    say(`${pad('ann')} sent ${all} messages in ${seconds.toFixed(1)} s, and ${allowed} are allowed`);
    say(`${pad('yours')} admitted ${all - lost} of them, and dropped ${lost}`);
    if (!isDone(seen)) {
      throw new Fault('usage', 'your gate admits more messages of ann than her class allows');
    }
    say(`each of ben's ${PAYMENTS} payments arrived within ${Math.ceil(slowestMs)} ms`);
    await agree(cast, { yours: '+12.00', ann: '-5.00', ben: '-7.00', sum: '0.00' }, ARRIVAL_MS);
  },
};
