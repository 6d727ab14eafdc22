/**
 * The exam question about flaws for lab 12 (Byzantine broadcast): other rules for quorums and votes. The student finds
 * the votes with which two conflicting proposals are then both decided.
 */
import { table } from '../template.ts';
import type { Change, Flaws } from './question.ts';

export interface State {
  readonly n: number;
  readonly f: number;
  /** The honest members that have voted for A, and for B. */
  readonly a: number;
  readonly b: number;
}

interface Counting extends Change<State> {
  readonly quorum: (state: State) => number;
  /** The votes that A and B get in addition, through the change. */
  readonly extra?: (state: State) => readonly [a: number, b: number];
}

const FORGETFUL = 2;

const CHANGES: Readonly<Record<string, Counting>> = {
  majority: {
    rule: 'A quorum is more than half of the members.',
    inGeneral: 'Yes. Two majorities may share only one or two members, and these can be Byzantine.',
    quorum: ({ n }) => Math.floor(n / 2) + 1,
  },
  textbook: {
    rule: 'A quorum is 2f + 1 members.',
    inGeneral: 'Yes. If n > 3f + 1, two such quorums can share only Byzantine members.',
    quorum: ({ f }) => 2 * f + 1,
  },
  halfway: {
    rule: 'A quorum is at least (n + f) / 2 members.',
    inGeneral: 'Yes. If n + f is even, two such quorums can share only the f Byzantine members.',
    quorum: ({ n, f }) => Math.ceil((n + f) / 2),
  },
  threeFifths: {
    rule: 'A quorum is at least three fifths of the members.',
    inGeneral: 'Yes. Two such quorums may share only a fifth of the members, and f can be larger.',
    quorum: ({ n }) => Math.ceil((3 * n) / 5),
  },
  countedTwice: {
    rule: 'Each Byzantine member sends each of its votes twice, and both copies are counted.',
    inGeneral: 'Yes. If n ≤ 5f, so few honest votes are needed that both proposals get them.',
    quorum: ({ n, f }) => n - f,
    extra: ({ f }) => [f, f],
  },
  forgotten: {
    rule: `A restart makes a member forget its vote. ${FORGETFUL} of the honest voters for A have restarted, and have already voted for B too, in addition to those in the table.`,
    inGeneral:
      'Yes. If n ≤ 3f + 2, two quorums share so few honest members that all may have forgotten.',
    quorum: ({ n, f }) => n - f,
    extra: () => [0, FORGETFUL],
  },
  twoThirds: {
    rule: 'A quorum is at least two thirds of the members.',
    inGeneral: 'No. Two such quorums share at least n / 3 members, which is more than f.',
    quorum: ({ n }) => Math.ceil((2 * n) / 3),
  },
};

const openVotes = ({ n, f, a, b }: State): number => n - f - a - b;

/** The honest votes that A and B still need. */
const needsOf = (state: State, { quorum, extra }: Counting): readonly [number, number] => {
  const [forA, forB] = extra?.(state) ?? [0, 0];
  const needed = quorum(state) - state.f;
  return [Math.max(0, needed - state.a - forA), Math.max(0, needed - state.b - forB)];
};

const needsText = (state: State, change: Counting): string => {
  const [forA, forB] = needsOf(state, change);
  return `The quorum is ${change.quorum(state)}, so the honest votes that are still needed are ${forA} for A and ${forB} for B. The number of open votes is ${openVotes(state)}.`;
};

export const quorumFlaws: Flaws<State, Counting> = {
  title: 'Quorums that may not intersect',
  minutes: 10,
  changes: CHANGES,
  draw(random) {
    const n = 12 + random.integer(14);
    const f = 1 + random.integer(Math.floor((n - 1) / 3));
    return { n, f, a: FORGETFUL + random.integer(2), b: 1 + random.integer(3) };
  },
  show: (state) => ({
    paragraphs: [
      'Another group votes on two conflicting proposals, A and B. Of its n members, f are Byzantine. In every state, n ≥ 3f + 1. Each Byzantine member has voted for both proposals. An honest member votes once.',
      'A proposal is decided when it has the votes of a quorum. The correct protocol uses quorums of n − f members. Each change is made alone.',
    ],
    figure: table(
      ['members', ''],
      [
        ['all: n', state.n],
        ['Byzantine: f', state.f],
        ['honest, voted for A', state.a],
        ['honest, voted for B', state.b],
        ['honest, not voted yet', openVotes(state)],
      ].map((row) => row.map(String)),
    ),
  }),
  ask: 'let honest members that have not voted yet vote so that *both proposals are decided.* Use as few of them as possible. Where no more votes are needed, write the number 0.',
  boxes: ['more votes for A', 'more votes for B'],
  elsewhere: 'with another n, f and votes',
  harms(state, change) {
    const [forA, forB] = needsOf(state, change);
    if (forA + forB > openVotes(state)) return [];
    return [{ answer: [`${forA}`, `${forB}`], effect: needsText(state, change) }];
  },
  whyHarmless: needsText,
};
