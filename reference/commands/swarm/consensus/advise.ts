/** The form `advise`: the algorithm that the strategy chooses, the reasons, and the command that runs it. */
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { CATALOG, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import {
  chooseStrategy,
  COMMITTEE_LIAR_SHARE,
  FAULT_MODELS,
  gossipPlanOf,
  PRICES_DEFAULT,
  STRATEGY_AGENTS_MAX,
  type Candidate,
  type Demand,
  type Strategy,
} from '#reference/swarm/sizing/strategy.ts';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { printJson, wantsJson } from '../../../terminal/envelope.ts';
import { EXIT } from '../../../terminal/exit.ts';
import { explained, fitted } from '../../../terminal/fitted.ts';
import { oneOf, wholeNumber, type ParsedArgs } from '../../../terminal/words.ts';
import { grouped } from '../chart.ts';
import type { SwarmForm } from '../form.ts';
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

/** Rounded up, so that a time above the limit never reads like the limit. */
const ms = (milliseconds: number): string => `${grouped(Math.ceil(milliseconds))} ms`;

const FITS: Readonly<Record<Candidate['fit'], string>> = {
  fits: 'fits',
  'too-slow': 'too slow',
  'too-many-messages': `above the limit of ${grouped(PRICES_DEFAULT.messagesMax)} messages`,
  unsafe: 'one liar breaks it',
  needless: 'not needed without liars',
};

const candidateText = (candidate: Candidate, demand: Demand): string => {
  const { algorithm, fit, latencyMs, messages, peakLoad } = candidate;
  if (fit === 'unsafe' || fit === 'needless') return FITS[fit];
  const verdict = FITS[latencyMs > demand.latencyMsMax ? 'too-slow' : fit];
  const { fanOut, voters } = gossipPlanOf(demand);
  const how =
    algorithm === 'gossip' ? ` (fan-out ${fanOut}${voters > 0 ? ', with a committee' : ''})` : '';
  return `${verdict}${how}: ${ms(latencyMs)}, ${grouped(messages)} messages, ${grouped(peakLoad)} at the busiest agent`;
};

/** Why an algorithm is chosen if it is the first one that fits. */
const MERITS: Readonly<Record<AlgorithmName, string>> = {
  raft: 'it needs the fewest messages, and replaces a leader that crashes',
  pbft: 'of the algorithms for liars, it needs the fewest rounds',
  hotstuff: 'it survives the same liars as PBFT, with far fewer messages',
  gossip: 'no algorithm with a leader fits, and in gossip all agents share the load',
};

const promiseOf = ({ algorithm }: Strategy, demand: Demand): string => {
  const { silentMax, liarsMax } = CATALOG[algorithm].bounds(demand.agents);
  if (algorithm !== 'gossip') {
    const [count, verb, agentsMin] =
      demand.faults === 'crash' ? [silentMax, 'crash', 3] : [liarsMax, 'lie', 4];
    return count === 0
      ? `But with fewer than ${agentsMin} agents, no agent may ${verb}, whatever the algorithm.`
      : `Up to ${grouped(count)} of the agents may ${verb}, including the leader.`;
  }
  const how =
    demand.faults === 'crash'
      ? 'One writer decides, and gossip spreads its state.'
      : `A committee of at most ${gossipPlanOf(demand).voters} agents votes, and gossip spreads its certificate. Up to ${100 * COMMITTEE_LIAR_SHARE} % of the agents may lie.`;
  return `${how} Gossip does not replace a faulty writer.`;
};

const reasonOf = (strategy: Strategy, demand: Demand): string[] => {
  const { title } = CATALOG[strategy.algorithm];
  return [
    strategy.isInTime
      ? `Choose ${title}: ${MERITS[strategy.algorithm]}.`
      : `No algorithm fits. The best choice is ${title}, with ${ms(strategy.latencyMs)}.`,
    promiseOf(strategy, demand),
    ...(strategy.candidates.at(-1)!.latencyMs < strategy.latencyMs
      ? ['Gossip is faster, but it does not replace a faulty writer.']
      : []),
  ];
};

/** The command that runs the choice, and what it should print. */
const runOf = (strategy: Strategy, demand: Demand): { command: string; expected: string } => {
  const { algorithm, delays, messages } = strategy;
  const { agents, faults } = demand;
  if (algorithm === 'gossip') {
    const { fanOut, spreadRounds, voteRounds } = gossipPlanOf(demand);
    const committee = faults === 'crash' ? '' : ` rule committee liars ${COMMITTEE_LIAR_SHARE}`;
    const vote = voteRounds === 0 ? '' : `, after a vote of about ${voteRounds} rounds`;
    return {
      command: `npm run swarm ${agents} fanout ${fanOut}${committee}`,
      expected: `Expect about ${spreadRounds} rounds of gossip${vote}:`,
    };
  }
  const { agentsMax } = CATALOG[algorithm];
  const command = `npm run swarm ${Math.min(agents, agentsMax)} algorithm ${algorithm}`;
  // The formulas count a quorum of at least 3.
  if (agents < 4) return { command, expected: 'To run it:' };
  return {
    command,
    expected:
      agents > agentsMax
        ? `The largest run that can be simulated has ${grouped(agentsMax)} agents:`
        : `Expect ${delays} rounds and ${grouped(messages)} messages:`,
  };
};

const run = (args: ParsedArgs): Promise<number> => {
  const demand = demandIn(args);
  const roundTripMs = wholeNumber(args, 'roundtrip', PRICES_DEFAULT.roundTripMs, [0, HOUR_MS]);
  const strategy = chooseStrategy(demand, { ...PRICES_DEFAULT, roundTripMs });
  const reason = reasonOf(strategy, demand);
  const { command, expected } = runOf(strategy, demand);
  const lines = [
    ...fitted([
      `${grouped(demand.agents)} agents that may ${demand.faults === 'crash' ? 'crash' : 'lie'}, a decision in ${ms(demand.latencyMsMax)}, a round trip of ${ms(roundTripMs)}`,
      'Estimates for one decision without faults:',
    ]),
    '',
    ...strategy.candidates.flatMap((each) =>
      explained(CATALOG[each.algorithm].title, candidateText(each, demand), 8),
    ),
    '',
    ...fitted(reason.slice(0, 1)).map((line) =>
      (strategy.isInTime ? chalk.green : chalk.red)(line),
    ),
    ...fitted([...reason.slice(1), expected]),
    '',
    `    ${commandsHere(command)}`,
  ];
  if (!wantsJson(args)) console.log(lines.join('\n'));
  else printJson({ ok: true, reason, plan: { ...demand, roundTripMs }, ...strategy, command });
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
  examples: { 'npm run swarm 5000 advise delay 200 faults byzantine': 'a committee and gossip' },
  run,
};
