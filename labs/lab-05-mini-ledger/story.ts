/**
 * The scenario that `graft` plays for lab 05 (mini-ledger), with the learner's ledger in a real node.
 *
 * dora signs entries that a correct node would never sign, and one of hers arrives before its parent. She and cleo have
 * keys and no nodes. The nodes connect only at the end, so the scenario decides the order of arrival.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { agree, balancesOf, pad } from '#reference/commands/local-cluster.ts';
import type { Actor } from '#reference/commands/node-process.ts';
import { createChain, offer, payment } from '../harness/graft/entries.ts';
import { connecting, LayerFault, starting, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap } from '../harness/graft/tap.ts';
import { createTap, type Report } from './tap.ts';

const BALANCES: Place = { file: 'ledger.ts', symbol: 'balances' };

interface Scene {
  readonly record: SignedRecord;
  readonly deed: string;
  /** The decisions that `add` must return, as the scenario prints them. */
  readonly expected: string;
  readonly because: string;
  /** The function to look at if a verdict is wrong. */
  readonly symbol: string;
}

const scenesOf = async (cast: Cast): Promise<readonly Scene[]> => {
  const [cleo, dora] = cast.absent as [Actor, Actor];
  const [byCleo, byDora] = [await createChain(cast, cleo), await createChain(cast, dora)];
  const first = byCleo({ accounts: payment(cleo, dora, 5) });
  const second = byCleo({ accounts: payment(cleo, dora, 3) });
  return [
    {
      record: first,
      deed: 'pays dora 5 h',
      expected: 'cleo#1 accepted',
      because: 'cleo may owe 100 h',
      symbol: 'verdictOf',
    },
    {
      record: byDora({ accounts: payment(dora, cleo, 101) }),
      deed: 'pays cleo 101 h, and has no parents; dora may owe only 100 h',
      expected: 'dora#1 over_limit',
      because: 'dora would owe 101 h: cleo#1 is not in the causal history, so balance in past.ts must give 0',
      symbol: 'verdictOf',
    },
    {
      record: byDora({ accounts: payment(cleo, dora, 9) }),
      deed: 'takes 9 h from cleo, who has not signed it',
      expected: 'dora#2 unauthorised',
      because: 'an entry may lower only the balance of its author',
      symbol: 'objection',
    },
    {
      record: byDora({ accounts: [payment(dora, cleo, 9)[0], payment(dora, cleo, 1)[1]] }),
      deed: 'gives cleo 9 h, and costs dora only 1 h',
      expected: 'dora#3 unbalanced',
      because: 'its debits and credits differ',
      symbol: 'objection',
    },
    {
      record: byDora({ accounts: payment(dora, cleo, 108) }, [second.id]),
      deed: 'pays cleo 108 h, and arrives before its parent cleo#2',
      expected: 'nothing',
      because: 'an entry waits until all its parents have a verdict',
      symbol: 'add',
    },
    {
      record: second,
      deed: 'arrives: it pays dora 3 h more',
      expected: 'cleo#2 accepted, dora#4 accepted',
      because: 'dora#4 has waited for this parent, balance in past.ts must give 5 + 3 h, and 8 - 108 is within the limit',
      symbol: 'verdictOf',
    },
  ];
};

/** Throws unless the learner's node shows the same balances as ann's, which has the same entries. */
const compareBalances = async ({ yours, ann, absent }: Cast): Promise<void> => {
  const [own, right] = [await balancesOf(yours), await balancesOf(ann)];
  const name = absent.find((each) => own[each.name] !== right[each.name])?.name;
  if (name === undefined) return;
  const expected = `${right[name]}, the sum of the accepted entries`;
  throw new LayerFault(`in your ledger, ${name} has ${own[name]}`, expected, BALANCES);
};

export const story: Story = {
  absent: ['cleo', 'dora'],
  quiet: true,
  createTap,
  async tell(cast) {
    const { yours, actors, absent, say } = cast;
    await starting(cast);
    say("your ledger gets six entries; cleo#1 means cleo's first entry");
    const names = new Map<string, string>();
    for (const { record, deed, expected, because, symbol } of await scenesOf(cast)) {
      const name = `${absent.find(({ did }) => did === record.author)!.name}#${record.sequence}`;
      names.set(record.id, name);
      say(chalk.bold(`${pad(name)} ${deed}`));
      for (const actor of actors) await offer(actor, record);
      const decisions = (await askTap<Report>(yours))[record.id];
      if (!decisions) throw new Fault('usage', `${name} has not reached your ledger: another layer has refused it`);
      const saw =
        decisions
          .map(({ id, verdict }) => `${names.get(id) ?? id} ${verdict}`)
          .sort()
          .join(', ') || 'nothing';
      say(`${pad('yours')} ${decisions.length > 0 ? `decides: ${saw}` : 'decides nothing yet'}`);
      if (saw !== expected) {
        const place = { file: 'ledger.ts', symbol: decisions.length === expected.split(', ').length ? symbol : 'add' };
        throw new LayerFault(
          `when ${name} arrives, your ledger decides ${saw}`,
          `${expected}, because ${because}`,
          place,
        );
      }
      await compareBalances(cast);
    }
    await connecting(cast);
    await agree(cast, { cleo: '+100.00', dora: '-100.00', sum: '0.00' });
  },
};
