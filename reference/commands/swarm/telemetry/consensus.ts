/** Runs a consensus algorithm once for `npm run swarm`, and records the telemetry of the run. */
import { CATALOG } from '#reference/swarm/consensus/catalog.ts';
import type { ConsensusRun, RunOptions } from '#reference/swarm/consensus/run.ts';
import { consensusReporter } from '#reference/swarm/telemetry/consensus.ts';
import type { ParsedArgs } from '../../../terminal/words.ts';
import { playRun } from '../consensus/play.ts';
import { reasonOf } from '../consensus/report.ts';
import { commandOf, type Setup } from '../consensus/setup.ts';
import type { Addition } from '../form.ts';
import type { SwarmObservers } from '../play.ts';
import { startObservation } from './telemetry.ts';

/** The same as `playRun`. It also writes the files of telemetry that the words name. */
export const playRecorded = async (
  args: ParsedArgs,
  setup: Setup,
  options: RunOptions,
  watching: SwarmObservers,
): Promise<{ readonly run: ConsensusRun | undefined; readonly saved?: Addition }> => {
  const observation = await startObservation(args);
  if (!observation) return { run: await playRun(options, watching) };
  const { observe, finish } = consensusReporter(observation.telemetry, options);
  const run = await playRun({ ...options, observe }, watching);
  finish(run);
  const saved = await observation.save({
    title: `${CATALOG[setup.algorithm].title}, ${setup.agents} agents`,
    command: commandOf(setup),
    verdict: run ? (run.violation ? 'broken' : 'converged') : 'interrupted',
    reason: run ? reasonOf(options, run).join('; ') : 'stopped by Ctrl-C',
  });
  return { run, saved };
};
