/** Names of released versions. They go on working, and no help lists them. */

/** Methods and subcommands: what each was called, and what it is called now. */
const OLD_NAMES: { readonly [old: string]: string } = {
  consensus: 'council',
  'consensus.status': 'council.status',
  'consensus.propose': 'council.propose',
  'consensus.vote': 'council.vote',
  'consensus.export': 'council.export',
  'ledger.transfer': 'ledger.pay',
};

/** Subcommands as people may still type them, right or wrong. */
export const OLD_SUBCOMMANDS: readonly string[] = Object.keys(OLD_NAMES).filter(
  (name) => !name.includes('.'),
);

/** What a method or a subcommand is called now. */
export const currentName = (name: string): string =>
  Object.hasOwn(OLD_NAMES, name) ? OLD_NAMES[name]! : name;

/** What it was called before, for a node that runs an older program; undefined if it had no other name. */
export const olderName = (current: string): string | undefined =>
  Object.keys(OLD_NAMES).find((old) => OLD_NAMES[old] === current);
