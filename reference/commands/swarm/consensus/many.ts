/**
 * `swarm algorithm NAME many RUNS`: runs a consensus algorithm with one random mixture of faults for each seed, and
 * stops at the first violation of a property that the algorithm promises. If there is none, and the algorithm tolerates
 * Byzantine agents, it runs the same seeds again with Byzantine agents that tamper with messages.
 */
import chalk from 'chalk';
import { CATALOG } from '#reference/swarm/consensus/catalog.ts';
import { breaksPromise } from '#reference/swarm/consensus/run.ts';
import { createSharedKeys } from '#reference/swarm/consensus/signing.ts';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { giveReason, printJson } from '../../../terminal/envelope.ts';
import { EXIT } from '../../../terminal/exit.ts';
import { fitted } from '../../../terminal/fitted.ts';
import { counted } from '../../../terminal/text.ts';
import { SEED_MAX } from '../plan.ts';
import type { Watcher } from '../progress.ts';
import { playRun } from './play.ts';
import { exitOfRun, reasonOf } from './report.ts';
import { commandOf, optionsOf, survivesLiars, type Setup } from './setup.ts';

interface Search {
  runs: number;
  /** The number of runs in which a correct agent gave up a leader. */
  viewChanges: number;
  /** The number of gossip runs that had a faulty writer (the fixed sender), and no decision. */
  excused: number;
  found?: { readonly again: string; readonly reason: readonly string[]; readonly exit: number };
}

/** The keys remember every signature, so they are replaced after this many runs. */
const RUNS_PER_KEYS = 1_000;

const search = async (first: Setup, runs: number, watching: Watcher): Promise<Search> => {
  const result: Search = { runs: 0, viewChanges: 0, excused: 0 };
  let keys = createSharedKeys();
  while (result.runs < runs && !result.found) {
    const setup: Setup = { ...first, seed: (first.seed + result.runs) % (SEED_MAX + 1) };
    const options = { ...optionsOf(setup), keys };
    const run = await playRun(options, watching.runOf(result.runs + 1, runs));
    if (run === undefined) break;
    if (++result.runs % RUNS_PER_KEYS === 0) keys = createSharedKeys();
    if (run.views > 1) result.viewChanges++;
    if (breaksPromise(options, run)) {
      const [reason, exit] = [reasonOf(options, run), exitOfRun(options, run)];
      result.found = { again: commandOf(setup), reason, exit };
    } else if (run.violation) result.excused++;
  }
  return result;
};

const summaryOf = ({ canary }: Setup, { runs, excused }: Search): readonly string[] => {
  const all = counted(runs, 'run', 'runs');
  if (canary) return [`the canary was not caught in ${all}; try more runs, or 4 agents`];
  if (excused === 0) return [`agreement, validity and progress held in ${all}`];
  return [
    `agreement and validity held in ${all}, and progress in ${runs - excused}`,
    `in the other ${excused} the writer was faulty, and gossip does not replace it`,
  ];
};

/** The verdict if no property was violated. `second` is the search with Byzantine agents that tamper. */
const summariesOf = (setup: Setup, first: Search, second?: Search): readonly string[] => {
  if (!second || setup.canary) return summaryOf(setup, first);
  const [verdict, ...rest] = summaryOf(setup, second);
  return [...summaryOf(setup, first), `with liars that tamper, ${verdict}`, ...rest];
};

const countsOf = ({ found: _found, ...counts }: Search): object => counts;

/** Searches, prints the result, and returns the exit code. */
export const many = async (
  setup: Setup,
  runs: number,
  isJson: boolean,
  watching: Watcher,
): Promise<number> => {
  const result = await search(setup, runs, watching);
  const goesOn =
    !result.found && result.runs === runs && setup.lie !== 'tamper' && survivesLiars(setup);
  const second = goesOn ? await search({ ...setup, lie: 'tamper' }, runs, watching) : undefined;
  watching.wipe();
  const { found, runs: played } = second ?? result;
  const isStopped = !found && played < runs;
  const missed = setup.canary ? EXIT.failed : EXIT.ok;
  const exit = found?.exit ?? (isStopped ? EXIT.interrupted : missed);
  const reason = [
    ...(found?.reason ?? summariesOf(setup, result, second)),
    ...(isStopped ? ['stopped by Ctrl-C'] : []),
  ];
  const status = setup.canary ? 'canary_missed' : 'law_broken';
  giveReason(reason.join('; '), exit === EXIT.failed ? status : undefined);
  if (isJson) {
    const counts = { ...countsOf(result), tampering: second ? countsOf(second) : null };
    printJson({ ok: exit === EXIT.ok, reason, plan: setup, ...counts, again: found?.again });
    return exit;
  }
  const { title, replacesLeader } = CATALOG[setup.algorithm];
  const changes = replacesLeader ? `, ${result.viewChanges} with a change of leader` : '';
  const [verdict = '', ...rest] = reason;
  const lines = [
    ...fitted([
      `${title} among ${setup.agents} agents, from seed ${setup.seed}: ${counted(result.runs, 'mixture', 'mixtures')} of faults${changes}`,
      ...(second
        ? [`then ${counted(second.runs, 'mixture', 'mixtures')} with liars that tamper`]
        : []),
    ]),
    ...fitted([verdict]).map((line) => (exit === EXIT.ok ? chalk.green : chalk.red)(line)),
    ...fitted(rest),
    ...(found ? [`again: ${commandsHere(found.again)}`] : []),
  ];
  console.log(lines.join('\n'));
  return exit;
};
