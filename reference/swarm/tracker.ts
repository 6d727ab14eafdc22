/**
 * Tracks how far the correct agents of a swarm have converged on one state. Reports of Byzantine agents do not count,
 * because they could make a divided swarm look converged: among ten agents, four correct and three Byzantine ones are a
 * quorum for one state, while three correct ones may hold another.
 */
import type { AgentNumber, ConvergenceState, StateId } from '#contracts/swarm.ts';

/** The correct agents at the end of one round. */
export interface Convergence {
  readonly round: number;
  readonly state: ConvergenceState;
  /** For each state, the number of correct agents that hold it. The most common state is first. */
  readonly holders: ReadonlyMap<StateId, number>;
  /** The percentage of the correct agents that hold the expected state or, if none is expected, the most common one. */
  readonly percentage: number;
}

export interface Tracker {
  /**
   * Notes the state that an agent holds. Returns false, and ignores it, if the agent is not one of the correct agents.
   */
  report(agent: AgentNumber, held: StateId): boolean;
  /** Computes the convergence from the latest reports, and adds it to the history. */
  check(round: number): Convergence;
  /** The latest results of `check`, oldest first. */
  history(): readonly Convergence[];
}

export interface TrackerOptions {
  readonly correct: readonly AgentNumber[];
  /** The state that all agents should hold. By default, it is the most common one. */
  readonly expected?: StateId;
  /** The most rounds that the history keeps. */
  readonly historyMax?: number;
}

/** From this percentage on, convergence counts as `partial`. */
const PARTIAL_PERCENTAGE_MIN = 50;
const HISTORY_MAX_DEFAULT = 1_000;

/** Creates a tracker that counts only the reports of the `correct` agents. */
export const createTracker = ({
  correct,
  expected,
  historyMax = HISTORY_MAX_DEFAULT,
}: TrackerOptions): Tracker => {
  const members = new Set(correct);
  const reports = new Map<AgentNumber, StateId>();
  const history: Convergence[] = [];

  const look = (round: number): Convergence => {
    const counts = new Map<StateId, number>();
    for (const held of reports.values()) counts.set(held, (counts.get(held) ?? 0) + 1);
    const holders = new Map(
      [...counts].sort(([left, few], [right, many]) => many - few || (left < right ? -1 : 1)),
    );
    const [most = 0] = holders.values();
    const agreeing = expected === undefined ? most : (counts.get(expected) ?? 0);
    const percentage = (100 * agreeing) / members.size;
    return { round, state: stateOf(percentage), holders, percentage };
  };

  return {
    report(agent, held) {
      if (!members.has(agent)) return false;
      reports.set(agent, held);
      return true;
    },
    check(round) {
      const seen = look(round);
      history.push(seen);
      if (history.length > historyMax) history.shift();
      return seen;
    },
    history: () => history,
  };
};

const stateOf = (percentage: number): ConvergenceState => {
  if (percentage === 100) return 'converged';
  return percentage >= PARTIAL_PERCENTAGE_MIN ? 'partial' : 'diverged';
};
