/**
 * Long searches with a bounded budget: `npm run test:long`, and in CI. The everyday files that try only a
 * part of what they know (`test/support/depth.ts`) are run again, and try all of it.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { defineConfig, mergeConfig } from 'vitest/config';
import { common } from '../support/vitest/common.ts';
import { startingWith } from '../support/vitest/order.ts';

/** Found by what they import: no list that somebody has to keep. */
const deeper = readdirSync('test', { recursive: true, encoding: 'utf8' })
  .map((name) => `test/${name.replaceAll('\\', '/')}`)
  .filter((file) => file.endsWith('.test.ts') && !file.startsWith('test/long/'))
  .filter((file) => readFileSync(file, 'utf8').includes("'#test/support/depth.ts'"));

/** The matrix keeps both cores busy for minutes, so the files that mostly wait run next to it. Then the longest. */
const FIRST = [
  'test/labs/matrix.test.ts',
  'test/long/networks.test.ts',
  'test/long/vanished.test.ts',
  'test/long/namespaces.test.ts',
  'test/labs/lab-11/recording.test.ts',
  'test/labs/capstone.test.ts',
  'test/long/install.test.ts',
  'test/long/kill.test.ts',
  'test/long/handout.test.ts',
  'test/commands/damaged-home.test.ts',
  'test/long/simulation.test.ts',
  'test/long/cohort.test.ts',
  'test/long/swarm-threshold.test.ts',
  'test/long/swarm-worlds.test.ts',
];

export default mergeConfig(
  common,
  defineConfig({
    test: {
      include: ['test/long/**/*.test.ts', ...deeper],
      env: { MURMURATION_TESTS: 'long' },
      // Two cores are what CI has.
      maxWorkers: 2,
      sequence: { sequencer: startingWith(FIRST) },
    },
  }),
);
