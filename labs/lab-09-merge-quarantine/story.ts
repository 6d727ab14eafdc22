/**
 * The scenario of `npm run lab 09 graft`, which runs the learner's fork choice rule and inbox in real nodes. Two
 * conflicting entries are signed with ann's key, and each side of a partition gets one of them.
 *
 * All three nodes run the learner's layers, because nodes with different rules would show different balances.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import type { EntryBody, SignedRecord } from '#contracts/records.ts';
import { within, type Actor } from '#reference/commands/node-process.ts';
import { agree, balancesOf, introduce, pad, type Sums } from '#reference/commands/local-cluster.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { readIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { counted } from '../harness/context/layout.ts';
import { finding, LayerFault, type Cast, type Story } from '../harness/graft/story.ts';

const STANDING: Place = { file: 'forks.ts', symbol: 'standing' };

const AGREE_MS = 6_000;
/** The hours that each of the two entries pays. */
const HOURS = 2;

interface Rival {
  readonly payee: Actor;
  readonly record: SignedRecord;
}

/** Signs a conflicting entry for each payee. All of them follow ann's last entry. */
const signTwice = async ({ ann }: Cast, payees: readonly Actor[]): Promise<readonly Rival[]> => {
  const { signer } = await readIdentity(ann.home);
  const lines = await ann.ask('ledger.export', {});
  const records = lines.map((line) => JSON.parse(line) as SignedRecord);
  const last = records.findLast(({ kind, author }) => kind === 'icn/entry/1' && author === ann.did)!;
  const { id, signature: _, ...draft } = last;
  const [line] = (draft.body as EntryBody).accounts;
  // Her first entry has paid 10 hours. Its amount is in minor units of the currency, so the new amount is derived from
  // it.
  const amount = String((BigInt((line!.debit ?? line!.credit)!) * BigInt(HOURS)) / 10n);
  const { sign } = createRecords({ content: createContent(), network: draft.network });
  return payees.map((payee) => {
    const accounts = [
      { account: payee.did, debit: amount },
      { account: ann.did, credit: amount },
    ];
    const next = { ...draft, sequence: draft.sequence + 1, previous: id, body: { accounts } };
    return { payee, record: sign(next, signer) };
  });
};

/** The balances that all nodes show, as soon as each has both entries. Rejects with a `LayerFault` if they differ. */
const balancesWithFork = async ({ actors }: Cast): Promise<Sums> => {
  const names = actors.map(({ name }) => name);
  let seen: readonly Sums[] = [];
  try {
    return await within('all three nodes to have both entries', AGREE_MS, async () => {
      const forks = await Promise.all(actors.map((actor) => actor.ask('ledger.conflicts', {})));
      if (forks.some(({ length }) => length === 0)) return undefined;
      seen = await Promise.all(actors.map(balancesOf));
      if (seen.some((each) => JSON.stringify(each) !== JSON.stringify(seen[0]))) return undefined;
      // The accounts are returned in the order of the earlier output.
      return Object.fromEntries([...names, 'sum'].map((name) => [name, seen[0]![name]!]));
    });
  } catch (error) {
    const account = names.find((name) => seen.some((each) => each[name] !== seen[0]![name]));
    if (account === undefined) throw error;
    const shown = seen.map((sums, index) => `${sums[account]} on ${nodeName(names[index]!)}`);
    const whose = account === 'yours' ? 'your' : `${account}'s`;
    const saw = `all three nodes have both entries, and ${whose} balance is ${shown.join(', ')}`;
    throw new LayerFault(saw, 'the same balances, in whichever order the entries have arrived', STANDING);
  }
};

/**
 * The conflicting entries that count, judging by the balances. Throws if the balances show that an entry from before
 * the fork has stopped counting.
 */
const countingIn = (rivals: readonly Rival[], before: Sums, sums: Sums): readonly Rival[] => {
  const gainOf = (name: string): number => Number(sums[name]) - Number(before[name]);
  const counting = rivals.filter(({ payee }) => gainOf(payee.name) === HOURS);
  const isKept = rivals.every(({ payee }) => [0, HOURS].includes(gainOf(payee.name)));
  if (isKept) return counting;
  throw new Fault('usage', 'by your rule for forks, an entry from before the fork does not count any more');
};

/** Describes the items in a node's inbox, the newest first. */
const inboxOf = async (actor: Actor, rivals: readonly Rival[]): Promise<string> => {
  const { items } = await actor.ask('ledger.quarantine.list');
  const words = items.map(({ id }) => {
    const rival = rivals.find(({ record }) => record.id === id);
    return rival ? `the payment to ${nodeName(rival.payee.name)}` : `entry ${id}`;
  });
  return [counted(items.length, 'item'), words.join(', ')].filter((each) => each).join(': ');
};

/** The text for the outcome, indexed by the number of conflicting entries that count. */
const COUNTING: readonly ((payee: string) => string)[] = [
  () => 'neither payment counts',
  (payee) => `only the payment to ${nodeName(payee)} counts`,
  () => 'both payments count',
];

export const story: Story = {
  everywhere: true,
  async tell(cast) {
    const { yours, ann, ben, actors, say } = cast;
    await finding(cast);
    await yours.ask('network.fault', { cut: ['ann', 'ben'] });
    say(chalk.bold('your node is cut off; ann signs two different entries as #2 (a fork)'));
    const before = await balancesOf(ben);
    const payees = [yours, ben];
    const rivals = await signTwice(cast, payees);
    for (const { payee, record } of rivals) {
      await payee.ask('ledger.import', { lines: [JSON.stringify(record)] });
      const { [payee.name]: balance } = await balancesOf(payee);
      say(`${pad(payee.name)} gets ${HOURS} hours from one of them: its balance is now ${balance}`);
    }
    await yours.ask('network.fault', { heal: true });
    say('the partition ends: the nodes can reach each other again');
    const sums = await balancesWithFork(cast);
    await agree(cast, sums, AGREE_MS);
    const counting = countingIn(rivals, before, sums);
    say(`by your rule for forks, ${COUNTING[counting.length]!(counting[0]?.payee.name ?? '')}`);
    const inbox = await inboxOf(yours, rivals);
    say(`your quarantine inbox has ${inbox}`);
    await yours.kill();
    await yours.start();
    await introduce(actors);
    const after = await inboxOf(yours, rivals);
    say(`${pad('yours')} is killed and restarts: its inbox has ${after}`);
    if (after !== inbox) throw new Fault('usage', 'your inbox has other items after a restart');
    await agree(cast, sums, AGREE_MS);
    for (const actor of [yours, ann, ben]) await actor.ask('ledger.verify');
    say('each node has verified its stored entries again: no errors');
  },
};
