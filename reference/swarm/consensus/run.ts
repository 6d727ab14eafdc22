/**
 * The options, events and result of a consensus run in the swarm, and the conditions under which the run must make
 * progress.
 */
import type { AgentNumber, SwarmKeys } from '#contracts/swarm.ts';
import { CATALOG, type AlgorithmName, type CanaryName } from './catalog.ts';
import type { Faults } from './faults.ts';
import type { Violation } from './laws.ts';

/** HotStuff needs 8 rounds for a view, and 16 with a slow leader. */
export const TIMEOUT_ROUNDS_DEFAULT = 20;

export interface RunOptions {
  readonly algorithm: AlgorithmName;
  readonly agents: number;
  readonly seed: number;
  readonly faults: Faults;
  readonly timeoutRounds?: number;
  readonly fanOut?: number;
  readonly canary?: CanaryName;
  /** Keys from `createSharedKeys`, if several runs share them. */
  readonly keys?: SwarmKeys;
  readonly observe?: (event: RunEvent) => void;
}

/** What happens in a run, except messages. Views and decisions are reported only for correct agents. */
export type ConsensusHappening =
  | { readonly kind: 'view'; readonly agent: AgentNumber; readonly view: number }
  | { readonly kind: 'decision'; readonly agent: AgentNumber; readonly value: string }
  | { readonly kind: 'crash' | 'restart'; readonly agent: AgentNumber }
  | { readonly kind: 'partition'; readonly apart: readonly AgentNumber[]; readonly until: number }
  /** `lost` messages were in flight, and do not arrive. */
  | { readonly kind: 'isolation'; readonly agent: AgentNumber; readonly lost: number }
  | { readonly kind: 'calm' };

export type RunEvent = { readonly round: number } & (
  | ConsensusHappening
  /** A round begins. */
  | { readonly kind: 'round' }
  | {
      readonly kind: 'message';
      readonly from: AgentNumber;
      readonly to: AgentNumber;
      readonly type: string;
      readonly bytes: number;
      /** The round at whose end the message arrives. Undefined if the network loses it at once. */
      readonly arrival: number | undefined;
    }
  | ({ readonly kind: 'violation' } & Violation)
);

export interface RunRound {
  readonly round: number;
  /** The messages that were sent, by type. */
  readonly messages: { readonly [type: string]: number };
  readonly happenings: readonly ConsensusHappening[];
  /** The correct agents that have decided at the end of the round. */
  readonly decided: number;
}

export interface ConsensusRun {
  readonly rounds: readonly RunRound[];
  readonly correct: number;
  /** For each value, how many correct agents decided it. */
  readonly decisions: { readonly [value: string]: number };
  readonly violation: Violation | undefined;
  /** The last view that a correct agent entered. */
  readonly views: number;
  /** The messages that all agents sent, including those of Byzantine agents and those that were lost. */
  readonly messages: number;
  readonly bytes: number;
  /** The most messages that one correct agent sent and received. */
  readonly peakLoad: number;
  /** The most bytes that one correct agent sent and received. */
  readonly peakBytes: number;
  /** The most signatures that one correct agent checked. */
  readonly peakChecks: number;
  readonly traceHash: string;
}

/** Why the algorithm does not promise progress with these Byzantine agents ("liars"); undefined if it does. */
export const excuseOf = ({
  algorithm,
  agents,
  faults: { liars },
}: RunOptions): 'no-quorum' | 'too-many-liars' | 'faulty-writer' | undefined => {
  const { bounds, replacesLeader } = CATALOG[algorithm];
  const { silentMax, liarsMax } = bounds(agents);
  const isSilent = liars.every(({ lie }) => lie === 'silent');
  if (isSilent && liars.length > silentMax) return 'no-quorum';
  if (!isSilent && liars.length > liarsMax) return 'too-many-liars';
  return !replacesLeader && liars.some(({ agent }) => agent === 0) ? 'faulty-writer' : undefined;
};

/** Whether the run violated a property that the algorithm promises with these Byzantine agents. */
export const breaksPromise = (options: RunOptions, { violation }: ConsensusRun): boolean => {
  if (violation === undefined) return false;
  const excuse = excuseOf(options);
  return violation.law === 'progress' ? excuse === undefined : excuse !== 'too-many-liars';
};

/** A run without a promise of progress waits this many time-outs after `calmRound`. */
const TIMEOUTS_WAITED = 8;
/** The limit grows for at most this many faulty leaders in a row. */
const DOUBLINGS_MAX = 10;

/**
 * The round after which progress counts as violated. Time-outs double, so a view after `calmRound` is about as long as
 * all rounds before it. Each faulty leader in a row doubles that again.
 */
export const roundsMaxOf = (options: RunOptions): number => {
  const { agents, faults, timeoutRounds = 0 } = options;
  const timeout = Math.max(timeoutRounds, TIMEOUT_ROUNDS_DEFAULT);
  if (excuseOf(options)) return faults.calmRound + TIMEOUTS_WAITED * timeout;
  const faulty = new Set(faults.liars.map(({ agent }) => agent));
  const inRowFrom = (agent: AgentNumber): number =>
    faulty.has(agent % agents) ? 1 + inRowFrom(agent + 1) : 0;
  const doublings = Math.min(DOUBLINGS_MAX, Math.max(0, ...[...faulty].map(inRowFrom)));
  return (faults.calmRound + timeout) * TIMEOUTS_WAITED * 2 ** doublings;
};
