/**
 * Asks the user about the doubtful lines of `node pay from FILE`, which may be paid already, and reads the options
 * `as-new` and `as-paid` that answer the question.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { refused } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import type { Settled } from '#reference/operations/payments/list/match.ts';
import { brief } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { exitOf } from '#reference/terminal/exit.ts';
import { printError } from '#reference/terminal/print.ts';
import { visible } from '#reference/terminal/printable.ts';
import { allPrintable, counted, printable, timeInText } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { showJson } from '../../subcommand.ts';
import type { PaymentList } from './read.ts';

type Doubt = ResultOf<'ledger.pay.check'>['doubts'][number];

export interface Answers {
  /** The answers for lines that were named by number, under the index of the payment. */
  readonly named: ReadonlyMap<number, Settled>;
  /** The answer for all other doubtful lines. */
  readonly others: Settled | undefined;
}

/** The indexes of the payments in lines such as `2,5-9`. */
const indexesIn = (word: string, text: string, { payments }: PaymentList): readonly number[] =>
  [...new Set(text.trim().split(/[\s,]+/))].flatMap((range) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    if (first === undefined) {
      throw new Fault(
        'usage',
        `${word}: expected "all", or lines such as 2,5-9, got ${asTyped(text)}`,
      );
    }
    const [from, to] = [Number(first), Number(last)];
    const indexes: number[] = [];
    payments.forEach(({ line }, index) => line >= from && line <= to && indexes.push(index));
    if (indexes.length > 0) return indexes;
    throw new Fault('usage', `${word}: the list has no payment in line ${range}`);
  });

/** What the words say about doubtful lines. Throws Fault `usage`. */
export const readAnswers = ({ values }: ParsedArgs, list: PaymentList): Answers => {
  const named = new Map<number, Settled>();
  let others: Settled | undefined;
  const both = (what: string): Fault =>
    new Fault('usage', `"as-new" and "as-paid" both name ${what}`);
  for (const answer of ['new', 'paid'] as const) {
    const word = `as-${answer}`;
    const text = values.get(word);
    if (text === undefined) continue;
    if (values.has('anyway')) {
      throw new Fault('usage', `"anyway" pays every line, so it does not go with "${word}"`);
    }
    if (text.toLowerCase() === 'all') {
      if (others) throw both('all lines');
      others = answer;
      continue;
    }
    for (const index of indexesIn(word, text, list)) {
      if ((named.get(index) ?? answer) !== answer) throw both(`line ${list.payments[index]!.line}`);
      named.set(index, answer);
    }
  }
  return { named, others };
};

const memoText = (memo: string | null): string => (memo === null ? 'no memo' : `"${memo}"`);

/** Shows a line of the list, and below it the earlier payments that may have paid it. */
const printDoubt = ({ payments, columns }: PaymentList, doubt: Doubt): readonly string[] => {
  const { line, unread } = payments[doubt.index]!;
  const cells = unread.flatMap((cell, at) => (cell === '' ? [] : [`${columns[at]}: ${cell}`]));
  const { to, amount, memo, earlier, ...unit } = allPrintable(doubt);
  return [
    `line ${line}: ${amount} ${unitText(unit)} to ${to}`,
    `  now:     ${[memoText(memo), ...allPrintable(cells)].join(', ')}`,
    ...earlier.map(
      (each) =>
        `  earlier: ${memoText(each.memo)}, paid ${timeInText(each.timestamp)}, entry ${brief(each.id)}${each.isGivenBack ? ', given back since' : ''}`,
    ),
  ];
};

const causesOf = (doubts: readonly Doubt[]): ReadonlySet<string> =>
  new Set(
    doubts.map(({ memo, earlier }) =>
      visible(memo ?? '') === visible(earlier[0]!.memo ?? '')
        ? 'Where the memos are equal, a further column or the title of the list may tell the two apart.'
        : 'Where the memos differ, a spreadsheet may have made one of the other.',
    ),
  );

/** Shows each doubtful line beside its earlier payment, and how to answer. Gives the exit code. */
export const askAbout = (
  file: string,
  list: PaymentList,
  doubts: readonly Doubt[],
  args: ParsedArgs,
): number => {
  const lineOf = ({ index }: Pick<Doubt, 'index'>): number => list.payments[index]!.line;
  const summary = `nothing is paid: ${counted(doubts.length, 'line', 'lines')} of ${file} may be paid already`;
  if (args.values.has('json')) {
    const reason = `${summary}. Add "as-new LINES" to pay lines, and "as-paid LINES" to skip them. LINES is "all", or such as 2,5-9`;
    const shown = doubts.map(({ index, ...doubt }) => ({ line: lineOf({ index }), ...doubt }));
    return showJson(refused('list_doubtful', reason), { doubts: shown });
  }
  const first = lineOf(doubts[0]!);
  const lines = [
    `${chalk.red('list_doubtful')}: ${printable(summary)}`,
    ...doubts.flatMap((doubt) => printDoubt(list, doubt)),
    ...causesOf(doubts),
    'Add your answer to the command:',
    `  as-new ${first}: pay line ${first}`,
    `  as-paid ${first}: skip line ${first}`,
    '  as-new all: pay each such line',
    '  as-paid all: skip each such line',
    ...(doubts.length > 1
      ? ['  as-paid 2,5-9 as-new all: skip these lines, and pay the others']
      : []),
  ];
  for (const line of lines) printError(line);
  return exitOf('list_doubtful');
};
