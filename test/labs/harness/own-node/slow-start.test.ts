/** The start of an own node: its cost, counted in entries, and what a learner reads if it is slow. */
import { expect, it } from 'vitest';
import { guardLedger } from '#labs/harness/own-node/guards/ledger.ts';
import { createStartProgress } from '#labs/harness/own-node/start-progress.ts';
import { adapter } from '#labs/lab-05-mini-ledger/adapter.ts';
import { foundCooperative, signEntries, TOPIC } from '#test/support/cooperative.ts';
import { create } from '#solutions/lab-05-mini-ledger/ledger.ts';
import { createPast } from '#solutions/lab-05-mini-ledger/wheats/clocks/past.ts';

it('a replay adds up each entry a few times, and a late mistake is noticed when it is shown', () => {
  const cooperative = foundCooperative(3);
  let [added, summed] = [0, 0];
  const spying: typeof create = (...given) => {
    const own = create(...given);
    const balances = () => {
      summed += added;
      return added < 700 ? own.balances() : new Map([['stranger', 1n]]);
    };
    return { ...own, balances };
  };
  const warned = new Set<string>();
  const reporter = {
    warn: (culprit) => warned.add(culprit.join(' ')),
    note: expect.unreachable,
    fail: expect.unreachable,
  };
  const layers = adapter({ ledger: { create: spying }, past: { createPast } });
  const ledger = guardLedger(layers.ledger!, reporter, ['ledger'])({
    genesis: cooperative.network.genesis,
  });
  const entries = signEntries(cooperative, 700);
  const replay = (count: number) => {
    while (added < count) ledger.add(entries[added++]!);
  };

  replay(100);
  summed = 0;
  replay(698);
  expect(ledger.shownBalances!(TOPIC)).toEqual(ledger.balances(TOPIC));
  expect(summed).toBeLessThan(4 * added);
  expect([...warned]).toEqual([]);
  replay(700);
  expect(ledger.shownBalances!(TOPIC)!.get('stranger')).toBe(1n);
  expect([...warned]).toEqual(['ledger balances']);
});

it.each([
  ['a quick start prints nothing', 1, 0, []],
  ['a slow function is named once', 9, 1, [201, 'balance 0.9', 601]],
  ['a slow node blames no function', 4, 6, [201, 601]],
])('%s', (_title, learnerMs, nodeMs, expected) => {
  const culprit = ['ledger', 'balance'] as const;
  let nowMs = 0;
  const printed: unknown[] = [];
  const progress = createStartProgress({
    nowMs: () => nowMs,
    onProgress: (entries) => printed.push(entries),
    onSlow: ([, name], share) => printed.push(`${name} ${share}`),
  });
  for (let entry = 0; entry < 5_000; entry++) {
    if (entry === 1_000) progress.end();
    progress.onEntry();
    nowMs += nodeMs;
    progress.charge(undefined);
    nowMs += learnerMs;
    progress.charge(culprit);
  }
  expect(printed).toEqual(expected);
});
