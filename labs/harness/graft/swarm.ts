/** Runs the `swarmStory` of a lab (a scenario with many agents) on a learner's code, in a separate process. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { wordsToRun } from '#start/built.mjs';
import { createTally, type Calls } from './calls.ts';
import type { Graft } from './guarding.ts';
import { SWARM } from './limits.ts';
import { readTrouble, troubleOfEnd, type Grafted, type Trouble } from './trouble.ts';

export interface SwarmReport {
  /** The failure of the learner's code, or undefined if the story ran to its end. */
  readonly trouble: Trouble | undefined;
  /** What the learner's code printed. */
  readonly printed: readonly string[];
  readonly calls: Calls;
}

/** The number of lines that are kept from the end of the output. */
const PRINTED_MAX = 12;

/**
 * Runs the story, and passes each of its lines to `say`. The child process is killed when this process exits.
 *
 * @throws Error if the child process failed without reporting a reason.
 */
export const tellSwarm = async (
  { lab, bundle: { script, filename } }: Grafted,
  say: (line: string) => void,
): Promise<SwarmReport> => {
  const words = wordsToRun('labs/harness/graft/agents.ts');
  const flags = [`--max-old-space-size=${SWARM.heapMB}`];
  const child = spawn(process.execPath, [...flags, ...words], { stdio: 'pipe' });
  const endNow = (): void => void child.kill('SIGKILL');
  process.once('exit', endNow);
  const printed: string[] = [];
  let trouble: Trouble | undefined;
  createInterface({ input: child.stdout }).on('line', say);
  const tally = createTally();
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (tally.read(line)) return;
    const found = readTrouble(line);
    trouble ??= found;
    if (!found && printed.push(line) > PRINTED_MAX) printed.shift();
  });
  // A write error is ignored, because a process that has ended has reported why on its standard error.
  child.stdin.on('error', () => {});
  child.stdin.end(JSON.stringify({ lab: lab.number, script, filename } satisfies Graft));
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  process.off('exit', endNow);
  const ended = signal ?? `exit code ${code}`;
  trouble ??= troubleOfEnd(ended, SWARM);
  if (!trouble && code !== 0) {
    throw new Error(`the agents of lab ${lab.number} ended with ${ended}: ${printed.join('\n')}`);
  }
  return { trouble, printed, calls: tally.sum() };
};
