/**
 * The questions of lab 05 (mini-ledger). In 05.9 the learner computes verdicts by hand. In 05.10 the learner makes two
 * faulty nodes disagree. These nodes judge an entry by all that they have stored, instead of by its causal history.
 */
import type { Check, Finding, TraceLine } from '#checkpoint';
import type { CreateLedger, Payment } from '#given/lab-05-mini-ledger';
import {
  comparing,
  fields,
  printed,
  witnessing,
  type Part,
} from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import { balancesOf, create } from '../reference/ledger.ts';
import { createPast } from '../reference/past.ts';
import {
  drawMoves,
  entriesOf,
  entryText,
  LIMIT,
  parentsText,
  pays,
  verdictsOf,
  type Move,
} from './history.ts';
import { play } from './play.ts';
import { judgesOnArrival } from './faults.ts';
import { knownTo } from './verdict-reasons.ts';

const PEOPLE = ['ann', 'ben', 'cleo'] as const;

// --- 05.9 ---------------------------------------------------------------------------------------------

const ENTRIES = 6;

/** Generates a history in which judging by causal history and judging on arrival give different verdicts. */
const drawAsked = (own: Random): readonly Move[] => {
  for (;;) {
    const moves = drawMoves(own, ENTRIES, () => ({ hours: 2 + own.integer(8) }), PEOPLE, 0.5);
    const verdicts = verdictsOf(moves);
    const arrived = play(judgesOnArrival, createPast(), moves).map(({ decided }) => decided[0]![1]);
    const differing = verdicts.filter((verdict, place) => verdict !== arrived[place]).length;
    const refused = verdicts.filter((verdict) => verdict !== 'accepted').length;
    if (differing > 0 && refused < 3) return moves;
  }
};

const paymentsOf = (moves: readonly Move[]): readonly Payment[] => {
  const entries = entriesOf(moves);
  return moves.map(({ author, to, hours }, place) => ({
    author,
    to,
    hours,
    links: entries[place]!.links.map(
      (id) => entries.findIndex((entry) => entry.id === id) + 1,
    ).sort((left, right) => left - right),
  }));
};

const paymentText = ({ author, to, hours, links }: Payment, index: number): string =>
  `${index + 1}: ${author} pays ${to} ${hours}${parentsText(links) || ', no parents'}`;

const balancesAfter = (moves: readonly Move[]): ReadonlyMap<string, bigint> => {
  const verdicts = verdictsOf(moves);
  return balancesOf(entriesOf(moves).filter((_, place) => verdicts[place] === 'accepted'));
};

const traceCheck: Check = comparing<readonly Move[]>({
  id: '05.9',
  verb: 'trace',
  law: 'You can say which entries are accepted, and who has how many hours after them',
  points: 7,
  symbol: 'trace',
  form: { accepted: ['number'], balances: { '*': 'number' } },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (moves) => [paymentsOf(moves)],
  inputText: (moves) => paymentsOf(moves).map(paymentText).join('; '),
  partsOf(moves, answer): readonly Part[] {
    const verdicts = verdictsOf(moves);
    const said = Array.isArray(answer['accepted']) ? (answer['accepted'] as unknown[]) : [];
    const entries = moves.map(({ author, hours }, place): Part => {
      const isAccepted = verdicts[place] === 'accepted';
      const isSaid = said.includes(place + 1);
      const known = knownTo(moves, verdicts, place);
      return {
        isRight: isSaid === isAccepted,
        diagnosis: 'trace-verdict-wrong',
        headline: `Your verdict for entry ${place + 1} is wrong`,
        saw: isSaid ? 'accepted' : 'refused',
        expected: isSaid ? 'refused' : 'accepted',
        because: `in the causal history of entry ${place + 1}, ${author} has ${known}; ${known} - ${hours} = ${known - BigInt(hours)}, and the limit is ${LIMIT}`,
      };
    });
    const balances = fields(answer['balances']);
    const right = balancesAfter(moves);
    const sums = PEOPLE.map((name): Part => {
      const expected = Number(right.get(name) ?? 0n);
      return {
        isRight: (balances[name] ?? 0) === expected,
        diagnosis: 'trace-balance-wrong',
        headline: `Your balance for ${name} is wrong`,
        saw: balances[name] === undefined ? 'nothing' : printed(balances[name]),
        expected: 'another number',
        because:
          'only accepted entries count: they take hours from the author, and add them to the other',
      };
    });
    return [...entries, ...sums];
  },
  question: (moves) => ({
    lines: [
      `Everybody begins with 0 hours and may owe ${LIMIT}. These entries come to your node, in this order:`,
      ...paymentsOf(moves).map((payment, index) => `  ${paymentText(payment, index)}`),
      'Which of them are accepted? Which balances do ann, ben and cleo have at the end?',
      '("ann pays ben 5" means that ben has worked 5 hours for ann, and ann signs it.)',
    ],
  }),
  proves: `${ENTRIES} entries, each judged by its causal history`,
});

// --- 05.10 --------------------------------------------------------------------------------------------

/** The payment on which the two nodes must disagree. */
export type Asked = Pick<Payment, 'author' | 'to' | 'hours'>;

interface Witness {
  readonly moves: readonly Move[];
  readonly first: readonly number[];
  readonly second: readonly number[];
}

const ENTRIES_MAX = 5;
const PAYMENT = /^(ann|ben|cleo) pays (ann|ben|cleo) ([1-9]\d{0,2})$/;

const isOrder = (value: unknown, count: number): value is readonly number[] =>
  Array.isArray(value) &&
  value.length === count &&
  Array.from({ length: count }, (_, index) => index + 1).every((number) => value.includes(number));

export const read = (_: Asked, answer: unknown): { readonly witness: Witness } | Finding => {
  const { entries, first, second } = fields(answer);
  const refuse = (headline: string, saw: unknown, expected: string): Finding => ({
    diagnosis: 'no-witness',
    headline,
    input: printed(answer),
    saw: printed(saw),
    expected,
    because: 'the entries are given to two nodes, in these orders',
  });
  const texts: readonly unknown[] = Array.isArray(entries) ? entries : [];
  if (texts.length === 0 || texts.length > ENTRIES_MAX) {
    return refuse('The answer needs a list of entries', entries, `1 to ${ENTRIES_MAX} entries`);
  }
  const moves: Move[] = [];
  for (const text of texts) {
    const [, author, to, hours] = PAYMENT.exec(String(text)) ?? [];
    if (author === undefined || author === to) {
      return refuse(
        'An entry of the answer cannot be read',
        text,
        "such as 'ann pays ben 5', with ann, ben or cleo",
      );
    }
    moves.push(pays(author, to!, Number(hours)));
  }
  for (const order of [first, second]) {
    if (!isOrder(order, moves.length)) {
      const numbers = moves.map((__, index) => index + 1).join(', ');
      return refuse(
        'An order must list each entry once, counted from 1',
        order,
        `each of ${numbers} once`,
      );
    }
  }
  return { witness: { moves, first, second } as Witness };
};

/** Returns the same entries, set to arrive in `order`. That list has their numbers, counted from 1. */
export const inOrder = (moves: readonly Move[], order: readonly number[]): readonly Move[] =>
  moves.map((move, place) => ({ ...move, comes: [order.indexOf(place + 1)] }));

/** The verdict of each entry on a node to which they come in this order. */
const verdictsOn = (
  createLedger: CreateLedger,
  moves: readonly Move[],
  order: readonly number[],
): ReadonlyMap<string, string> => {
  const coming = inOrder(moves, order);
  return new Map(play(createLedger, createPast(), coming).flatMap(({ decided }) => decided));
};

const witnessCheck: Check = witnessing<Asked, Witness>({
  id: '05.10',
  verb: 'explain',
  law: 'You can show two nodes that disagree, because they judge by what they have',
  points: 7,
  symbol: 'explain',
  form: { entries: ['string'], first: ['number'], second: ['number'] },
  subjects: 'ledgers',
  draw: ({ own }) => {
    const [author, to] = own.shuffle(PEOPLE) as [string, string];
    return [{ author, to, hours: 3 + own.integer(7) }];
  },
  argumentsOf: (asked) => [asked],
  read,
  faultsOf: () => ({ shown: 'judges-on-arrival', hidden: [] }),
  play(_, { moves, first, second }, fault) {
    const createLedger = fault === undefined ? create : judgesOnArrival;
    const [here, there] = [first, second].map((order) => verdictsOn(createLedger, moves, order));
    const ids = entriesOf(moves).map(({ id }) => id);
    const lines = ids.map((id, place): TraceLine => ({
      text: `${entryText(moves, place)}: ${here!.get(id)} on the first node, ${there!.get(id)} on the second`,
    }));
    return {
      harms: ids
        .filter((id) => here!.get(id) !== there!.get(id))
        .map((id) => `${id} is ${here!.get(id)} on one node and ${there!.get(id)} on the other`),
      outcome: 'both nodes give the same verdicts',
      trace: lines,
      events: lines,
    };
  },
  wish: ({ author, to, hours }) => ({
    text: `"${author} pays ${to} ${hours}" is accepted on one node and refused on the other`,
    isMet: (harms, { moves }) =>
      entriesOf(moves).some(({ id }, place) => {
        const move = moves[place]!;
        const isAsked = move.author === author && move.to === to && move.hours === hours;
        return isAsked && harms.some((harm) => harm.startsWith(`${id} is `));
      }),
  }),
  question: ({ author, to, hours }) => ({
    lines: [
      'Two nodes judge each entry by all entries that they have at this moment, and not by its causal history.',
      `Write at most ${ENTRIES_MAX} entries, and the orders in which they come to the two nodes.`,
      `One entry must be "${author} pays ${to} ${hours}". It must be accepted on one node and refused on the other.`,
      `Everybody begins with 0 hours and may owe ${LIMIT}.`,
      'The only parent of an entry is the one before by the same author, and the entry waits for it.',
    ],
  }),
  proves: 'the same entries in two orders, on a correct ledger and on one that judges on arrival',
});

/** `witnessCheck` with this lab's own feedback for an answer that does not make the nodes disagree. */
const explainCheck: Check = {
  ...witnessCheck,
  judge(input, answer) {
    const found = witnessCheck.judge(input, answer);
    if (found?.diagnosis !== 'witness-too-weak') return found;
    const { author } = input as Asked;
    return {
      ...found,
      headline: 'Both nodes give the same verdicts',
      input: printed(answer),
      because: `when an entry of ${author} comes, ${author} has enough hours on both nodes, or on neither`,
    };
  },
};

export const questionChecks: readonly Check[] = [traceCheck, explainCheck];
