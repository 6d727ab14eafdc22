/** Formats the report of one run of `npm run sim`, as text and as JSON. */
import chalk from 'chalk';
import type { CouncilReport } from '#reference/sim/council/council.ts';
import type { Turnover } from '#reference/sim/members.ts';
import { describePeers, describePlan, describeStewards } from '#reference/sim/nemesis/plan.ts';
import type { SimulationReport } from '#reference/sim/simulation.ts';
import { counted } from '#reference/terminal/printable.ts';
import { giveReason } from '../../terminal/envelope.ts';
import { printLine } from '../../terminal/print.ts';
import { commandsHere } from '../../terminal/commands-here.ts';
import { canaryOf, planOfTrial, replayCommand, succeeded, type Trial } from './trial.ts';
import { NEVER_AGREED, NOTHING_TRIED } from './words.ts';

export const seconds = (milliseconds: number): string => `${(milliseconds / 1_000).toFixed(1)} s`;

/** At most this many violations of a run are shown. */
const SHOWN_MAX = 8;

const describe = (report: SimulationReport, tookMs: number): string => {
  const { records, acknowledged, stable, latencies, faultyMs, healedMs, frames, bytes } = report;
  const agreement = healedMs === undefined ? 'not agreed' : `agreed ${seconds(healedMs)} later`;
  const reach = latencies
    ? `, ${stable} on every node after ${seconds(latencies.median)} (half), ${seconds(latencies.all)} (all)`
    : '';
  return [
    `${records} records, ${acknowledged} acknowledged${reach};`,
    `${seconds(faultyMs)} of faults, ${agreement};`,
    `${frames} frames, ${(bytes / 1_024).toFixed(0)} KiB;`,
    `trace ${report.traceHash.slice(0, 16)}; took ${seconds(tookMs)}`,
  ].join(' ');
};

/** Who came and went, in one or two lines. */
const describeTurnover = (turnover: Turnover): string[] => {
  const { joined, caughtUp, catchUpMs, paid, left, returned, recordsGone } = turnover;
  const records = counted(recordsGone, 'acknowledged record', 'acknowledged records');
  const gone = recordsGone === 0 ? '' : `; ${records} gone with members who left`;
  const after = catchUpMs
    ? ` after ${seconds(catchUpMs.median)} (half), ${seconds(catchUpMs.all)} (all)`
    : '';
  return [
    `members: ${joined} joined, ${left} left for good, ${returned} left and returned${gone}`,
    ...(joined === 0 ? [] : [`newcomers: ${caughtUp} caught up${after}; ${paid} paid`]),
  ];
};

/** What the council did, in one or two lines. */
const describeCouncil = (council: CouncilReport): string[] => {
  const { certificates, passedOver, contested, liars, lies } = council;
  return [
    `council: ${counted(certificates, 'certificate', 'certificates')}, ${passedOver} passed over, ${contested} contested`,
    ...(liars === 0
      ? []
      : [
          `${counted(liars, 'lying steward', 'lying stewards')}: ${counted(lies, 'record', 'records')} reached the nodes`,
        ]),
  ];
};

const WORDS = { held: 'held', broken: 'BROKEN', stalled: 'STALLED', unknown: 'UNKNOWN' } as const;

/** What to do about a planted fault that was not caught. */
export const MISSED_HINT =
  'Not every seed shows every fault. "npm run sim many 1" finds a seed that catches the canary.';

/** Prints a run: its verdict, the figures, what was broken and how to see it again. */
export const printRun = (report: SimulationReport, trial: Trial, tookMs: number): void => {
  const good = succeeded(report, trial);
  const verdict = trial.canary === undefined ? WORDS[report.verdict] : good ? 'caught' : 'MISSED';
  printLine(`${good ? chalk.green(verdict) : chalk.red(verdict)}  ${describe(report, tookMs)}`);
  for (const line of report.members ? describeTurnover(report.members) : []) printLine(`  ${line}`);
  for (const line of report.council ? describeCouncil(report.council) : []) printLine(`  ${line}`);
  for (const { law, node, detail } of report.violations.slice(0, SHOWN_MAX)) {
    printLine(`  ${chalk.red(law)} on ${node}: ${detail}`);
  }
  const more = report.violations.length - SHOWN_MAX;
  if (more > 0) console.log(`  and ${more} more`);
  if (report.verdict === 'unknown' && !good) {
    printLine(`  ${NOTHING_TRIED}`);
  }
  if (!good) printLine(`  replay: ${replayCommand(trial)}`);
  if (!good && trial.canary !== undefined) printLine(`  ${MISSED_HINT}`);
};

/** The report of a run, for the option `json`. */
export const jsonOf = (report: SimulationReport, trial: Trial): object => {
  const { knobs, ...rest } = trial;
  const ok = succeeded(report, trial);
  return { ...knobs, ...rest, ok, replay: replayCommand(trial), ...report };
};

/** Passes on the reason why this run did not succeed, for the option `envelope`. */
export const giveReasonOf = (report: SimulationReport, trial: Trial): void => {
  const { verdict, violations, members } = report;
  const [first] = violations;
  if (trial.canary !== undefined) {
    giveReason(`canary ${trial.canary} was not caught`, 'canary_missed');
  } else if (verdict === 'broken' && first) {
    giveReason(`${first.law} on ${first.node}: ${first.detail}`, 'law_broken');
  } else if (verdict === 'stalled' && members && members.paid < members.joined) {
    giveReason(`only ${members.paid} of ${members.joined} newcomers could pay`);
  } else {
    giveReason(verdict === 'stalled' ? NEVER_AGREED : NOTHING_TRIED);
  }
};

/** Prints the plan of the trial, one line for each action. */
export const printPlan = (trial: Trial): void => {
  const plan = planOfTrial(trial);
  const liars = plan.liars === 0 ? '' : ` and ${counted(plan.liars, 'liar', 'liars')}`;
  console.log(`${plan.nodes} nodes${liars}, ${seconds(plan.spanMs)}:`);
  for (const line of describePlan(plan)) console.log(line);
  for (const line of [...describeStewards(plan), ...describePeers(plan)]) console.log(`  ${line}`);
};

/** What a canary is, and how it was caught. */
export const caughtText = (name: string, trial: Trial, tried: number): string => {
  const canary = canaryOf(name);
  const laws = canary?.laws.map((law) => `"${law}"`).join(' or ');
  const seeds = counted(tried, 'seed', 'seeds');
  return `canary ${name} (${canary?.summary}): caught by ${laws} with ${seeds}: ${commandsHere(replayCommand(trial))}`;
};
