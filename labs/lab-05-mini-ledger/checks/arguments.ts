/**
 * Helpers for the checks of lab 05 (mini-ledger). They copy the entries that the code under test receives, and turn its
 * results into text, in which a balance that is not a bigint stands out.
 */
import type { Finding } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';
import { literalOf } from '#labs/harness/world/value-text.ts';

/** Returns a deep copy of an entry. */
export const copyOf = (entry: Entry): Entry => ({
  ...entry,
  links: [...entry.links],
  lines: entry.lines.map((line) => ({ ...line })),
});

/** Explains a wrong result that came after a function had removed parents from a list that it was given. */
export const takesLinks = (
  file: string,
  symbol: string,
): Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'> => ({
  diagnosis: 'takes-links-out',
  headline: `${symbol} removes parents from a list that it was given`,
  because: 'the parents belong to a signed entry, and are needed again; work on a copy',
  place: { file, symbol },
});

/** Formats a balance so that `5n` and `5` look different. */
export const amountText = (value: unknown): string =>
  typeof value === 'bigint' ? String(value) : `${literalOf(value)}, which is no bigint`;

/** Returns a string unchanged, and formats any other value as a literal. */
export const wordOf = (value: unknown): string =>
  typeof value === 'string' ? value : literalOf(value);

export type Rows = readonly (readonly [name: string, value: string])[];

/** Lists the accounts and balances in a result of the function `symbol`. Throws if the result is not iterable. */
export const balanceRows = (symbol: string, sums: ReadonlyMap<string, bigint>): Rows => {
  if (!(Symbol.iterator in Object(sums))) {
    throw new TypeError(`${symbol} must return a Map, and returned ${literalOf(sums)}`);
  }
  return [...sums].map(([account, balance]) => [wordOf(account), amountText(balance)]);
};
