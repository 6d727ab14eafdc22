/**
 * Runs one simulation: a cluster of nodes goes through a plan of payments and faults, and checkers test its properties
 * ("laws").
 *
 * There are two phases. *Safety*: the plan is carried out while members pay each other, and the invariants are checked
 * every virtual second. *Liveness*: the faults end (except Byzantine behaviour that the plan makes permanent), stopped
 * nodes are restarted, and the cluster must converge before the deadline and then send few messages. After that the
 * final properties are checked.
 *
 * A run ends as soon as a property is violated. The verdict distinguishes what went wrong: `broken` means a violation
 * that no waiting repairs, `stalled` that there was none but the nodes never converged, and `unknown` that the run
 * tested nothing.
 */
import { readSettings } from '#reference/config.ts';
import { createLiar, type Liar } from './adversary/liar.ts';
import { agreed, boundsFor, checkAlways, checkFinally, type Violation } from './checkers.ts';
import {
  createCluster,
  TOPIC,
  type Cluster,
  type ClusterOptions,
  type NodePlace,
} from './cluster.ts';
import { createCouncilRun, type CouncilReport } from './council/council.ts';
import { asEarlierVersion } from './council/direct.ts';
import type { Conditions } from './network/conditions.ts';
import { guarded } from './guard.ts';
import { createMembers, type Members, type MembersOptions, type Turnover } from './members.ts';
import type { Plan } from './nemesis/plan.ts';
import { createInjector } from './nemesis/inject.ts';
import { createWitness, type Latencies } from './witness.ts';

export interface SimulationOptions extends Pick<
  ClusterOptions,
  'layersOf' | 'programOf' | 'hostOf' | 'stopped' | 'log'
> {
  readonly plan: Plan;
  /** Other limits, for layers that may send more than those of the reference, and for longer after all nodes agree. */
  readonly pace?: { readonly framesPerLinkSecondMax: number; readonly drainMs: number };
  readonly moved?: MembersOptions['moved'];
  /** Receives the progress often during the run. It must not change the run. */
  readonly progressed?: ((progress: Progress) => void) | undefined;
}

/** How far a run has come. Times are virtual, and count from the beginning of the phase. */
export interface Progress {
  readonly phase: 'linking' | 'faults' | 'healing' | 'quiet';
  readonly elapsedMs: number;
  /** The length of the phase; undefined if it is not known in advance. */
  readonly spanMs: number | undefined;
}

export const VERDICTS = ['broken', 'stalled', 'unknown', 'held'] as const;
export type SimulationVerdict = (typeof VERDICTS)[number];

export interface SimulationReport {
  readonly seed: string;
  readonly verdict: SimulationVerdict;
  readonly violations: readonly Violation[];
  readonly records: number;
  readonly acknowledged: number;
  /**
   * The number of acknowledged records that were on every node at the same time. `latencies` says how long that took.
   */
  readonly stable: number;
  readonly latencies: Latencies | undefined;
  /** Virtual time of the safety phase. */
  readonly faultyMs: number;
  /** Virtual time from the end of the faults until all agreed; undefined if they never did. */
  readonly healedMs: number | undefined;
  readonly frames: number;
  readonly bytes: number;
  /** The most frames per link that one node sent in one second. */
  readonly busiest: number;
  readonly traceHash: string;
  /** The changes of membership. Only a run with churn has this field. */
  readonly members?: Turnover;
  /**
   * The results of the council, in which some members ("stewards") run consensus. Only a run with a council has them.
   */
  readonly council?: CouncilReport;
}

/** A cluster that has healed must converge within this time, which is a few times the longest digest interval. */
const LIVENESS_MS = 240_000;
/** The time in which the nodes connect, before the first payment. */
export const SETTLE_MS = 3_000;
/** The longest virtual time for which the clock runs before pending promises get a turn. */
const TURN_MS = 250;
/** The interval at which the simulated operator restarts a node whose store has failed, until that helps. */
const OPERATOR_MS = 2_000;
/** The default limit on what a node sends, also under faults. A node should answer messages, and not echo them. */
const FRAMES_PER_LINK_SECOND_MAX = 100;
/** How long traffic is measured after the nodes agree, and how many frames a second a link may carry in that time. */
const QUIET_MS = 4_000;
const QUIET_FRAMES_PER_LINK_SECOND_MAX = 4;

/** The network without faults. Even then, frames arrive in pieces. */
const CALM: Partial<Conditions> = {
  dropRate: 0,
  duplicateRate: 0,
  reorder: false,
  delayMsMin: 1,
  delayMsMax: 10,
  bytesPerSecondMax: Infinity,
  cut: true,
};

/**
 * A queue of timed tasks, which may be async. They run in order between two steps of the scheduler. The clock is not
 * advanced once `isOver` returns true.
 */
const createTaskQueue = (
  cluster: Cluster,
  isOver: () => boolean,
  progressed: SimulationOptions['progressed'],
) => {
  const { scheduler } = cluster;
  let reportProgress = (): void => {};
  /** Starts a new phase in the progress reports. */
  const begin = (phase: Progress['phase'], spanMs?: number): void => {
    const beganMs = scheduler.now();
    reportProgress = () => progressed?.({ phase, elapsedMs: scheduler.now() - beganMs, spanMs });
  };
  const due: (() => void | Promise<void>)[] = [];
  const later = (delayMs: number, run: () => void | Promise<void>): void =>
    void scheduler.after(delayMs, () => due.push(run));

  /** Advances the clock by `forMs`. It pauses for each task that is due, and regularly so that promises can settle. */
  const run = async (forMs: number): Promise<void> => {
    const isDue = (): boolean => {
      reportProgress();
      return due.length > 0;
    };
    const untilMs = scheduler.now() + forMs;
    while (!isOver() && (scheduler.now() < untilMs || due.length > 0)) {
      scheduler.runUntil(Math.min(scheduler.now() + TURN_MS, untilMs), isDue);
      for (let next = due.shift(); next !== undefined; next = due.shift()) await next();
      await Promise.resolve();
    }
  };
  return { begin, later, run };
};

/**
 * Whether the member with index `from` dials the one with index `to`. A Byzantine member runs no node, and every node
 * dials it.
 */
const diallingIn =
  ({ nodes, peers }: Plan) =>
  (from: number, to: number): boolean =>
    from !== to && from < nodes && (to >= nodes || (peers?.[from]?.includes(to) ?? true));

const createWorld = (options: SimulationOptions) => {
  const { plan, moved, progressed, ...given } = options;
  const { newcomers = 0 } = plan;
  const dials = diallingIn(plan);
  // On a network that loses frames, three missed pings in a row do not prove that a peer is dead.
  const settings = readSettings({ pingMissesMax: 10 });
  const witness = createWitness(
    () => cluster.scheduler.now(),
    () => new Set(cluster.liars.map(({ did }) => did)),
  );
  const earlier = new Set(plan.council?.earlier);
  const cluster: Cluster = createCluster({
    seed: plan.seed,
    nodes: plan.nodes,
    liars: plan.liars,
    unlisted: newcomers,
    ...(plan.council && { stewards: plan.council.honest, lyingStewards: plan.council.liars }),
    newcomers: plan.council?.hasNewKey ? 1 : 0,
    dials,
    settings,
    ...given,
    layersOf: (index) =>
      earlier.has(index) ? asEarlierVersion(given.layersOf(index)) : given.layersOf(index),
    conditions: CALM,
    started(place) {
      witness.started(place);
      council?.started(place);
    },
    happened(place, event) {
      witness.happened(place, event);
      council?.happened(place, event);
    },
  });
  /** The violations so far. The first one ends the run. */
  const violations: Violation[] = [];
  const isOver = (): boolean => violations.length > 0 || witness.violations.length > 0;
  const tasks = createTaskQueue(cluster, isOver, progressed);
  const members = createMembers({
    cluster,
    newcomers,
    absent: plan.council?.absent,
    isRefused: (place): boolean => council?.isRefused(place) ?? false,
    later: tasks.later,
    storedOnlyBy: (places) => witness.storedOnlyBy(places),
    moved,
  });
  const liars = cluster.liars.map((place): Liar => {
    const liar = createLiar({
      cluster,
      place,
      layers: given.layersOf(-1),
      settings: settings.session,
    });
    liar.listen();
    return liar;
  });
  const council =
    plan.council &&
    createCouncilRun({
      plan: { ...plan, council: plan.council },
      cluster,
      members,
      liars,
      earlier,
      restored: (place) => witness.restored(place),
      content: given.layersOf(-1).content(),
      later: tasks.later,
      broken: (violation) => isOver() || violations.push(violation),
    });
  const injector = createInjector({
    cluster,
    council,
    members,
    calm: CALM,
    later: tasks.later,
    liarAt: (index) => liars[index]!,
  });
  /** For each node, the number of members that it can have a connection with. Its limits depend on this number. */
  const links = cluster.honest.map(
    (own) =>
      cluster.places.filter(({ index }) => dials(own.index, index) || dials(index, own.index))
        .length,
  );
  const bounds = links.map((count) => boundsFor(count + 1, settings.gossip.waitingMax));
  return { cluster, council, members, witness, tasks, injector, links, bounds, violations, isOver };
};
type World = ReturnType<typeof createWorld>;

/** Supervises the cluster: checks the invariants every virtual second, and restarts failed nodes. */
const superviseIn = (
  { cluster, members, witness, tasks, links, bounds, violations }: World,
  rateMax = FRAMES_PER_LINK_SECOND_MAX,
) => {
  const restart = async (index: number): Promise<void> => {
    if (!members.isPresent(index)) return;
    if (cluster.places[index]?.failed) cluster.crash(index);
    if (!cluster.places[index]?.node) await cluster.start(index);
  };
  const sentBefore = new Map<number, number>();
  let busiest = 0;
  /** Checks how many frames per link each node has sent in the last second. */
  const checkPace = (): void => {
    for (const place of cluster.honest) {
      const { frames } = place.load();
      const rate = (frames - (sentBefore.get(place.index) ?? frames)) / links[place.index]!;
      sentBefore.set(place.index, frames);
      busiest = Math.max(busiest, rate);
      if (rate <= rateMax || violations.length > 0) continue;
      const detail = `${Math.round(rate)} frames a link in one second, at most ${rateMax} may`;
      violations.push({ law: 'quiet', node: place.name, detail });
    }
  };
  const look = (): void => {
    witness.look(members.current(), cluster.acknowledged);
    if (violations.length === 0) {
      const up = cluster.honest.filter(({ node }) => node !== undefined);
      violations.push(...up.flatMap((place) => checkAlways(place, bounds[place.index]!)));
    }
  };
  const watch = (): void => {
    look();
    checkPace();
    tasks.later(1_000, watch);
  };
  const operate = async (): Promise<void> => {
    for (const { index, failed } of cluster.honest) if (failed) await restart(index);
    tasks.later(OPERATOR_MS, operate);
  };
  return {
    look,
    get busiest() {
      return busiest;
    },
    begin() {
      watch();
      tasks.later(OPERATOR_MS, operate);
    },
    restartAll: async () => {
      for (const { index } of cluster.honest) await restart(index);
    },
  };
};

/** Carries out the plan. Returns the virtual time that this took. */
const runSafety = async ({ cluster, tasks, injector }: World, plan: Plan): Promise<number> => {
  const beganMs = cluster.scheduler.now();
  tasks.begin('faults', plan.spanMs);
  for (const action of plan.actions) tasks.later(action.atMs, () => injector.inject(action));
  await tasks.run(plan.spanMs);
  return cluster.scheduler.now() - beganMs;
};

/** Whether the nodes that get records agree, and have the entries that each of the other nodes has signed. */
const haveConverged = (members: Members): boolean => {
  const served = members.served();
  const known = served[0]!.node!.knowledge(TOPIC);
  const hasPushedAll = ({ did, node }: NodePlace): boolean =>
    node!
      .knowledge(TOPIC)
      .run(did, 1, Infinity)
      .every((id) => known.has(id));
  const refused = members.current().filter((place) => !served.includes(place));
  return agreed(served) && refused.every(hasPushedAll);
};

/**
 * Ends the faults. Returns the time until the council (if any) has decided, newcomers have paid and all nodes agree;
 * undefined if that does not happen.
 */
const runLiveness = async (
  { cluster, council, members, tasks, injector, isOver }: World,
  restartAll: () => Promise<void>,
): Promise<number | undefined> => {
  tasks.begin('healing');
  injector.heal();
  await restartAll();
  const healedAtMs = cluster.scheduler.now();
  await council?.settle(async (forMs) => {
    await tasks.run(forMs);
    return !isOver();
  });
  const deadlineMs = cluster.scheduler.now() - healedAtMs + LIVENESS_MS;
  for (;;) {
    if (council && isOver()) return undefined;
    const elapsedMs = cluster.scheduler.now() - healedAtMs;
    const current = members.current();
    const isUp = current.every(({ node, failed }) => node !== undefined && !failed);
    const isAnswered = current.every(({ unanswered }) => unanswered === 0) && members.haveAllPaid();
    // All nodes must be back in contact before a lack of messages can mean agreement.
    if (elapsedMs >= 1_000 && isUp && isAnswered && haveConverged(members)) return elapsedMs;
    if (elapsedMs >= deadlineMs || isOver()) return undefined;
    await tasks.run(TURN_MS);
    if (!isUp) await restartAll();
  }
};

/** Checks that the nodes send few frames once they agree. */
const runQuiet = async (world: World, drainMs = QUIET_MS / 2): Promise<Violation[]> => {
  const { cluster, tasks, links } = world;
  tasks.begin('quiet', drainMs + QUIET_MS);
  const framesOf = (): number[] => cluster.honest.map((place) => place.load().frames);
  // Messages that were pending when the nodes agreed are sent first, and are not counted.
  await tasks.run(drainMs);
  const before = framesOf();
  await tasks.run(QUIET_MS);
  return framesOf().flatMap((frames, index): Violation[] => {
    const max = (QUIET_FRAMES_PER_LINK_SECOND_MAX * links[index]! * QUIET_MS) / 1_000;
    const sent = frames - before[index]!;
    if (sent <= max) return [];
    const detail = `${sent} frames in ${QUIET_MS / 1_000} s in which nothing happened, at most ${max} may`;
    return [{ law: 'quiet', node: cluster.honest[index]!.name, detail }];
  });
};

const verdictOf = (
  violations: readonly Violation[],
  healedMs: number | undefined,
  achieved: number,
): SimulationVerdict => {
  if (healedMs === undefined) {
    // These three properties fail merely because the nodes have not converged. Only a violation of another one counts.
    const consequences: readonly Violation['law'][] = ['agreed', 'kept', 'bounded'];
    const isStalled = violations.every(({ law }) => consequences.includes(law));
    return isStalled ? 'stalled' : 'broken';
  }
  if (violations.length > 0) return 'broken';
  return achieved === 0 ? 'unknown' : 'held';
};

const run = async (options: SimulationOptions): Promise<SimulationReport> => {
  const { plan } = options;
  const world = createWorld(options);
  const { cluster, council, members, witness, tasks, violations, isOver } = world;
  const supervisor = superviseIn(world, options.pace?.framesPerLinkSecondMax);
  tasks.begin('linking', SETTLE_MS);
  for (const { index } of members.current()) await cluster.start(index);
  supervisor.begin();
  council?.begin();
  await tasks.run(SETTLE_MS);

  const faultyMs = await runSafety(world, plan);
  const healedMs = isOver() ? undefined : await runLiveness(world, supervisor.restartAll);
  if (!isOver()) supervisor.look();
  if (healedMs !== undefined) council?.checkFinally();
  const wasBroken = isOver();
  const up = members.served().filter(({ node }) => node !== undefined);
  const mayWait = plan.actions.some(({ deed }) => deed.do === 'lie' && deed.lie === 'equivocate');
  const { acknowledged, authored } = cluster;
  const history = { acknowledged, authored, gone: members.gone(), mayWait };
  const final = wasBroken ? [] : checkFinally(up, history);
  const liesLast = plan.actions.some(({ deed }) => deed.do === 'lie' && deed.forMs === undefined);
  if (healedMs !== undefined && !wasBroken && !liesLast)
    final.push(...(await runQuiet(world, options.pace?.drainMs)));

  const all = [...violations, ...witness.violations, ...final];
  const decided = council?.report();
  const traffic = cluster.network.traffic();
  return {
    seed: plan.seed,
    verdict: wasBroken
      ? 'broken'
      : verdictOf(all, healedMs, witness.stable + (decided?.certificates ?? 0)),
    violations: all,
    records: up[0]?.node?.topics().reduce((sum, { records }) => sum + records, 0) ?? 0,
    acknowledged: acknowledged.size,
    stable: witness.stable,
    latencies: witness.latencies(),
    faultyMs,
    healedMs,
    frames: traffic.sent.frames,
    bytes: traffic.sent.bytes,
    busiest: supervisor.busiest,
    traceHash: cluster.traceHash(),
    ...(plan.newcomers ? { members: members.turnover() } : {}),
    ...(decided && { council: decided }),
  };
};

/** Runs a plan. If an assertion fails, it rejects with that error. */
export const simulate = (options: SimulationOptions): Promise<SimulationReport> =>
  guarded(() => run(options));
