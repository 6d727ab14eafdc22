/** The arithmetic of the grant that makes an account whole. */
import { expect, it } from 'vitest';
import { cureOf, totalOf, type GapChange } from '#reference/operations/credit/cure.ts';
import {
  highest,
  limitUnder,
  NO_END,
  raisesLimit,
  validAt,
  type Lease,
} from '#reference/operations/credit/leases.ts';
import { createRandom } from '#reference/sim/random.ts';

const lease = (baseline: number, cap: number, certificate = 0, untilSequence = NO_END): Lease => ({
  baseline: BigInt(baseline),
  cap: BigInt(cap),
  untilSequence,
  certificate,
  atMs: certificate,
});
const payment = (amount: number, certificate: number, atMs = certificate): GapChange => ({
  amount: BigInt(amount),
  provided: BigInt(amount),
  certificate,
  atMs,
});
const FOUNDING = lease(1_000, 2_000);
const cure = (leases: Lease[], changes: GapChange[], sequence = 1) =>
  cureOf({ leases, changes, provided: 0n, sequence })?.terms;

it('adds the amount, and the growth of the limit that the amount would have brought', () => {
  expect(cure([FOUNDING], [payment(1_500, 1)])).toEqual({
    baseline: 2_575n,
    cap: 3_500n,
    untilSequence: NO_END,
  });
  expect(cure([], [payment(1_500, 1)])).toMatchObject({ baseline: 1_500n, cap: 1_500n });
});

it('takes a grant by hand as the cure if it has the amount, and else completes it', () => {
  expect(cure([FOUNDING, lease(2_500, 2_500, 2)], [payment(1_500, 1)])).toBeUndefined();
  expect(cure([FOUNDING, lease(1_800, 2_000, 2)], [payment(1_500, 1)])?.baseline).toBe(2_575n);
});

it('takes no grant from before the decision as the cure, even with its numbers', () => {
  expect(cure([FOUNDING, lease(2_575, 3_500, 1)], [payment(1_500, 2, 0)])?.cap).toBe(5_000n);
});

it('sets a gain against a loss', () => {
  expect(cure([FOUNDING], [payment(-500, 1), payment(500, 2)])).toBeUndefined();
});

it('makes no grant with an end permanent, and cures the loss again when that has ended', () => {
  const [loan, loss] = [lease(5_000, 5_000, 1, 3), [payment(100, 2)]];
  expect(cure([FOUNDING, loan], loss)).toEqual({ baseline: 5_100n, cap: 5_100n, untilSequence: 3 });
  const leases = [FOUNDING, loan, lease(5_100, 5_100, 3, 3)];
  expect(cure(leases, loss, 3)).toBeUndefined();
  expect(cure(leases, loss, 4)).toEqual({ baseline: 1_105n, cap: 2_100n, untilSequence: NO_END });
});

it.each([0, 1_000])('ends as without losses, if the payer dates entries %i ms ahead', (aheadMs) => {
  const random = createRandom(`cures ${aheadMs}`);
  const amount = () => 20 * (1 + Math.floor(random.next() * 200));
  for (let run = 0; run < 20; run += 1) {
    const history = { leases: [FOUNDING], changes: [] as GapChange[], provided: 0n, sequence: 1 };
    for (let step = 2; step < 40; step += 2) {
      history.provided += BigInt(amount()) / 20n;
      const ruling = { ...payment(amount(), step, 0), provided: 0n };
      history.changes.push(random.next() < 0.3 ? ruling : payment(amount(), 1, step + aheadMs));
      if (random.next() < 0.5) continue;
      history.leases.push({ ...cureOf(history)!.terms, certificate: step + 1, atMs: step + 1 });
      expect(cureOf(history)).toBeUndefined();
      const { leases, provided, changes } = history;
      const gap = totalOf(changes);
      expect(limitUnder(highest(leases, provided), provided) - gap.amount).toBe(
        limitUnder(FOUNDING, provided + gap.provided),
      );
    }
  }
});

it('knows whether a grant raises any future limit, as trying all of them does', () => {
  const random = createRandom('raises');
  const below = (end: number) => Math.floor(random.next() * end);
  const any = (baseline = below(5)) => lease(baseline, baseline + below(5), 0, 1 + below(4));
  for (let run = 0; run < 300; run += 1) {
    const line = { leases: [any(), any()], provided: BigInt(below(60)), sequence: 2 };
    const terms = any();
    const isRaised = [2, 3, 4].some((sequence) =>
      [0n, 20n, 40n, 60n, 80n].some((more) => {
        const provided = line.provided + more;
        const limit = (all: Lease[]) =>
          limitUnder(highest(validAt(all, sequence), provided), provided);
        return limit([...line.leases, terms]) > limit(line.leases);
      }),
    );
    expect(raisesLimit(line, terms)).toBe(isRaised);
  }
});
