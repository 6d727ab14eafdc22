/** `feed`: what a call of `ledger.feed` costs in a small and in a large ledger. */
import { asJson } from '#contracts/records.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { entriesOf, foundCooperative, TOPIC } from '#test/support/cooperative.ts';
import { decideAlone } from '#test/support/currencies.ts';
import { openNode, withFolder } from '#test/support/rig.ts';
import { createTill } from '#test/support/till.ts';
import { fill } from './fill.ts';
import { median, timedAsync } from './measure.ts';
import type { Bench, Figure } from './report.ts';

const MEMBERS = 10;
const NEW = 100;
const RUNS = 9;

const measure = async (folder: string, count: number): Promise<Figure[]> => {
  const cooperative = foundCooperative(MEMBERS, { trust: false });
  const home = await fill(cooperative, folder, count);
  const more = { notes: await openAcknowledged(folder), verify: () => true };
  const { node } = await openNode({ cooperative, member: 0, folder: home.storePath, more });
  await node.check();
  const till = createTill({ account: cooperative.members[1]!.signer.did });
  const catchUp = () => timedAsync(() => till.catchUp(node));
  const settle = async () => {
    // Its own entries came from outside, so the node doubts that it has them all.
    await node.claim();
    const checkpoint = node.council.checkpoint([]);
    if (!checkpoint.ok) throw new Error(checkpoint.reason);
    await decideAlone(node, checkpoint.value);
  };

  const all = await catchUp();
  await settle();
  await catchUp();
  const later = [...entriesOf(cooperative, count + RUNS * NEW)].slice(count);
  const runs = [];
  while (later.length > 0) {
    await node.imported(TOPIC, later.splice(0, NEW).map(asJson));
    const arrived = await catchUp();
    await settle();
    runs.push({ arrived, settled: await catchUp(), idle: await catchUp() });
  }
  const [booked, held] = await till.compare(node);
  if (booked.balance !== held.balance)
    throw new Error('the till has another balance than the node');
  await node.stop();

  const values = {
    'nothing new': median(runs.map(({ idle }) => idle)),
    [`${NEW} new entries`]: median(runs.map(({ arrived }) => arrived)),
    'their checkpoint': median(runs.map(({ settled }) => settled)),
    'from the beginning, once': all,
  };
  return Object.entries(values).map(([name, value]) => ({
    name: `${count} entries: ${name}`,
    value,
    unit: 'ms',
  }));
};

export const feed: Bench = {
  summary: 'follow an account by the change feed, with 10 000 and with 100 000 entries',
  run: async () => ({
    name: 'feed',
    about: [
      `the time to read the feed of one of ${MEMBERS} members to its end, from a store on the disk; medians of ${RUNS} runs`,
    ],
    figures: await withFolder(async (folder) => [
      ...(await measure(`${folder}/small`, 10_000)),
      ...(await measure(`${folder}/large`, 100_000)),
    ]),
  }),
};
