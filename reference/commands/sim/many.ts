/**
 * `sim many`: runs the simulator with many seeds and random faults, and then runs each canary (a planted bug) until it
 * is caught. Ctrl-C ends it early, and it then reports what was done so far.
 */
import chalk from 'chalk';
import { canaries } from '#reference/sim/canary/canary.ts';
import { scenarioInTurn } from '#reference/sim/council/scenarios.ts';
import type { ChurnOptions } from '#reference/sim/nemesis/churn.ts';
import { giveReason, isEnvelopeOpen, printJson } from '../../terminal/envelope.ts';
import { EXIT } from '../../terminal/exit.ts';
import { commandsHere } from '../../terminal/commands-here.ts';
import { caughtText, giveReasonOf, jsonOf, printRun, seconds } from './print.ts';
import { createPool, type TrialOutcome, type Pool } from './pool.ts';
import { replayCommand, shrinkTrial, succeeded, type Trial } from './trial.ts';
import { NOTHING_TRIED } from './words.ts';

export interface ManyOptions extends ChurnOptions, Pick<Trial, 'stewards' | 'scenario'> {
  readonly runs: number;
  readonly seed: string;
  readonly nemeses: readonly string[];
  readonly workers: number;
  readonly json: boolean;
}

/** A canary must be caught within this many seeds. */
const CANARY_SEEDS_MAX = 200;
/** How many failed runs get their plan shrunk, and how many runs each shrinking may take. */
const SHRUNK_MAX = 2;
const SHRINK_RUNS_MAX = 100;
/** Progress is printed this many times. */
const PROGRESS_PARTS = 10;

/** What was done so far. */
interface Tally {
  held: number;
  unknown: number;
  records: number;
  frames: number;
  /** The simulated time of all runs, with faults and during healing. */
  virtualMs: number;
  readonly failed: TrialOutcome[];
  /** For each canary, the number of seeds that it took to catch it, or undefined if it was not caught. */
  readonly caught: Map<string, number | undefined>;
  /**
   * The lines that `json` prints, collected for the option `envelope` (one JSON object at the end). Otherwise it is
   * empty.
   */
  readonly lines: object[];
  interrupted: boolean;
}

const mixture = (seed: string, nemeses: readonly string[], canary?: string): Trial => ({
  seed,
  knobs: undefined,
  nemeses,
  canary,
  kept: undefined,
});

const count = (outcome: TrialOutcome, tally: Tally): void => {
  if ('error' in outcome) {
    tally.failed.push(outcome);
    return;
  }
  const { report } = outcome;
  tally.records += report.records;
  tally.frames += report.frames;
  tally.virtualMs += report.faultyMs + (report.healedMs ?? 0);
  if (report.verdict === 'held') tally.held += 1;
  else if (report.verdict === 'unknown') tally.unknown += 1;
  else tally.failed.push(outcome);
};

const printJsonLine = (line: object, { lines }: Tally): void => {
  if (isEnvelopeOpen()) lines.push(line);
  else printJson(line);
};

const printOutcome = (outcome: TrialOutcome, json: boolean, tally: Tally): void => {
  const { trial } = outcome;
  if ('error' in outcome) {
    if (json) {
      const { error } = outcome;
      const replay = replayCommand(trial);
      printJsonLine({ ...trial, ok: false, status: 'defect', error, replay }, tally);
    } else
      console.log(
        `${chalk.red('DEFECT')}  ${outcome.error}\n  replay: ${commandsHere(replayCommand(trial))}`,
      );
  } else if (json) printJsonLine(jsonOf(outcome.report, trial), tally);
  else if (!succeeded(outcome.report, trial) && outcome.report.verdict !== 'unknown') {
    printRun(outcome.report, trial, 0);
  }
};

const runMixtures = async (options: ManyOptions, pool: Pool, tally: Tally): Promise<void> => {
  const { runs, seed, nemeses, churn, peers, stewards, json } = options;
  let next = 1;
  let done = 0;
  const work = async (): Promise<void> => {
    while (next <= runs && !tally.interrupted) {
      const scenario =
        stewards === undefined
          ? undefined
          : (options.scenario ?? scenarioInTurn(next - 1, stewards));
      const outcome = await pool.run({
        ...mixture(`${seed}-${next++}`, nemeses),
        churn,
        peers,
        stewards,
        scenario,
      });
      if (tally.interrupted) return;
      done += 1;
      count(outcome, tally);
      printOutcome(outcome, json, tally);
      const part = Math.floor((done * PROGRESS_PARTS) / runs);
      const isStep = part > Math.floor(((done - 1) * PROGRESS_PARTS) / runs);
      if (isStep && !json && runs >= PROGRESS_PARTS) {
        console.log(`  ${done} of ${runs}: ${tally.failed.length} broken so far`);
      }
    }
  };
  await Promise.all(Array.from({ length: pool.workers }, work));
};

const missedText = (name: string): string =>
  `canary ${name} was not caught by ${CANARY_SEEDS_MAX} seeds`;

const catchCanary = async (name: string, options: ManyOptions, pool: Pool, tally: Tally) => {
  const { seed, json } = options;
  for (let tried = 1; tried <= CANARY_SEEDS_MAX; tried++) {
    const outcome = await pool.run(mixture(`${seed}-${name}-${tried}`, [], name));
    if (tally.interrupted) return;
    const { trial } = outcome;
    if ('error' in outcome || !succeeded(outcome.report, trial)) continue;
    tally.caught.set(name, tried);
    if (json) printJsonLine(jsonOf(outcome.report, trial), tally);
    else console.log(`  ${caughtText(name, trial, tried)}`);
    return;
  }
  tally.caught.set(name, undefined);
  (json ? console.error : console.log)(chalk.red(`  ${missedText(name)}`));
};

const runCanaries = async (options: ManyOptions, pool: Pool, tally: Tally): Promise<void> => {
  const names = Object.keys(canaries);
  const work = async (): Promise<void> => {
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      if (tally.interrupted) return;
      await catchCanary(name, options, pool, tally);
    }
  };
  await Promise.all(Array.from({ length: pool.workers }, work));
};

/** Shrinks the first few failed runs, and prints the smallest plan found that still fails. */
const shrinkFailed = async (tally: Tally): Promise<void> => {
  for (const outcome of tally.failed.slice(0, SHRUNK_MAX)) {
    if ('error' in outcome) continue;
    const { trial, runs } = await shrinkTrial(outcome.trial, outcome.report, SHRINK_RUNS_MAX);
    console.log(`  smaller, after ${runs} runs: ${commandsHere(replayCommand(trial))} show`);
  }
};

/** The exit code for the worst outcome. Its reason is passed on for the option `envelope`. */
const conclude = ({ failed, caught, unknown, held, interrupted }: Tally): number => {
  const defect = failed.find((outcome) => 'error' in outcome);
  if (defect) {
    giveReason(defect.error.split('\n')[0]!);
    return EXIT.defect;
  }
  const reports = failed.filter((outcome) => 'report' in outcome);
  const broken = reports.find(({ report }) => report.verdict === 'broken');
  if (broken) {
    giveReasonOf(broken.report, broken.trial);
    return EXIT.failed;
  }
  const [missed] = [...caught].find(([, seeds]) => seeds === undefined) ?? [];
  if (missed !== undefined) {
    giveReason(missedText(missed), 'canary_missed');
    return EXIT.failed;
  }
  const [stalled] = reports;
  if (stalled) {
    giveReasonOf(stalled.report, stalled.trial);
    return EXIT.stalled;
  }
  if (interrupted) return EXIT.interrupted;
  if (held > 0 || unknown === 0) return EXIT.ok;
  giveReason(NOTHING_TRIED);
  return EXIT.inconclusive;
};

const printSummary = (options: ManyOptions, tally: Tally, tookMs: number, good: boolean): void => {
  const { held, unknown, failed, caught, records, frames, virtualMs, interrupted } = tally;
  const done = held + unknown + failed.length;
  const canariesCaught = [...caught.values()].filter((seeds) => seeds !== undefined).length;
  const per = tookMs / 1_000;
  const line = [
    ...(interrupted ? [`stopped after ${done} of ${options.runs} runs:`] : []),
    `${held} of ${done} runs held every law,`,
    ...(unknown > 0 ? [`${unknown} tested nothing,`] : []),
    `${canariesCaught} of ${Object.keys(canaries).length} canaries caught;`,
    `${records} records, ${frames} frames, ${seconds(tookMs)}`,
    `(${(virtualMs / tookMs).toFixed(0)} virtual seconds and ${(frames / per).toFixed(0)} frames a second)`,
  ].join(' ');
  console.log(good ? chalk.green(line) : chalk.red(line));
};

/** Runs the simulations and the canaries, and returns the exit code. */
export const runMany = async (options: ManyOptions): Promise<number> => {
  const { runs, seed, json } = options;
  if (!json) console.log(`${runs} runs; seeds ${seed}-1 to ${seed}-${runs}`);
  const tally: Tally = {
    held: 0,
    unknown: 0,
    records: 0,
    frames: 0,
    virtualMs: 0,
    failed: [],
    caught: new Map(),
    lines: [],
    interrupted: false,
  };
  // The envelope keeps this list while it grows, so after a signal it has the runs that were finished.
  if (isEnvelopeOpen()) printJson(tally.lines);
  const pool = createPool(options.workers);
  let interrupt: () => void = () => {};
  const interrupted = new Promise<void>((resolve) => {
    interrupt = () => {
      tally.interrupted = true;
      resolve();
    };
  });
  process.once('SIGINT', interrupt);
  const beganMs = performance.now();
  let tookMs = 0;
  const all = async (): Promise<void> => {
    await runMixtures(options, pool, tally);
    tookMs = performance.now() - beganMs;
    if (!tally.interrupted) await runCanaries(options, pool, tally);
  };
  try {
    await Promise.race([all(), interrupted]);
  } finally {
    process.removeListener('SIGINT', interrupt);
    pool.close();
  }
  if (tally.interrupted) tookMs = performance.now() - beganMs;
  const code = conclude(tally);
  if (!json) {
    printSummary(options, tally, tookMs, code === EXIT.ok);
    if (!tally.interrupted) await shrinkFailed(tally);
  }
  return code;
};
