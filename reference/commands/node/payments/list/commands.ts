/**
 * `node pay from FILE`: pays a list of payments. The whole list is checked first, and nothing is paid if one line is
 * wrong or doubtful (a possible duplicate).
 *
 * The command may be repeated, also after an interruption. A line that was paid in the last `RECENT_HOURS` hours is
 * skipped. One that was paid before that is doubtful, because the same list may be due again.
 */
import { setImmediate } from 'node:timers/promises';
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { OpenNode } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { keyWarningLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { RECENT_HOURS } from '#reference/operations/payments/list/match.ts';
import { BATCH_PAYMENTS_MAX } from '#reference/operations/shared/limits.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { EXIT, exitOf } from '#reference/terminal/exit.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { warnOfUnread } from '#reference/terminal/read-table.ts';
import { counted, printable, table } from '#reference/terminal/text.ts';
import { nearest, type ParsedArgs } from '#reference/terminal/words.ts';
import { printError, printWarning } from '#reference/terminal/print.ts';
import { show } from '../../subcommand.ts';
import { openToSign } from '../signing.ts';
import { askAbout, hasUnknownAge, readAnswers, type Answers } from './doubts.ts';
import { readList, type Listed, type PaymentList } from './read.ts';

/** The options that a stray word may be a mistake for. */
const LIST_WORDS = ['as-new', 'as-paid', 'dry', 'anyway', 'offline'];

type Check = ResultOf<'ledger.pay.check'>;

/** Advice about wrong lines, each with a part of the reason that it applies to. */
const ADVICE = [
  ['"anyway"', 'to confirm one line, add a column "anyway" to the file, and write "yes" in that line'],
  ['the payer would be', 'a list pays from your account only: take out the lines of other payers. If that column names no payer, call it "remark"'],
  ['the currency would be', 'give each line its currency in a column "currency". If another column still disagrees and names no unit, call it "remark"'],
  ['no earlier payment is left', 'if such a line is new, name it after "as-new". If it is paid, take it out of the list'],
] as const; // prettier-ignore

/** Prints every wrong line with its reason, so that all can be corrected at once. */
const refuseLines = (
  file: string,
  listed: readonly Listed[],
  wrong: Check['wrong'],
  args: ParsedArgs,
): number => {
  const lines = wrong.map(
    ({ index, reason }) =>
      `line ${listed[index]!.line}: ${reason.replace('add the word "anyway"', 'confirm the line')}`,
  );
  for (const [part, advice] of ADVICE) {
    if (wrong.some(({ reason }) => reason.includes(part))) lines.push(advice);
  }
  const summary = `nothing is paid: ${counted(wrong.length, 'line', 'lines')} of ${file} cannot be paid`;
  if (args.values.has('json')) {
    return show(refused('list_wrong', [summary, ...lines].join('; ')), args);
  }
  printError(`${chalk.red('list_wrong')}: ${printable(summary)}`);
  for (const line of lines) printError(`  ${printable(line)}`);
  return exitOf('list_wrong');
};

const printList = (listed: readonly Listed[], { payments, totals }: Check): readonly string[] => [
  ...table(
    ['line', 'to', 'amount', 'currency', 'memo', 'note'],
    payments.map((each, index) => [
      listed[index]!.line,
      each.to,
      each.amount,
      unitText(each),
      each.memo,
      each.paid === null
        ? each.note
        : `paid already${each.isGivenBack ? ', given back since' : ''}`,
    ]),
  ),
  ...totals.map(({ count, sum, balance, after, ...unit }) =>
    count === 0
      ? `your balance stays ${balance} ${unitText(unit)}`
      : `${counted(count, 'payment', 'payments')}, ${sum} ${unitText(unit)} together: your balance goes from ${balance} to ${after}`,
  ),
];

/**
 * Makes the functions that check the list. The answer `all` applies only to the doubtful lines of the first check,
 * because the user has not seen later ones.
 */
const createCheck = (
  node: OpenNode,
  { payments, columns, title }: PaymentList,
  { named, others }: Answers,
  anyway: boolean,
) => {
  const settled = new Map(named);
  /** Checks the payments with these indexes. With `after`, only what was signed since that check matters. */
  const some = (
    indexes: readonly number[],
    after?: Check['cursor'],
  ): Promise<Outcome<Check, string>> => {
    const lines = indexes.map((index) => {
      const { cells, unread, inner } = payments[index]!;
      return {
        to: '',
        amount: '',
        ...cells,
        ...(unread.length > 0 && { unread: [...unread] }),
        ...(inner.length > 0 && { inner: [...inner] }),
        ...(settled.has(index) && { settled: settled.get(index)! }),
      };
    });
    return node.ask('ledger.pay.check', {
      payments: lines,
      columns: [...columns],
      title,
      anyway,
      after,
    });
  };
  const all = async (): Promise<Outcome<Check, string>> => {
    const checked = await some([...payments.keys()]);
    if (!others || !checked.ok || checked.value.doubts.length === 0) return checked;
    const { doubts } = checked.value;
    // A payment of unknown age may come from this very command, a minute ago.
    if (others === 'new' && doubts.some(hasUnknownAge)) return checked;
    for (const { index } of doubts) settled.set(index, others);
    return some([...payments.keys()]);
  };
  return { all, some };
};

/** Stores which doubtful lines a person has called paid. */
const storeAnswers = async (
  node: OpenNode,
  { since, payments }: Check,
): Promise<Outcome<unknown, string>> => {
  const settled = payments.flatMap(({ paid, tag }) => (paid && tag ? [{ paid, tag }] : []));
  if (since === null || settled.length === 0) return accepted(undefined);
  return node.ask('ledger.pay.settle', { since, payments: settled });
};

/** The payments that are not paid yet, as `ledger.pay.list` takes them. */
const dueIn = (listed: readonly Listed[], { payments }: Check) =>
  payments.flatMap(({ paid, did: to, amount, currency, memo, tag }, index) => {
    const anyway = listed[index]!.cells.anyway === true;
    const payment = {
      to,
      amount,
      currency,
      memo: memo ?? undefined,
      anyway,
      tag: tag ?? undefined,
    };
    return paid === null ? [payment] : [];
  });

/**
 * Signs batch after batch, until all is paid or Ctrl-C is pressed. If another command signs meanwhile, the lines that
 * were due are compared with all payments since the first check. Returns the ids of the new entries, and the number of
 * connected peers.
 */
const payAll = async (
  node: OpenNode,
  listed: readonly Listed[],
  first: Check,
  checkAgain: ReturnType<typeof createCheck>['some'],
  interrupt: AbortSignal,
) => {
  const isOnce = first.since !== null;
  const ids: string[] = [];
  let { signed } = first;
  let due = dueIn(listed, first);
  let peers = 0;
  const count = due.length;
  const indexes = first.payments.flatMap(({ paid }, index) => (paid === null ? [index] : []));
  const unpaid = indexes.map((index) => listed[index]!);
  const advice = isOnce
    ? `type the same again for the rest, within ${RECENT_HOURS} hours`
    : 'take these out of the list before you type it again';
  const soFar = (): string => `${count - due.length} of ${count} are paid; ${advice}`;
  while (due.length > 0) {
    if (interrupt.aborted) return refused('stopped', soFar());
    const payments = due.slice(0, BATCH_PAYMENTS_MAX);
    const batch = await node.ask('ledger.pay.list', { payments, ...(isOnce && { signed }) });
    if (!batch.ok) return refused(batch.status, `${batch.reason}. ${soFar()}`);
    const { refusal, ids: made } = batch.value;
    ids.push(...made);
    ({ peers } = batch.value);
    signed += made.length;
    due = due.slice(made.length);
    if (refusal === null) continue;
    if (refusal.status !== 'paid_already') {
      return refused(refusal.status, `${refusal.reason}. ${soFar()}`);
    }
    const again = await checkAgain(indexes, first.cursor);
    if (!again.ok) return refused(again.status, `${again.reason}. ${soFar()}`);
    const [wrong] = again.value.wrong;
    if (wrong) {
      return refused(
        'list_wrong',
        `line ${unpaid[wrong.index]!.line}: ${wrong.reason}. ${soFar()}`,
      );
    }
    ({ signed } = again.value);
    due = dueIn(unpaid, again.value);
  }
  return accepted({ ids, elsewhere: count - ids.length, peers });
};

/** Warns on standard error, so that a script which pays the same list each week does not skip it unnoticed. */
const warnOfSkipped = (skipped: number, lines: number): void => {
  const what =
    skipped === lines
      ? 'nothing is paid, because all lines are'
      : `${skipped} of ${lines} lines ${skipped === 1 ? 'is' : 'are'}`;
  printError(
    `${chalk.yellow('paid_already')}: ${what} paid already. The word "anyway" pays the whole list again. ` +
      'For a weekly list, put the year and the week into the memos',
  );
};

export const payList = async (home: Home, args: ParsedArgs): Promise<number> => {
  const { values, rest } = args;
  const file = values.get('from') ?? '';
  if (values.has('refunds')) throw new Fault('usage', '"refunds" goes with a single payment');
  const stray = rest[0] ?? (values.has('memo') ? 'memo' : undefined);
  if (stray !== undefined) {
    const meant = nearest(stray, LIST_WORDS) ?? LIST_WORDS.find((word) => word === `as-${stray}`);
    const advice = meant
      ? `unknown option "${stray}"; did you mean "${meant}"?`
      : `"${stray}" belongs in the file, as a column`;
    throw new Fault('usage', `pay from ${file}: ${advice}`);
  }
  const read = await readList(file);
  if (!read.ok) return show(read, args);
  const list = read.value;
  const listed = list.payments;
  const answers = readAnswers(args, list);
  // Ctrl-C is handled below, between two batches.
  await using node = openToSign(home, args, (request) => request());
  const check = createCheck(node, list, answers, values.has('anyway'));
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  try {
    const checked = await check.all();
    if (!checked.ok) return show(checked, args);
    const { wrong, doubts, totals } = checked.value;
    if (doubts.length > 0) return askAbout(file, list, doubts, args);
    if (wrong.length > 0) return refuseLines(file, listed, wrong, args);
    const payments = checked.value.payments.map(({ tag: _, ...each }, at) => ({
      line: listed[at]!.line,
      ...each,
    }));
    warnOfUnread(list.columns);
    const equal = payments.filter(({ paid }, at) => paid && answers.named.get(at) === 'new');
    if (equal.length > 0) {
      printWarning(
        `"as-new" pays no line that equals a payment of the last ${RECENT_HOURS} hours: ` +
          `${someOf(equal.map(({ line }) => `line ${line}`))}. To pay one again, type it as a single payment`,
      );
    }
    if (!values.has('json')) show(checked, args, (value) => printList(listed, value));
    const before = payments.filter(({ paid }) => paid !== null).length;
    const keyWarning = totals.find((each) => each.keyWarning)?.keyWarning;
    if (values.has('dry')) {
      const shown = { dry: true, ids: [], skipped: before, payments, totals, keyWarning };
      return show(accepted(shown), args, () => [
        'nothing is paid: "dry" only shows',
        ...keyWarningLines(keyWarning),
      ]);
    }
    // If the table could not be written, the error of standard output ends the process here, before any payment.
    await setImmediate();
    const stored = await storeAnswers(node, checked.value);
    if (!stored.ok) return show(stored, args);
    // A second Ctrl-C ends the process.
    process.once('SIGINT', stop);
    const paid = await payAll(node, listed, checked.value, check.some, interrupt.signal);
    if (!paid.ok) {
      const code = node.refuse(paid);
      return paid.status === 'stopped' ? EXIT.interrupted : code;
    }
    const { ids, elsewhere, peers } = paid.value;
    const skipped = payments.length - ids.length;
    const others = `${counted(elsewhere, 'payment was', 'payments were')} made by another command at the same time`;
    const made = `${counted(ids.length, 'payment is', 'payments are')} signed and stored here`;
    const code = await node.show(
      accepted({ dry: false, ids, skipped, payments, totals, keyWarning }),
      () => [
        ...(elsewhere > 0 ? [others] : []),
        ids.length > 0 ? made : 'nothing is left to pay',
        ...keyWarningLines(keyWarning),
      ],
      () => (ids.length > 0 ? { stored: made, count: ids.length, peers } : undefined),
    );
    if (skipped > 0) warnOfSkipped(skipped, payments.length);
    return code;
  } finally {
    process.off('SIGINT', stop);
  }
};
