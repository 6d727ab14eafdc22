/**
 * The name of a test file says where it runs:
 *
 *   NAME.test.ts          `npm test`
 *   NAME.system.test.ts   `npm run test:system`, in CI for each commit
 *   NAME.site.test.ts     `npm run test:site`, in CI for each commit, with the packages of `.docs` and the workbench
 *   NAME.long.test.ts     `npm run test:long`, every night
 *
 * package.json sets the number of workers: one for each core, and more for the system tests, which often wait.
 */
import { defineConfig } from 'vitest/config';
import { DEADLINE_MS } from './test/support/deadline.ts';
import { startingWith } from './test/support/vitest/order.ts';
import { plainImports } from './test/support/vitest/plain-imports.ts';
import { timesInto } from './test/support/vitest/times.ts';

const SYSTEM = 'test/**/*.system.test.ts';
const SITE = 'test/**/*.site.test.ts';
const LONG = 'test/**/*.long.test.ts';
/** Example tests for learners. They fail with the stub beside them. */
const EXAMPLES = '**/stub/*.test.ts';

/**
 * Files that get a process of their own: they replace modules or the terminal, leave or count listeners of the process,
 * or open real networks. All other files share processes, because a new one loads and compiles the same modules again.
 */
const ALONE = [
  'test/labs/harness/grading/runner.system.test.ts',
  'test/reference/commands/{demo,node/node}.system.test.ts',
  'test/reference/daemon/{*,home/prompt,serving/control-port}.system.test.ts',
  'test/reference/host/{mdns,transport}/**/*.system.test.ts',
  'test/reference/layers/discovery/*.system.test.ts',
  'test/reference/library/{node,reconciliation-cost}.system.test.ts',
];

/** The longest files. If one of them started last, it would leave a core idle. */
const FIRST = [
  'test/labs/every-lab.test.ts',
  'test/reference/library/types.test.ts',
  'test/reference/commands/demo.test.ts',
  'test/labs/lab-07-gossip-sync/command.test.ts',
  'test/labs/lab-07-gossip-sync/matrix.system.test.ts',
  'test/package/install.system.test.ts',
  'test/package/installers.system.test.ts',
  'test/labs/harness/course/course-words.system.test.ts',
  'test/labs/harness/own-node/course-folders.system.test.ts',
  'test/labs/harness/gates/gate.system.test.ts',
  'test/labs/harness/capstone/capstone.system.test.ts',
  'test/released/solutions.system.test.ts',
  'test/labs/lab-15-replicated-log/matrix.system.test.ts',
  'test/labs/small-lab.long.test.ts',
  'test/reference/host/kill.long.test.ts',
  'test/labs/harness/capstone/capstone.long.test.ts',
  'test/labs/harness/graft/every-graft.long.test.ts',
];

const project = (name: string, include: string[], exclude: string[] = []) => ({
  extends: true as const,
  test: { name, include, exclude, isolate: include === ALONE },
});

const timesFile = process.env['MURMURATION_TEST_TIMES'];

export default defineConfig({
  root: import.meta.dirname,
  plugins: [plainImports],
  test: {
    projects: [
      project('quick', ['test/**/*.test.ts'], [SYSTEM, SITE, LONG, EXAMPLES]),
      project('system', [SYSTEM], ALONE),
      project('alone', ALONE),
      project('site', [SITE]),
      project('long', [LONG]),
      // This project is for `npx vitest` with the path of a learner's own test. No script of the kit runs it.
      {
        resolve: {
          alias: [
            {
              find: /^murmuration-kit\/(\w+)$/,
              replacement: `${import.meta.dirname}/reference/library/$1.ts`,
            },
          ],
        },
        test: { name: 'mine', root: import.meta.dirname, dir: `${import.meta.dirname}/labs/mine` },
      },
    ],
    tags: [{ name: 'variant', description: 'See test/support/variants.ts.' }],
    // They end what hangs, after the deadline of a single wait (test/support/deadline.ts). No test fails
    // because a shared machine was slow.
    testTimeout: 3 * DEADLINE_MS,
    hookTimeout: 3 * DEADLINE_MS,
    expect: { poll: { timeout: DEADLINE_MS } },
    // A missing snapshot is a failing test. `npm run renew` writes it.
    update: 'none',
    // Packages are imported as Node.js imports them, without a proxy around each one.
    deps: { interopDefault: false },
    globalSetup: 'test/support/vitest/provided.ts',
    setupFiles: ['test/support/vitest/properties.ts', 'test/support/vitest/tidy.ts'],
    // Most code here runs too briefly to repay the compiler for inlining: this saves a tenth of the processor time.
    execArgv: ['--no-turbo-inlining'],
    ...(timesFile && { reporters: ['default', timesInto(timesFile)] }),
    sequence: { sequencer: startingWith(FIRST) },
  },
});
