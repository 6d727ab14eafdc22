/**
 * Computes the council's decisions that move an account to a new key, after a member has lost the old one.
 *
 *   1. notice   {"replaces": OLD, "account": NEW}: the name goes to NEW
 *   2. rulings  one for each currency: the balance goes to NEW
 *   3. grant    NEW may owe what OLD could still spend, because a ruling changes no credit
 *
 * People vote for the notice (a certificate that carries a fact). The next steps are arithmetic over settled (final)
 * entries and accepted certificates, so every steward's node computes the same decision and can vote for it
 * automatically. If the same notice is certified again, the steps move what OLD has received or paid since.
 *
 * An added currency has its own ledger, so its rulings and its grant come after those of the founding currencies. Only
 * nodes that follow the currency can compute them.
 */
import {
  type Certified,
  type Decision,
  type GrantDecision,
  type Replaced,
  type Replacement,
  type Ruling,
} from '#contracts/certificates.ts';
import { PROVIDED_PER_LIMIT_UNIT, type Genesis, type Grant } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import { netsOf } from '#contracts/records.ts';
import { NO_DISPUTE, type Noticed, type NoticeKind } from './notices.ts';

/** The rules for a replacement notice. An old key gets one new key, which replaces no other and was never replaced. */
export const replacementKind = (isDid: (text: string) => boolean): NoticeKind<Replaced> => ({
  read({ replaces, account, ...others }) {
    const areKeys = [replaces, account].every((each) => typeof each === 'string' && isDid(each));
    return areKeys && replaces !== account && Object.keys(others).length === 0
      ? { replaces: replaces as Did, account: account as Did }
      : undefined;
  },
  contradicts: (later, earlier) =>
    later.replaces === earlier.replaces
      ? later.account !== earlier.account
      : later.account === earlier.replaces || later.account === earlier.account,
});

/** An account and the keys that it replaces, the newest first. */
export const keysBehind = (account: Did, replacements: readonly Replaced[]): readonly Did[] => {
  const keys = [account];
  for (const key of keys) {
    keys.push(...replacements.filter((each) => each.account === key).map((each) => each.replaces));
  }
  return keys;
};

/** The newest key of an account's member, after all replacements. */
export const newestKey = (account: Did, replacements: ReadonlyMap<Did, Replaced>): Did => {
  let key = account;
  for (let next = replacements.get(key); next; next = replacements.get(key)) key = next.account;
  return key;
};

/** An entry from the history of the old account. Its author may be another account. */
export interface OldEntry {
  readonly author: Did;
  readonly sequence: number;
  /** The change of the balance, in minor units. It is 0 if the entry does not count. */
  readonly change: bigint;
  readonly settled: boolean;
}

/** The inputs from which the next step is computed. */
export interface SettledLedgers {
  readonly genesis: Pick<Genesis, 'currencies' | 'grants'>;
  readonly accepted: readonly Certified[];
  readonly entriesOf: (topic: Topic, account: Did) => readonly OldEntry[];
  /** The part of an account's balance that the credit check ignores, because its payers have forks. */
  readonly ignoredOf: (topic: Topic, account: Did) => bigint;
  /** The maximum number of heads of a checkpoint. A checkpoint with this many may have left out some chains. */
  readonly headsMax: number;
}

const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((all, each) => all + each, 0n);

/** The balance of an account, counting only settled entries and rulings. */
const settledBalance = (
  { accepted, entriesOf }: SettledLedgers,
  topic: Topic,
  account: Did,
): bigint => {
  const ruled = accepted.flatMap(({ decision }) =>
    decision.kind === 'ruling' && decision.topic === topic ? decision.accounts : [],
  );
  const entries = settledIn(entriesOf(topic, account));
  return (netsOf(ruled).get(account) ?? 0n) + sum(entries.map(({ change }) => change));
};

const settledIn = (entries: readonly OldEntry[]): readonly OldEntry[] =>
  entries.filter(({ settled }) => settled);

/** The grant that lets the new key owe what the old key could still spend; undefined if that is nothing. */
const leaseAfter = (
  { genesis, accepted, entriesOf, ignoredOf }: SettledLedgers,
  currency: string,
  { replaces, account }: Replaced,
): Grant | undefined => {
  const entries = settledIn(entriesOf(ledgerTopic(currency), replaces));
  const own = entries.filter(({ author }) => author === replaces);
  const next = Math.max(0, ...own.map(({ sequence }) => sequence)) + 1;
  const given = sum(entries.map(({ change }) => change));
  const provided = given - sum(own.map(({ change }) => change));
  const certified = accepted.flatMap(({ decision }) =>
    decision.kind === 'grant' ? decision.grants : [],
  );
  const leases = [...genesis.grants, ...certified].filter(
    (grant) =>
      grant.account === replaces && grant.currency === currency && grant.untilSequence >= next,
  );
  /**
   * Computes the new limits. A certified grant may already have compensated for `ignored`, so such a grant is worth
   * that much less.
   */
  const termsWith = (ignored: bigint): Pick<Grant, 'baseline' | 'cap'> => {
    const worth = leases.map((lease) => {
      const less = genesis.grants.includes(lease) ? 0n : ignored;
      const earned = lease.baseline + Number((provided - less) / PROVIDED_PER_LIMIT_UNIT);
      return { limit: Math.min(lease.cap, earned) - Number(less), cap: lease.cap - Number(less) };
    });
    return {
      baseline: Number(given) + Math.max(0, ...worth.map(({ limit }) => limit)),
      cap: Number(given) + Math.max(0, ...worth.map(({ cap }) => cap)),
    };
  };
  // All nodes must agree on whether there is a grant, because it ends the replacement. So this test leaves out the
  // ignored amount, which depends on the forks that a node has seen.
  if (termsWith(0n).baseline <= 0) return undefined;
  const { baseline, cap } = termsWith(ignoredOf(ledgerTopic(currency), replaces));
  const ends = leases.map(({ untilSequence }) =>
    untilSequence === Number.MAX_SAFE_INTEGER ? untilSequence : untilSequence - next + 1,
  );
  const most = (units: number): number => Math.min(units, Number.MAX_SAFE_INTEGER);
  return {
    account,
    currency,
    baseline: most(Math.max(0, baseline)),
    cap: most(Math.max(1, cap)),
    untilSequence: Math.max(1, ...ends),
  };
};

/** The reason of the ruling that moves a balance. */
const movingReason = ({ replaces, account, number }: Replacement): string =>
  `certificate ${number} replaces ${replaces} by ${account}: its balance moves`;

/** Whether a ruling has a reason of the form that `movingReason` makes. */
export const movesBalance = ({ reason }: Ruling): boolean =>
  /^certificate \d+ replaces \S+ by \S+: its balance moves$/.test(reason);

const decisionsSince = (
  { accepted }: SettledLedgers,
  { number }: Replacement,
): readonly Decision[] =>
  accepted.filter((each) => each.number > number).map(({ decision }) => decision);

/**
 * Whether a checkpoint should come first, because the old key has entries that count and are not settled. One
 * checkpoint after the notice is enough, unless it had no room for all chains. A checkpoint that had room leaves out
 * only forks, which people have to decide.
 */
export const isUnsettled = (books: SettledLedgers, replacement: Replacement): boolean =>
  !decisionsSince(books, replacement).some(
    (each) => each.kind === 'checkpoint' && each.heads.length < books.headsMax,
  ) &&
  books.genesis.currencies.some(({ name }) =>
    books
      .entriesOf(ledgerTopic(name), replacement.replaces)
      .some(({ change, settled }) => change !== 0n && !settled),
  );

/** The next step of a replacement; undefined when all of it is done. */
export const nextStepOf = (
  books: SettledLedgers,
  replacement: Replacement,
): Ruling | GrantDecision | undefined => {
  const { replaces, account } = replacement;
  const since = decisionsSince(books, replacement);
  const isHere = ({ currency }: Grant): boolean =>
    books.genesis.currencies.some(({ name }) => name === currency);
  const isGranted = since.some(
    (each) =>
      each.kind === 'grant' &&
      each.grants.every((grant) => grant.account === account && isHere(grant)),
  );
  if (isGranted) return undefined;
  const reason = movingReason(replacement);
  for (const { name } of books.genesis.currencies) {
    const topic = ledgerTopic(name);
    const isMoved = since.some(
      (each) => each.kind === 'ruling' && each.topic === topic && each.reason === reason,
    );
    const balance = isMoved ? 0n : settledBalance(books, topic, replaces);
    if (balance === 0n) continue;
    const [up, down] = balance > 0n ? [account, replaces] : [replaces, account];
    const amount = String(balance > 0n ? balance : -balance);
    const accounts = [
      { account: up, debit: amount },
      { account: down, credit: amount },
    ];
    return { kind: 'ruling', topic, dispute: NO_DISPUTE, accounts, reason };
  }
  const grants = books.genesis.currencies.flatMap(
    ({ name }) => leaseAfter(books, name, replacement) ?? [],
  );
  return grants.length > 0 ? { kind: 'grant', grants } : undefined;
};

/** Replacements by their old keys. If a notice was certified again, the newest certificate counts. */
export const replacementsIn = (
  notices: readonly Noticed<Replaced>[],
): ReadonlyMap<Did, Replacement> =>
  new Map(notices.map(({ fact, id, number }) => [fact.replaces, { ...fact, id, number }]));
