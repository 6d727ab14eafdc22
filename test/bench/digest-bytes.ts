/** The bytes of a digest on a link, whole and as a delta: a part of the benchmark `digest`. */
import type { NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { run, startCluster } from '#test/support/clusters.ts';
import { createAuthors, createDigestTap, withoutDeltas } from '#test/support/many-authors.ts';
import type { Figure } from './report.ts';

const NODES = 4;
const AUTHORS = 200;
const STEP_MS = 10_000;
const STEPS = 30;
/** Records in each step, each by another author. */
const LOADS = [0, 3, 30];

export const ABOUT_BYTES = `bytes: mean frame of a digest among ${NODES} simulated nodes with ${AUTHORS} authors, during ${(STEPS * STEP_MS) / 1_000} s; whole clocks are packed`;

/** The mean size of a digest under each load. */
const bytesWith = async (layers: NodeLayers): Promise<readonly number[]> => {
  const { arrivals, hostOf } = createDigestTap();
  const cluster = await startCluster('digest bytes', NODES, { hostOf, layersOf: () => layers });
  const write = createAuthors(cluster, AUTHORS);
  await write(0, AUTHORS);
  await run(cluster, 3 * STEP_MS);
  const means: number[] = [];
  for (const load of LOADS) {
    arrivals.length = 0;
    for (let step = 0; step < STEPS; step++) {
      if (load > 0) await write(step % NODES, load);
      await run(cluster, STEP_MS, STEP_MS);
    }
    means.push(arrivals.reduce((sum, { bytes }) => sum + bytes, 0) / arrivals.length);
  }
  return means;
};

export const byteFigures = async (): Promise<readonly Figure[]> => {
  const [whole, deltas] = [await bytesWith(withoutDeltas), await bytesWith(referenceLayers)];
  return LOADS.flatMap((load, index) => {
    const name = `${load} records in ${STEP_MS / 1_000} s`;
    return [
      { name: `${name}: whole`, value: whole[index]!, unit: 'bytes' },
      { name: `${name}: delta`, value: deltas[index]!, unit: 'bytes' },
    ];
  });
};
