/** The command `node balances`: lists the balance and the credit limit of each account, as text, JSON or CSV. */
import { ask } from '#reference/daemon/ask.ts';
import { obstacleLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { askInEach, withOthers } from '#reference/operations/payments/others.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { quoted } from '#reference/terminal/text.ts';
import { peopleTable } from '../people-table.ts';
import { show, subcommand } from '../subcommand.ts';
import { sheetWords, showSheet, wantsSheet } from './sheet.ts';

type Balances = ResultOf<'ledger.balance'>;

const print = ({
  accounts,
  idle,
  sum,
  others,
  forks,
  shortfalls,
  unmoved,
  notServed,
  ...unit
}: Balances): readonly string[] => [
  ...peopleTable(
    ['account', 'balance', 'may owe', 'did'],
    [...accounts, ...idle].map(({ name, balance, limit, did }) => [name, balance, limit, did]),
  ),
  `sum ${sum} ${unitText(unit)}`,
  ...obstacleLines({ forks, shortfalls, unmoved }),
  ...(notServed ? [notServed] : []),
  ...others.map(
    (each) => `also ${unitText(each)}: npm run node balances ${quoted(unitText(each))}`,
  ),
];

const SHEET_HEADINGS = ['account', 'balance', 'may owe', 'currency', 'DID'];

export const balances = subcommand({
  summary: 'lists the balance and limit of each account',
  usage: '[CURRENCY]',
  restMax: 1,
  words: sheetWords,
  async run(home, args) {
    const [typed] = args.rest;
    const balancesIn = (currency?: string) => ask(home, 'ledger.balance', { currency });
    if (!wantsSheet(args, SHEET_HEADINGS)) {
      const first = await balancesIn(typed);
      return show(
        args.values.has('json') ? await withOthers(first, balancesIn) : first,
        args,
        print,
      );
    }
    const all = await askInEach(balancesIn, typed);
    if (!all.ok) return show(all, args);
    const notServed = all.value[0]?.notServed;
    if (notServed) printWarning(notServed);
    const rows = all.value.flatMap(({ accounts, idle, ...unit }) =>
      [...accounts, ...idle].map(({ name, balance, limit, did }) => [
        name,
        { amount: balance },
        { amount: limit },
        unitText(unit),
        did,
      ]),
    );
    return showSheet(args, SHEET_HEADINGS, rows);
  },
});
