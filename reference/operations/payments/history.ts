/** The methods `ledger.history` and `ledger.journal`, which list the payments of one account or of all accounts. */
import * as z from 'zod';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { frozenKeys } from '../credit/forks.ts';
import { unmovedIds } from '../credit/unmoved.ts';
import { notServedView } from '../joining/not-served.ts';
import { unconfirmedOf } from '../network/unconfirmed.ts';
import { formatAmount } from '../shared/amounts.ts';
import { idPrefix, onlyOne } from '../shared/entries.ts';
import { HISTORY_ROWS_MAX } from '../shared/limits.ts';
import { currency, currencyOf, ok, person, who } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf } from '../shared/units.ts';
import { bookingView, disputedIn, journalOf, timeOf, type JournalRow } from './journal.ts';
import { othersThan } from './others.ts';

export const page = z.strictObject({
  account: person.optional(),
  currency,
  /** The page begins after this entry. An entry that arrives later may sort before it, and is then skipped. */
  after: idPrefix.optional(),
  limit: z.int().min(1).max(HISTORY_ROWS_MAX).default(HISTORY_ROWS_MAX),
});

/** The parameters of `ledger.journal`: those of `page` and a period. Here `limit` has no default and no maximum. */
export const period = page.extend({
  /** Whether to list all accounts instead of one. */
  everybody: z.boolean().optional(),
  /** Selects the rows that were signed at this time or later, in milliseconds since 1970. */
  from: z.int().optional(),
  /** Selects the rows that were signed before this time. */
  until: z.int().optional(),
  limit: z.int().min(1).optional(),
});

/** One row of an answer. `accounts` has one account and the keys that it replaces, or is undefined for all accounts. */
const entryView = (
  node: Node,
  decimals: number,
  row: JournalRow,
  accounts: ReadonlySet<Did> | undefined,
) => {
  const { record, counts, lines } = row;
  const view = bookingView(node, decimals, row);
  const { from, to, amount, status, reason, standing, settled, refunds, memo, ...head } = view;
  // Programs print these objects, so the fields keep their order.
  return {
    ...head,
    estimate: row.estimate,
    from,
    to,
    amount,
    change: formatAmount(row.change, decimals, true),
    balance: accounts ? formatAmount(row.total, decimals, true) : null,
    lines: lines.map(({ did, amount, balance }) => ({
      name: nameOf(did, node.network.genesis),
      did,
      change: formatAmount(counts ? amount : 0n, decimals, true),
      balance: accounts && !accounts.has(did) ? null : formatAmount(balance, decimals, true),
    })),
    status,
    reason,
    standing,
    settled,
    certificate: record.certificate ?? null,
    refunds,
    memo,
  };
};

const rowOf = (rows: readonly JournalRow[], prefix: string) =>
  onlyOne(
    rows.filter(({ record }) => record.id.startsWith(prefix)),
    {
      what: `entry ${prefix} in this history`,
      unknown: 'cursor_unknown',
      ambiguous: 'cursor_ambiguous',
    },
    ({ record }) => record.id,
  );

/** One page of a journal. `isCounted` selects the rows that count for the limit and can end a page. */
const pageOf = (
  node: Node,
  asked: z.infer<typeof period>,
  isCounted: (row: JournalRow) => boolean = () => true,
) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const { topic, decimals } = found.value;
  const account = asked.account === undefined ? undefined : who(node, asked.account);
  if (account && !account.ok) return account;
  const did = account?.value ?? node.did;
  const accounts = asked.everybody
    ? [...node.balances(topic).keys()]
    : [...node.council.keysOf(did)];
  const rows = journalOf(node, topic, accounts);
  const after = asked.after === undefined ? undefined : rowOf(rows, asked.after);
  if (after && !after.ok) return after;
  const { from = -Infinity, until = Infinity, limit = Infinity } = asked;
  const rest = rows
    .slice(after ? rows.indexOf(after.value) + 1 : 0)
    .filter((row) => timeOf(row) >= from && timeOf(row) < until);
  const counted = rest.filter(isCounted);
  const shown =
    counted.length > limit ? rest.slice(0, rest.indexOf(counted[limit - 1]!) + 1) : rest;
  const own = asked.everybody ? undefined : new Set(accounts);
  const disputed = disputedIn(node, topic);
  const frozen = frozenKeys(node);
  const unmoved = unmovedIds(node, found.value);
  const unconfirmed = node.unconfirmed(topic);
  const closing = rows.reduce((sum, row) => (timeOf(row) < until ? sum + row.change : sum), 0n);
  return ok({
    account: asked.everybody ? 'everybody' : nameOf(did, node.network.genesis),
    did: own ? did : null,
    ...unitOf(found.value),
    /** The balance at the end of the period. It is the same on every page. */
    balance: own ? formatAmount(closing, decimals, true) : null,
    entries: shown.map((row) => ({
      ...entryView(node, decimals, row, own),
      disputed: disputed.has(row.record.id),
      frozen: frozen.has(row.record.author),
      unmoved: unmoved.has(row.record.id),
      unconfirmed: unconfirmed.has(row.record.id),
    })),
    cursor: shown.length < rest.length ? (shown.at(-1)?.record.id ?? null) : null,
  });
};

/** Entries and rulings, and how many there are in other currencies. */
export const journal = (
  node: Node,
  asked: z.infer<typeof period>,
  isCounted?: (row: JournalRow) => boolean,
) => {
  const answer = pageOf(node, asked, isCounted);
  if (!answer.ok) return answer;
  // The id in `after` belongs to one currency, so the other currencies are left out if it is given.
  const pages = othersThan(node, asked.currency ?? asked.after).flatMap((each) => {
    const other = pageOf(node, { ...asked, currency: each.name, limit: undefined });
    return other.ok
      ? [{ unit: unitOf(each), count: other.value.entries.length, balance: other.value.balance }]
      : [];
  });
  const { did, entries } = answer.value;
  const isAboutSelf = did === null || did === node.did || entries.some((each) => each.unconfirmed);
  return ok({
    ...answer.value,
    /** The counts of unconfirmed payments, for all pages and currencies. */
    unconfirmed: isAboutSelf ? unconfirmedOf(node) : [],
    others: pages.flatMap(({ unit, count }) => (count > 0 ? [{ ...unit, count }] : [])),
    /** Other currencies in which the account has a balance, but no entry in the period. */
    idle: pages.flatMap(({ unit, count, balance }) =>
      count === 0 && balance !== null && Number(balance) !== 0 ? [{ ...unit, balance }] : [],
    ),
    isSteward: node.council.view().isSteward,
    ...notServedView(node),
  });
};

/**
 * Like `journal`, but with the rulings in a list of their own, because programs assume that everything in `entries` can
 * be disputed or refunded.
 */
export const history = (node: Node, asked: z.infer<typeof page>) => {
  const answer = journal(node, asked, ({ isRuling }) => !isRuling);
  if (!answer.ok) return answer;
  const ofKind = (kind: string) => answer.value.entries.filter((each) => each.kind === kind);
  return ok({ ...answer.value, entries: ofKind('entry'), rulings: ofKind('ruling') });
};
