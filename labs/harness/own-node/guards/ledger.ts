/**
 * The guard of the ledger. The learner's ledger and the reference's get the same entries. People see the balances of the
 * learner's. The reference's answers all other questions, so it decides what is signed, stored and voted for.
 */
import type { Genesis } from '#contracts/genesis.ts';
import { currencyIn, type Did, type Topic } from '#contracts/identifiers.ts';
import type { CreateLedger, LedgerChange, Verdict } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { formatAmount } from '#reference/operations/amounts.ts';
import { nameOf } from '#reference/operations/people.ts';
import type { Culprit, Reporter } from './reporter.ts';

const BALANCES: Culprit = ['ledger', 'balances'];

/** The genesis does not have the decimals of a currency that was added later. */
const amountText = ({ currencies }: Genesis, topic: Topic, amount: bigint): string => {
  const name = currencyIn(topic);
  const decimals = currencies.find((each) => each.name === name)?.decimals;
  const unit = decimals === undefined ? `minor units of ${name}` : name;
  return `${formatAmount(amount, decimals ?? 0, true)} ${unit}`;
};

/** `yours` are the learner's layers: verdicts and sums are those of lab 05, and the rule for forks is that of lab 09. */
export const guardLedger =
  (create: CreateLedger, reporter: Reporter, yours: readonly string[]): CreateLedger =>
  (options) => {
    const { genesis } = options;
    const own = create(options);
    // Without `packing`, each start gives every entry to both ledgers again.
    const { packing: _, ...reference } = referenceLayers.ledger(options);
    const shown = new Map<Topic, Map<Did, bigint>>();
    const shownOf = (topic: Topic, account: Did): bigint => shown.get(topic)?.get(account) ?? 0n;
    const hasFork = (topic: Topic): boolean => reference.conflicts(topic).length > 0;

    const compareVerdicts = (record: SignedRecord, gave?: Verdict, right?: Verdict): void => {
      if (gave?.status === right?.status) return;
      const entry = `entry ${record.sequence} of ${nameOf(record.author, genesis)}`;
      reporter.warn(
        ['ledger', 'verdictOf'],
        `judges ${entry} as ${gave?.status}, and the reference as ${right?.status}; the verdict of the reference counts`,
      );
    };

    const compareBalances = (gave: LedgerChange, right: LedgerChange): LedgerChange => {
      for (const { topic, account, balance } of gave.balances) {
        if (typeof account !== 'string' || typeof balance !== 'bigint')
          reporter.fail(BALANCES, 'does not return a Map from accounts to bigints');
        shown.set(topic, (shown.get(topic) ?? new Map<Did, bigint>()).set(account, balance));
      }
      for (const { topic, account } of [...gave.balances, ...right.balances]) {
        const amounts = [shownOf(topic, account), reference.balance(topic, account)];
        if (amounts[0] === amounts[1]) continue;
        const [saw, expected] = amounts.map((amount) => amountText(genesis, topic, amount));
        reporter.warn(
          hasFork(topic) ? ['quarantine', 'standing'] : BALANCES,
          `gave ${nameOf(account, genesis)} a balance of ${saw}, and the reference ${expected}; this node shows your balances`,
        );
      }
      return right;
    };

    const noteTakeover = (topic: Topic): void => {
      if (!yours.includes('ledger')) return;
      reporter.note(
        `Lab 05 has no rule for forks, rulings and replaced keys, so the reference now adds up the balances of the currency "${currencyIn(topic)}". Your code is not the cause.`,
      );
    };

    return {
      ...reference,
      shownBalances(topic) {
        const accounts = [...reference.balances(topic).keys(), ...(shown.get(topic)?.keys() ?? [])];
        return new Map(accounts.sort().map((account) => [account, shownOf(topic, account)]));
      },
      judge(record) {
        const right = reference.judge(record);
        compareVerdicts(record, own.judge(structuredClone(record)), right);
        return right;
      },
      add(record) {
        const [gave, right] = [own.add(structuredClone(record)), reference.add(record)];
        compareVerdicts(record, own.verdict(record.id), reference.verdict(record.id));
        if (hasFork(record.topic)) noteTakeover(record.topic);
        return compareBalances(gave, right);
      },
      learn: (certificate) => compareBalances(own.learn(certificate), reference.learn(certificate)),
      certify(certificate) {
        const right = reference.certify(certificate);
        for (const { topic } of right.balances) noteTakeover(topic);
        return compareBalances(own.certify(certificate), right);
      },
      forget(id) {
        own.forget(id);
        reference.forget(id);
      },
    };
  };
