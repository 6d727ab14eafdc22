/**
 * Decides which lines of a list of payments are paid already. One earlier payment counts for one line.
 *
 *   paid      the line equals an earlier payment in all that a person can see
 *   doubtful  payee, amount and currency are equal, and only a person can know whether the rest is the same
 *   new       every other line
 *
 * An entry has no room for the columns that the kit does not read, or for the title of a list. So the node stores their
 * hashes as a tag beside the entry: `LINE`, or `LINE/TITLE`.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { NodeTags } from '#contracts/node.ts';
import { visible } from '#reference/terminal/printable.ts';
import type { Earlier } from '../earlier.ts';
import { spellingsOf } from './spellings.ts';

/** What a person has said about a doubtful line. */
export type Settled = 'new' | 'paid';

export interface Line {
  /** See `transfersOf`. */
  readonly transfers: readonly string[];
  readonly memo: string;
  /** The cells that the kit does not read, without the empty ones. */
  readonly unread: readonly (readonly [column: string, cell: string])[];
  readonly settled: Settled | undefined;
}

/** The state of a line. `tag` must be stored beside the entry that pays the line. */
export type Match =
  | { readonly state: 'new'; readonly tag?: string }
  | { readonly state: 'paid'; readonly earlier: Earlier; readonly tag?: string }
  | { readonly state: 'doubtful'; readonly candidates: readonly Earlier[] };

/** At most this many payments are listed as candidates for one doubtful line. A weekly payment has three in 20 days. */
const CANDIDATES_MAX = 5;

export const TAG_PATTERN = /^[0-9a-f]{32}(?:\/[0-9a-f]{32})?$/;

const hashOf = (value: unknown): string =>
  sha256(new TextEncoder().encode(JSON.stringify(value)))
    .subarray(0, 16)
    .toHex();

/** The order of the columns does not matter. */
const lineHashOf = (memo: string, unread: Line['unread'] = []): string =>
  hashOf([visible(memo), ...unread.map((cell) => JSON.stringify(cell.map(visible))).toSorted()]);

/** The tags of a payment. If none is stored, the payment came from a line without extra cells or a title. */
export const tagsOf = (
  tags: NodeTags,
  { id, memo }: Pick<Earlier, 'id' | 'memo'>,
): readonly string[] => {
  const stored = tags.get(id);
  return stored.length > 0 ? stored : [lineHashOf(memo)];
};

/** Makes an index that finds the payments that have the transfer of a line and one of the given keys. */
const indexOf = (payments: readonly Earlier[], keysOf: (payment: Earlier) => readonly string[]) => {
  const index = new Map<string, Set<Earlier>>();
  for (const payment of payments) {
    for (const key of keysOf(payment).map((each) => `${payment.transfer} ${each}`)) {
      index.getOrInsertComputed(key, () => new Set()).add(payment);
    }
  }
  const setsOf = ({ transfers }: Line, keys: readonly string[]) =>
    transfers.flatMap((transfer) => keys.flatMap((key) => index.get(`${transfer} ${key}`) ?? []));
  const cursors = new Map<Set<Earlier>, Iterator<Earlier, undefined>>();
  return {
    /** Yields each matching payment once, including those that are taken. */
    *all(line: Line, keys: readonly string[]): Generator<Earlier, undefined> {
      const seen = new Set<Earlier>();
      for (const set of setsOf(line, keys)) {
        for (const payment of set) {
          if (!seen.has(payment)) yield payment;
          seen.add(payment);
        }
      }
    },
    /** Takes the first matching payment out of `free`. A cursor skips those that were taken before. */
    take(line: Line, keys: readonly string[], free: Set<Earlier>): Earlier | undefined {
      for (const set of setsOf(line, keys)) {
        const cursor = cursors.getOrInsertComputed(set, () => set.values());
        for (let next = cursor.next().value; next; next = cursor.next().value) {
          if (free.delete(next)) return next;
        }
      }
      return undefined;
    },
  };
};

/**
 * The keys under which a payment is indexed, or with which a line searches. Two lossy spellings do not match each
 * other.
 */
const spellingKeys = (memo: string, side: 'payment' | 'line'): readonly string[] => {
  const { whole, lossy } = spellingsOf(visible(memo));
  const [asWhole, asLossy] = side === 'payment' ? [whole, lossy] : [[...whole, ...lossy], whole];
  return [...asWhole.map((key) => `whole ${key}`), ...asLossy.map((key) => `lossy ${key}`)];
};

/** The state of each line. A line that is settled as paid stays unpaid if no payment is left for it. */
export const matchLines = (
  lines: readonly Line[],
  title: string,
  payments: readonly Earlier[],
  tags: NodeTags,
): readonly Match[] => {
  const titleHash = title === '' ? undefined : hashOf(title);
  const hashes = lines.map(({ memo, unread }) => lineHashOf(memo, unread));
  const tagAt = (at: number): string => (titleHash ? `${hashes[at]}/${titleHash}` : hashes[at]!);
  const transfers = new Set(lines.flatMap((line) => line.transfers));
  const free = new Set(payments.filter(({ transfer }) => transfers.has(transfer)));

  // Lines that equal a payment are matched first. A title that was only added or removed makes no difference.
  const equal = indexOf([...free], (payment) =>
    tagsOf(tags, payment)
      .map((tag) => tag.split('/'))
      .filter(([, other]) => !other || !titleHash || other === titleHash)
      .map(([line]) => line!),
  );
  const paid = lines.map((line, at) => equal.take(line, [hashes[at]!], free));

  // The payments that are left may have paid the other lines in another spelling, or with other cells.
  const isOpen = free.size > 0 && paid.includes(undefined);
  const newestFirst = isOpen
    ? [...free].toSorted((one, other) => other.timestamp - one.timestamp)
    : [];
  const similar = indexOf(newestFirst, ({ memo }) => spellingKeys(memo, 'payment'));
  const keys = lines.map(({ memo }, at) => (isOpen && !paid[at] ? spellingKeys(memo, 'line') : []));

  /**
   * Makes a function that uses up one payment for each line of a group of identical lines. It returns false once the
   * group has more lines than payments.
   */
  const counter = (index: typeof equal, keysAt: (at: number) => readonly string[]) => {
    const rests = new Map<string, Iterator<Earlier>>();
    return (at: number): boolean => {
      const identity = `${lines[at]!.transfers[0]} ${hashes[at]}`;
      if (!rests.has(identity)) rests.set(identity, index.all(lines[at]!, keysAt(at)));
      return !rests.get(identity)!.next().done;
    };
  };
  // A person's answer `as-paid` (this doubtful line is paid) may have put the tags of two lines on one payment, and
  // left a second, similar payment free.
  const hasTag = counter(equal, (at) => [hashes[at]!]);
  const confirmed = lines.map((line, at) =>
    hasTag(at) || line.settled === 'paid' ? similar.take(line, keys[at]!, free) : undefined,
  );
  const hasSimilar = counter(similar, (at) => keys[at]!);

  return lines.map((line, at): Match => {
    if (paid[at]) return { state: 'paid', earlier: paid[at] };
    const isDoubtful = hasSimilar(at);
    if (confirmed[at]) return { state: 'paid', earlier: confirmed[at], tag: tagAt(at) };
    if (isDoubtful && line.settled !== 'new') {
      const candidates: Earlier[] = [];
      for (const each of similar.all(line, keys[at]!)) {
        if (candidates.push(each) === CANDIDATES_MAX) break;
      }
      return { state: 'doubtful', candidates };
    }
    return { state: 'new', ...((titleHash || line.unread.length > 0) && { tag: tagAt(at) }) };
  });
};
