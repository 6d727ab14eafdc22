/**
 * The story of the graft: dora signs entries that a correct node would never sign, and the learner's ledger must give
 * them the verdicts that the reference gives. She has a key and no node, so each entry is imported into all three.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { EntryLine, SignedRecord } from '#contracts/records.ts';
import { agree, balancesOf, pad, pay } from '#reference/commands/local-cluster.ts';
import type { Actor } from '#reference/commands/node-process.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { readIdentity } from '#reference/operations/home/key-and-genesis.ts';
import { finding, type Cast, type Story } from '../harness/graft/story.ts';

/** Amounts are in hundredths of an hour. */
const debit = ({ did }: Actor, hours: number): EntryLine => ({ account: did, debit: String(100 * hours) });
const credit = ({ did }: Actor, hours: number): EntryLine => ({ account: did, credit: String(100 * hours) });

const lastEntryOf = async (actor: Actor): Promise<SignedRecord> => {
  const records = (await actor.ask('ledger.export', {})).map((line) => JSON.parse(line) as SignedRecord);
  return records.findLast(({ kind, author }) => kind === 'icn/entry/1' && author === actor.did)!;
};

/** Returns a function that signs the next entry of `author`, in the ledger of `other`. */
const createChain = async (author: Actor, other: SignedRecord) => {
  const { signer } = await readIdentity(author.home);
  const { network, topic, timestamp } = other;
  const { sign } = createRecords({ content: createContent(), network });
  let last: SignedRecord | undefined;
  return (accounts: readonly EntryLine[], parents: readonly RecordId[] = []): SignedRecord => {
    const chain = { author: author.did, sequence: (last?.sequence ?? 0) + 1, previous: last?.id ?? null };
    last = sign({ kind: 'icn/entry/1', network, topic, ...chain, parents, timestamp, body: { accounts } }, signer);
    return last;
  };
};

/** Gives an entry to all nodes. It must move hours on yours exactly if it does so on the reference. */
const offer = async ({ yours, ann, actors, say }: Cast, deed: string, record: SignedRecord): Promise<void> => {
  say(chalk.bold(`${pad('dora')} ${deed}`));
  const sums = () => Promise.all([yours, ann].map(async (actor) => JSON.stringify(await balancesOf(actor))));
  const before = await sums();
  for (const actor of actors) await actor.ask('ledger.import', { lines: [JSON.stringify(record)] });
  const [own, reference] = (await sums()).map((after, index) => (after === before[index] ? 'moves no hours' : 'moves hours'));
  if (own !== reference) {
    throw new Fault('usage', `entry ${record.sequence} of dora ${own} in your ledger, and ${reference} in the reference`);
  }
  say(`${pad('yours')} ${own}, like the reference`);
};

export const story: Story = {
  absent: ['dora'],
  async tell(cast) {
    const { ann, ben } = cast;
    const dora = cast.absent[0]!;
    await finding(cast);
    await pay(cast, ben, dora, '5');
    await agree(cast, { yours: '+7.00', ann: '-5.00', ben: '-7.00', dora: '+5.00', sum: '0.00' });
    const ofBen = await lastEntryOf(ben);
    const next = await createChain(dora, ofBen);
    const payment = [debit(ann, 5), credit(dora, 5)];
    await offer(cast, 'pays ben 100 h, exactly her credit limit', next([debit(ben, 100), credit(dora, 100)]));
    await offer(cast, "pays ann 5 h, without ben's payment in her causal history", next(payment));
    await offer(cast, 'takes 5 h from ann', next([debit(dora, 5), credit(ann, 5)]));
    await offer(cast, 'gives ann 9 h, and loses only 1 h', next([debit(ann, 9), credit(dora, 1)], [ofBen.id]));
    await offer(cast, "pays ann 5 h again, with ben's payment in her causal history", next(payment));
    await agree(cast, { yours: '+7.00', ann: '0.00', ben: '+93.00', dora: '-100.00', sum: '0.00' });
  },
};
