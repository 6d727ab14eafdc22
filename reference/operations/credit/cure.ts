/**
 * Computes the _cure_ of an account: the grant that lets it spend its whole balance, and owe as much as before.
 *
 * The ledger's verdicts ignore rulings and the payments after a fork, so a balance can be higher than verdicts count
 * it. Call the difference the _gap_. A grant that is higher by the gap makes up for it:
 *
 *     limit 10, gap 0     may owe 10
 *     limit 10, gap 15    cannot spend the last 5 of the balance
 *     limit 25, gap 15    may owe 10 again
 *
 * A grant states no reason. So each grant is assumed to make up for the gap at its own time, and only the growth of the
 * gap since then is missing. In this way no loss is cured twice, and no earlier raise is mistaken for a cure. All
 * amounts are minor units.
 */
import {
  highest,
  limitUnder,
  max,
  NO_CREDIT,
  NO_END,
  validAt,
  type CreditLine,
  type Lease,
  type Terms,
} from './leases.ts';

/** A part of a balance that verdicts ignore. It is negative if they count more than the balance has. */
export interface Gap {
  readonly amount: bigint;
  /** The part of `amount` that comes from payments, which would have raised the limit too. */
  readonly provided: bigint;
}

/** What one ruling or one entry adds to the gap. */
export interface GapChange extends Gap {
  /** The number of the ruling, or of the checkpoint that decided the fork. */
  readonly certificate: number;
  /**
   * For an entry, the date from which both it and the fork existed. It is 0 if the certificate alone gives the time.
   */
  readonly atMs: number;
}

export interface CreditHistory extends CreditLine {
  readonly changes: readonly GapChange[];
}

/** A grant, and the gap that it makes up for. */
export interface Cover extends Terms {
  readonly gap: Gap;
}

const NO_GAP: Gap = { amount: 0n, provided: 0n };

const plus = (one: Gap, other: Gap): Gap => ({
  amount: one.amount + other.amount,
  provided: one.provided + other.provided,
});

export const totalOf = (changes: readonly Gap[]): Gap => changes.reduce(plus, NO_GAP);

/** The grant that is worth as much with this gap as `cover` was with its own. */
const shifted = (cover: Cover, gap: Gap): Terms => {
  const amount = gap.amount - cover.gap.amount;
  return {
    baseline: limitUnder(cover, max(0n, gap.provided - cover.gap.provided)) + amount,
    cap: cover.cap + amount,
    untilSequence: cover.untilSequence,
  };
};

/**
 * The gap at the time of a lease (a grant with its date). Clocks can be wrong, so a lease that is exactly a cure counts
 * as one at any date.
 */
const gapAt = (lease: Lease, byDate: readonly GapChange[], earlier: readonly Cover[]): Gap => {
  let [gap, dated] = [NO_GAP, NO_GAP];
  const later = new Map<bigint, Gap>();
  for (const change of byDate.filter(({ certificate }) => certificate < lease.certificate)) {
    gap = plus(gap, change);
    if (change.atMs <= lease.atMs) dated = gap;
    else later.set(gap.amount, gap);
  }
  const cured = earlier.flatMap((cover) => {
    const found = later.get(lease.cap - cover.cap + cover.gap.amount);
    return found && shifted(cover, found).baseline === lease.baseline ? found : [];
  });
  return [dated, ...cured].reduce(
    (most, each) => (each.amount > most.amount ? each : most),
    NO_GAP,
  );
};

/** The covers for the next record. An account without a grant may still spend its balance. */
const coversOf = (history: CreditHistory, inherited: readonly Cover[]): readonly Cover[] => {
  const byDate = history.changes.toSorted((one, other) => one.atMs - other.atMs);
  const covers = [{ ...NO_CREDIT, gap: NO_GAP }, ...inherited];
  for (const lease of history.leases) covers.push({ ...lease, gap: gapAt(lease, byDate, covers) });
  return validAt(covers, history.sequence);
};

/** What a member may owe by the grants of a replaced key, as covers of the new key. */
export const inheritedFrom = (
  old: CreditHistory,
  inherited: readonly Cover[],
): readonly Cover[] => {
  const gap = { amount: 0n, provided: old.provided + totalOf(old.changes).provided };
  return validAt(coversOf(old, inherited), NO_END).map((cover) => ({
    ...shifted(cover, gap),
    gap: NO_GAP,
  }));
};

/** The grant that makes an account whole, and how much it adds to the limit. Undefined if nothing is missing. */
export const cureOf = (
  history: CreditHistory,
  inherited: readonly Cover[] = [],
): { readonly terms: Terms; readonly missing: bigint } | undefined => {
  const { leases, changes, provided, sequence } = history;
  const limit = limitUnder(highest(validAt(leases, sequence), provided), provided);
  const gap = totalOf(changes);
  // A grant that adds only the gap's amount is enough, although it lacks the growth of the limit that the payments
  // would bring.
  const lacking = coversOf(history, inherited).filter(
    (cover) => limitUnder(shifted(cover, { ...gap, provided: 0n }), provided) > limit,
  );
  if (lacking.length === 0) return undefined;
  const best = highest(
    lacking.map((cover) => shifted(cover, gap)),
    provided,
  );
  const terms = { ...best, baseline: max(0n, best.baseline) };
  return { terms, missing: limitUnder(terms, provided) - limit };
};
