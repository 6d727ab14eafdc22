/**
 * The exam question about flaws for lab 09 (merge and quarantine): other rules for the winner of a fork. The student
 * finds two nodes that then disagree about the same entries.
 */
import { subsetsOf, table } from '../template.ts';
import type { Change, Flaws } from './question.ts';

const LETTERS = ['A', 'B', 'C', 'D', 'E'];
const NODES = ['ann', 'ben', 'cleo', 'dan'];

interface Entry {
  readonly letter: string;
  readonly amount: number;
  /** The hour that the cheater has written into the entry. */
  readonly time: number;
}

export interface State {
  readonly entries: readonly Entry[];
  /** What each node stores, in the order of arrival. */
  readonly nodes: Readonly<Record<string, readonly Entry[]>>;
}

interface Choice extends Change<State> {
  /** The entry with the lowest rank wins. */
  readonly rank: (entry: Entry) => number;
  /** Which of several entries with that rank wins. */
  readonly tie: 'first' | 'last';
}

const BY_ARRIVAL = 'Yes. Two best entries can tie, and reach two nodes in different orders.';

const CHANGES: Readonly<Record<string, Choice>> = {
  largest: {
    rule: 'The largest amount wins. Among equal amounts, the first to arrive does.',
    inGeneral: BY_ARRIVAL,
    rank: ({ amount }) => -amount,
    tie: 'first',
  },
  smallest: {
    rule: 'The smallest amount wins. Among equal amounts, the last to arrive does.',
    inGeneral: BY_ARRIVAL,
    rank: ({ amount }) => amount,
    tie: 'last',
  },
  earliest: {
    rule: 'The earliest time wins. Among equal times, the first to arrive does.',
    inGeneral: BY_ARRIVAL,
    rank: ({ time }) => time,
    tie: 'first',
  },
  latest: {
    rule: 'The latest time wins. Among equal times, the last to arrive does.',
    inGeneral: BY_ARRIVAL,
    rank: ({ time }) => -time,
    tie: 'last',
  },
  both: {
    rule: 'The largest amount wins. Among equal amounts the earliest time does, and then the first to arrive.',
    inGeneral: BY_ARRIVAL,
    rank: ({ amount, time }) => -100 * amount + time,
    tie: 'first',
  },
  letter: {
    rule: 'The latest time wins, although the cheater chooses it. Among equal times, the later letter does.',
    inGeneral: 'No. The winner depends only on the set of entries, and never on their order.',
    rank: ({ time, letter }) => -100 * time - LETTERS.indexOf(letter),
    tie: 'first',
  },
};

const lettersOf = (entries: readonly Entry[]): string =>
  entries.map(({ letter }) => letter).join(', ');

interface View {
  readonly node: string;
  readonly stored: readonly Entry[];
  /** The entries with the lowest rank, in the order of arrival. */
  readonly best: readonly Entry[];
  readonly winner: string;
}

/**
 * For each pair of nodes, the views of both after they have exchanged entries. Each meeting begins from the given
 * state.
 */
const meetingsOf = ({ nodes }: State, { rank, tie }: Choice): readonly (readonly View[])[] =>
  subsetsOf(NODES, 2).map((pair) =>
    pair.map((node, place) => {
      const stored = [...new Set([...nodes[node]!, ...nodes[pair[1 - place]!]!])];
      const best = stored.filter((entry) => rank(entry) === Math.min(...stored.map(rank)));
      return { node, stored, best, winner: best.at(tie === 'first' ? 0 : -1)!.letter };
    }),
  );

export const forkFlaws: Flaws<State, Choice> = {
  title: 'Which entry of a fork counts?',
  minutes: 13,
  changes: CHANGES,
  draw(random) {
    const entries = LETTERS.map((letter) => ({
      letter,
      amount: 3 + 2 * random.integer(4),
      time: 9 + random.integer(4),
    }));
    const stored = NODES.map(() => random.shuffle(entries).slice(0, 2));
    if (new Set(stored.flat()).size < entries.length) return undefined;
    return { entries, nodes: Object.fromEntries(NODES.map((node, at) => [node, stored[at]!])) };
  },
  show: ({ entries, nodes }) => ({
    paragraphs: [
      `A cheater has signed five conflicting entries, and has written an amount and a time into each. Each of four nodes has received two of them. ${NODES.map((node) => `${node} got ${nodes[node]![0]!.letter}, then ${nodes[node]![1]!.letter}.`).join(' ')}`,
      'Now two nodes *meet*, once. Each gets the entries that it lacks from the other, in the order in which the other got them. A node counts only one of its entries, the winner. On a correct node, the earliest letter wins. Each change, alone, replaces this rule on all nodes.',
    ],
    figure: table(
      ['entry', 'amount', 'time'],
      entries.map(({ letter, amount, time }) => [letter, `${amount}`, `${time}:00`]),
    ),
  }),
  ask: 'find *two nodes that count different entries after their meeting.* Write each node with the entry that it then counts.',
  boxes: ['the two nodes, with their entries'],
  elsewhere: 'with other entries and orders',
  harms: (state, change) =>
    meetingsOf(state, change)
      .filter(([one, other]) => one!.winner !== other!.winner)
      .map((views) => ({
        answer: [views.map(({ node, winner }) => `${node} ${winner}`).join(', ')],
        effect: views
          .map(
            ({ node, stored, winner }) => `${node} has ${lettersOf(stored)}, and counts ${winner}.`,
          )
          .join(' '),
      })),
  whyHarmless(state, change) {
    const { rank, tie } = change;
    const ties = subsetsOf(state.entries, 2).filter(([one, other]) => rank(one!) === rank(other!));
    if (ties.length === 0)
      return 'By this rule no two entries tie, so the order of arrival never decides.';
    const meetings = meetingsOf(state, change)
      .filter(([one]) => one!.best.length > 1)
      .map(
        ([one, other]) =>
          `${one!.node} and ${other!.node} both get ${one!.winner} ${tie === 'first' ? 'before' : 'after'} the other tied entry`,
      );
    const pairs = ties.map((pair) => pair.map(({ letter }) => letter).join('–'));
    return `The order of arrival decides only a tie: ${pairs.join(', ')}. If a meeting has such a pair, it also has a better entry${meetings.length > 0 ? `, or else the two nodes agree about the order: ${meetings.join('; ')}` : ''}.`;
  },
};
