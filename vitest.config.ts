/** The everyday tests: everything but `test/long`. */
import { defineConfig, mergeConfig } from 'vitest/config';
import { common } from './test/support/vitest/common.ts';
import { startingWith } from './test/support/vitest/order.ts';

/**
 * Files that get a process of their own: they replace modules or the terminal, leave or count listeners of the process,
 * or open real networks. All other files share processes, because a new one loads and compiles the same modules again.
 */
const ALONE = [
  'test/commands/{node,prompt}.test.ts',
  'test/labs/grading/runner.test.ts',
  'test/library/{node,reconciliation-cost}.test.ts',
  'test/network/**/*.test.ts',
];

export default mergeConfig(
  common,
  defineConfig({
    test: {
      // Two cores are what CI has. Many tests wait for a network or a child, so a third process has room.
      maxWorkers: 3,
      // Most code here runs too briefly to repay the compiler for inlining: this saves a tenth of the processor time.
      execArgv: ['--no-turbo-inlining'],
      // The longest file keeps both cores busy while the files of the project `alone` wait for networks.
      sequence: { sequencer: startingWith(['test/labs/capstone.test.ts']) },
      projects: [
        { extends: true, test: { name: 'alone', include: ALONE } },
        {
          extends: true,
          test: {
            name: 'shared',
            include: ['test/**/*.test.ts'],
            exclude: ['test/long/**', ...ALONE],
            isolate: false,
          },
        },
      ],
    },
  }),
);
