/** A thousand runs of the council, over all sizes and scenarios. */
import { availableParallelism } from 'node:os';
import { expect, it } from 'vitest';
import { createPool } from '#reference/commands/sim/pool.ts';
import { replayCommand, type Trial } from '#reference/commands/sim/trial.ts';
import { STEWARDS_MAX } from '#reference/sim/council/draw.ts';
import { scenarioInTurn } from '#reference/sim/council/scenarios.ts';
import type { SimulationReport } from '#reference/sim/simulation.ts';
import { seedFrom } from '#test/support/seed.ts';

const RUNS = 1_000;
const TIMEOUT_MS = 3_600_000;
const seed = seedFrom('SIM_SEED');

const trialOf = (index: number): Trial => ({
  seed: `${seed}-${index}`,
  stewards: 1 + (index % STEWARDS_MAX),
  scenario: scenarioInTurn(Math.floor(index / STEWARDS_MAX), 1 + (index % STEWARDS_MAX)),
  knobs: undefined,
  nemeses: [],
  canary: undefined,
  kept: undefined,
});

it(`${RUNS} councils are safe and live (SIM_SEED=${seed})`, { timeout: TIMEOUT_MS }, async () => {
  const pool = createPool(Math.max(2, availableParallelism()));
  const trials = Array.from({ length: RUNS }, (_, index) => trialOf(index + 1));
  const outcomes = await Promise.all(trials.map((trial) => pool.run(trial)));
  pool.close();

  const failed = outcomes.filter(
    (each) =>
      'error' in each || each.report.violations.length > 0 || each.report.verdict === 'stalled',
  );

  // Runs that never leave the easy path would show little.
  const count = (isMeant: (report: SimulationReport) => boolean): number =>
    outcomes.filter((each) => 'report' in each && isMeant(each.report)).length;
  const runs = {
    live: count(({ verdict }) => verdict === 'held'),
    contested: count(({ council }) => council!.contested > 0),
    withLies: count(({ council }) => council!.lies > 0),
    passedOver: count(({ council }) => council!.passedOver > 0),
  };
  expect(failed.map(({ trial }) => replayCommand(trial))).toEqual([]);
  expect(runs.live).toBeGreaterThan(900);
  expect(runs.contested).toBeGreaterThan(200);
  expect(runs.withLies).toBeGreaterThan(200);
  expect(runs.passedOver).toBeGreaterThan(50);
  for (const event of ['restored', 'reopened', 'replaced', 'withdrawn'] as const) {
    expect(count(({ council }) => council![event] > 0)).toBeGreaterThan(50);
  }
});
