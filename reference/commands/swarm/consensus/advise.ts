/**
 * `swarm advise`: prints which consensus algorithm suits a number of agents, a time limit and a fault model, the
 * reasons, and the command that runs it.
 */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { CATALOG, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import { COMMITTEE_CHANCE_MAX } from '#reference/swarm/sizing/committee.ts';
import {
  chooseStrategy,
  COMMITTEE_LIAR_SHARE,
  FAULT_MODELS,
  PRICES_DEFAULT,
  spreadPlanOf,
  STRATEGY_AGENTS_MAX,
  votePlanOf,
  VOTES,
  type Candidate,
  type Demand,
  type Strategy,
} from '#reference/swarm/sizing/strategy.ts';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { printJson, wantsJson } from '../../../terminal/envelope.ts';
import { EXIT } from '../../../terminal/exit.ts';
import { fitted } from '../../../terminal/fitted.ts';
import { oneOf, wholeNumber, type ParsedArgs } from '../../../terminal/words.ts';
import { grouped } from '../chart.ts';
import type { SwarmForm } from '../form.ts';
import { BROADCAST_NOTE, PROMISES } from './comparison.ts';
import { NO_FIGURE, rowOf, tableLines, type Section } from './drawing.ts';
import { AGENTS_DEFAULT, agentsIn } from './setup.ts';

const DELAY_MS_DEFAULT = 1_000;
const HOUR_MS = 3_600_000;

const demandIn = (args: ParsedArgs): Demand => {
  const size = args.values.get('size');
  const rest = [...args.rest, ...(size === undefined ? [] : [size])];
  if (rest.length > 1) throw new Fault('usage', `the size was given twice: ${rest.join(' and ')}`);
  const agents = agentsIn({ ...args, rest }, STRATEGY_AGENTS_MAX, 'advise');
  return {
    agents,
    latencyMsMax: wholeNumber(args, 'delay', DELAY_MS_DEFAULT, [1, HOUR_MS]),
    faults: oneOf(args, 'faults', FAULT_MODELS) ?? 'byzantine',
  };
};

/** Formats a time, rounded up, so that a time above the limit never reads like the limit. */
const ms = (milliseconds: number): string => `${grouped(Math.ceil(milliseconds))} ms`;

const VERBS = { crash: 'crash', byzantine: 'lie' } as const;

const VERDICTS: Readonly<Record<Candidate['fit'], string>> = {
  fits: 'fits',
  'too-slow': 'too slow',
  'too-many-messages': 'costly',
  unsafe: 'unsafe',
  needless: 'needless',
};

/** These verdicts need an explanation below the table. */
const VERDICT_NOTES: Readonly<Partial<Record<Candidate['fit'], string>>> = {
  'too-many-messages': `Costly: ${grouped(PRICES_DEFAULT.messagesPerAgentBound)} messages or more for each agent.`,
  unsafe: 'Unsafe: one liar breaks it.',
  needless: 'Needless: it pays for liars.',
};

/** Rounds a figure up, or writes it like `1.5e8` if it is too long for a cell. */
const cellText = (figure: number): string =>
  Math.ceil(figure) < 1e7 ? grouped(Math.ceil(figure)) : figure.toExponential(1).replace('+', '');

const isUsable = ({ fit }: Candidate): boolean => fit !== 'unsafe' && fit !== 'needless';

/** The estimates of the four algorithms with the same voters. */
const sectionOf = (estimates: readonly Candidate[], { faults }: Demand): Section => {
  const { committee, faultyMax } = estimates[0]!;
  const voters = committee === null ? 'no committee' : `a committee of ${committee}`;
  const figures = (label: string, field: 'latencyMs' | 'messages' | 'peakLoad' | 'peakChecks') =>
    rowOf(
      label,
      estimates.map((each) => (isUsable(each) ? each[field] : NO_FIGURE)),
      cellText,
    );
  return {
    heading: `${voters}; ${grouped(faultyMax)} may ${VERBS[faults]}`,
    rows: [
      rowOf(
        'verdict',
        estimates.map(({ fit }) => ({ text: VERDICTS[fit] })),
      ),
      figures('time in ms', 'latencyMs'),
      figures('messages', 'messages'),
      figures('peak load', 'peakLoad'),
      figures('peak checks', 'peakChecks'),
    ],
  };
};

const tableOf = ({ candidates, estimates }: Strategy, demand: Demand): string[] => {
  const titles = candidates.map(({ algorithm }) => CATALOG[algorithm].title);
  const committees = [...new Set(estimates.map(({ committee }) => committee))];
  const groups = committees.map((size) => estimates.filter(({ committee }) => committee === size));
  return tableLines(titles, [PROMISES, ...groups.map((group) => sectionOf(group, demand))]);
};

const legendOf = ({ estimates }: Strategy, { faults }: Demand): string[] => [
  BROADCAST_NOTE + (faults === 'crash' ? ' Without liars, it takes no vote.' : ''),
  'The peaks are the messages and signature checks of the busiest agent. The time is until the last agent decides, and ignores bytes.',
  [...new Set(estimates.flatMap(({ fit }) => VERDICT_NOTES[fit] ?? []))].join(' '),
];

/** Why an algorithm is chosen if it is the first one that fits. */
const MERITS: Readonly<Record<Exclude<AlgorithmName, 'gossip'>, string>> = {
  raft: 'it needs the fewest messages, and replaces a leader that crashes',
  pbft: 'of the algorithms for liars, it needs the fewest rounds',
  hotstuff: 'it survives the same liars as PBFT, with far fewer messages',
};

const choiceOf = ({ algorithm, committee, isInTime, latencyMs }: Strategy): string => {
  const name = CATALOG[algorithm].title + (committee === null ? '' : ' in a committee');
  if (!isInTime)
    return `No algorithm fits. The fastest consensus is ${name}, with ${ms(latencyMs)}.`;
  if (algorithm === 'gossip')
    return `Choose ${name} only if its leader cannot fail: no consensus algorithm fits.`;
  return `Choose ${name}: ${committee === null ? MERITS[algorithm] : 'no consensus among all agents fits'}.`;
};

const promiseOf = ({ algorithm, committee, faultyMax }: Strategy, { faults }: Demand): string => {
  if (faultyMax === 0) {
    return `But with fewer than ${faults === 'crash' ? 3 : 4} agents, no agent may ${VERBS[faults]}, whatever the algorithm.`;
  }
  const leader = CATALOG[algorithm].replacesLeader ? 'including' : 'but not';
  return `Up to ${grouped(faultyMax)} of the agents${committee === null ? '' : ` (${100 * COMMITTEE_LIAR_SHARE} %)`} may ${VERBS[faults]}, ${leader} the leader.`;
};

const COMMITTEE_NOTE = `The committee is drawn at random, and gossip spreads its result. At most one draw in ${grouped(1 / COMMITTEE_CHANCE_MAX)} fails, unless an attacker can choose its victims after the draw.`;

const reasonOf = (strategy: Strategy, demand: Demand): string[] => [
  choiceOf(strategy),
  promiseOf(strategy, demand),
  ...(strategy.committee === null ? [] : [COMMITTEE_NOTE]),
  ...(strategy.candidates.some(
    (each) => each.algorithm === 'gossip' && isUsable(each) && each.latencyMs < strategy.latencyMs,
  )
    ? ['Gossip is faster with as many faults, but it does not replace a faulty leader.']
    : []),
];

/** A command that runs the choice or a part of it, and what it should print. */
interface Step {
  readonly command: string;
  readonly expected: string;
}

const spreadStep = (agents: number, words = ''): Step => {
  const { fanOut, rounds } = spreadPlanOf(agents);
  return {
    command: `npm run swarm ${agents} fanout ${fanOut}${words}`,
    expected: `Expect about ${rounds} rounds of gossip to reach all agents:`,
  };
};

const voteStep = (algorithm: AlgorithmName, voters: number): Step => {
  const { agentsMax } = CATALOG[algorithm];
  const agents = Math.min(voters, agentsMax);
  const { fanOut, rounds } = votePlanOf(agents);
  const { delays, messages } = VOTES[algorithm](agents);
  const [words, figures] =
    algorithm === 'gossip'
      ? [`fanout ${fanOut} rule relayed-votes`, `about ${rounds} rounds of gossip`]
      : [`algorithm ${algorithm}`, `${delays} rounds and ${grouped(messages)} messages`];
  const command = `npm run swarm ${agents} ${words}`;
  if (voters > agentsMax) {
    return {
      command,
      expected: `The largest run that can be simulated has ${grouped(agentsMax)} agents:`,
    };
  }
  // The formulas assume a quorum of at least 3, so no figures are given for fewer than 4 agents.
  return { command, expected: agents < 4 ? 'To run it:' : `Expect ${figures} for the vote:` };
};

/**
 * The commands to suggest. Only gossip with a committee has one command that simulates both the vote and the spread.
 */
const stepsOf = ({ algorithm, committee }: Strategy, { agents, faults }: Demand): Step[] => {
  if (algorithm === 'gossip' && faults === 'crash') return [spreadStep(agents)];
  if (committee === null) return [voteStep(algorithm, agents)];
  return algorithm === 'gossip'
    ? [spreadStep(agents, ` rule committee liars ${COMMITTEE_LIAR_SHARE}`)]
    : [voteStep(algorithm, committee), spreadStep(agents)];
};

const run = (args: ParsedArgs): Promise<number> => {
  const demand = demandIn(args);
  const roundTripMs = wholeNumber(args, 'roundtrip', PRICES_DEFAULT.roundTripMs, [0, HOUR_MS]);
  const strategy = chooseStrategy(demand, { ...PRICES_DEFAULT, roundTripMs });
  const reason = reasonOf(strategy, demand);
  const steps = stepsOf(strategy, demand);
  const lines = [
    ...fitted([
      `${grouped(demand.agents)} agents that may ${VERBS[demand.faults]}, a decision in ${ms(demand.latencyMsMax)}, a round trip of ${ms(roundTripMs)}`,
      'Estimates for one decision without faults:',
    ]),
    '',
    ...tableOf(strategy, demand),
    '',
    ...fitted(legendOf(strategy, demand)),
    '',
    ...fitted(reason.slice(0, 1)).map((line) =>
      (strategy.isInTime ? chalk.green : chalk.red)(line),
    ),
    ...fitted(reason.slice(1)),
    ...steps.flatMap(({ command, expected }) => [
      '',
      ...fitted([expected]),
      `    ${commandsHere(command)}`,
    ]),
  ];
  const commands = steps.map(({ command }) => command);
  const plan = { ...demand, roundTripMs };
  if (!wantsJson(args)) console.log(lines.join('\n'));
  else printJson({ ok: true, reason, plan, ...strategy, command: commands[0], commands });
  return Promise.resolve(EXIT.ok);
};

export const advise: SwarmForm = {
  word: 'advise',
  summary: 'npm run swarm [AGENTS] advise: chooses a consensus algorithm, and says why.',
  optionSpec: {
    advise: { summary: 'prints the choice, and the command that runs it' },
    size: { value: 'N', summary: 'another way to give AGENTS', byDefault: String(AGENTS_DEFAULT) },
    delay: {
      value: 'MS',
      summary: 'the time that a decision may take',
      byDefault: String(DELAY_MS_DEFAULT),
    },
    faults: {
      value: 'KIND',
      summary: 'crash (agents stop) or byzantine (agents lie)',
      byDefault: 'byzantine',
    },
    roundtrip: {
      value: 'MS',
      summary: 'the time for a message and its answer',
      byDefault: String(PRICES_DEFAULT.roundTripMs),
    },
  },
  borrowed: ['json', 'envelope'],
  examples: { 'npm run swarm 5000 advise delay 200 faults byzantine': 'PBFT in a committee' },
  run,
};
