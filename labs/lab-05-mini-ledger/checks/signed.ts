/**
 * A short notation for entries in the checks of lab 05 (mini-ledger): an author and lines as text, without id or
 * parents. The helpers build, sum and describe such entries.
 */
import type { Entry, Line } from '#given/lab-05-mini-ledger';
import type { Random } from '#reference/sim/random.ts';
import { NAMES } from './history.ts';

type Side = 'debit' | 'credit';

export interface Signed {
  readonly author: string;
  /** Each line is text such as `debit ben 5`. */
  readonly lines: readonly string[];
}

export const by = (author: string, ...lines: readonly string[]): Signed => ({ author, lines });

export const paid = (author: string, to: string, amount: bigint | number): Signed =>
  by(author, `debit ${to} ${amount}`, `credit ${author} ${amount}`);

const read = (line: string) => {
  const [side, account, amount] = line.split(' ') as [Side, string, string];
  return { side, account, amount: BigInt(amount) };
};

export const entryOf = ({ author, lines }: Signed, number = 1): Entry => ({
  id: `${author}#${number}`,
  author,
  links: [],
  lines: lines.map((line): Line => {
    const { side, account, amount } = read(line);
    return side === 'debit' ? { account, debit: amount } : { account, credit: amount };
  }),
});

export const signedText = ({ author, lines }: Signed): string =>
  `${author} signs: ${(lines.length > 12 ? [lines[0], `... (${lines.length} lines)`, lines.at(-1)] : lines).join(', ') || 'no lines'}`;

/** Sums the amounts on one side. If `of` is given, only the lines of that account count. */
export const sideOf = ({ lines }: Signed, wanted: Side, of?: string): bigint =>
  lines
    .map(read)
    .filter(({ side, account }) => side === wanted && (of ?? account) === account)
    .reduce((sum, { amount }) => sum + amount, 0n);

/** Debits minus credits. */
export const changeOf = (signed: Signed, account?: string): bigint =>
  sideOf(signed, 'debit', account) - sideOf(signed, 'credit', account);

export const accountsOf = ({ lines }: Signed): readonly string[] =>
  lines.map((line) => read(line).account);

/** Generates an entry with two payments between random accounts, and a random author. */
export const drawSigned = (random: Random): Signed => {
  const lines = Array.from({ length: 2 }, (): readonly string[] => {
    const [from, to] = random.shuffle(NAMES) as [string, string];
    const amount = 1 + random.integer(9);
    return [`debit ${to} ${amount}`, `credit ${from} ${amount}`];
  });
  return { author: random.pick(NAMES), lines: random.shuffle(lines.flat()) };
};
