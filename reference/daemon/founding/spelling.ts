/**
 * Converts names and currencies from the spelling that people use to the spelling in `network.json`.
 *
 * Released versions read only names of the letters A to Z there. So the file says `Jorg` and `eur`, and has no name for
 * 李. The missing spellings become a decision that the founder proposes to the stewards, the members who make a
 * network's final decisions.
 */
import type { Spellings } from '#contracts/certificates.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import { plainName } from '#reference/layers/shared/names/names.ts';

/** The genesis in the form of `network.json`, and the spellings that this form lacks. */
export const spelledPlainly = (
  genesis: Genesis,
): { readonly genesis: Genesis; readonly spellings: Spellings } => {
  const people = Object.entries(genesis.names).map(([name, account]) => ({ name, account }));
  const isPlain = ({ name }: { readonly name: string }): boolean => plainName(name) === name;
  const respelled = people.filter((each) => !isPlain(each));
  const names = new Map<string, Did>();
  const taken = new Set<string>();
  // A name that is plain already keeps its letters.
  for (const { name, account } of [...people.filter(isPlain), ...respelled]) {
    const plain = plainName(name);
    if (plain === undefined || taken.has(plain.toLowerCase())) continue;
    taken.add(plain.toLowerCase());
    names.set(plain, account);
  }
  return {
    genesis: {
      ...genesis,
      currencies: genesis.currencies.map(({ name, decimals }) => ({ name, decimals })),
      names: Object.fromEntries(names),
    },
    spellings: {
      names: respelled,
      currencies: genesis.currencies.filter(({ shown }) => shown !== undefined),
    },
  };
};
