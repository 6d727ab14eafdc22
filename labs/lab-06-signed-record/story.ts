/**
 * The story of the graft: ben forges records of ann, and the learner's code must refuse each of them.
 *
 * All three nodes run the learner's layer, because a Hello convinces only nodes that build the same message.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import type { Draft, SignedRecord } from '#contracts/records.ts';
import { agree, pad } from '#reference/commands/local-cluster.ts';
import { readIdentity } from '#reference/operations/home/key-and-genesis.ts';
import { finding, type Cast, type Story } from '../harness/graft/story.ts';
import { idOf, sealed } from './people.ts';

/** The next entry of ann, in which she pays ben. Amounts are in hundredths of an hour. */
const nextOfAnn = async ({ ann, ben }: Cast, hours: number): Promise<Draft<'icn/entry/1'>> => {
  const records = (await ann.ask('ledger.export', {})).map((line) => JSON.parse(line) as SignedRecord<'icn/entry/1'>);
  const { id, signature: _, ...last } = records.findLast(({ kind, author }) => kind === 'icn/entry/1' && author === ann.did)!;
  const amount = String(100 * hours);
  const accounts = [
    { account: ben.did, debit: amount },
    { account: ann.did, credit: amount },
  ];
  return { ...last, sequence: last.sequence + 1, previous: id, body: { accounts } };
};

/** Gives a record to yours, which must store it exactly if it is genuine. */
const offer = async ({ yours, say }: Cast, deed: string, record: SignedRecord, isGenuine = false): Promise<void> => {
  say(chalk.bold(`${pad('ben')} ${deed}`));
  const { taken, reasons } = await yours.ask('ledger.import', { lines: [JSON.stringify(record)] });
  if (taken > 0 !== isGenuine) {
    throw new Fault('usage', `your open ${isGenuine ? 'refuses a genuine' : 'accepts a forged'} record of ann`);
  }
  say(`${pad('yours')} ${isGenuine ? 'accepts it' : `refuses it: ${reasons.join(', ')}`}`);
};

export const story: Story = {
  everywhere: true,
  async tell(cast) {
    const { ann, ben, say } = cast;
    await finding(cast);
    const genuine = sealed(await nextOfAnn(cast, 1), (await readIdentity(ann.home)).signer);
    const forged = await nextOfAnn(cast, 50);
    say(`${pad('ann')} signs that ben provided 1 h, and gives the record to ben`);
    await offer(cast, 'changes it to 50 h', { ...genuine, ...forged });
    await offer(cast, 'computes the id again', { ...genuine, ...forged, id: idOf(forged) });
    await offer(cast, 'signs the new id with his own key', sealed(forged, (await readIdentity(ben.home)).signer));
    await offer(cast, 'passes on the record as ann signed it', genuine, true);
    await agree(cast, { yours: '+7.00', ann: '-6.00', ben: '-1.00', sum: '0.00' });
    say('nobody attacked a Hello: that is the subject of 06.7');
  },
};
