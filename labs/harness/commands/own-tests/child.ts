/**
 * The child process of `npm run lab test`, which runs a learner's tests with vitest. It resolves the kit's imports from
 * any folder, and ends if a test loops without end. It takes vitest's options, such as `--dir FOLDER`. See run.ts.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseCLI, startVitest, type TestModule, type Vite } from 'vitest/node';
import { decodeText } from '#reference/host/text-encoding.ts';
import { ROOT } from '#start/built.mjs';
import { isTestFile } from '../../context/own-tests.ts';
import type { Running } from '../../test-setup.ts';
import { setFairTimeout } from '../../test-time/clock.mjs';

export type Outcome =
  | { readonly kind: 'pass' | 'fail' | 'out of memory' }
  /** The tests fail only because they reach a `todo` of the stub. `tasks` lists the tasks of those `todo` calls. */
  | { readonly kind: 'unfinished'; readonly tasks: readonly string[] }
  | { readonly kind: 'endless'; readonly waitedMs: number };

/** A message to the parent process. */
export type Report = { readonly running: Running } | { readonly outcome: Outcome };

/** The time limit for loading a test file, and for its hooks. */
const OUTSIDE_TEST_MS = 20_000;
/** Vitest reports a test that waits too long by itself, and needs a moment for that. */
const MARGIN_MS = 1_000;

/** Vite writes every path with `/`. */
const inKit = (file: string): string => join(ROOT, file).replaceAll('\\', '/');

/** An entry point of the library, such as `murmuration-kit/sim`. */
const LIBRARY = /^murmuration-kit\/(\w+)$/;

/**
 * Loads files as grading does: an import that begins with `#` is resolved in the kit, and a file may be in UTF-16.
 * An import of the library is resolved to its source, so that the library need not be built first.
 */
const asGraded: Vite.Plugin = {
  name: 'as graded',
  enforce: 'pre',
  resolveId(given) {
    const name = given.replace(LIBRARY, '#reference/library/$1.ts');
    return name.startsWith('#') ? this.resolve(name, inKit('labs/given.ts')) : undefined;
  },
  load: (file) =>
    file.endsWith('.ts') || isTestFile(file) ? decodeText(readFileSync(file)) : undefined,
};

const end = (outcome: Outcome): void => {
  const exit = (): never => process.exit();
  // A pipe may still hold some of vitest's lines.
  process.stdout.write('', () =>
    process.stderr.write('', () => process.send?.({ outcome } satisfies Report, exit) ?? exit()),
  );
};

/** Passes on what test-setup.ts announces, and ends the run if the next announcement is overdue. */
const startWatchdog = (): void => {
  let timer: NodeJS.Timeout | undefined;
  new BroadcastChannel('running test').addEventListener('message', (event) => {
    const running = (event as MessageEvent).data as Running;
    process.send?.({ running } satisfies Report);
    clearTimeout(timer);
    const waitedMs = running.test?.timeoutMs ?? OUTSIDE_TEST_MS;
    // For vitest, 0 and Infinity mean no limit.
    if (waitedMs === 0 || waitedMs === Infinity) return;
    timer = setFairTimeout(() => end({ kind: 'endless', waitedMs }), waitedMs + MARGIN_MS);
  });
};

/** What the file threw while it loaded, and what its hooks and tests threw. */
const errorsOf = (file: TestModule) => [
  ...[file, ...file.children.allSuites()].flatMap((suite) => suite.errors()),
  ...[...file.children.allTests('failed')].flatMap((test) => test.result().errors ?? []),
];

/** The task of a `todo`. `explore` catches that error, and names it in the text of its failure. */
const taskOf = (error: ReturnType<typeof errorsOf>[number]): string | undefined =>
  error.name === 'Unfinished'
    ? String(error['task'])
    : /throws Unfinished: task (\S+)/.exec(error.message)?.[1];

const outcomeOf = (files: readonly TestModule[], unhandled: readonly unknown[]): Outcome => {
  const found = files.flatMap(errorsOf).map(taskOf);
  if (unhandled.length > 0 || found.includes(undefined)) return { kind: 'fail' };
  const tasks = new Set(found as string[]);
  return tasks.size === 0 ? { kind: 'pass' } : { kind: 'unfinished', tasks: [...tasks] };
};

/** Vitest does not survive a thread whose memory is full, and does not name the cause. */
const endIfOutOfMemory = ({ code }: NodeJS.ErrnoException): void => {
  if (code !== 'ERR_WORKER_OUT_OF_MEMORY') return;
  process.send?.({ outcome: { kind: 'out of memory' } } satisfies Report);
  process.exit();
};

process.on('worker', (worker) => worker.on('error', endIfOutOfMemory));
process.on('disconnect', () => process.exit());
// Vitest has time limits in this thread too, such as for the start of a test's thread.
Object.assign(globalThis, { setTimeout: setFairTimeout });
startWatchdog();
const { state } = await startVitest(
  'test',
  [],
  {
    config: false,
    watch: false,
    cache: false,
    allowOnly: true,
    reporters: [['tree', { summary: false }]],
    // Threads end with this process, even if a test loops without end. The watchdog follows one file at a time.
    pool: 'threads',
    fileParallelism: false,
    execArgv: ['--import', pathToFileURL(inKit('labs/harness/test-time/install.mjs')).href],
    setupFiles: ['labs/harness/test-time/restore.mjs', 'labs/harness/test-setup.ts'].map(inKit),
    // A `todo` is shown at the learner's line, not at the kit's.
    onStackTrace: (_, { file }) =>
      file !== inKit('labs/checkpoint.ts') && !file.includes('/node_modules/'),
    ...parseCLI(['vitest', ...process.argv.slice(2)]).options,
  },
  { plugins: [asGraded], envDir: false },
);
end(outcomeOf(state.getTestModules(), state.getUnhandledErrors()));
