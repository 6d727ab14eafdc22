/** The old names that methods and subcommands had in released versions. They still work, but no help lists them. */

/** Methods and subcommands: what each was called, and what it is called now. */
const OLD_NAMES: { readonly [old: string]: string } = {
  consensus: 'council',
  'consensus.status': 'council.status',
  'consensus.propose': 'council.propose',
  'consensus.vote': 'council.vote',
  'consensus.export': 'council.export',
  'ledger.transfer': 'ledger.pay',
};

/** The old names of subcommands, which people may still type or mistype. */
export const OLD_SUBCOMMANDS: readonly string[] = Object.keys(OLD_NAMES).filter(
  (name) => !name.includes('.'),
);

/** What a method or a subcommand is called now. */
export const currentName = (name: string): string =>
  Object.hasOwn(OLD_NAMES, name) ? OLD_NAMES[name]! : name;

/**
 * The old name of a method or a subcommand, for a node that runs an older program. Returns undefined if it has none.
 */
export const olderName = (current: string): string | undefined =>
  Object.keys(OLD_NAMES).find((old) => OLD_NAMES[old] === current);
