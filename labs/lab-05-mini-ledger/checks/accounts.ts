/** Accounts that are easy to confuse. An input has an odd one in quotes, and the code under test gets the string. */
import type { Entry } from '#given/lab-05-mini-ledger';
import { INHERITED_NAMES } from '#labs/harness/checks/awkward.ts';

const QUOTED = new Map([
  ['""', ''],
  ['"ann\\x20"', 'ann '],
  ['"ann,b:c|d#1"', 'ann,b:c|d#1'],
  ['"e\\u0301"', 'e\u0301'],
  ['"\\u00e9"', '\u00E9'],
]);

/** Each differs from ann and from the others. */
export const AWKWARD_NAMES: readonly string[] = [
  ...INHERITED_NAMES,
  'Ann',
  'anna',
  '0',
  ...QUOTED.keys(),
];

export const accountOf = (name: string): string => QUOTED.get(name) ?? name;

const NAME_OF = new Map([...QUOTED].map(([name, account]) => [account, name]));

export const nameOf = (account: string): string => NAME_OF.get(account) ?? account;

/** An entry as the code under test gets it. */
export const unquoted = (entry: Entry): Entry => ({
  ...entry,
  author: accountOf(entry.author),
  lines: entry.lines.map((line) => ({ ...line, account: accountOf(line.account) })),
});
