/**
 * Asks the user about the doubtful lines of `node pay from FILE`, which may be paid already, and reads the options
 * `as-new` and `as-paid` that answer the question.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { refused } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { RECENT_HOURS, type Settled } from '#reference/operations/payments/list/match.ts';
import { brief } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { exitOf } from '#reference/terminal/exit.ts';
import { printError } from '#reference/terminal/print.ts';
import { allPrintable, counted, printable, timeInText } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { showJson } from '../../subcommand.ts';
import type { PaymentList } from './read.ts';

type Doubt = ResultOf<'ledger.pay.check'>['doubts'][number];
type Candidate = Doubt['earlier'][number];

/** The summary below the doubtful lines is cut to this size, so that it fits on one screen with the answers. */
const GROUPS_MAX = 4;
const RANGES_MAX = 6;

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

/** Whether a wrong clock hides the age of the payment that most likely paid the line. */
export const hasUnknownAge = ({ earlier }: Doubt): boolean => earlier[0]!.ageMs === null;

const ageText = ({ ageMs }: Candidate): string => {
  if (ageMs === null) return 'at an unknown time';
  const minutes = Math.floor(ageMs / 60_000);
  const hours = Math.floor(minutes / 60);
  if (hours < 2) return `${counted(minutes, 'minute', 'minutes')} ago`;
  return hours < 48 ? `${hours} hours ago` : `${Math.round(hours / 24)} days ago`;
};

/** How a payment relates to its line, and when it was made. */
const causeText = (candidate: Candidate): string => {
  const paid = `paid ${ageText(candidate)}`;
  if (candidate.differs === null) return `the same was ${paid}`;
  return candidate.differs === 'memo'
    ? `a similar memo was ${paid}`
    : `the same memo was ${paid}, with other columns or another title`;
};

const DIFFERENCES = { memo: 'similar memo', columns: 'other columns or title' };

const candidateText = (candidate: Candidate): string =>
  [
    memoText(candidate.memo),
    `paid ${ageText(candidate)} (${timeInText(candidate.timestamp)})`,
    `entry ${brief(candidate.id)}`,
    ...(candidate.differs ? [DIFFERENCES[candidate.differs]] : []),
    ...(candidate.isGivenBack ? ['given back since'] : []),
  ].join(', ');

/** Shows a line of the list, and below it the earlier payments that may have paid it. */
const printDoubt = ({ payments, columns }: PaymentList, doubt: Doubt): readonly string[] => {
  const { line, unread } = payments[doubt.index]!;
  const cells = unread.flatMap((cell, at) => (cell === '' ? [] : [`${columns[at]}: ${cell}`]));
  const { to, amount, memo, earlier, ...unit } = allPrintable(doubt);
  return [
    `line ${line}: ${amount} ${unitText(unit)} to ${to}`,
    `  now:     ${[memoText(memo), ...allPrintable(cells)].join(', ')}`,
    ...earlier.map((each) => `  earlier: ${candidateText(each)}`),
  ];
};

/** The lines of the doubts, in the form that an answer takes: `2,5-9`. */
const rangesText = ({ payments }: PaymentList, doubts: readonly Doubt[]): string => {
  const indexes = new Set(doubts.map(({ index }) => index));
  const starts = [...indexes].filter((index) => !indexes.has(index - 1));
  const ends = [...indexes].filter((index) => !indexes.has(index + 1));
  const ranges = starts
    .slice(0, RANGES_MAX)
    .map((start, at) =>
      [...new Set([start, ends[at]!])].map((index) => payments[index]!.line).join('-'),
    );
  return `${ranges.join(',')}${starts.length > RANGES_MAX ? ' and more' : ''}`;
};

/** Groups the lines by cause and age, the newest first. This shows where an interrupted list has stopped. */
const printGroups = (list: PaymentList, doubts: readonly Doubt[]): readonly string[] => {
  const dateOf = ([first]: readonly Doubt[]): number => first!.earlier[0]!.timestamp;
  const groups = [...Map.groupBy(doubts, ({ earlier }) => causeText(earlier[0]!))].toSorted(
    ([, one], [, other]) => dateOf(other) - dateOf(one),
  );
  const rest = groups.slice(GROUPS_MAX).flatMap(([, group]) => group);
  return [
    ...groups
      .slice(0, GROUPS_MAX)
      .map(
        ([cause, group]) =>
          `  ${group.length === 1 ? 'line' : 'lines'} ${rangesText(list, group)}: ${cause}`,
      ),
    ...(rest.length > 0 ? [`  ${counted(rest.length, 'more line', 'more lines')}: see above`] : []),
  ];
};

const FUTURE_ADVICE =
  'A payment is dated in the future, or the clock of this computer is behind. ' +
  '"as-new" needs line numbers here, and pays them again if you repeat it';

/** Why the command cannot decide by itself. Other columns need no explanation. */
const reasonsOf = (doubts: readonly Doubt[]): ReadonlySet<string> =>
  new Set(
    doubts.flatMap(({ earlier: [first] }) => {
      if (first!.ageMs === null) return [`${FUTURE_ADVICE}.`];
      if (first!.differs === 'memo') return ['A spreadsheet may have changed the memo.'];
      if (first!.differs === 'columns') return [];
      return [`After ${RECENT_HOURS} hours, only you know whether the same is due again.`];
    }),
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
  const isAgeUnknown = doubts.some(hasUnknownAge);
  if (args.values.has('json')) {
    const reason =
      `${summary}. Add "as-new LINES" to pay lines, and "as-paid LINES" to skip them. ` +
      `LINES is "all", or such as 2,5-9${isAgeUnknown ? `. ${FUTURE_ADVICE}` : ''}`;
    const shown = doubts.map(({ index, ...doubt }) => ({ line: lineOf({ index }), ...doubt }));
    return showJson(refused('list_doubtful', reason), { doubts: shown });
  }
  const first = lineOf(doubts[0]!);
  const lines = [
    `${chalk.red('list_doubtful')}: ${printable(summary)}`,
    ...doubts.flatMap((doubt) => printDoubt(list, doubt)),
    'Nothing is paid, because:',
    ...printGroups(list, doubts),
    ...reasonsOf(doubts),
    'Add your answer to the command:',
    `  as-new ${first}: pay line ${first}`,
    `  as-paid ${first}: skip line ${first}`,
    ...(isAgeUnknown ? [] : ['  as-new all: pay each such line']),
    '  as-paid all: skip each such line',
    ...(doubts.length > 1 && !isAgeUnknown
      ? ['  as-paid 2,5-9 as-new all: skip these lines, and pay the others']
      : []),
  ];
  for (const line of lines) printError(line);
  return exitOf('list_doubtful');
};
