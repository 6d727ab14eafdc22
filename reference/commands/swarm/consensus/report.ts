/** Reports the result of one run of a consensus algorithm in `npm run swarm`: the exit code, the text and the JSON. */
import chalk from 'chalk';
import { CANARIES, CATALOG } from '#reference/swarm/consensus/catalog.ts';
import { SLOW_ROUNDS, type Faults } from '#reference/swarm/consensus/faults.ts';
import {
  breaksPromise,
  excuseOf,
  TIMEOUT_ROUNDS_DEFAULT,
  type ConsensusRun,
  type RunOptions,
} from '#reference/swarm/consensus/run.ts';
import { sizeText } from '../../../terminal/printable.ts';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { EXIT } from '../../../terminal/exit.ts';
import { explained, fitted } from '../../../terminal/fitted.ts';
import { counted } from '../../../terminal/text.ts';
import { grouped, percent } from '../chart.ts';
import { commandOf, type Setup } from './setup.ts';
import { agentsText, timelineOf } from './timeline.ts';

/** With a canary, the run succeeds if the bug is caught. */
export const exitOfRun = (options: RunOptions, run: ConsensusRun): number => {
  if (options.canary) return breaksPromise(options, run) ? EXIT.ok : EXIT.failed;
  if (run.violation === undefined) return EXIT.ok;
  return run.violation.law === 'progress' ? EXIT.stalled : EXIT.failed;
};

/** Why a property was violated, if the settings of the run explain it. */
const causeOf = (options: RunOptions): string | undefined => {
  const { algorithm, agents, faults, timeoutRounds } = options;
  const { title, bounds } = CATALOG[algorithm];
  const { votesMin, liarsMax } = bounds(agents);
  const liars = faults.liars.length;
  switch (excuseOf(options)) {
    case 'no-quorum':
      return `${title} needs ${votesMin} of ${agents} agents, and only ${agents - liars} can answer`;
    case 'too-many-liars':
      return liarsMax === 0
        ? `${title} among ${agents} agents survives no liar`
        : `${title} among ${agents} agents survives ${counted(liarsMax, 'liar', 'liars')}, and this run has ${liars}`;
    case 'faulty-writer':
      return 'agent 0 is the writer, and gossip does not replace a faulty writer';
    case undefined:
      return timeoutRounds! < TIMEOUT_ROUNDS_DEFAULT && !options.canary
        ? 'the time-out may be too short to elect a leader; try a larger "timeout"'
        : undefined;
  }
};

/**
 * Agents with `lie tamper` change messages at random. So a run that has too many of them and violates no property says
 * nothing about the algorithm's bound.
 */
const luckOf = (options: RunOptions): string | undefined =>
  options.faults.liars[0]?.lie === 'tamper' && excuseOf(options) === 'too-many-liars'
    ? `that was luck: ${causeOf(options)}; try other seeds`
    : undefined;

/** The verdict, and then its explanation. */
export const reasonOf = (options: RunOptions, run: ConsensusRun): string[] => {
  const { violation, correct, decisions, rounds } = run;
  const { canary } = options;
  const caught = breaksPromise(options, run) ? 'was caught' : 'was not caught in this run';
  return [
    violation
      ? `${violation.law.toUpperCase()} IS BROKEN: ${violation.detail}`
      : `${correct === 1 ? 'the correct agent' : `all ${grouped(correct)} correct agents`} decided "${Object.keys(decisions)[0]}" after ${counted(rounds.length, 'round', 'rounds')}`,
    violation ? causeOf(options) : luckOf(options),
    canary && `the canary ${caught}; its bug is that ${CANARIES[canary].summary}`,
  ].filter((line) => line !== undefined);
};

export const faultsText = (faults: Faults): string => {
  const { liars, slow, loss, delayRounds, partitions, crashes, isolates, calmRound } = faults;
  const ending = [
    loss > 0 && `${percent(loss)} loss`,
    delayRounds > 0 && `delays of up to ${counted(delayRounds, 'round', 'rounds')}`,
    partitions.length > 0 && counted(partitions.length, 'partition', 'partitions'),
    crashes.length > 0 && counted(crashes.length, 'crash', 'crashes'),
    isolates && 'isolation of the first agent that decides',
  ].filter(Boolean);
  const texts = [
    ...[...new Set(liars.map(({ lie }) => lie))].map((lie) => {
      const agents = liars.filter((liar) => liar.lie === lie).map(({ agent }) => agent);
      return `${agentsText(agents)} (${lie})`;
    }),
    ...(slow.length > 0 ? [`${agentsText(slow)} (${SLOW_ROUNDS} rounds slow)`] : []),
    ...(ending.length > 0 ? [`until round ${calmRound}: ${ending.join(', ')}`] : []),
  ];
  return texts.join('; ') || 'none';
};

export const printRun = (setup: Setup, options: RunOptions, run: ConsensusRun): void => {
  const { algorithm, agents } = setup;
  const { title, source, bounds } = CATALOG[algorithm];
  const [verdict = '', ...causes] = reasonOf(options, run);
  const figures = {
    messages: grouped(run.messages),
    bytes: sizeText(run.bytes),
    'peak load': `${grouped(run.peakLoad)} messages at one agent`,
    'peak bytes': `${sizeText(run.peakBytes)} at one agent`,
    'peak checks': `${grouped(run.peakChecks)} signatures at one agent`,
  };
  const lines = [
    ...fitted([
      `${title} (${source})`,
      `${grouped(agents)} agents, a quorum is ${grouped(bounds(agents).votesMin)}, agent 0 leads first`,
      `faults: ${faultsText(options.faults)}`,
    ]),
    '',
    ...timelineOf(run.rounds, algorithm === 'raft' ? 'term' : 'view'),
    '',
    ...Object.entries(figures).flatMap(([name, figure]) => explained(name, figure, 11)),
    '',
    ...fitted([verdict]).map((line) => (run.violation ? chalk.red : chalk.green)(line)),
    ...fitted(causes),
    `again: ${commandsHere(commandOf(setup))}`,
  ];
  console.log(lines.join('\n'));
};

/** The round in which the first correct agent decided. Undefined if none did. */
export const firstDecisionOf = ({ rounds }: ConsensusRun): number | undefined =>
  rounds.find(({ decided }) => decided > 0)?.round;

/** The figures of a run for `json`. */
export const figuresOf = (setup: Setup, run: ConsensusRun): object => {
  const { rounds, violation, decisions: _decisions, ...figures } = run;
  return {
    again: commandOf(setup),
    broken: violation?.law ?? null,
    firstDecisionRound: firstDecisionOf(run) ?? null,
    rounds: rounds.length,
    ...figures,
  };
};

export const jsonOf = (setup: Setup, options: RunOptions, run: ConsensusRun): object => ({
  ok: exitOfRun(options, run) === EXIT.ok,
  reason: reasonOf(options, run),
  plan: setup,
  ...figuresOf(setup, run),
  decisions: run.decisions,
  timeline: run.rounds,
});
