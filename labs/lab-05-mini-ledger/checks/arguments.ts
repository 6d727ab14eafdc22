/** What the checks hand to the code under test is read-only, and what they get back is a bigint. */
import type { Finding } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';

/** Another object with the same content. */
export const copyOf = (entry: Entry): Entry => ({
  ...entry,
  links: [...entry.links],
  lines: entry.lines.map((line) => ({ ...line })),
});

/** What a function did to an entry that it was given. */
export type Change = 'removes parents' | 'changes the parents' | 'changes the lines';

/** How an entry differs from its original, if it does. */
export const changeIn = ({ links, lines }: Entry, original: Entry): Change | undefined => {
  if (links.length < original.links.length) return 'removes parents';
  if (links.some((id, index) => id !== original.links[index])) return 'changes the parents';
  const isSame = original.lines.every(({ account, debit, credit }, index) => {
    const line = lines[index];
    return line?.account === account && line.debit === debit && line.credit === credit;
  });
  return isSame && lines.length === original.lines.length ? undefined : 'changes the lines';
};

/** A function has changed an entry. */
export interface Changed {
  readonly symbol: string;
  readonly id: string;
  readonly change: Change;
}

/** What is said of that. */
export const changedFinding = (file: string, { symbol, id, change }: Changed): Finding => ({
  diagnosis: change === 'removes parents' ? 'takes-links-out' : 'changes-an-argument',
  headline: `${symbol} ${change} of ${id}`,
  saw: 'a list with other content, or in another order',
  expected: 'the same list as before the call',
  because: 'an entry is signed and read-only, and the caller uses it again; work on a copy',
  place: { file, symbol },
});

/** A balance as a string that tells `5n` from `5`. */
export const amountText = (value: unknown): string =>
  typeof value === 'bigint' ? String(value) : `${String(value)}, which is no bigint`;

/** What is said of a large balance that is wrong only in digits which a number does not have. */
export const roundingOf = (
  saw: string | undefined,
  expected: bigint,
): Pick<Finding, 'diagnosis' | 'headline' | 'because'> | undefined => {
  const isClose = Math.abs(Number(saw) / Number(expected) - 1) < 1e-14;
  if (!isClose) return undefined;
  return {
    diagnosis: 'rounds-large-amounts',
    headline: 'A large balance is rounded',
    because: 'a number is exact only up to 9007199254740991; a bigint always is',
  };
};
