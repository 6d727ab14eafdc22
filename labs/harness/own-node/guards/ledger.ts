/**
 * Guards the ledger in a learner's own node. The learner's ledger and the reference ledger get the same entries. People
 * see the balances of the learner's ledger. The reference ledger answers all other questions, so it decides what is
 * signed, stored and voted for.
 *
 * Each verdict is compared at once. The learner's `balances` may add up all entries, so a call after each entry would
 * make a start or a long pull quadratic. In a large ledger, balances are compared when somebody looks at them, and when
 * the ledger has doubled. All calls of a start then cost about twice as much as the last one.
 */
import type { Genesis } from '#contracts/genesis.ts';
import { currencyIn, type Did, type Topic } from '#contracts/identifiers.ts';
import type { CreateLedger, Verdict } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { AdapterOptions } from '#labs/lab-05-mini-ledger/adapter.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { copyRecord } from '#reference/library/copy.ts';
import { formatAmount } from '#reference/operations/shared/amounts.ts';
import { nameOf } from '#reference/operations/shared/people.ts';
import type { Culprit, Reporter } from './reporter.ts';

const BALANCES: Culprit = ['ledger', 'balances'];

/** Up to this number of changes in a topic, its balances are compared after each change. */
const SMALL_CHANGES_MAX = 100;
const GROWTH_FACTOR = 2;

/**
 * The learner's balances of a topic. `changes` counts the topic's changes, and `comparedAt` is that count at the last
 * comparison.
 */
interface Shown {
  balances: ReadonlyMap<Did, bigint>;
  changes: number;
  comparedAt: number;
}

/** The genesis does not have the decimals of a currency that was added later. */
const amountText = ({ currencies }: Genesis, topic: Topic, amount: bigint): string => {
  const name = currencyIn(topic);
  const decimals = currencies.find((each) => each.name === name)?.decimals;
  const unit = decimals === undefined ? `minor units of ${name}` : name;
  return `${formatAmount(amount, decimals ?? 0, true)} ${unit}`;
};

/**
 * Guards the ledger. `yours` names the learner's layers: verdicts and sums come from lab 05, and the fork choice rule
 * from lab 09.
 */
export const guardLedger =
  (create: CreateLedger, reporter: Reporter, yours: readonly string[]): CreateLedger =>
  (options) => {
    const { genesis } = options;
    const ownOptions: AdapterOptions = { ...options, asksForBalances: true };
    const own = create(ownOptions);
    // Without `packing`, each start gives every entry to both ledgers again.
    const { packing: _, ...reference } = referenceLayers.ledger(options);
    const topics = new Map<Topic, Shown>();
    const hasFork = (topic: Topic): boolean => reference.conflicts(topic).length > 0;

    const compareVerdicts = (record: SignedRecord, gave?: Verdict, right?: Verdict): void => {
      if (gave?.status === right?.status) return;
      const entry = `entry ${record.sequence} of ${nameOf(record.author, genesis)}`;
      reporter.warn(
        ['ledger', 'verdictOf'],
        `judges ${entry} as ${gave?.status}, and the reference as ${right?.status}; the verdict of the reference counts`,
      );
    };

    const compareBalances = (topic: Topic, shown: Shown): void => {
      if (hasFork(topic)) noteTakeover(topic);
      shown.balances = new Map(own.balances(topic));
      shown.comparedAt = shown.changes;
      for (const [account, balance] of shown.balances) {
        if (typeof account !== 'string' || typeof balance !== 'bigint')
          reporter.fail(BALANCES, 'does not return a Map from accounts to bigints');
      }
      for (const account of accountsOf(topic, shown)) {
        const amounts = [shown.balances.get(account) ?? 0n, reference.balance(topic, account)];
        if (amounts[0] === amounts[1]) continue;
        const [saw, expected] = amounts.map((amount) => amountText(genesis, topic, amount));
        reporter.warn(
          hasFork(topic) ? ['quarantine', 'standing'] : BALANCES,
          `gave ${nameOf(account, genesis)} a balance of ${saw}, and the reference ${expected}; this node shows your balances`,
        );
      }
    };

    const accountsOf = (topic: Topic, { balances }: Shown): readonly Did[] =>
      [...new Set([...reference.balances(topic).keys(), ...balances.keys()])].sort();

    const shownIn = (topic: Topic): Shown =>
      topics.getOrInsertComputed(topic, () => ({ balances: new Map(), changes: 0, comparedAt: 0 }));

    const onChange = (topic: Topic): void => {
      const shown = shownIn(topic);
      shown.changes += 1;
      if (shown.changes <= SMALL_CHANGES_MAX || shown.changes >= shown.comparedAt * GROWTH_FACTOR)
        compareBalances(topic, shown);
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
        const shown = shownIn(topic);
        if (shown.comparedAt < shown.changes) compareBalances(topic, shown);
        return new Map(accountsOf(topic, shown).map((did) => [did, shown.balances.get(did) ?? 0n]));
      },
      judge(record) {
        const right = reference.judge(record);
        compareVerdicts(record, own.judge(copyRecord(record)), right);
        return right;
      },
      add(record) {
        const [gave, right] = [own.add(copyRecord(record)), reference.add(record)];
        compareVerdicts(record, gave.verdicts[0]?.verdict, right.verdicts[0]?.verdict);
        onChange(record.topic);
        return right;
      },
      learn(certificate) {
        own.learn(certificate);
        const right = reference.learn(certificate);
        for (const topic of topics.keys()) onChange(topic);
        return right;
      },
      certify(certificate) {
        own.certify(certificate);
        const right = reference.certify(certificate);
        const moved = right.balances.map(({ topic }) => topic);
        for (const topic of moved) noteTakeover(topic);
        for (const topic of new Set([...topics.keys(), ...moved])) onChange(topic);
        return right;
      },
      forget(id) {
        own.forget(id);
        reference.forget(id);
      },
    };
  };
