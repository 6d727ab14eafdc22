/**
 * The settings of a consensus run of `npm run swarm`: parses them from the command line, makes the options of the
 * engine from them, and writes them as a replay command.
 */
import { Fault } from '#contracts/faults.ts';
import {
  CANARIES,
  CATALOG,
  type AlgorithmName,
  type Canary,
  type CanaryName,
} from '#reference/swarm/consensus/catalog.ts';
import {
  ALGORITHM_LIES,
  chanceOf,
  drawDisturbances,
  drawMixture,
  spreadLiars,
  type AlgorithmLie,
  type DisturbanceCounts,
  type Faults,
} from '#reference/swarm/consensus/faults.ts';
import { TIMEOUT_ROUNDS_DEFAULT, type RunOptions } from '#reference/swarm/consensus/run.ts';
import {
  oneOf,
  share,
  shareText,
  wholeNumber,
  withoutIdle,
  type ParsedArgs,
  type OptionSpec,
} from '../../../terminal/words.ts';
import { liarsIn, seedIn } from '../plan.ts';

export const LEADERS = ['silent', 'slow', 'lying'] as const;
export type Leader = (typeof LEADERS)[number];

export interface Setup extends DisturbanceCounts {
  readonly algorithm: AlgorithmName;
  readonly agents: number;
  readonly leader: Leader | undefined;
  readonly lie: AlgorithmLie;
  readonly liars: number;
  readonly timeoutRounds: number;
  readonly fanOut: number;
  /** Whether the seed chooses all faults. It also chooses the Byzantine behaviour (`lie`), unless that is `tamper`. */
  readonly isMixture: boolean;
  readonly canary: CanaryName | undefined;
  readonly seed: number;
}

export const AGENTS_DEFAULT = 7;
export const CALM_ROUND_DEFAULT = 100;
const ROUNDS_MAX = 1_000;
const FAULTS_MAX = 100;
const FAN_OUT_MAX = 20;

/** The options for faults that disturb the network or the agents until the round `calm`. */
export const DISTURBANCE_WORDS: OptionSpec = {
  loss: { value: 'SHARE', summary: 'share of messages that are lost', byDefault: '0' },
  delay: { value: 'ROUNDS', summary: 'the largest extra delay of a message', byDefault: '0' },
  partitions: { value: 'N', summary: 'how often the network splits', byDefault: '0' },
  crashes: { value: 'N', summary: 'how often an agent crashes and restarts', byDefault: '0' },
  isolate: {
    summary:
      'disconnects the first agent that decides, until "calm"; all messages then in flight are lost',
  },
  calm: {
    value: 'ROUND',
    summary: '"loss", "delay", "partitions", "crashes" and "isolate" end in this round',
    byDefault: String(CALM_ROUND_DEFAULT),
  },
};

const refuse = (reason: string): Fault => new Fault('usage', reason);

/** The number of agents, which is small by default. Throws Fault `usage` above `max`. */
export const agentsIn = (args: ParsedArgs, max: number, what: string): number => {
  const [text = String(AGENTS_DEFAULT)] = args.rest;
  const agents = /^[\d_]{1,15}$/.test(text) ? Number(text.replaceAll('_', '')) : 0;
  if (agents < 2) {
    throw refuse(
      `expected the number of agents, from 2 to ${max}, got ${text}; "help" lists the words`,
    );
  }
  if (agents <= max) return agents;
  const hint = what === 'advise' ? '' : `; for an estimate, type "npm run swarm ${agents} advise"`;
  throw refuse(`${what}: expected at most ${max} agents, got ${agents}${hint}`);
};

const disturbancesIn = (args: ParsedArgs): DisturbanceCounts => {
  const counts = {
    loss: share(args, 'loss', 0, 1),
    delayRounds: wholeNumber(args, 'delay', 0, [0, FAULTS_MAX]),
    partitions: wholeNumber(args, 'partitions', 0, [0, FAULTS_MAX]),
    crashes: wholeNumber(args, 'crashes', 0, [0, FAULTS_MAX]),
    isolates: args.values.has('isolate'),
  };
  const calmRound = wholeNumber(args, 'calm', CALM_ROUND_DEFAULT, [2, ROUNDS_MAX]);
  if (Object.values(counts).some(Boolean)) return { ...counts, calmRound };
  withoutIdle(args, ['calm'], 'without a fault that ends, such as "loss 0.2"');
  return { ...counts, calmRound: 0 };
};

const canaryIn = (args: ParsedArgs, algorithm: AlgorithmName): CanaryName | undefined =>
  oneOf(
    args,
    'canary',
    (Object.entries(CANARIES) as [CanaryName, Canary][])
      .filter(([, { algorithms }]) => algorithms.includes(algorithm))
      .map(([name]) => name),
  );

/** Whether a mixture may have Byzantine agents that do more than stay silent. */
export const survivesLiars = ({ algorithm, agents }: Setup): boolean =>
  CATALOG[algorithm].bounds(agents).liarsMax > 0;

/**
 * Removes the options for faults that a mixture chooses by itself. `lie tamper` stays, because a mixture tampers only
 * on request.
 */
const withoutDrawn = (args: ParsedArgs): ParsedArgs => {
  const lie = args.values.get('lie') === 'tamper' ? [] : ['lie'];
  const drawn = ['leader', ...lie, 'liars', ...Object.keys(DISTURBANCE_WORDS)];
  return withoutIdle(args, drawn, 'with "mixture" or "many": the seed draws the faults');
};

const refuseContradictions = (setup: Setup): void => {
  const { algorithm, agents, leader, lie, liars, isMixture } = setup;
  if (isMixture && lie === 'tamper' && !survivesLiars(setup)) {
    throw refuse(
      `${CATALOG[algorithm].title} among ${agents} agents survives no liar, so its mixtures have none; to see what one does, type "liars 1" in place of "mixture" or "many"`,
    );
  }
  if (!isMixture && lie !== 'silent' && liars === 0)
    throw refuse(`lie ${lie}: there are no liars; add "liars N"`);
  if (lie !== 'silent' && leader) {
    throw refuse(`"leader" cannot be used with "lie ${lie}": the leader is one of those liars`);
  }
  if (leader && leader !== 'slow' && liars === agents - 1) {
    throw refuse(`liars: with a ${leader} leader, expected at most ${agents - 2}, got ${liars}`);
  }
};

/** Reads the words of a run. Throws Fault `usage` with the reason. */
export const readSetup = (typed: ParsedArgs, algorithm: AlgorithmName, agents: number): Setup => {
  const isMixture = typed.values.has('mixture') || typed.values.has('many');
  const args = isMixture ? withoutDrawn(typed) : typed;
  const setup: Setup = {
    algorithm,
    agents,
    leader: oneOf(args, 'leader', LEADERS),
    lie: oneOf(args, 'lie', ALGORITHM_LIES) ?? 'silent',
    liars: liarsIn(args, agents),
    ...disturbancesIn(args),
    timeoutRounds: wholeNumber(args, 'timeout', TIMEOUT_ROUNDS_DEFAULT, [2, FAULTS_MAX]),
    fanOut: wholeNumber(args, 'fanout', 1, [1, Math.min(agents - 1, FAN_OUT_MAX)]),
    isMixture,
    canary: canaryIn(args, algorithm),
    seed: seedIn(args),
  };
  refuseContradictions(setup);
  return setup;
};

const faultsOf = (setup: Setup): Faults => {
  const { algorithm, agents, leader, lie, liars, seed } = setup;
  if (setup.isMixture)
    return drawMixture(agents, CATALOG[algorithm].bounds(agents), seed, lie === 'tamper');
  return {
    ...drawDisturbances(agents, setup, chanceOf(seed, 'faults')),
    liars: [
      ...(leader === 'silent' ? [{ agent: 0, lie: 'silent' } as const] : []),
      ...(leader === 'lying' ? [{ agent: 0, lie: 'equivocate' } as const] : []),
      ...spreadLiars(agents, liars, lie),
    ],
    slow: leader === 'slow' ? [0] : [],
  };
};

export const optionsOf = (setup: Setup): RunOptions => {
  const { algorithm, agents, seed, timeoutRounds, fanOut, canary } = setup;
  const faults = faultsOf(setup);
  return { algorithm, agents, seed, faults, timeoutRounds, fanOut, ...(canary && { canary }) };
};

/** The words that differ from the defaults, and the seed. */
export const wordsOf = (setup: Setup): string => {
  const { leader, lie, liars, loss, delayRounds, partitions, crashes, calmRound } = setup;
  return [
    leader && `leader ${leader}`,
    lie !== 'silent' && `lie ${lie}`,
    liars > 0 && `liars ${liars}`,
    loss > 0 && `loss ${shareText(loss)}`,
    delayRounds > 0 && `delay ${delayRounds}`,
    partitions > 0 && `partitions ${partitions}`,
    crashes > 0 && `crashes ${crashes}`,
    setup.isolates && 'isolate',
    calmRound > 0 && calmRound !== CALM_ROUND_DEFAULT && `calm ${calmRound}`,
    setup.timeoutRounds !== TIMEOUT_ROUNDS_DEFAULT && `timeout ${setup.timeoutRounds}`,
    setup.fanOut > 1 && `fanout ${setup.fanOut}`,
    setup.isMixture && 'mixture',
    setup.canary && `canary ${setup.canary}`,
    `seed ${setup.seed}`,
  ]
    .filter(Boolean)
    .join(' ');
};

/** The command that replays a run. */
export const commandOf = (setup: Setup): string =>
  `npm run swarm ${setup.agents} algorithm ${setup.algorithm} ${wordsOf(setup)}`;
