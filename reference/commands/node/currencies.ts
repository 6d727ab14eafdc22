/** The command `node currencies`: lists the currencies of the network, and chooses which of them this node follows. */
import type { ResultOf } from '#reference/operations/methods.ts';
import { table } from '#reference/terminal/text.ts';
import { choice, question } from './subcommand.ts';

type Currency = ResultOf<'currency.follow'>;

const written = ({ name, shown }: Currency): string =>
  shown === undefined || shown === name ? name : `${name} (${shown})`;

const one = {
  usage: 'CURRENCY',
  restMin: 1,
  restMax: 1,
  params: ({ rest: [currency = ''] }: { readonly rest: readonly string[] }) => ({ currency }),
};

export const currencies = choice({
  name: 'currencies',
  summary: 'lists the currencies of the network',
  verbs: {
    '': question({
      summary: 'lists the currencies of the network',
      method: 'currency.list',
      print: (list) => [
        ...table(
          ['currency', 'decimals', 'certificate', 'follows'],
          list.map((each) => [
            written(each),
            each.decimals,
            each.since ?? 'founding',
            each.isFollowed ? 'yes' : 'no',
          ]),
        ),
        ...list
          .filter(({ hindrance }) => hindrance !== null)
          .map(({ name, hindrance }) => `not in force yet in ${name}: ${hindrance}`),
      ],
    }),
    follow: question({
      ...one,
      summary: 'starts to show a currency and to store its entries',
      method: 'currency.follow',
      print: (currency) => [`this node follows ${written(currency)}`],
    }),
    leave: question({
      ...one,
      summary: 'hides a currency; if the stewards added it, stops storing its entries',
      method: 'currency.leave',
      print: (currency) => [
        `this node does not follow ${written(currency)}; ${
          currency.isFounding
            ? 'it still stores new entries, because checkpoints cover them'
            : 'its entries so far stay in the store'
        }`,
        `to follow it again: npm run node currencies follow ${currency.name}`,
      ],
    }),
  },
});
