/** The command `node history`: lists who paid whom, as text, JSON or CSV. */
import { Fault } from '#contracts/faults.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { unconfirmedLines } from '#reference/operations/network/unconfirmed.ts';
import { periodOf, periodText, periodWords } from '#reference/operations/payments/days.ts';
import { askInEach, withOthers } from '#reference/operations/payments/others.ts';
import { STATEMENT_HEADINGS, statementRows } from '#reference/operations/payments/statement.ts';
import { HISTORY_ROWS_MAX } from '#reference/operations/shared/limits.ts';
import { brief, noteOf, short, signedAt, withTimes } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { counted, quoted, table } from '#reference/terminal/text.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { capital, wholeNumber, type ParsedArgs } from '#reference/terminal/words.ts';
import { currencyWord, show, subcommand } from '../subcommand.ts';
import { sheetWords, showSheet, wantsSheet } from './sheet.ts';

type Journal = ResultOf<'ledger.journal'>;
type Entry = Journal['entries'][number];

/** The other party of an entry: `from bob`, `to carol, dan`. */
const otherSide = (account: string, { change, from, to }: Entry): string => {
  const isPaying = change.startsWith('-') || (!change.startsWith('+') && from === account);
  const [word, names] = isPaying ? ['to', to] : ['from', from];
  return names ? `${word} ${names}` : '';
};

type Column = readonly [heading: string, cell: (entry: Entry) => string];

const columnsOf = (account: string, isEverybody: boolean): readonly Column[] => [
  ['time (UTC)', signedAt],
  ...(isEverybody
    ? ([
        ['amount', ({ amount }) => amount],
        ['from', ({ from }) => from],
        ['to', ({ to }) => to],
      ] satisfies Column[])
    : ([
        ['change', ({ change }) => change],
        ['balance', ({ balance }) => balance ?? ''],
        ['from or to', (entry) => otherSide(account, entry)],
      ] satisfies Column[])),
  ['entry', ({ id }) => brief(id)],
  ['memo', ({ memo }) => memo ?? ''],
  ['note', (entry) => noteOf({ ...entry, estimate: null })],
];

/** Whether the entries that count can still change, for a reader who has never heard of certificates. */
const finality = (entries: readonly Entry[], way: string): readonly string[] => {
  const counting = entries.filter(
    ({ status, standing }) => status === 'accepted' && standing === 'stands',
  );
  const open = counting.filter(({ settled }) => !settled).length;
  const isAll = counting.length === entries.length;
  if (counting.length === 0) return [];
  if (open === 0)
    return [`${isAll ? 'all' : 'those that count are'} settled: the stewards have certified them`];
  if (open === 1 && entries.length > 1) {
    return [
      `1 of them is provisional: it counts already, and becomes final when the stewards certify it${way}`,
    ];
  }
  const which = open === entries.length ? 'provisional' : `${open} of them are provisional`;
  return [
    `${which}: they are in the balances already, and become final when the stewards certify them${way}`,
  ];
};

/** The command for the next page: what was typed, with `after` set to this entry. */
const nextPage = ({ values, rest }: ParsedArgs, cursor: string): string => {
  const words = [...values].filter(([word]) => word !== 'after').flat();
  const typed = [...rest, ...words].filter((word) => word !== '').map((word) => quoted(word));
  return ['npm run node history', ...typed, 'after', short(cursor)].join(' ');
};

const print = (
  {
    account,
    entries: all,
    cursor,
    balance,
    idle,
    unconfirmed,
    others,
    isSteward,
    notServed,
    ...unit
  }: Journal,
  args: ParsedArgs,
): readonly string[] => {
  // This hides rulings that change nothing, as when a balance moves from a replaced key to the new one: the history
  // covers both keys.
  const entries = args.values.has('all')
    ? all
    : all.filter(({ kind, change }) => kind !== 'ruling' || Number(change) !== 0);
  const columns = columnsOf(account, args.values.has('all'))
    .map(([heading, cell]) => ({ heading, cells: entries.map(cell) }))
    .filter(({ cells }) => cells.some((cell) => cell !== ''));
  const rows = entries.map((_, row) => columns.map(({ cells }) => cells[row]!));
  const headings = columns.map(({ heading }) => heading);
  const which = args.values.has('after') ? 'the next ' : 'the first ';
  const count = `${cursor === null ? '' : which}${counted(rows.length, 'entry', 'entries')}`;
  const way = isSteward
    ? `: npm run node council propose checkpoint ${quoted(unitText(unit))}`
    : '';
  const isPeriod = periodText(args) !== '';
  return [
    `${account}, ${unitText(unit)}: ${count}${periodText(args)}`,
    ...(rows.length > 0
      ? [...withTimes(table(headings, rows), entries), ...finality(entries, way)]
      : []),
    ...(rows.length === 0 && balance
      ? [`balance${isPeriod ? ' at the end' : ''}: ${balance} ${unitText(unit)}`]
      : []),
    ...unconfirmedLines(unconfirmed),
    ...(notServed ? [notServed] : []),
    ...(cursor === null ? [] : [`more: ${nextPage(args, cursor)}`]),
    ...others.map(
      (each) =>
        `also ${counted(each.count, 'entry', 'entries')} in ${unitText(each)}: add "currency ${quoted(unitText(each))}"`,
    ),
    ...idle.map(
      (each) => `also a balance of ${each.balance} ${unitText(each)}, with no entry in this period`,
    ),
  ];
};

/** A hint if a typed option is also a member's name. With a capital letter, the word means the member. */
const hintsAbout = ({ values }: ParsedArgs, { entries }: Journal): readonly string[] => {
  const names = new Set(entries.flatMap(({ lines }) => lines.map(({ name }) => name)));
  return [...values.keys()]
    .filter((word) => names.has(word))
    .map((word) => `"${word}" is a word here. For the member, type "${capital(word)}"`);
};

const run = async (home: Home, args: ParsedArgs): Promise<number> => {
  const { values, rest } = args;
  const isSheet = wantsSheet(args, STATEMENT_HEADINGS);
  if (values.has('all') && rest[0] !== undefined) {
    throw new Fault(
      'usage',
      `history: "all" is everybody, and "${rest[0]}" is one account: type one of them`,
    );
  }
  const asked = { account: rest[0], after: values.get('after') };
  const typed = values.get('currency');
  const limit = wholeNumber(args, 'limit', HISTORY_ROWS_MAX, [1, HISTORY_ROWS_MAX]);
  const everybody = values.has('all') || (isSheet && rest.length === 0);
  const period = periodOf(args);
  const entries = (currency?: string) => ask(home, 'ledger.history', { ...asked, currency, limit });
  const journal = (currency?: string) =>
    ask(home, 'ledger.journal', {
      ...asked,
      currency,
      ...period,
      everybody,
      limit: isSheet && !values.has('limit') ? undefined : limit,
    });
  const hint = (given: Journal): void => {
    for (const each of hintsAbout(args, given)) process.stderr.write(`${commandsHere(each)}\n`);
  };
  if (isSheet) {
    const all = await askInEach(journal, typed);
    if (!all.ok) return show(all, args);
    all.value.forEach(hint);
    const notServed = all.value[0]?.notServed;
    if (notServed) printWarning(notServed);
    return showSheet(args, STATEMENT_HEADINGS, all.value.flatMap(statementRows));
  }
  // People see rulings among the entries. JSON has them only with `all` or a period.
  const isJson = values.has('json');
  const historyIn = !isJson || everybody || Object.keys(period).length > 0 ? journal : entries;
  const first = await historyIn(typed);
  const answer = isJson ? await withOthers(first, historyIn) : first;
  if (answer.ok) hint(answer.value);
  return show(answer, args, (value) => print(value, args));
};

export const history = subcommand({
  summary: 'lists the payments of WHO, by default yours',
  usage: '[WHO]',
  restMax: 1,
  words: {
    all: { summary: 'lists the payments of all accounts' },
    ...periodWords,
    ...sheetWords,
    csv: { summary: 'prints CSV, by default of all accounts and currencies' },
    ...currencyWord,
    after: {
      value: 'ID',
      summary: 'begins after this entry; older entries that arrive later are missed',
    },
    limit: {
      value: 'N',
      summary: 'the largest number of entries',
      byDefault: String(HISTORY_ROWS_MAX),
    },
  },
  run,
});
