/**
 * The adapter of lab 05 (mini-ledger): builds the node's ledger by putting the learner's rules inside the reference's
 * ledger.
 *
 * The reference keeps chains, certificates and disputes, and refuses a record that does not continue a chain. The
 * learner's code gives all other verdicts and the balances. This holds for a topic as long as nobody has signed two
 * entries with one sequence number (a fork), and the council (the members who decide disputes) has not changed a
 * balance. Lab 05 has no rules for these cases, so the reference takes over.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Ledger, LedgerChange, LedgerOptions, Verdict } from '#contracts/ledger.ts';
import { amountOf, linksOf, type SignedRecord } from '#contracts/records.ts';
import type { CreateLedger, Entry, Past, Ledger as Rules } from '#given/lab-05-mini-ledger';
import type { ValidationContext } from '#reference/layers/ledger/validation-context.ts';
import { referenceValidator } from '#reference/layers/ledger/validation.ts';
import { ledgerWith } from '#reference/layers/ledger/ledger.ts';
import type { Adapter } from '../checkpoint.ts';

/** Verdicts that the learner's code gives. */
const RULED = ['unbalanced', 'unauthorised', 'over_limit', 'accepted'];

/** Converts a record into the entry that the learner's code gets. */
export const entryOf = (record: SignedRecord): Entry => ({
  id: record.id,
  author: record.author,
  links: linksOf(record),
  lines:
    'accounts' in record.body
      ? record.body.accounts.map((line) => ({
          account: line.account,
          ...(line.debit === undefined ? { credit: amountOf(line) } : { debit: amountOf(line) }),
        }))
      : [],
});

type Balances = ReadonlyMap<Did, bigint>;

export interface AdapterOptions extends LedgerOptions {
  /**
   * Whether the caller ignores the balances in a change, and calls `balances` when it needs the learner's. Otherwise
   * each change costs a call of the learner's `balances`, which may add up all entries.
   */
  readonly asksForBalances?: boolean;
}

/** Makes the node's ledger from the learner's `create` and `createPast`. */
const ledgerBy =
  (create: CreateLedger, createPast: () => Past) =>
  (options: AdapterOptions): Ledger => {
    const rules = new Map<Topic, Rules>();
    const ruledByCouncil = new Set<Topic>();
    /** The ids of the records that no other record has as its `previous`. Continuing one of them makes no fork. */
    const ends = new Set<string>();
    let mayBeForked = false;
    /** The balances of each topic after the last change. */
    const shown = new Map<Topic, Balances>();
    /** The credit limit for the entry that is being judged. */
    let limit = 0n;

    const rulesOf = (topic: Topic): Rules => rules.getOrInsertComputed(topic, () => create(() => limit, createPast()));

    /** Whether no author has signed two entries with one sequence number, counting this record too. */
    const hasNoFork = ({ topic, author, previous }: SignedRecord): boolean => {
      // This shortcut avoids the search for forks, which visits every author.
      if (!mayBeForked && previous !== null && ends.has(previous)) return true;
      const [last = null] = whole.tips(topic, new Set([author])).get(author) ?? [];
      mayBeForked ||= last !== previous;
      return last === previous && !(mayBeForked && whole.conflicts(topic).length > 0);
    };

    /** Takes the verdict from the learner's code, unless the record is a case for which lab 05 has no rules. */
    const judgeBy =
      (ask: (own: Rules, entry: Entry) => string | undefined) =>
      (context: ValidationContext): Verdict => {
        const { record, missing } = context;
        const given = referenceValidator.judge(context);
        if (missing !== undefined) return given;
        const isRuled =
          hasNoFork(record) && RULED.includes(given.status) && record.kind === 'icn/entry/1';
        const { balance, limit: most } = context.credit();
        // After a grant of credit has ended, an author may owe more than its limit. The debt then serves as the limit,
        // so that the author can still sign an entry that does not lower its balance.
        limit = most > -balance ? most : -balance;
        const entry = entryOf(record);
        // A record that the reference judges can be a parent of others, so the learner's code gets it without lines.
        const status = ask(rulesOf(record.topic), isRuled ? entry : { ...entry, lines: [] });
        if (!isRuled || status === given.status) return given;
        if (status !== undefined && RULED.includes(status)) {
          const reason = `lab 05 says ${status}, and the reference says ${given.status}`;
          return { status, reason } as Verdict;
        }
        throw new Error(`lab 05 gives ${String(status)} as the verdict of an entry`);
      };

    const add = judgeBy((own, entry) => own.add(entry).find(({ id }) => id === entry.id)?.verdict);
    const whole = ledgerWith({
      judge: judgeBy((own, entry) => own.verdictOf(entry)),
      add(context) {
        const verdict = add(context);
        const { id, previous } = context.record;
        if (previous !== null) ends.delete(previous);
        ends.add(id);
        return verdict;
      },
    })(options);

    /** The balances that the learner's code computes. Undefined for a topic in which the reference has taken over. */
    const ownBalances = (topic: Topic): Balances | undefined => {
      if (whole.conflicts(topic).length > 0 || ruledByCouncil.has(topic)) return undefined;
      // An account whose balance is 0 may be missing in the learner's map.
      const named = [...whole.balances(topic).keys()].map((account) => [account, 0n] as const);
      const own = [...(rules.get(topic)?.balances() ?? [])] as [Did, bigint][];
      const rows = [...new Map([...named, ...own])];
      return new Map(rows.sort(([left], [right]) => (left < right ? -1 : 1)));
    };
    const balances = (topic: Topic): Balances => ownBalances(topic) ?? whole.balances(topic);

    /** Replaces the balances in a change by those results of `balances` that differ from the last ones reported. */
    const withBalances = (change: LedgerChange): LedgerChange => {
      if (options.asksForBalances) return change;
      const changed = [...rules.keys()].flatMap((topic) => {
        const before = shown.get(topic) ?? new Map<Did, bigint>();
        const after = balances(topic);
        shown.set(topic, after);
        return [...new Set([...before.keys(), ...after.keys()])]
          .map((account) => ({ topic, account, balance: after.get(account) ?? 0n }))
          .filter((row) => row.balance !== (before.get(row.account) ?? 0n));
      });
      return { ...change, balances: changed };
    };

    return {
      ...whole,
      add: (record) => withBalances(whole.add(record)),
      learn: (certificate) => withBalances(whole.learn(certificate)),
      certify(certificate) {
        const { decision } = certificate;
        const change = whole.certify(certificate);
        if (decision.kind === 'ruling' && change.balances.length > 0) {
          rulesOf(decision.topic);
          ruledByCouncil.add(decision.topic);
        }
        return withBalances(change);
      },
      balance: (topic, account) => balances(topic).get(account) ?? 0n,
      balances,
      credit(topic, account) {
        const { balance, limit: most } = whole.credit(topic, account);
        return { balance: ownBalances(topic)?.get(account) ?? balance, limit: most };
      },
    };
  };

export const adapter: Adapter = ({ ledger, past }) => ({
  ledger: ledgerBy(ledger!['create'] as CreateLedger, past!['createPast'] as () => Past),
});
