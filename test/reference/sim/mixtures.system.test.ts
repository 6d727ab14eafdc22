/** A mixture with each kind of fault, churn, and a stricter JavaScript. */
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { createPool } from '#reference/commands/sim/pool.ts';
import { replayCommand, type Trial } from '#reference/commands/sim/trial.ts';
import { NEMESES } from '#reference/sim/nemesis/draw.ts';
import { seedFrom } from '#test/support/seed.ts';
import { itSampled } from '#test/support/variants.ts';

const seed = seedFrom('SIM_SEED');
const pool = createPool(1);

const trialOf = (name: string, more: Partial<Trial>): Trial => ({
  seed: `${seed}-${name}`,
  knobs: undefined,
  nemeses: [],
  canary: undefined,
  kept: undefined,
  ...more,
});

/**
 * One mixture in two hundred shows nothing (a disk that was full before the first payment), and another
 * is drawn in its place. Three such in a row are a simulator that tries nothing.
 */
const wrongIn = async (trial: Trial, drawsMax = 3): Promise<unknown> => {
  const outcome = await pool.run(trial);
  const verdict = 'report' in outcome ? outcome.report.verdict : 'broken';
  if (verdict === 'held') return undefined;
  if (verdict === 'unknown' && drawsMax > 1) {
    return wrongIn({ ...trial, seed: `${trial.seed}-again` }, drawsMax - 1);
  }
  return { replay: replayCommand(trial), outcome };
};

describe(`mixtures (SIM_SEED=${seed})`, () => {
  it.each(Object.keys(NEMESES))('with %s in them hold every law', async (name) => {
    expect(await wrongIn(trialOf(name, { nemeses: [name] }))).toBeUndefined();
  });
});

describe(`churn (SIM_SEED=${seed})`, () => {
  itSampled(['crash', 'io', 'pause', 'halves', 'loss', 'equivocate'])(
    'in a mixture with %s holds every law',
    async (name) => {
      expect(
        await wrongIn(trialOf(`churn-${name}`, { nemeses: [name], churn: 0.6 })),
      ).toBeUndefined();
    },
  );

  it('among 40 nodes that dial few peers holds every law', async () => {
    const faults = { loss: 0.2, duplicates: 0.1, reorder: true, partitions: 2, crashes: 2 };
    const knobs = { nodes: 40, entries: 20, ...faults };
    expect(await wrongIn(trialOf('churn-40', { knobs, churn: 0.2 }))).toBeUndefined();
  });
});

describe('F15: a cluster', () => {
  it('does the same where touching __proto__ by name is an error', () => {
    const words = 'sim seed 15 nodes 3 entries 6 nemeses forge,digest json'.split(' ');
    const traceOf = (...flags: string[]): unknown => {
      const typed = [...flags, 'reference/start/start.mjs', 'reference/main.ts', ...words];
      const line = execFileSync(process.execPath, typed, { encoding: 'utf8' });
      return (JSON.parse(line) as { traceHash: string }).traceHash;
    };
    expect(traceOf('--disable-proto=throw')).toBe(traceOf());
  });
});
