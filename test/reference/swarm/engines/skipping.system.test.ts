/** The skipping engine gives every run the same chance as the bulk engine, and its counts are true. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bulkRun, type BulkRun } from '#reference/swarm/engines/bulk.ts';
import { chosenAgents, flatOverlay } from '#reference/swarm/engines/draws.ts';
import { skippingRun, type SkippingOptions } from '#reference/swarm/engines/skipping.ts';

type Engine = (options: SkippingOptions) => BulkRun;

const bulk: Engine = (options) => bulkRun({ ...options, overlay: flatOverlay(options.agents) });

/** A planted bias: this share of the calls is lost, as if more silent agents were there. */
const losing =
  (share: number): Engine =>
  (options) => {
    const { agents, silent } = options;
    const more = Array.from({ length: Math.ceil(share * agents) }, (_, index) => agents + index);
    return skippingRun({
      ...options,
      agents: agents + more.length,
      silent: Uint32Array.of(...silent, ...more),
    });
  };

const optionsOf = (agents: number, fanOut = 1, silent = 0, source = 0): SkippingOptions => ({
  agents,
  fanOut,
  seed: 1,
  source,
  silent: chosenAgents(agents, silent, 1, source),
  roundsMax: 100,
});

const learnedOf = (run: BulkRun, agents: number): (number | undefined)[] =>
  Array.from({ length: agents }, (_, agent) => run.learnedIn(agent));

/** Plays a run, and gives the outcomes whose frequencies are compared. */
type Observer = (run: BulkRun, options: SkippingOptions) => Record<string, number | string>;

/** All that a run shows. Only a tiny swarm repeats a whole run often enough. */
const wholeRun: Observer = (run, { agents }) => {
  const transfers = [...run.rounds()].map((round) => round.transfers).join();
  const learned = learnedOf(run, agents).join();
  return { transfers, learned, both: `${transfers} ${learned}` };
};

const figures: Observer = (run, { agents }) => {
  const rounds = [...run.rounds()];
  return {
    rounds: rounds.length,
    'informed after round 2': rounds[1]!.informed,
    'transfers of round 3': rounds[2]!.transfers,
    'all transfers': rounds.reduce((sum, round) => sum + round.transfers, 0),
    'round of agent 1': run.learnedIn(1) ?? 'silent',
    'round of the last agent': run.learnedIn(agents - 1) ?? 'silent',
  };
};

/** Outcomes that came less often in both samples together are counted as one outcome. */
const COUNT_MIN = 20;

/** The chi-square of two samples of one size, in standard deviations (Wilson and Hilferty, 1931). */
const deviations = (left: readonly unknown[], right: readonly unknown[]): number => {
  const counts = new Map<unknown, [number, number]>();
  for (const [side, sample] of [left, right].entries()) {
    for (const outcome of sample) {
      if (!counts.has(outcome)) counts.set(outcome, [0, 0]);
      counts.get(outcome)![side]!++;
    }
  }
  const rare = [...counts.values()].filter(([a, b]) => a + b < COUNT_MIN);
  const cells = [...counts.values()].filter(([a, b]) => a + b >= COUNT_MIN);
  if (rare.length > 0) cells.push(rare.reduce(([a, b], [c, d]) => [a + c, b + d]));
  const freedom = cells.length - 1;
  if (freedom === 0) return 0;
  const chiSquare = cells.reduce((sum, [a, b]) => sum + (a - b) ** 2 / (a + b), 0);
  const variance = 2 / (9 * freedom);
  return (Math.cbrt(chiSquare / freedom) - (1 - variance)) / Math.sqrt(variance);
};

/** Two samples of one distribution differ by more in about 3 of 100 000 comparisons. */
const DEVIATIONS_MAX = 4;

describe('the skipping engine beside the bulk engine', () => {
  it.each([
    { agents: 3, fanOut: 1, silent: 0, source: 0, runs: 1_500, observe: wholeRun },
    { agents: 5, fanOut: 1, silent: 0, source: 0, runs: 3_000, observe: wholeRun },
    { agents: 6, fanOut: 2, silent: 2, source: 3, runs: 3_000, observe: wholeRun },
    { agents: 100, fanOut: 1, silent: 0, source: 0, runs: 1_500, observe: figures },
    { agents: 200, fanOut: 3, silent: 66, source: 9, runs: 1_500, observe: figures },
  ])(
    '$agents agents, fan-out $fanOut: no difference, but a planted bias is found',
    ({ agents, fanOut, silent, source, runs, observe }) => {
      const options = optionsOf(agents, fanOut, silent, source);
      const sampleOf = (engine: Engine, firstSeed: number): ReturnType<Observer>[] =>
        Array.from({ length: runs }, (_, index) =>
          observe(engine({ ...options, seed: firstSeed + index }), options),
        );
      const expected = sampleOf(bulk, 0);
      const differing = (engine: Engine): string[] => {
        // The seeds differ from those of the bulk engine, because the chi-square needs independent samples.
        const sample = sampleOf(engine, runs);
        return Object.keys(sample[0]!).filter(
          (name) =>
            deviations(
              expected.map((run) => run[name]),
              sample.map((run) => run[name]),
            ) > DEVIATIONS_MAX,
        );
      };
      expect(differing(skippingRun)).toEqual([]);
      expect(differing(losing(0.05))).not.toEqual([]);
    },
  );

  it('plays the only possible run of two agents alike', () => {
    const [ours, plain] = [skippingRun(optionsOf(2)), bulk(optionsOf(2))];
    expect([...ours.rounds()]).toEqual([...plain.rounds()]);
    expect(ours.traceHash()).toBe(plain.traceHash());
  });
});

describe('the skipping engine', () => {
  it('counts all contacts, and exactly the agents that have learned the state', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 200 }),
        fc.integer({ min: 1, max: 4 }),
        fc.nat(199),
        fc.nat(),
        (agents, fanOut, silent, seed) => {
          const options = { ...optionsOf(agents, fanOut, silent % agents), seed, roundsMax: 20 };
          const [run, contacts] = [
            skippingRun(options),
            bulk(options).rounds().next().value?.contacts,
          ];
          let [informed, played] = [1, 0];
          for (const round of run.rounds()) {
            const news = learnedOf(run, agents).filter((each) => each === round.round).length;
            informed += news;
            expect(round).toMatchObject({ round: ++played, informed, contacts });
            expect(round.transfers).toBeGreaterThanOrEqual(news);
          }
          expect(informed === run.correct || played === 20).toBe(true);
          expect([...options.silent].filter((agent) => run.learnedIn(agent) !== undefined)).toEqual(
            [],
          );
        },
      ),
      { numRuns: 60, seed: 1 },
    );
  });

  it('verifies once for each agent, and lets no agent accept a wrong state', () => {
    let asked = 0;
    const all = [...skippingRun({ ...optionsOf(1_000), verify: () => ++asked > 0 }).rounds()];
    expect([asked, all.at(-1)!.informed]).toEqual([999, 1_000]);
    const none = [...skippingRun({ ...optionsOf(1_000), verify: () => false }).rounds()];
    expect(none.at(-1)).toMatchObject({ round: 100, informed: 1 });
  });
});
