/** The findings of lab 11 show what the code has made, and claim no more than the run shows. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { checkpoint } from '#labs/lab-11-discovery/checkpoint.ts';
import { announces, timed } from '#labs/lab-11-discovery/checks/plays.ts';
import { HOMES, traceOf } from '#labs/lab-11-discovery/checks/worlds.ts';
import * as table from '#solutions/lab-11-discovery/table.ts';

/** The finding for an input, by default the first, after the observation has travelled as JSON. */
const findingOf = (id: string, parts, given?: unknown) => {
  const check = checkpoint.checks.find((each) => each.id === id)!;
  const input = given ?? check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }))[0];
  return check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))))!;
};

it.each([
  [Number.NaN, 'untilMs is NaN'],
  [Number.POSITIVE_INFINITY, 'untilMs is Infinity'],
  [-0, 'untilMs is -0, which is -1 s after now'],
])('shows the untilMs %s', (untilMs, saw) => {
  const take = (_, __, { did, address }) => [{ did, address, untilMs }];
  const play = timed([1_000, announces('ann', HOMES[0], 120)]);
  expect(findingOf('11.4', { table: { ...table, take } }, play).saw).toBe(saw);
});

it('marks the loss that breaks the limit, and not a harmless one before it', () => {
  // ann is refused for her first 40 s, and her second address is refused for ever.
  const take = (claims, now, sighting) =>
    now < 40_000 || sighting.address === HOMES[1] ? claims : table.take(claims, now, sighting);
  const trace = traceOf(take, { fromSecond: 5, movesAtSecond: 210 });
  expect(trace.filter(({ bad }) => bad)).toMatchObject([
    {
      atMs: 210_000,
      text: expect.stringMatching(/^ann is announced at/),
      mark: 'ann is lost; over the limit at 290 s',
    },
  ]);
});

it('shows an answer of too many seconds as a list', () => {
  expect(findingOf('11.10', { answers: { explain: [1, 2, 3, 4, 5, 6] } }).saw).toBe('a list of 6');
});
