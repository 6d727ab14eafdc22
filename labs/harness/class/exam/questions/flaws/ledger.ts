/**
 * The exam question about flaws for lab 05 (the ledger): rules that compute a balance from other entries than the
 * accepted ones of the causal history. The student finds an entry about which two nodes then disagree.
 */
import { LIMIT } from '#labs/lab-05-mini-ledger/checks/history.ts';
import { listed } from '#reference/picture/sentences.ts';
import { ordersOf, signed, table } from '../template.ts';
import type { Change, Flaws, Harm } from './question.ts';

const PEOPLE = ['ann', 'ben', 'cleo'];
const ENTRIES = 4;

interface Entry {
  /** Entries are counted from 1. */
  readonly number: number;
  readonly payer: string;
  readonly payee: string;
  readonly hours: number;
  /** The numbers of the entries in its causal history. */
  readonly history: readonly number[];
}

export interface State {
  readonly balances: Readonly<Record<string, number>>;
  readonly entries: readonly Entry[];
}

interface Judged {
  readonly entry: Entry;
  /** The payer's balance, as the node has computed it. */
  readonly balance: number;
  readonly isAccepted: boolean;
}

interface Counting extends Change<State> {
  /** Chooses the entries that count for `entry`, among those that have arrived before it. */
  readonly counted: (arrived: readonly Judged[], entry: Entry) => readonly Judged[];
}

/** Counts the accepted entries of the causal history, and those other accepted entries that pass a test. */
const historyAnd =
  (isCounted: (entry: Entry) => boolean): Counting['counted'] =>
  (arrived, { history }) =>
    arrived.filter(
      ({ entry, isAccepted }) => isAccepted && (history.includes(entry.number) || isCounted(entry)),
    );

const BY_ARRIVAL =
  'Yes. A concurrent payment to or by the payer can count on one node and not on another, and can decide the verdict.';

const CHANGES: Readonly<Record<string, Counting>> = {
  large: {
    rule: 'It also counts each other accepted entry with an amount of at least 6.',
    inGeneral: BY_ARRIVAL,
    counted: historyAnd(({ hours }) => hours >= 6),
  },
  small: {
    rule: 'It also counts each other accepted entry with an amount of at most 4.',
    inGeneral: BY_ARRIVAL,
    counted: historyAnd(({ hours }) => hours <= 4),
  },
  trusted: {
    rule: 'It also counts each other accepted entry whose payer is ben.',
    inGeneral: BY_ARRIVAL,
    counted: historyAnd(({ payer }) => payer === 'ben'),
  },
  first: {
    rule: 'It also counts each other accepted entry that has an empty causal history.',
    inGeneral: BY_ARRIVAL,
    counted: historyAnd(({ history }) => history.length === 0),
  },
  optimistic: {
    rule: 'It also counts each refused entry outside the causal history, as if it were accepted.',
    inGeneral: BY_ARRIVAL,
    counted: (arrived, { history }) =>
      arrived.filter(({ entry, isAccepted }) => history.includes(entry.number) === isAccepted),
  },
  refused: {
    rule: 'It counts all entries of the causal history, even the refused ones.',
    inGeneral: 'No. The balance still depends only on the causal history, which all nodes share.',
    counted: (arrived, { history }) =>
      arrived.filter(({ entry }) => history.includes(entry.number)),
  },
};

/** The verdicts of one node for each order of arrival. */
const runsOf = ({ balances, entries }: State, { counted }: Counting): readonly Judged[][] =>
  ordersOf(entries, ({ history }, { number }) => history.includes(number)).map((order) => {
    const arrived: Judged[] = [];
    for (const entry of order) {
      const balance = counted(arrived, entry).reduce(
        (sum, { entry: { payer, payee, hours } }) =>
          sum + hours * (Number(payee === entry.payer) - Number(payer === entry.payer)),
        balances[entry.payer]!,
      );
      arrived.push({ entry, balance, isAccepted: balance - entry.hours >= -LIMIT });
    }
    return arrived;
  });

/** The ways in which a node can judge an entry: one for each balance, with a run that leads to it. */
const verdictsOf = (
  runs: readonly Judged[][],
  entry: Entry,
): readonly (readonly [Judged, Judged[]])[] => {
  const all = runs.map((run) => [run.find((each) => each.entry === entry)!, run] as const);
  return [...new Map(all.map((each) => [each[0].balance, each])).values()];
};

const orderText = (run: readonly Judged[]): string =>
  run.map(({ entry }) => entry.number).join(', ');

export const ledgerFlaws: Flaws<State, Counting> = {
  title: 'Ledgers that count other entries',
  minutes: 14,
  changes: CHANGES,
  draw(random) {
    const [one, two] = [-1 - random.integer(9), -1 - random.integer(9)];
    const amounts = random.shuffle([one, two, -one - two]);
    const entries: Entry[] = [];
    for (let number = 1; number <= ENTRIES; number++) {
      const [payer = '', payee = ''] = random.shuffle(PEOPLE);
      const parents = entries.filter((each) => each.payer === payer || random.next() < 0.15);
      const history = new Set(parents.flatMap((each) => [...each.history, each.number]));
      const hours = 2 + random.integer(8);
      entries.push({ number, payer, payee, hours, history: [...history].sort((a, b) => a - b) });
    }
    if (entries.flatMap(({ history }) => history).length !== 2) return undefined;
    const balances = Object.fromEntries(PEOPLE.map((name, place) => [name, amounts[place]!]));
    return { balances, entries };
  },
  show: ({ balances, entries }) => ({
    paragraphs: [
      `All nodes begin with these balances: ${listed(PEOPLE.map((name) => `${name} ${signed(balances[name]!)}`))}. Then the four entries reach each node in any order, but none arrives before its causal history.`,
      `A node judges an entry once, when it arrives, and accepts it if the payer’s balance − amount ≥ ${signed(-LIMIT)}. Of the entries judged so far, a correct node counts only the accepted ones of the causal history. Each change is made alone, on all nodes.`,
    ],
    figure: table(
      ['entry', 'causal history'],
      entries.map(({ number, payer, payee, hours, history }) => [
        `${number}: ${payer} pays ${payee} ${hours}`,
        history.join(', ') || 'empty',
      ]),
    ),
  }),
  ask: 'find *an entry that one node can accept, and another refuse.* Give the balance that each of the two nodes computes for the payer, before it subtracts the amount.',
  boxes: ['entry', 'the two balances'],
  elsewhere: 'with other balances and entries',
  harms(state, change) {
    const runs = runsOf(state, change);
    return state.entries.flatMap((entry) => {
      const verdicts = verdictsOf(runs, entry);
      return verdicts.flatMap(([yes, accepting]) =>
        verdicts
          .filter(([no]) => yes.isAccepted && !no.isAccepted)
          .map(([no, refusing]): Harm => ({
            answer: [`${entry.number}`, `${signed(yes.balance)} and ${signed(no.balance)}`],
            effect: `Entry ${entry.number} is accepted at ${signed(yes.balance)} in the order ${orderText(accepting)}, and refused at ${signed(no.balance)} in the order ${orderText(refusing)}.`,
          })),
      );
    });
  },
  whyHarmless(state, change) {
    const runs = runsOf(state, change);
    const judged = state.entries.map((entry) => verdictsOf(runs, entry).map(([each]) => each));
    const varying = judged.flatMap((ways, place) =>
      ways.length > 1
        ? `for entry ${place + 1} (balance ${ways.map(({ balance }) => signed(balance)).join(' or ')})`
        : [],
    );
    const verdicts = judged.map(
      ([way], place) => `${place + 1} is ${way!.isAccepted ? 'accepted' : 'refused'}`,
    );
    const effect =
      varying.length > 0
        ? `The change can count one only ${listed(varying)}, which does not cross the limit.`
        : 'No such payment meets the condition of the change.';
    return `A payer’s own entries are not concurrent here, so only a concurrent payment to a payer could matter. ${effect} In every order, ${listed(verdicts)}.`;
  },
};
