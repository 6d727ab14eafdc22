/**
 * `pay from FILE`: pays a list. First all of it is checked, and if one line is wrong nothing is paid.
 *
 * The same list may be typed again, also after an interruption: a payment that the own history of the last days has
 * is not made twice. A list that is paid every month has more days between.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { EXIT, exitOf } from '#reference/terminal/exit.ts';
import { counted, printable, table } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { printError } from '#reference/terminal/print.ts';
import { openNode, type OpenNode } from '../../ask.ts';
import type { Home } from '../../home/home.ts';
import type { ResultOf } from '../../methods.ts';
import { newer } from '../../newer.ts';
import { toldTo } from '../../phrases.ts';
import { show } from '../../subcommand.ts';
import { unitText } from '../../units.ts';
import { readList, type Listed } from './read.ts';

const DAYS = 20;

type Check = ResultOf<'ledger.pay.check'>;
type Payment = Check['payments'][number];

/** One line for each wrong one, so that all can be mended at once. */
const refuseLines = (
  file: string,
  listed: readonly Listed[],
  wrong: Check['wrong'],
  args: ParsedArgs,
): number => {
  const lines = wrong.map(({ index, reason }) => `line ${listed[index]!.line}: ${reason}`);
  if (lines.some((line) => line.includes('"anyway"'))) {
    lines.push(
      'to confirm one line, add a column "anyway" to the file, and write "yes" in that line',
    );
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
  ...(payments.some(({ paid }) => paid !== null)
    ? [
        `your history of the last ${DAYS} days has what is paid already; "anyway" pays all of it again, and "npm run node pay WHO AMOUNT" a single payment`,
      ]
    : []),
];

/**
 * Signs one payment after the other, until Ctrl-C. Gives their entries, how many somebody else has paid meanwhile, and
 * the answer to the last one.
 */
const payAll = async (
  node: OpenNode,
  since: number | null,
  due: readonly Payment[],
  isMeant: readonly boolean[],
  interrupt: AbortSignal,
) => {
  const ids: string[] = [];
  let [elsewhere, peers, isRunning] = [0, 0, false];
  const soFar = () =>
    `${ids.length + elsewhere} of ${due.length} are paid; ${since === null ? 'take these out of the list before you type it again' : 'type the same again for the rest'}`;
  for (const [index, { did, amount, currency, memo, nth }] of due.entries()) {
    if (interrupt.aborted) return refused('stopped', soFar());
    const answer = await node.ask('ledger.pay', {
      to: did,
      amount,
      currency,
      memo: memo ?? undefined,
      anyway: isMeant[index] || undefined,
      once: since === null ? undefined : { since, nth },
    });
    if (!answer.ok && answer.status === 'paid_already') {
      elsewhere += 1;
      continue;
    }
    if (!answer.ok) return refused(answer.status, `${answer.reason}. ${soFar()}`);
    ids.push(answer.value.id);
    ({ peers, isRunning } = answer.value);
  }
  return accepted({ ids, elsewhere, peers, isRunning });
};

export const payList = async (home: Home, args: ParsedArgs): Promise<number> => {
  const { values, rest } = args;
  const file = values.get('from') ?? '';
  const stray = rest[0] ?? ['memo', 'refunds'].find((word) => values.has(word));
  if (stray !== undefined) {
    throw new Fault('usage', `pay from ${file}: "${stray}" belongs in the file, as a column`);
  }
  const read = await readList(file);
  if (!read.ok) return show(read, args);
  const listed = read.value;
  const node = openNode(home);
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  try {
    const checked = newer(
      await node.ask('ledger.pay.check', {
        payments: listed.map(({ cells }) => ({ to: '', amount: '', ...cells })),
        days: values.has('anyway') ? undefined : DAYS,
      }),
    );
    if (!checked.ok) return show(checked, args);
    const { wrong, since, payments, totals } = checked.value;
    const isJson = values.has('json');
    if (wrong.length > 0) return refuseLines(file, listed, wrong, args);
    if (!isJson) show(checked, args, (value) => printList(listed, value));
    const due = payments.flatMap((each, index) => (each.paid === null ? [{ each, index }] : []));
    const isDry = values.has('dry');
    // A second Ctrl-C ends the process.
    process.once('SIGINT', stop);
    const paid = await payAll(
      node,
      since,
      isDry ? [] : due.map(({ each }) => each),
      due.map(({ index }) => listed[index]!.cells.anyway === true),
      interrupt.signal,
    );
    if (!paid.ok) {
      const code = show(paid, args);
      return paid.status === 'stopped' ? EXIT.interrupted : code;
    }
    const { ids, elsewhere, peers, isRunning } = paid.value;
    return show(accepted({ dry: isDry, ids, payments, totals }), args, () => {
      if (isDry) return ['nothing is paid: "dry" only shows'];
      const others = `${counted(elsewhere, 'payment was', 'payments were')} made by another command at the same time`;
      const made = `${counted(ids.length, 'payment is', 'payments are')} signed and stored here`;
      return [
        ...(elsewhere > 0 ? [others] : []),
        ...(ids.length > 0 ? [made, toldTo(peers, isRunning)] : ['nothing is left to pay']),
      ];
    });
  } finally {
    process.off('SIGINT', stop);
    await node.close();
  }
};
