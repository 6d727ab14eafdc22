/** What the checks hand to the code under test is a copy, and what they get back is a bigint. */
import type { Finding } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';
import { literalOf } from '#labs/harness/world/value-text.ts';

/** Another object with the same content. */
export const copyOf = (entry: Entry): Entry => ({
  ...entry,
  links: [...entry.links],
  lines: entry.lines.map((line) => ({ ...line })),
});

/** The cause of a wrong result after a function has removed parents from a list that it was given. */
export const takesLinks = (
  file: string,
  symbol: string,
): Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'> => ({
  diagnosis: 'takes-links-out',
  headline: `${symbol} removes parents from a list that it was given`,
  because: 'the parents belong to a signed entry, and are needed again; work on a copy',
  place: { file, symbol },
});

/** A balance as a string that tells `5n` from `5`. */
export const amountText = (value: unknown): string =>
  typeof value === 'bigint' ? String(value) : `${literalOf(value)}, which is no bigint`;

/** A word as it is; anything else as a literal. */
export const wordOf = (value: unknown): string =>
  typeof value === 'string' ? value : literalOf(value);

export type Rows = readonly (readonly [name: string, value: string])[];

/** The accounts and balances in a result of the function `symbol`. It throws if the result has none. */
export const balanceRows = (symbol: string, sums: ReadonlyMap<string, bigint>): Rows => {
  if (!(Symbol.iterator in Object(sums))) {
    throw new TypeError(`${symbol} must return a Map, and returned ${literalOf(sums)}`);
  }
  return [...sums].map(([account, balance]) => [wordOf(account), amountText(balance)]);
};
