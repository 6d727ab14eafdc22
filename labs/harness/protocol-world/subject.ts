/** Joins a lab's cluster and the learner's code into a protocol that the simulator of `explore` can run. */
import type { Finding } from '#checkpoint';
import type {
  Draw,
  Laws,
  Protocol,
  ProtocolFault,
  ProtocolHost,
  ProtocolNode,
  ProtocolRun,
} from '#contracts/protocol.ts';
import { TooManyActions } from '#reference/sim/protocol/broken.ts';
import type { Subject } from '#reference/sim/protocol/world.ts';
import { reportOverrun } from '../checks/step-counter.ts';
import { operationsOf, type Cluster, type Law } from './cluster.ts';
import { withNumbers } from './operations.ts';

/** Gives the code of a role. It is called at each start of a node. */
export type CodeOf = (role: string) => ProtocolNode;

/** Carries the finding of a law through the world, whose own laws give only a text. */
export class Breach extends Error {
  readonly finding: Finding;

  constructor(finding: Finding) {
    super(finding.headline);
    this.finding = finding;
  }
}

const lawsOf = (kind: string, laws: readonly Law[] = []): Laws<ProtocolRun> =>
  Object.fromEntries(
    laws.map((law, place) => [
      `${kind} ${place + 1}`,
      (run: ProtocolRun): void => {
        const finding = law(run);
        if (finding) throw new Breach(finding);
      },
    ]),
  );

/**
 * The shortest delay of a timer. Raising a shorter delay is allowed, because a timer may be late. With shorter delays,
 * a correct program would use up its time limit in the waits of a scene.
 */
const TIMER_MS_MIN = 50;

/** Raises short delays to `TIMER_MS_MIN`. An invalid delay is passed on unchanged, so that the host refuses it. */
const withCoarseTimers = (host: ProtocolHost): ProtocolHost => ({
  ...host,
  setTimer: (name, delayMs) =>
    host.setTimer(name, delayMs >= 0 && delayMs < TIMER_MS_MIN ? TIMER_MS_MIN : delayMs),
});

/** The budget for checking the history of a schedule. It takes a fraction of the time limit of one input. */
const STEPS_MAX = 100_000;

/** A loop that sends without end is stopped like any other, because shrinking such a run would take many seconds. */
const callHandler = (code: () => unknown): unknown => {
  try {
    return code();
  } catch (error) {
    if (error instanceof TooManyActions) reportOverrun(error);
    throw error;
  }
};

export const subjectOf = (
  cluster: Cluster,
  codeOf: CodeOf,
  faults: readonly ProtocolFault[] = cluster.faults,
): Subject => {
  const roles = Object.entries(cluster.roles).map(([name, role]) => {
    const code: ProtocolNode = (host) => codeOf(name)(withCoarseTimers(host));
    const request = (draw: Draw, node: string): unknown =>
      withNumbers(draw.pick(operationsOf(cluster, node)), draw.unique);
    return [name, { ...(role.operations && { request }), ...role, code }] as const;
  });
  const protocol: Protocol = {
    roles: Object.fromEntries(roles),
    faults: ['reorder', ...faults],
    always: lawsOf('always', cluster.always) as Protocol['always'],
    ...(cluster.invariants && { invariants: lawsOf('invariant', cluster.invariants) }),
    eventually: lawsOf('eventually', cluster.eventually),
  };
  const { lastTurns, allowsImmediateRetries } = cluster;
  return {
    protocol,
    call: callHandler,
    lastTurns,
    allowsImmediateRetries,
    judgesAlwaysOnce: true,
    stepsMax: STEPS_MAX,
  };
};
