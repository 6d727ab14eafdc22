/**
 * The commands `node dispute`, `disputes`, `refund` and `freeze`: object to an entry, list the objections, pay an entry
 * back, and stop an account whose key was stolen.
 */
import { Fault } from '#contracts/faults.ts';
import { openNode } from '#reference/daemon/ask.ts';
import { keyWarningLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { short, signedAt, toldTo, withTimes } from '#reference/operations/shared/phrases.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import { table } from '#reference/terminal/text.ts';
import { asWritten } from '#reference/terminal/commands-here.ts';
import { offlineWord, openToSign, signedEntry } from './payments/signing.ts';
import { currencyWord, question, show, showJson, subcommand } from './subcommand.ts';

export const dispute = subcommand({
  summary: 'objects to an entry that names your account',
  usage: 'ENTRY reason TEXT',
  restMin: 1,
  restMax: 1,
  words: { reason: { value: 'TEXT', summary: 'why the entry is wrong' }, ...offlineWord },
  async run(home, args) {
    const { values, rest } = args;
    const reason = values.get('reason');
    if (reason === undefined) {
      throw new Fault(
        'usage',
        'dispute: the reason is missing: npm run node dispute ENTRY reason TEXT',
      );
    }
    await using node = openToSign(home, args);
    return await node.show(
      await node.ask('ledger.dispute', { entry: rest[0]!, reason }),
      ({ id, entry }) => [`dispute ${short(id)} about entry ${short(entry)} is stored here`],
      signedEntry('dispute'),
    );
  },
});

type Filed = ResultOf<'ledger.disputes'>[number];

const isNothing = (amount: string): boolean => Number(amount) === 0;

const owedText = ({ owed }: Filed): string => (isNothing(owed) ? 'nothing' : owed);

/** The state of a dispute as it is printed. It avoids "settled", which elsewhere means covered by a certificate. */
const stateText = ({ state, gave, givenBack }: Filed): string => {
  if (state !== 'settled') return state;
  return !isNothing(gave) && Number(givenBack) >= Number(gave) ? 'given back' : 'refunded';
};

/**
 * The advice if the disputed entry gave its filer something. Nobody owes the filer anything then, but the filer can
 * give it back.
 */
const wayToGiveBack = (filed: Filed): readonly string[] => {
  const { entry, filer, gave, shown, currency, isOwn } = filed;
  const who = isOwn ? 'type' : `${filer} types`;
  return stateText(filed) === 'open' && !isNothing(gave)
    ? [
        `entry ${short(entry)} gave ${filer} ${gave} ${shown ?? currency}. To give it back, ${who}: npm run node refund ${short(entry)}`,
      ]
    : [];
};

const print = (all: readonly Filed[], currency: string | undefined): readonly string[] => {
  const filed = all.filter(({ isObjection }) => isObjection);
  return filed.length > 0
    ? [
        ...withTimes(
          table(
            [
              'filed (UTC)',
              'dispute',
              'state',
              'by',
              'entry',
              'due',
              'returned',
              'currency',
              'reason',
            ],
            filed.map((each) => [
              signedAt(each),
              short(each.id),
              stateText(each),
              each.filer,
              short(each.entry),
              owedText(each),
              each.returned,
              each.shown ?? each.currency,
              asWritten(each.reason),
            ]),
          ),
          filed,
        ),
        ...filed.flatMap(wayToGiveBack),
      ]
    : [`nobody disputes anything${currency === undefined ? '' : ` in ${currency}`}`];
};

export const disputes = subcommand({
  summary: 'lists the disputes and their refunds',
  words: { currency: { ...currencyWord['currency']!, byDefault: 'all' } },
  async run(home, args) {
    const { values } = args;
    const currency = values.get('currency');
    await using node = openNode(home);
    const first = await node.ask('ledger.disputes', { currency });
    if (!first.ok || currency !== undefined) {
      return show(first, args, (filed) => print(filed, currency));
    }
    const all = await node.ask('ledger.disputes', { everywhere: true });
    if (!all.ok || !values.has('json')) return show(all, args, (filed) => print(filed, currency));
    // In JSON, the result has only the first currency.
    const shown = new Set(first.value.map(({ id }) => id));
    return showJson(first, { others: all.value.filter(({ id }) => !shown.has(id)) });
  },
});

const printRefund = ({
  amount,
  to,
  refunds,
  id,
  dated,
  keyWarning,
  ...unit
}: ResultOf<'ledger.refund'>): readonly string[] => [
  `you gave ${to} ${amount} ${unitText(unit)} back for entry ${short(refunds)}; entry ${short(id)} is stored here`,
  ...(dated ? [dated] : []),
  ...keyWarningLines(keyWarning),
];

export const refund = subcommand({
  summary: 'pays back the amount that an entry gave you',
  usage: 'ENTRY',
  restMin: 1,
  restMax: 1,
  words: {
    memo: { value: 'TEXT', summary: 'a text for the refund' },
    anyway: { summary: 'pays back even after a ruling of the stewards, or with a forked key' },
    ...offlineWord,
  },
  async run(home, args) {
    const { values, rest } = args;
    const params = { entry: rest[0]!, memo: values.get('memo'), anyway: values.has('anyway') };
    await using node = openToSign(home, args);
    const answer = await node.ask('ledger.refund', params);
    return await node.show(answer, printRefund, signedEntry('refund'));
  },
});

export const freeze = question({
  summary: 'stops your account, if your key was stolen',
  usage: 'account',
  restMax: 1,
  method: 'ledger.freeze',
  params({ rest: [what] }) {
    if (what === 'account') return {};
    throw new Fault(
      'usage',
      'freeze: your key could pay nobody any more, and only stewards can change that. If you want it: npm run node freeze account',
    );
  },
  print: ({ frozen, peers, isRunning, notIn, isReplaced }) => [
    `the account is stopped; ${toldTo(peers, isRunning)}`,
    ...notIn.map(
      (currency) =>
        `except in ${currency}, which this node does not follow. To stop the account there too: "npm run node currencies follow ${currency}", then "npm run node freeze account"`,
    ),
    'with a copy of the key, a thief can still make one payment count, but only stewards can settle it',
    isReplaced
      ? 'the stewards have replaced this key already, and your new key is not affected'
      : `make a new key with "npm run node join INVITATION data DIR" and ask a steward: npm run node council propose replace ${frozen} by NEW`,
  ],
});
