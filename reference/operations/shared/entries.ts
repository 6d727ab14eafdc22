/**
 * Finds an entry or another item by the beginning of its id, as people type it. The beginning must match nothing else.
 */
import * as z from 'zod';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { HistoryRow, Node } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';

/** The whole of an id or its beginning. */
export const idPrefix = z
  .string()
  .regex(/^[0-9a-f]{1,64}$/, 'expected an id or its beginning, in lower-case hexadecimal digits');

/** A refusal names at most this many candidates. */
const CANDIDATES_SHOWN = 10;

/**
 * A person must type this many digits of an id if that leads to a signature. Fewer may match another record, if this
 * node lacks the one that is meant.
 */
const SIGNED_DIGITS_MIN = 6;

interface Sought<Unknown, Ambiguous> {
  readonly what: string;
  readonly unknown: Unknown;
  readonly ambiguous: Ambiguous;
  /** The typed beginning of the id, if the answer leads to a signature. */
  readonly signedBy?: string;
}

/** Returns the only one of `found`, or refuses. A refusal names what was looked for (`what`), and lists the matches. */
export const onlyOne = <Thing, Unknown extends string, Ambiguous extends string>(
  found: readonly Thing[],
  sought: Sought<Unknown, Ambiguous>,
  nameOf: (thing: Thing) => string,
): Outcome<Thing, Unknown | Ambiguous> => {
  const [first, ...others] = found;
  if (first === undefined) return refused(sought.unknown, `there is no ${sought.what}`);
  if (others.length === 0) {
    const { signedBy } = sought;
    return signedBy !== undefined && signedBy.length < SIGNED_DIGITS_MIN
      ? refused(
          sought.ambiguous,
          `${signedBy} is too short to mean one record: type at least the first ${SIGNED_DIGITS_MIN} digits of its id`,
        )
      : accepted(first);
  }
  const named = found.slice(0, CANDIDATES_SHOWN).map(nameOf);
  const more = found.length > named.length ? [`and ${found.length - named.length} more`] : [];
  return refused(
    sought.ambiguous,
    `${sought.what} may be any of ${[...named, ...more].join(', ')}`,
  );
};

type Found = Outcome<HistoryRow, 'entry_unknown' | 'entry_ambiguous'>;

/** An entry that names one of these accounts, in any currency, by its id or the beginning of it. */
const entryIn = (node: Node, prefix: string, accounts: readonly Did[]): Found => {
  const rows = node.network.genesis.currencies.flatMap(({ name }) =>
    accounts.flatMap((account) => node.searchHistory(ledgerTopic(name), account, { prefix })),
  );
  // An entry may name two of the accounts.
  const byId = new Map(rows.map((row) => [row.record.id, row]));
  return onlyOne(
    [...byId.values()],
    {
      what: `entry ${prefix} that names this node's account`,
      unknown: 'entry_unknown',
      ambiguous: 'entry_ambiguous',
      signedBy: prefix,
    },
    ({ record }) => record.id,
  );
};

/** An entry that names this node, or a key that it replaces. */
export const entryOf = (node: Node, prefix: string): Found =>
  entryIn(node, prefix, node.council.keysOf(node.did));

/** An entry that this node can refund: only the key that an entry names can. */
export const refundableOf = (node: Node, prefix: string): Found => {
  const found = entryIn(node, prefix, [node.did]);
  return !found.ok && found.status === 'entry_unknown' && entryOf(node, prefix).ok
    ? refused(
        'entry_unknown',
        `entry ${prefix} names a key that yours replaces, and only that key could refund it. Give it back with "npm run node pay TO AMOUNT", without "refunds"`,
      )
    : found;
};
