/** The command `node pay`: makes one payment, or hands a list of payments to `list/commands.ts`. */
import { Fault } from '#contracts/faults.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { keyWarningLines } from '#reference/operations/credit/advice.ts';
import type { ParamsOf, ResultOf } from '#reference/operations/methods.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import { short, toldTo } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { show, subcommand } from '../subcommand.ts';
import { canConfirm, confirm } from './confirm.ts';

const print = ({
  amount,
  to,
  id,
  peers,
  dated,
  note,
  isRunning,
  keyWarning,
  ...unit
}: ResultOf<'ledger.pay'>): readonly string[] => [
  `you paid ${to} ${amount} ${unitText(unit)}; entry ${short(id)} is stored here`,
  ...(note ? [note] : []),
  ...(dated ? [dated] : []),
  toldTo(peers, isRunning),
  ...keyWarningLines(keyWarning),
];

/** Pays at once if the payee can spend the payment, and otherwise asks first. */
const payConfirmed = async (
  home: Home,
  payment: ParamsOf<'ledger.pay'>,
): Promise<MethodAnswer<ResultOf<'ledger.pay'>>> => {
  const first = await ask(home, 'ledger.pay', { ...payment, spendable: true });
  if (first.ok || first.status !== 'key_forked') return first;
  const paid = (await confirm(first.reason)) ?? (await ask(home, 'ledger.pay', payment));
  if (!paid.ok) return paid;
  // The person has read the warning.
  const { keyWarning: _, ...value } = paid.value;
  return { ...paid, value };
};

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
      summary:
        'pays even a replaced key or a DID that resembles a known one; pays a paid list again',
    },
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
    const answer = await (canConfirm(args)
      ? payConfirmed(home, payment)
      : ask(home, 'ledger.pay', payment));
    return show(answer, args, print);
  },
});
