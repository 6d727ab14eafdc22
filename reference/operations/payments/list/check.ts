/** The method `ledger.pay.check`, which reports what a list of payments would do. It pays nothing. */
import * as z from 'zod';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { CLOCKS_DIFFER_MS_MAX } from '#reference/node/peers/clocks.ts';
import {
  keyWarningOf,
  paysUnspendably,
  refusalIfReplaced,
  refusalIfUnspendable,
} from '../../credit/forks.ts';
import { overLimit } from '../../credit/refusals.ts';
import { formatAmount, parseAmount } from '../../shared/amounts.ts';
import { LIST_PAYMENTS_MAX } from '../../shared/limits.ts';
import { currencyOf, ok } from '../../shared/method.ts';
import { nameOf } from '../../shared/people.ts';
import { short } from '../../shared/phrases.ts';
import { unitOf } from '../../shared/units.ts';
import { earlierPayments, transfersOf, type Earlier } from '../earlier.ts';
import { payment } from '../pay.ts';
import { createFindMember, createFindPayee } from '../payee.ts';
import { createObjections } from './columns.ts';
import { matchLines, type Aged, type Match } from './match.ts';
import { createCountSigned } from './pay.ts';

/** The moment of a check: its time, and the length of each of this member's chains. */
const cursorSchema = z.strictObject({ now: z.number(), lengths: z.record(z.string(), z.int()) });

type Cursor = z.infer<typeof cursorSchema>;

export const paymentList = z.strictObject({
  /** Each payment is validated separately, so that the answer can name every wrong one. */
  payments: z.array(z.record(z.string(), z.json())).min(1).max(LIST_PAYMENTS_MAX),
  /** It has no effect, because earlier payments of any age matter. */
  days: z.int().min(0).optional(),
  /** The headings of the columns that are not read, in lower case. */
  columns: z.array(z.string()).optional(),
  /** The text above the column headings. */
  title: z.string().optional(),
  /** Whether every line is new, whatever was paid before. */
  anyway: z.boolean().optional(),
  /** The `cursor` of an earlier check. The lines are then compared only with payments that it has not seen. */
  after: cursorSchema.optional(),
});

const listed = payment.omit({ once: true, spendable: true }).extend({
  /**
   * The cell in the column `anyway`. It arrives as `true` if it confirms the payment, and any other text is refused.
   */
  anyway: z.boolean('expected "yes" or an empty cell').optional(),
  /** A cell for each of `columns`. */
  unread: z.array(z.string()).optional(),
  /** The payees of lines that are inside a quoted cell, but look like payments. */
  inner: z.array(z.string()).optional(),
  /** The answer of a person, if the line is doubtful. */
  settled: z.enum(['new', 'paid']).optional(),
});

/** Makes the function that reads one payment of a list. Call this once for each request. */
const createReadLine = (node: Node, columns: readonly string[]) => {
  const findPayee = createFindPayee(node);
  const findMember = createFindMember(node);
  const objections = createObjections(node, columns, findMember);
  const unspendable = new Map<Topic, string | undefined>();
  const whyUnspendable = (topic: Topic): string | undefined =>
    unspendable.getOrInsertComputed(topic, () => refusalIfUnspendable(node, topic)?.reason);
  return (claim: unknown, index: number) => {
    const parsed = listed.safeParse(claim);
    if (!parsed.success) {
      const issue = parsed.error.issues[0];
      return refused('payment_malformed', `${issue?.path.join('.')}: ${issue?.message}`);
    }
    const asked = parsed.data;
    const swallowed = asked.inner?.find((payee) => findMember(payee) !== undefined);
    if (swallowed !== undefined) {
      return refused(
        'list_wrong',
        `a quotation mark is not closed, so one cell holds a payment to ${asTyped(swallowed)}. If that is only text, write it in one line`,
      );
    }
    const found = currencyOf(node, asked.currency);
    if (!found.ok) return found;
    const currency = found.value;
    const amount = parseAmount(asked.amount, currency.decimals);
    if (!amount.ok) return amount;
    // A line that is already paid needs no confirmation of its payee.
    const confirmed = findPayee(asked.to, asked.anyway === true);
    const payee = confirmed.ok ? confirmed : findPayee(asked.to, true);
    if (!payee.ok) return payee;
    const { did, note = null } = payee.value;
    const cells = (asked.unread ?? []).slice(0, columns.length);
    const planned = { payee: did, currency: currency.name, isNamed: asked.currency !== undefined };
    for (const [at, cell] of cells.entries()) {
      const objection = cell && objections[at]!(cell, planned);
      if (objection) return refused('list_wrong', objection);
    }
    const ofKey = asked.anyway ? undefined : whyUnspendable(currency.topic);
    return accepted({
      index,
      did,
      currency,
      amount: amount.value,
      memo: asked.memo ?? '',
      note,
      unconfirmed: confirmed.ok ? ofKey : confirmed.reason,
      transfers: transfersOf(node, currency.name, did, amount.value),
      unread: cells.flatMap((cell, at) => (cell === '' ? [] : [[columns[at]!, cell] as const])),
      settled: asked.settled,
    });
  };
};

type Read = Extract<ReturnType<ReturnType<typeof createReadLine>>, { readonly ok: true }>['value'];
type Checked = Read & { readonly match: Match };

/** The sum of the payments in one currency, and the balance before and after them. */
const totalOf = (node: Node, payments: readonly Checked[]) => {
  const { currency } = payments[0]!;
  const due = payments.filter(({ match }) => match.state === 'new');
  const sum = due.reduce((total, { amount }) => total + amount, 0n);
  const replaced = sum > 0n && refusalIfReplaced(node);
  if (replaced) return replaced;
  const { balance: spendable, limit } = node.credit(currency.topic, node.did);
  if (sum > 0n && sum > spendable + limit) {
    return refused('over_limit', `all together: ${overLimit(node, currency, sum)}`);
  }
  const balance = node.balances(currency.topic).get(node.did) ?? 0n;
  return accepted({
    ...unitOf(currency),
    count: due.length,
    sum: formatAmount(sum, currency.decimals),
    balance: formatAmount(balance, currency.decimals, true),
    after: formatAmount(balance - sum, currency.decimals, true),
    ...(sum > 0n && paysUnspendably(node, currency.topic) && keyWarningOf(node, currency.topic)),
  });
};

const viewOf = (node: Node, { did, amount, currency, memo }: Read) => ({
  to: nameOf(did, node.network.genesis),
  did,
  amount: formatAmount(amount, currency.decimals),
  ...unitOf(currency),
  memo: memo || null,
});

/** Why a line that could be read cannot be paid. */
const faultOf = ({ match, settled, unconfirmed }: Checked): string | undefined => {
  if (match.state === 'paid') return undefined;
  if (settled === 'paid') return 'no earlier payment is left for it: each answers for one line';
  return match.state === 'new' ? unconfirmed : undefined;
};

const doubtsIn = (node: Node, lines: readonly Checked[]) =>
  lines.flatMap(({ match, ...line }) => {
    if (match.state !== 'doubtful') return [];
    const earlier = match.candidates.map(({ transfer: _, ...each }) => ({
      ...each,
      memo: each.memo || null,
    }));
    return [{ index: line.index, ...viewOf(node, line), earlier }];
  });

/**
 * Numbers equal lines, for `once` of `ledger.pay`. The numbers of unpaid lines continue after the earlier payments that
 * have the same transfer and memo.
 */
const createNumbering = (payments: readonly Earlier[]) => {
  const counts = new Map<string, number>();
  const count = (...parts: readonly string[]): number => counts.get(parts.join(' ')) ?? 0;
  const add = (...parts: readonly string[]): number => {
    counts.set(parts.join(' '), count(...parts) + 1);
    return count(...parts);
  };
  for (const { transfer, memo } of payments) add('earlier', transfer, memo);
  return ({ match: { state }, transfers, memo }: Checked): number =>
    transfers
      .map((transfer) => (state === 'new' ? count('earlier', transfer, memo) : 0))
      .reduce((sum, each) => sum + each, add(state, transfers[0]!, memo));
};

const cursorOf = (node: Node): Cursor => {
  const keys = node.council.keysOf(node.did);
  const lengths = node.network.genesis.currencies.flatMap(({ name }) => {
    const topic = ledgerTopic(name);
    const clock = node.knowledge(topic).clock();
    return keys.map((key) => [`${topic} ${key}`, clock.get(key) ?? 0] as const);
  });
  return { now: node.now(), lengths: Object.fromEntries(lengths) };
};

const withAges = (node: Node, payments: readonly Earlier[], now: number): readonly Aged[] => {
  // If the clock is certainly behind and no peer has sent its time, `now` stands still at the kit's earliest date.
  const { isSure, peers } = node.clock();
  const isTimeUnknown = isSure && peers.length === 0;
  return payments.map((each) => {
    const isAgeUnknown = isTimeUnknown || each.timestamp > now + CLOCKS_DIFFER_MS_MAX;
    return { ...each, ageMs: isAgeUnknown ? null : Math.max(0, now - each.timestamp) };
  });
};

/**
 * The payments that a check has not seen, with their age at that check. One with a later date was signed while the list
 * was being paid, so it is recent however long that takes.
 */
const paymentsAfter = (
  node: Node,
  payments: readonly Earlier[],
  { now, lengths }: Cursor,
): readonly Aged[] =>
  payments.flatMap((each) => {
    const { topic, author, sequence } = node.judged(each.id).record;
    const isSeen = sequence <= (lengths[`${topic} ${author}`] ?? 0);
    return isSeen ? [] : [{ ...each, ageMs: Math.max(0, now - each.timestamp) }];
  });

/** Checks a list. If it has wrong or doubtful payments, the answer names only those. */
export const checkList = (node: Node, asked: z.infer<typeof paymentList>) => {
  const since = asked.anyway ? null : 0;
  const earlier = since === null ? [] : earlierPayments(node, since);
  const cursor = cursorOf(node);
  const aged = asked.after
    ? paymentsAfter(node, earlier, asked.after)
    : withAges(node, earlier, cursor.now);
  const read = asked.payments.map(createReadLine(node, asked.columns ?? []));
  const fine = read.flatMap((each) => (each.ok ? [each.value] : []));
  const matches = matchLines(fine, asked.title ?? '', aged, node.tags);
  const lines = fine.map((line, at) => ({ ...line, match: matches[at]! }));

  const faults = [
    ...read.map((each, index) => ({ index, reason: each.ok ? undefined : each.reason })),
    ...lines.map((line) => ({ index: line.index, reason: faultOf(line) })),
  ].flatMap(({ index, reason }) => (reason === undefined ? [] : [{ index, reason }]));
  const doubts = faults.length > 0 ? [] : doubtsIn(node, lines);
  // A doubtful line is also listed as wrong, so that a program that does not read `doubts` stops.
  const wrong = [
    ...faults.toSorted((one, other) => one.index - other.index),
    ...doubts.map(({ index, earlier: [first] }) => ({
      index,
      reason: `entry ${short(first!.id)} may have paid it already`,
    })),
  ];
  if (wrong.length > 0)
    return ok({ wrong, doubts, signed: 0, since, cursor, payments: [], totals: [] });

  const totals = [...new Set(lines.map(({ currency }) => currency.name))].map((name) =>
    totalOf(
      node,
      lines.filter(({ currency }) => currency.name === name),
    ),
  );
  const over = totals.find((each) => !each.ok);
  if (over && !over.ok) return over;
  const nthOf = createNumbering(earlier);
  return ok({
    wrong,
    doubts,
    /** The number of records that this member has signed. The caller passes it to `ledger.pay.list`. */
    signed: createCountSigned(node)(),
    /**
     * The caller passes this and `nth` below in `once` of `ledger.pay`. It is null if earlier payments do not matter.
     */
    since,
    /** If `ledger.pay.list` reports `paid_already`, the caller checks the due lines again, with this as `after`. */
    cursor,
    payments: lines.map((line) => {
      const { match, note } = line;
      const paid = match.state === 'paid' ? match.earlier : undefined;
      return {
        ...viewOf(node, line),
        /** The entry that has paid it already. */
        paid: paid?.id ?? null,
        isGivenBack: paid?.isGivenBack ?? false,
        nth: nthOf(line),
        note,
        /** The caller passes the tag to `ledger.pay.list`, or to `ledger.pay.settle` if the line is paid. */
        tag: ('tag' in match && match.tag) || null,
      };
    }),
    totals: totals.flatMap((each) => (each.ok ? [each.value] : [])),
  });
};
