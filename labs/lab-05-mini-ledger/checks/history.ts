/**
 * Generates, shrinks and describes histories, the inputs of most checks of lab 05 (mini-ledger). A history lists who
 * paid whom, and which entries each author had seen. A `place` is an index in that list.
 */
import { createHash } from 'node:crypto';
import type { TraceLine } from '#checkpoint';
import type { Entry, Line, Objection, Verdict } from '#given/lab-05-mini-ledger';
import { remembering } from '#labs/harness/checks/remembering.ts';
import type { Random } from '#reference/sim/random.ts';
import { create } from '../reference/ledger.ts';
import { createPast } from '../reference/past.ts';

export const NAMES = ['ann', 'ben', 'cleo', 'dora'] as const;

/** `labs/marks.md` promises that no history is longer. */
export const ENTRIES_MAX = 400;

/** The description of one entry of a history. The author's previous entry is always one of its parents. */
export interface Move {
  readonly author: string;
  readonly to: string;
  readonly hours: number;
  /** The indexes of the entry's other parents in the history. */
  readonly sees: readonly number[];
  /** The hours that the author may owe after this entry. The default is `LIMIT`. */
  readonly limit?: number;
  /** The way in which the entry's lines are invalid. */
  readonly fault?: Objection;
  /** The form of the lines, if they are not just one debit and one credit. */
  readonly shape?: keyof typeof SHAPES;
  /** Whether the author's previous entry is the last of the parents instead of the first. */
  readonly isOwnLast?: boolean;
  /** Whether the entry counts as refused, whatever its content. The checks that test only `Past` use this. */
  readonly isRefused?: boolean;
  /** The times at which the entry and its copies arrive at a node. The default is the entry's index in the history. */
  readonly comes?: readonly number[];
}

export const LIMIT = 10;
export const limitOf = ({ limit = LIMIT }: Move): bigint => BigInt(limit);

export const pays = (
  author: string,
  to: string,
  hours: number,
  sees: readonly number[] = [],
  more: Pick<Move, 'limit' | 'fault' | 'isRefused' | 'shape' | 'isOwnLast'> = {},
): Move => ({ author, to, hours, sees, ...more });

/** The values from which the lines of an entry are built. `helper` is a third account. */
interface Deal {
  readonly payer: string;
  readonly worker: string;
  readonly helper: string;
  readonly amount: bigint;
}

const debit = (account: string, amount: bigint): Line => ({ account, debit: amount });
const credit = (account: string, amount: bigint): Line => ({ account, credit: amount });

const plain = ({ payer, worker, amount }: Deal): Line[] => [
  debit(worker, amount),
  credit(payer, amount),
];

const SHAPES = {
  /** The payer has two credits. */
  split: ({ payer, worker, amount }: Deal) =>
    [credit(payer, 1n), debit(worker, amount), credit(payer, amount - 1n)].filter(
      (line) => line.credit !== 0n,
    ),
  /** The payer gives 2 hours too many, and gets them back. */
  change: ({ payer, worker, amount }: Deal) => [
    debit(payer, 2n),
    debit(worker, amount),
    credit(payer, amount + 2n),
  ],
  /** Somebody else has worked 1 more hour. */
  shared: ({ payer, worker, helper, amount }: Deal) => [
    debit(helper, 1n),
    debit(worker, amount),
    credit(payer, amount + 1n),
  ],
  /** The worker has a credit too, and still gains. */
  refund: ({ payer, worker, amount }: Deal) => [
    credit(worker, 2n),
    debit(worker, amount + 2n),
    credit(payer, amount),
  ],
  /** Somebody else pays 1 more hour, without having signed. */
  joint: ({ payer, worker, helper, amount }: Deal) => [
    debit(worker, amount + 1n),
    credit(payer, amount),
    credit(helper, 1n),
  ],
  /** Nothing moves, and the payer has no line. */
  idle: ({ worker, amount }: Deal) => [debit(worker, amount), credit(worker, amount)],
  empty: (): Line[] => [],
};

const linesOf = ({ author, to, hours, fault, shape }: Move): readonly Line[] => {
  const [worker, payer] = fault === 'unauthorised' ? [author, to] : [to, author];
  const helper = NAMES.find((name) => name !== author && name !== to)!;
  const lines: Line[] = (shape ? SHAPES[shape] : plain)({
    payer,
    worker,
    helper,
    amount: BigInt(hours),
  });
  if (fault !== 'unbalanced') return lines;
  return lines.map((line) =>
    line.account === worker && line.debit ? debit(worker, line.debit + 1n) : line,
  );
};

/**
 * Returns an id like those in a node: a hash, which shows neither the author nor the order. All these ids begin and end
 * with the same characters.
 */
export const hashed = (id: string): string =>
  createHash('sha256').update(id).digest('hex').slice(0, 16).padStart(40, 'a').padEnd(64, 'a');

/** The entries of a history, with ids such as `ann#2` or others. Each comes after its parents. */
export const entriesOf = (
  moves: readonly Move[],
  idOf = (id: string): string => id,
): readonly Entry[] => {
  const chains = new Map<string, string[]>();
  const ids: string[] = [];
  return moves.map((move): Entry => {
    const { author, sees, isOwnLast } = move;
    const chain = chains.getOrInsertComputed(author, () => []);
    const id = idOf(`${author}#${chain.length + 1}`);
    const links = [...chain.slice(-1), ...sees.map((place) => ids[place]!)];
    if (isOwnLast) links.reverse();
    chain.push(id);
    ids.push(id);
    return { id, author, links: [...new Set(links)], lines: linesOf(move) };
  });
};

/** The entries of a history, for use in feedback. The code under test never gets these objects. */
export const shownEntriesOf = remembering((moves: readonly Move[]) => entriesOf(moves));

/** Returns the indexes of the entries in their order of arrival. */
export const arrivalsOf = (moves: readonly Move[]): readonly number[] =>
  moves
    .flatMap(({ comes }, place) => (comes ?? [place]).map((at) => ({ at, place })))
    .sort((left, right) => left.at - right.at)
    .map(({ place }) => place);

/** The verdict that the reference gives each entry. */
export const verdictsOf = remembering((moves: readonly Move[]): readonly Verdict[] => {
  const entries = entriesOf(moves);
  const places = new Map(entries.map(({ id }, place) => [id, place]));
  const ledger = create(({ id }) => limitOf(moves[places.get(id)!]!), createPast());
  return entries.map((entry) => ledger.add(entry)[0]!.verdict);
});

/** Returns the indexes of an entry's ancestors in the history. */
export const pastOf = (entries: readonly Entry[], place: number): ReadonlySet<number> => {
  const places = new Map(entries.map(({ id }, index) => [id, index]));
  const past = new Set(entries[place]!.links.map((id) => places.get(id)!));
  for (const each of past) for (const id of entries[each]!.links) past.add(places.get(id)!);
  return past;
};

/** Generates a random history. `chance` is the probability that an author has seen another author's last entry. */
export const drawMoves = (
  random: Random,
  count: number,
  draw: (author: string, to: string) => Omit<Move, 'author' | 'to' | 'sees'>,
  names: readonly string[] = NAMES,
  chance = 0.4,
): readonly Move[] => {
  const last = new Map<string, number>();
  return Array.from({ length: count }, (_, place) => {
    const author = random.pick(names);
    const to = random.pick(names.filter((name) => name !== author));
    const sees = [...last]
      .filter(([name]) => name !== author && random.next() < chance)
      .map(([, seen]) => seen);
    last.set(author, place);
    return { author, to, sees, ...draw(author, to) };
  });
};

/** The same history without one entry; its children get its parents. */
const without = (moves: readonly Move[], gone: number): readonly Move[] => {
  const { author, sees } = moves[gone]!;
  const before = moves.findLastIndex((move, place) => place < gone && move.author === author);
  const inherited = before === -1 ? sees : [before, ...sees];
  return moves.toSpliced(gone, 1).map((move) => {
    const seen = move.sees.flatMap((place) => (place === gone ? inherited : [place]));
    const moved = seen.map((place) => (place > gone ? place - 1 : place));
    return { ...move, sees: [...new Set(moved)] };
  });
};

/** A longer history is shrunk only by cutting off its end, because trying it without each entry would take too long. */
const SHORT_MAX = 40;

/** The same history without its last half, eighth or thirty-second. */
export const beginningsOf = (moves: readonly Move[]): readonly (readonly Move[])[] =>
  [2, 8, 32].map((part) => moves.slice(0, -Math.ceil(moves.length / part)));

/** Histories that are smaller by one entry, by one copy or by one parent. */
export const smallerMoves = (moves: readonly Move[]): readonly (readonly Move[])[] => {
  if (moves.length < 2) return [];
  if (moves.length > SHORT_MAX) return beginningsOf(moves);
  const shorter = moves.map((_, place) => without(moves, place)).reverse();
  const looser = moves.flatMap((move, at) =>
    move.sees.map((_, link) => moves.with(at, { ...move, sees: move.sees.toSpliced(link, 1) })),
  );
  const once = moves.flatMap((move, at) =>
    (move.comes?.length ?? 0) > 1
      ? [moves.with(at, { ...move, comes: move.comes!.slice(0, 1) })]
      : [],
  );
  return [...shorter, ...once, ...looser];
};

/** Formats a line: `debit ben 5`. */
export const lineText = (line: Line): string =>
  line.debit === undefined
    ? `credit ${line.account} ${line.credit}`
    : `debit ${line.account} ${line.debit}`;

export const deedText = (move: Move): string => {
  const { author, to, hours, fault, shape } = move;
  if (shape) return `${author} signs (${linesOf(move).map(lineText).join(', ') || 'no lines'})`;
  if (fault === 'unauthorised') return `${author} takes ${hours} from ${to}`;
  if (fault === 'unbalanced') return `${author} pays ${to} ${hours}, and ${to} gets ${hours + 1}`;
  return `${author} pays ${to} ${BigInt(hours)}`;
};

/** Returns text such as `, parents ann#1 cleo#1`, or an empty string if there are no parents. */
export const parentsText = (parents: readonly (string | number)[]): string =>
  parents.length === 0
    ? ''
    : `, ${parents.length === 1 ? 'parent' : 'parents'} ${(parents.length > 5 ? [parents[0], '...', parents.at(-1)] : parents).join(' ')}`;

/** Formats an entry: `ann#2: ann pays ben 5, parents ann#1 cleo#1`. */
export const entryText = (moves: readonly Move[], place: number): string => {
  const { id, links } = shownEntriesOf(moves)[place]!;
  const move = moves[place]!;
  const limited = move.limit === undefined ? '' : `, limit ${move.limit}`;
  return `${id}: ${deedText(move)}${parentsText(links)}${limited}${move.isRefused ? ' (refused)' : ''}`;
};

export const historyText = (moves: readonly Move[]): string => {
  if (moves.length > SHORT_MAX)
    return `${moves.length} entries, up to ${entryText(moves, moves.length - 1)}`;
  const shown = moves.slice(0, 6).map((_, place) => entryText(moves, place));
  const more = moves.length > shown.length ? [`... (${moves.length} entries)`] : [];
  return [...shown, ...more].join('; ');
};

export const LINES_MAX = 8;

/** Returns the last lines of a trace, up to and including the line that is marked as bad, if there is one. */
export const clipped = (lines: readonly TraceLine[]): readonly TraceLine[] => {
  const end = lines.findIndex(({ bad }) => bad) + 1 || lines.length;
  return lines.slice(Math.max(0, end - LINES_MAX), end);
};

/** Formats an amount: `1 hour`, `5 hours`. */
export const hoursText = (hours: bigint | number): string =>
  `${hours} ${BigInt(hours) === 1n ? 'hour' : 'hours'}`;
