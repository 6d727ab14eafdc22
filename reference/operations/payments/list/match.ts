/**
 * Decides which lines of a list of payments are paid already. One earlier payment counts for one line.
 *
 *   paid      the line equals a recent payment in all that a person can see
 *   doubtful  it equals an older payment, or resembles one of any age: only a person can know whether it is due again
 *   new       every other line
 *
 * An entry has no room for the columns that the kit does not read, or for the title of a list. So the node stores their
 * hashes as a tag beside the entry: `LINE`, or `LINE/TITLE`.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { NodeTags } from '#contracts/node.ts';
import { visible } from '#reference/terminal/printable.ts';
import type { Earlier } from '../earlier.ts';
import { lineKeys, paymentKeys } from './spellings.ts';

/** A list that is repeated within this time is the same job. Later it may be the next one, such as a weekly list. */
export const RECENT_HOURS = 12;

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

/** An earlier payment, and its age. */
export interface Aged extends Earlier {
  /** It is null if the age is unknown: the payment is dated in the future, or the clock is certainly behind. */
  readonly ageMs: number | null;
}

/** A payment that may have paid a doubtful line. */
export interface Candidate extends Aged {
  /** What differs from the line. `columns` stands for a further column or the title. */
  readonly differs: 'memo' | 'columns' | null;
}

/** The state of a line. `tag` must be stored beside the entry that pays the line. */
export type Match =
  | { readonly state: 'new'; readonly tag?: string }
  | { readonly state: 'paid'; readonly earlier: Earlier; readonly tag?: string }
  | { readonly state: 'doubtful'; readonly candidates: readonly Candidate[] };

/** At most this many payments are listed as candidates for one doubtful line. */
const CANDIDATES_MAX = 5;

const HOUR_MS = 3_600_000;

/**
 * For this long, `09/05/27` may be a payment's memo `05/09/27` in another order. Later it is another day, because a
 * weekly list with dates as memos reaches such a pair within months.
 */
const REORDERED_MS = 20 * 24 * HOUR_MS;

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

const isRecent = ({ ageMs }: Aged): boolean => ageMs !== null && ageMs < RECENT_HOURS * HOUR_MS;

/** Makes an index that finds payments by any of several keys. It gives them in the order of `payments`. */
const indexOf = (payments: readonly Aged[], keysOf: (payment: Aged) => readonly string[]) => {
  /** The ascending positions in `payments`, for each key. */
  const index = new Map<string, number[]>();
  for (const [at, payment] of payments.entries()) {
    for (const key of new Set(keysOf(payment))) index.getOrInsertComputed(key, () => []).push(at);
  }
  /** Merges the lists of the keys. It begins at the `cursors`, and moves them past each payment that it yields. */
  function* merge(
    keys: readonly string[],
    cursors: Map<number[], number>,
  ): Generator<Aged, undefined> {
    const lists = keys.map((key) => index.get(key)).filter((list) => list !== undefined);
    const headOf = (list: number[]): number => list[cursors.get(list) ?? 0] ?? Infinity;
    for (;;) {
      const next = Math.min(...lists.map(headOf));
      if (next === Infinity) return;
      for (const list of lists) {
        if (headOf(list) === next) cursors.set(list, (cursors.get(list) ?? 0) + 1);
      }
      yield payments[next]!;
    }
  }
  const taken = new Map<number[], number>();
  return {
    /** Yields each matching payment once, including those that are taken. */
    all: (keys: readonly string[]) => merge(keys, new Map()),
    /** Takes the first matching payment out of `free`. It does not look again at those that it has passed. */
    take: (keys: readonly string[], free: Set<Aged>) =>
      merge(keys, taken).find((payment) => free.delete(payment)),
  };
};

/** Makes a function that computes its result once for each memo. */
const perMemo = <Result>(compute: (memo: string) => Result): ((memo: string) => Result) => {
  const results = new Map<string, Result>();
  return (memo) => results.getOrInsertComputed(memo, compute);
};

/**
 * The state of each line. `payments` has the oldest first among those with the same date. A line that is settled as
 * paid stays unpaid if no payment is left for it.
 */
export const matchLines = (
  lines: readonly Line[],
  title: string,
  payments: readonly Aged[],
  tags: NodeTags,
): readonly Match[] => {
  const titleHash = title === '' ? undefined : hashOf(title);
  const hashes = lines.map(({ memo, unread }) => lineHashOf(memo, unread));
  const tagAt = (at: number): string => (titleHash ? `${hashes[at]}/${titleHash}` : hashes[at]!);

  // All keys begin with the first transfer of a line. A payment to a replaced key also counts for the later keys.
  const transfers = new Map<string, Set<string>>();
  for (const line of lines) {
    for (const each of line.transfers)
      transfers.getOrInsertComputed(each, () => new Set()).add(line.transfers[0]!);
  }
  const under = (transfer: string, keys: readonly string[]): readonly string[] =>
    [...transfers.get(transfer)!].flatMap((first) => keys.map((key) => `${first} ${key}`));
  const identities = lines.map((line, at) => `${line.transfers[0]} ${hashes[at]}`);
  const newestFirst = payments
    .filter(({ transfer }) => transfers.has(transfer))
    .toReversed()
    .toSorted((one, other) => other.timestamp - one.timestamp);
  const free = new Set(newestFirst);

  // Lines that equal a payment are matched first. A title that was only added or removed makes no difference.
  const identitiesOf = (payment: Aged): readonly string[] => {
    const parts = tagsOf(tags, payment).map((tag) => tag.split('/'));
    const fitting = parts.filter(([, other]) => !other || !titleHash || other === titleHash);
    return under(
      payment.transfer,
      fitting.map(([line]) => line!),
    );
  };
  const recent = newestFirst
    .filter(isRecent)
    .toSorted((one, other) => Number(one.isGivenBack) - Number(other.isGivenBack));
  const equalRecent = indexOf(recent, identitiesOf);
  const equalOlder = indexOf(
    newestFirst.filter((each) => !isRecent(each)),
    identitiesOf,
  );

  // An answer must mean the same when the command is repeated. So a line that is settled as paid keeps its older
  // payment, and leaves the recent one to the identical line for which it was made.
  const paid = lines.map(({ settled }, at) =>
    settled === 'paid' ? equalOlder.take([identities[at]!], free) : undefined,
  );
  // Among identical lines, one that is settled as new is the last to count as paid.
  const waiting = (['paid', undefined, 'new'] as const).flatMap((answer) =>
    [...lines.keys()].filter((at) => !paid[at] && lines[at]!.settled === answer),
  );
  for (const at of waiting) paid[at] = equalRecent.take([identities[at]!], free);
  const older = lines.map((_, at) =>
    paid[at] ? undefined : equalOlder.take([identities[at]!], free),
  );

  // The payments that are left may have paid the other lines in another spelling, or with other cells.
  const left = paid.includes(undefined) ? [...free] : [];
  const anyOrder = perMemo((memo) => paymentKeys(visible(memo), true));
  const sameOrder = perMemo((memo) => paymentKeys(visible(memo), false));
  const spellingsOf = ({ transfer, memo, ageMs }: Aged): readonly string[] =>
    under(transfer, ((ageMs ?? 0) < REORDERED_MS ? anyOrder : sameOrder)(memo));
  const similar = indexOf(left, spellingsOf);
  const similarRecent = indexOf(left.filter(isRecent), spellingsOf);
  const searched = perMemo((memo) => lineKeys(visible(memo)));
  const keysAt = (at: number): readonly string[] =>
    left.length === 0
      ? []
      : searched(lines[at]!.memo).map((key) => `${lines[at]!.transfers[0]} ${key}`);

  /**
   * Makes a function that uses up one payment for each line of a group of identical lines. It returns undefined once
   * the group has more lines than payments.
   */
  const counter = (paymentsAt: (at: number) => Iterator<Aged, undefined>) => {
    const rests = new Map<string, Iterator<Aged, undefined>>();
    return (at: number): Aged | undefined =>
      rests.getOrInsertComputed(identities[at]!, () => paymentsAt(at)).next().value;
  };
  // A person's answer `as-paid` (this doubtful line is paid) may have put the tags of two lines on one payment, and
  // left a second, similar payment free.
  const nextTagged = counter((at) => equalRecent.all([identities[at]!]));
  const confirmed = new Map<number, Aged | undefined>();
  for (const at of waiting) {
    const isTagged = nextTagged(at) !== undefined;
    if (paid[at] || older[at]) continue;
    if (lines[at]!.settled === 'paid') confirmed.set(at, similar.take(keysAt(at), free));
    else if (isTagged) confirmed.set(at, similarRecent.take(keysAt(at), free));
  }
  const nextSimilar = counter((at) => similar.all(keysAt(at)));

  const candidateOf = (at: number, payment: Aged): Candidate => {
    if (identitiesOf(payment).includes(identities[at]!)) return { ...payment, differs: null };
    const isSameMemo = visible(payment.memo) === visible(lines[at]!.memo);
    return { ...payment, differs: isSameMemo ? 'columns' : 'memo' };
  };

  return lines.map((line, at): Match => {
    if (paid[at]) return { state: 'paid', earlier: paid[at] };
    const likeliest = older[at] ?? nextSimilar(at);
    const earlier = confirmed.get(at);
    if (earlier) return { state: 'paid', earlier, tag: tagAt(at) };
    if (likeliest && line.settled !== 'new') {
      const others = similar.all(keysAt(at)).filter((each) => each !== likeliest);
      const candidates = [likeliest, ...others.take(CANDIDATES_MAX - 1)];
      return { state: 'doubtful', candidates: candidates.map((each) => candidateOf(at, each)) };
    }
    return { state: 'new', ...((titleHash || line.unread.length > 0) && { tag: tagAt(at) }) };
  });
};
