/**
 * Check 09.9 of lab 09 (merge and quarantine) is a question. Two nodes have different branches of a fork, and the
 * learner gives their balances before and after they exchange their entries.
 */
import type { Check } from '#checkpoint';
import { comparing, fields, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Entry, Payment } from '../given.ts';
import { smallest } from './histories.ts';

const PEOPLE = ['mallory', 'ben', 'cleo'] as const;
const BOTH = ['ben', 'cleo'];

const drawAsked = (own: Random): readonly Payment[] => {
  const ids = own.shuffle(Array.from('abcdefghjkmnpqrstuvwxyz')).slice(0, 6);
  const [first, toBen, toCleo, later, ofBen, ofCleo] = ids as [string, ...string[]];
  const goesOn = own.pick(BOTH);
  const pays = (
    [id, author, to]: readonly [string | undefined, string, string],
    previous: string | undefined,
    on: readonly string[],
  ): Payment => ({
    id: id!,
    author,
    to,
    hours: 1 + own.integer(9),
    previous: previous ?? null,
    on,
  });
  return [
    pays([first, 'mallory', own.pick(BOTH)], undefined, BOTH),
    pays([toBen, 'mallory', 'ben'], first, ['ben']),
    pays([toCleo, 'mallory', 'cleo'], first, ['cleo']),
    pays([later, 'mallory', own.pick(BOTH)], goesOn === 'ben' ? toBen : toCleo, [goesOn]),
    pays([ofBen, 'ben', 'cleo'], undefined, ['ben']),
    pays([ofCleo, 'cleo', 'ben'], undefined, ['cleo']),
  ];
};

const balancesOf = (payments: readonly Payment[]): ReadonlyMap<string, number> => {
  const entries = payments.map(({ id, author, previous }): Entry => {
    return { id, author, previous, parents: [] };
  });
  const counting = smallest(entries);
  const balances = new Map<string, number>(PEOPLE.map((name) => [name, 0]));
  for (const { id, author, to, hours } of payments) {
    if (!counting.has(id)) continue;
    balances.set(author, balances.get(author)! - hours);
    balances.set(to, balances.get(to)! + hours);
  }
  return balances;
};

const MOMENTS = [
  {
    name: 'onBen',
    words: 'on the node of ben, before they meet',
    has: ({ on }: Payment) => on.includes('ben'),
    because: 'this node has no fork yet, so everything that it has counts',
  },
  {
    name: 'onCleo',
    words: 'on the node of cleo, before they meet',
    has: ({ on }: Payment) => on.includes('cleo'),
    because: 'this node has no fork yet, so everything that it has counts',
  },
  {
    name: 'together',
    words: 'after they have met',
    has: () => true,
    because:
      'one of two conflicting entries counts, and nothing that mallory signed after them; a fork costs ben and cleo no entry of their own',
  },
] as const;

const textOf = ({ id, author, to, hours, previous, on }: Payment): string =>
  `${id}  ${author} pays ${to} ${hours}, ${previous === null ? 'a first entry' : `after ${previous}`}; on the node of ${on.join(' and ')}`;

export const traceCheck: Check = comparing<readonly Payment[]>({
  id: '09.9',
  verb: 'trace',
  law: 'You can say which balances two nodes show, before and after they meet',
  points: 6,
  symbol: 'trace',
  form: { '*': { '*': 'number' } },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (payments) => [payments],
  inputText: (payments) => payments.map(textOf).join('; '),
  partsOf: (payments, answer) =>
    MOMENTS.flatMap(({ name, words, has, because }) => {
      const right = balancesOf(payments.filter(has));
      const said = fields(answer[name]);
      return PEOPLE.map((person): Part => ({
        isRight: said[person] === right.get(person),
        diagnosis: name === 'together' ? 'trace-together' : 'trace-apart',
        headline: `Your balance for ${person} is wrong ${words}`,
        saw: said[person] === undefined ? 'nothing' : printed(said[person]),
        expected: 'another number',
        because,
      }));
    }),
  question: (payments) => ({
    lines: [
      'mallory has signed two entries after the same entry. She shows one to ben, and the other one to cleo:',
      ...payments.map((payment) => `  ${textOf(payment)}`),
      'Then the two nodes meet, and both have all entries. The conflicting entry with the first letter in the alphabet counts, and the other one does not.',
      'Everybody begins with 0 hours and may owe any number of hours.',
      'Which balances do mallory, ben and cleo have on each of the two nodes before, and on both after they have met?',
      '("ben pays cleo 5" means that cleo has worked 5 hours for ben, and ben signs it.)',
    ],
  }),
  proves: '6 entries on two nodes, before and after these have met',
});
