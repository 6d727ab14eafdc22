/** The command `node pay`: makes one payment, or hands a list of payments to `list/commands.ts`. */
import { Fault } from '#contracts/faults.ts';
import { keyWarningLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { subcommand } from '../subcommand.ts';
import { offlineWord, openToSign, signedEntry } from './signing.ts';

const print = ({
  amount,
  to,
  id,
  dated,
  note,
  keyWarning,
  ...unit
}: ResultOf<'ledger.pay'>): readonly string[] => [
  `you paid ${to} ${amount} ${unitText(unit)}; entry ${short(id)} is stored here`,
  ...(note ? [note] : []),
  ...(dated ? [dated] : []),
  ...keyWarningLines(keyWarning),
];

const USAGE = 'TO AMOUNT [CURRENCY]';

export const pay = subcommand({
  summary: 'pays TO for a service: your balance falls',
  usage: USAGE,
  restMax: 3,
  words: {
    memo: { value: 'TEXT', summary: 'the purpose of the payment' },
    refunds: { value: 'ID', summary: 'marks the payment as a refund of this entry' },
    from: {
      value: 'FILE',
      summary: 'pays the list in this CSV file, in place of TO AMOUNT',
    },
    dry: { summary: 'shows the payments of the list, and pays nothing' },
    'as-new': {
      value: 'LINES',
      summary: 'pays these possible duplicates: all, or lines such as 2,5-9',
    },
    'as-paid': {
      value: 'LINES',
      summary: 'skips these possible duplicates, because they are paid',
    },
    anyway: {
      summary: 'pays even a DID that is no member, or with a forked key; pays a paid list again',
    },
    ...offlineWord,
  },
  async run(home, args) {
    const { values, rest } = args;
    if (values.has('from')) return (await import('./list/commands.ts')).payList(home, args);
    const [to, amount, currency] = rest;
    if (to === undefined || amount === undefined) {
      throw new Fault(
        'usage',
        `expected: npm run node pay ${USAGE}, or: npm run node pay from FILE`,
      );
    }
    const ofList = ['dry', 'as-new', 'as-paid'].find((word) => values.has(word));
    if (ofList) throw new Fault('usage', `"${ofList}" goes with "from FILE"`);
    const payment = {
      to,
      amount,
      currency,
      memo: values.get('memo'),
      refunds: values.get('refunds'),
      anyway: values.has('anyway'),
    };
    await using node = openToSign(home, args);
    return await node.show(await node.ask('ledger.pay', payment), print, signedEntry('payment'));
  },
});
