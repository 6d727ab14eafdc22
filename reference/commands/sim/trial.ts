/**
 * A trial is one run of `npm run sim`, as its options describe it. This file plans, runs, judges and shrinks a trial.
 */
import { referenceLayers } from '#reference/layers/layers.ts';
import { canaries, type Canary } from '#reference/sim/canary/canary.ts';
import { drawCouncil } from '#reference/sim/council/draw.ts';
import { drawScenario } from '#reference/sim/council/scenarios.ts';
import { withChurn, type ChurnOptions } from '#reference/sim/nemesis/churn.ts';
import { drawMixture, planWith, type Knobs } from '#reference/sim/nemesis/draw.ts';
import { keep, numbersText, type Plan } from '#reference/sim/nemesis/plan.ts';
import { shrink } from '#reference/sim/nemesis/shrink.ts';
import type { Recorder } from '#reference/sim/recorder/recorder.ts';
import {
  simulate,
  type SimulationOptions,
  type SimulationReport,
} from '#reference/sim/simulation.ts';
import { quoted } from '../../terminal/text.ts';

/** Everything that determines a run. The replay command contains all of it. */
export interface Trial extends ChurnOptions {
  readonly seed: string;
  /** The faults that were chosen by hand. If undefined, the seed chooses them at random (a mixture). */
  readonly knobs: Omit<Knobs, 'seed' | 'nemeses'> | undefined;
  /** If defined, the mixture is a run of the council with this many stewards. */
  readonly stewards?: number | undefined;
  /** The name of what else happens to that council. */
  readonly scenario?: string | undefined;
  /** The nemeses (fault injectors) that take part in addition to those that the seed chooses. */
  readonly nemeses: readonly string[];
  readonly canary: string | undefined;
  /** The numbers of the plan's actions that are kept. If undefined, all are. */
  readonly kept: readonly number[] | undefined;
}

/** The plan with every action of the trial, including those that `kept` leaves out. */
export const fullPlanOf = (trial: Trial): Plan => {
  const { seed, knobs, nemeses, canary, churn, peers } = trial;
  const forced = [...new Set([...nemeses, ...(canaryOf(canary)?.nemeses ?? [])])];
  const stewards = trial.stewards ?? canaryOf(canary)?.stewards;
  const scenario = trial.scenario ?? canaryOf(canary)?.scenario;
  if (stewards !== undefined) {
    return scenario === undefined
      ? drawCouncil(seed, stewards, forced)
      : drawScenario(scenario, seed, stewards, forced);
  }
  const plan = knobs ? planWith({ ...knobs, seed, nemeses: forced }) : drawMixture(seed, forced);
  return withChurn(plan, { churn: churn ?? canaryOf(canary)?.churn, peers });
};

export const planOfTrial = (trial: Trial): Plan =>
  trial.kept === undefined ? fullPlanOf(trial) : keep(fullPlanOf(trial), new Set(trial.kept));

/** The planted fault of this name. */
export const canaryOf = (name: string | undefined): Canary | undefined =>
  name !== undefined && Object.hasOwn(canaries, name) ? canaries[name] : undefined;

/** The command that repeats exactly this run. */
export const replayCommand = ({
  seed,
  knobs,
  churn,
  peers,
  stewards,
  scenario,
  nemeses,
  canary,
  kept,
}: Trial): string =>
  [
    'npm run sim',
    ...(knobs
      ? [
          `seed ${quoted(seed)} nodes ${knobs.nodes} entries ${knobs.entries}`,
          `loss ${knobs.loss} duplicates ${knobs.duplicates}${knobs.reorder ? '' : ' order'}`,
          `partitions ${knobs.partitions} crashes ${knobs.crashes}`,
        ]
      : [`mixture seed ${quoted(seed)}`]),
    ...(churn === undefined ? [] : [`churn ${churn}`]),
    ...(peers === undefined ? [] : [`peers ${peers}`]),
    ...(stewards === undefined ? [] : [`stewards ${stewards}`]),
    ...(scenario === undefined ? [] : [`scenario ${scenario}`]),
    ...(nemeses.length === 0 ? [] : [`nemeses ${nemeses.join(',')}`]),
    ...(canary === undefined ? [] : [`canary ${canary}`]),
    ...(kept === undefined ? [] : [`keep ${numbersText(kept)}`]),
  ].join(' ');

/** The observers of a run: they receive the nodes' logs, everything that a picture needs, and the progress. */
export interface TrialObservers {
  readonly log?: SimulationOptions['log'] | undefined;
  readonly recorder?: Recorder | undefined;
  readonly progressed?: SimulationOptions['progressed'];
}

/** Runs a trial. Rejects with the error of a failed assertion. */
export const runTrial = (
  trial: Trial,
  { log, recorder, progressed }: TrialObservers = {},
): Promise<SimulationReport> => {
  const canary = canaryOf(trial.canary);
  const isHit = (index: number): boolean => canary !== undefined && index >= 0 && index < canary.on;
  return simulate({
    plan: planOfTrial(trial),
    layersOf(index) {
      const planted = isHit(index) ? canary?.plant?.(referenceLayers) : undefined;
      const layers = planted ?? referenceLayers;
      return recorder?.layers(index, layers) ?? layers;
    },
    programOf: (index) => (isHit(index) ? canary?.program : undefined),
    hostOf(index, host) {
      recorder?.started(index, host);
      return isHit(index) ? (canary?.plantHost?.(host) ?? host) : host;
    },
    ...(recorder && { stopped: recorder.stopped, moved: recorder.moved }),
    progressed,
    ...(log && { log }),
  });
};

/** Whether a planted bug was caught: the run violated one of the properties that the canary is expected to break. */
const isCaught = ({ violations, verdict }: SimulationReport, canary: Canary): boolean =>
  canary.laws.some((wanted) =>
    wanted === 'stalled' ? verdict === 'stalled' : violations.some(({ law }) => law === wanted),
  );

/** Whether a run ended as it should: every property held, or the planted bug was caught. */
export const succeeded = (report: SimulationReport, { canary }: Trial): boolean => {
  const planted = canaryOf(canary);
  return planted === undefined ? report.verdict === 'held' : isCaught(report, planted);
};

/** Looks for a smaller trial that fails in the same way, with at most `runsMax` runs. */
export const shrinkTrial = async (
  trial: Trial,
  report: SimulationReport,
  runsMax: number,
): Promise<{ readonly trial: Trial; readonly runs: number }> => {
  const whole = trial.kept ?? fullPlanOf(trial).actions.map((_, index) => index + 1);
  const laws = new Set(report.violations.map(({ law }) => law));
  const trialWith = (numbers: Iterable<number>): Trial => ({
    ...trial,
    kept: [...numbers].map((number) => whole[number - 1]!),
  });
  const fails = async (numbers: ReadonlySet<number>): Promise<boolean> => {
    const { verdict, violations } = await runTrial(trialWith(numbers));
    return verdict === report.verdict && violations.some(({ law }) => laws.has(law));
  };
  const { numbers, runs } = await shrink(whole.length, fails, runsMax);
  return { trial: trialWith(numbers), runs };
};
