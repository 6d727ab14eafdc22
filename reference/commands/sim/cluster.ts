/** `npm run sim` without a subcommand: runs a cluster of nodes in the deterministic simulator, once or many times. */
import { availableParallelism } from 'node:os';
import { Fault } from '#contracts/faults.ts';
import { canaries } from '#reference/sim/canary/canary.ts';
import { STEWARDS_MAX } from '#reference/sim/council/draw.ts';
import { SCENARIOS } from '#reference/sim/council/scenarios.ts';
import { PEERS_DEFAULT, type ChurnOptions } from '#reference/sim/nemesis/churn.ts';
import { NEMESES } from '#reference/sim/nemesis/draw.ts';
import { readNumbers } from '#reference/sim/nemesis/plan.ts';
import type { Recorder } from '#reference/sim/recorder/recorder.ts';
import type { SimulationOptions, SimulationReport } from '#reference/sim/simulation.ts';
import { listed } from '#reference/terminal/lists.ts';
import { isEnvelopeOpen, printJson, wantsJson } from '../../terminal/envelope.ts';
import { EXIT } from '../../terminal/exit.ts';
import { commandsHere } from '../../terminal/commands-here.ts';
import { printError } from '../../terminal/print.ts';
import { runMany } from './many.ts';
import { checkPicture, draw, drawAgain, pictureIn, recorderOf, type Picture } from './picture.ts';
import { runApart } from './pool.ts';
import { giveReasonOf, jsonOf, printPlan, printRun, seconds } from './print.ts';
import { withProgress } from './progress.ts';
import {
  canaryOf,
  fullPlanOf,
  replayCommand,
  runTrial,
  shrinkTrial,
  succeeded,
  type Trial,
} from './trial.ts';
import {
  nearest,
  readWords,
  share,
  wholeNumber,
  withoutIdle,
  type ParsedArgs,
} from '../../terminal/words.ts';
import { freshSeed, optionSpec } from './words.ts';

const known = (word: string, name: string, list: { readonly [name: string]: unknown }): string => {
  if (Object.hasOwn(list, name)) return name;
  const meant = nearest(name, Object.keys(list));
  const hint = meant ? `; did you mean "${meant}"?` : '';
  throw new Fault(
    'usage',
    `${word}: expected one of ${Object.keys(list).join(', ')}, got ${name}${hint}`,
  );
};

const NODES_MAX = 200;

const CHOSEN = ['nodes', 'entries', 'loss', 'duplicates', 'order', 'partitions', 'crashes'];

const isOfCouncil = ({ values }: ParsedArgs): boolean =>
  values.has('stewards') || canaryOf(values.get('canary'))?.stewards !== undefined;

const isMixture = (args: ParsedArgs): boolean =>
  args.values.has('mixture') || args.values.has('many') || isOfCouncil(args);

/** The words that have an effect. The others get a warning. */
const effective = (typed: ParsedArgs): ParsedArgs => {
  let args = typed.values.has('many')
    ? withoutIdle(typed, ['canary', 'keep', 'show', 'shrink', 'trace'], 'with "many"')
    : withoutIdle(typed, ['workers'], 'without "many"');
  if (wantsJson(args)) args = withoutIdle(args, ['show', 'shrink'], 'with JSON');
  if (isOfCouncil(args)) {
    args = withoutIdle(args, ['churn', 'peers'], 'with a council: the seed chooses it');
  } else args = withoutIdle(args, ['scenario'], 'without "stewards"');
  return isMixture(args) ? withoutIdle(args, CHOSEN, 'in a mixture: the seed chooses it') : args;
};

const readCouncil = (args: ParsedArgs): Pick<Trial, 'stewards' | 'scenario'> => {
  const canary = canaryOf(args.values.get('canary'));
  const typed = args.values.get('scenario');
  const scenario = typed === undefined ? canary?.scenario : known('scenario', typed, SCENARIOS);
  const stewards = wholeNumber(args, 'stewards', canary?.stewards ?? 1, [1, STEWARDS_MAX]);
  const stewardsMin = scenario === undefined ? 1 : SCENARIOS[scenario]!.stewardsMin;
  if (stewards < stewardsMin) {
    throw new Fault(
      'usage',
      `stewards: the scenario ${scenario} needs at least ${stewardsMin}, got ${stewards}`,
    );
  }
  return {
    ...(args.values.has('stewards') && { stewards }),
    ...(typed !== undefined && { scenario }),
  };
};

const readKnobs = (args: ParsedArgs): Trial['knobs'] => {
  if (isMixture(args)) return undefined;
  return {
    nodes: wholeNumber(args, 'nodes', 5, [2, NODES_MAX]),
    entries: wholeNumber(args, 'entries', 60, [0, 100_000]),
    loss: share(args, 'loss', 0.2, 0.9),
    duplicates: share(args, 'duplicates', 0.1, 1),
    reorder: !args.values.has('order'),
    partitions: wholeNumber(args, 'partitions', 2, [0, 100]),
    crashes: wholeNumber(args, 'crashes', 2, [0, 100]),
  };
};

/** A field is set only if it applies, so that it does not appear in the replay command and the JSON of other runs. */
const readChurn = (args: ParsedArgs): ChurnOptions => {
  const churn = share(args, 'churn', 0, 1);
  const peers = wholeNumber(args, 'peers', PEERS_DEFAULT, [1, NODES_MAX - 1]);
  return {
    ...(args.values.has('churn') && { churn }),
    ...((args.values.has('peers') || churn > 0) && { peers }),
  };
};

const readTrial = (args: ParsedArgs): Trial => {
  const canary = args.values.get('canary');
  const nemeses = args.values.has('nemeses') ? listed(args.values.get('nemeses')!) : [];
  const trial: Trial = {
    seed: args.values.get('seed') ?? freshSeed(),
    knobs: readKnobs(args),
    ...readChurn(args),
    ...readCouncil(args),
    nemeses: nemeses.map((name) => known('nemeses', name, NEMESES)),
    canary: canary === undefined ? undefined : known('canary', canary, canaries),
    kept: undefined,
  };
  const text = args.values.get('keep');
  if (text === undefined) return trial;
  const count = fullPlanOf(trial).actions.length;
  const numbers = readNumbers(text, count);
  if (!numbers) {
    throw new Fault(
      'usage',
      `keep: expected numbers from 1 to ${count} such as 3,7-9, got ${text}`,
    );
  }
  return { ...trial, kept: [...numbers] };
};

const printLogged: SimulationOptions['log'] = (node, { timeMs, level, event, fields }) =>
  console.log(`${new Date(timeMs).toISOString()} ${node} ${level} ${event}`, fields);

/** Runs a trial. If it throws, as after a failed assertion, this prints the command that replays it. */
const run = async (
  trial: Trial,
  args: ParsedArgs,
  recorder: Recorder | undefined,
): Promise<SimulationReport> => {
  try {
    if (isEnvelopeOpen()) return await runApart(trial);
    if (args.values.has('trace')) return await runTrial(trial, { log: printLogged, recorder });
    return await withProgress((progressed) => runTrial(trial, { recorder, progressed }));
  } catch (error) {
    console.error(`  replay: ${commandsHere(replayCommand(trial))}`);
    throw error;
  }
};

/** With more nodes than this, a run in which all dial each other is slow: the connections grow quadratically. */
const MESH_NODES_MAX = 70;

const warnIfSlow = (trial: Trial): void => {
  const { nodes, peers } = fullPlanOf(trial);
  if (peers !== undefined || nodes <= MESH_NODES_MAX) return;
  printError(
    `Each of the ${nodes} nodes dials all others, so this run can take minutes. For a faster run, add "peers ${PEERS_DEFAULT}".`,
  );
};

/** Shrinking a plan takes at most this many runs. */
const SHRINK_RUNS_MAX = 500;

const runOne = async (
  trial: Trial,
  args: ParsedArgs,
  picture: Picture | undefined,
): Promise<number> => {
  if (picture) await checkPicture(picture);
  const json = wantsJson(args);
  const isTalking = !json && (picture === undefined || picture.as === 'html');
  if (isTalking) console.log(commandsHere(replayCommand(trial)));
  if (args.values.has('show') && isTalking) printPlan(trial);
  if (isTalking) warnIfSlow(trial);
  const recorder = picture && recorderOf(trial);
  const beganMs = performance.now();
  const report = await run(trial, args, recorder);
  const tookMs = performance.now() - beganMs;
  if (json) printJson(jsonOf(report, trial));
  else if (isTalking) printRun(report, trial, tookMs);
  let smaller: Trial | undefined;
  if (args.values.has('shrink') && isTalking) {
    if (report.violations.length === 0) console.log('nothing to make smaller: every law held');
    else smaller = await showSmaller(trial, report);
  }
  if (picture && recorder) {
    await (smaller ? drawAgain(picture, smaller) : draw(picture, trial, recorder, report));
  }
  if (succeeded(report, trial)) return EXIT.ok;
  giveReasonOf(report, trial);
  if (trial.canary !== undefined) return EXIT.failed;
  if (report.verdict === 'stalled') return EXIT.stalled;
  return report.verdict === 'unknown' ? EXIT.inconclusive : EXIT.failed;
};

/** Prints the smallest trial that goes wrong in the same way, and gives it. */
const showSmaller = async (trial: Trial, report: SimulationReport): Promise<Trial> => {
  const beganMs = performance.now();
  const smaller = await shrinkTrial(trial, report, SHRINK_RUNS_MAX);
  const took = seconds(performance.now() - beganMs);
  const again = commandsHere(replayCommand(smaller.trial));
  console.log(`smaller, after ${smaller.runs} runs in ${took}: ${again}`);
  printPlan(smaller.trial);
  return smaller.trial;
};

/** A worker is worth its start-up time from about this many runs. */
const RUNS_PER_WORKER_MIN = 10;

/** Runs the command; gives its exit code. */
export const simulateCluster = async (typed: readonly string[]): Promise<number> => {
  const given = readWords(typed, optionSpec, 0);
  if (given.values.has('trace') && given.values.has('envelope')) {
    throw new Fault('usage', 'use "trace" or "envelope", not both');
  }
  const picture = pictureIn(given);
  const args = effective(given);
  const trial = readTrial(args);
  if (!args.values.has('many')) return runOne(trial, args, picture);
  const runs = wholeNumber(args, 'many', 1, [1, 1_000_000]);
  const worth = Math.min(availableParallelism(), Math.floor(runs / RUNS_PER_WORKER_MIN));
  return runMany({
    runs,
    seed: trial.seed,
    nemeses: trial.nemeses,
    churn: trial.churn,
    peers: trial.peers,
    stewards: trial.stewards,
    scenario: trial.scenario,
    workers: wholeNumber(args, 'workers', Math.max(1, worth), [1, 64]),
    json: wantsJson(args),
  });
};
