/**
 * A simulation: a cluster, a plan of payments and faults, and the checkers.
 *
 * Two phases. *Safety*: everything in the plan is done while members pay each other; laws that hold at
 * every moment are checked every virtual second. *Liveness*: the faults end (but for lies that were to
 * last), everybody is started again, and the cluster must agree before the deadline and then fall quiet.
 * Then the final laws are checked.
 *
 * A run ends at the first moment at which a law is broken. The verdict keeps apart what went wrong: `broken` says that a law was, which no waiting repairs;
 * `stalled` that nothing was but that they never came to agree; `unknown` that nothing was tried.
 */
import { readSettings } from '#reference/config.ts';
import { createLiar, type Liar } from './adversary/liar.ts';
import { agreed, boundsFor, checkAlways, checkFinally, type Violation } from './checkers.ts';
import { createCluster, type Cluster, type ClusterOptions } from './cluster.ts';
import { createCouncilRun, type CouncilReport } from './council/council.ts';
import { asEarlierVersion } from './council/direct.ts';
import type { Conditions } from './network/conditions.ts';
import { guarded } from './guard.ts';
import { createMembers, type MembersOptions, type Turnover } from './members.ts';
import type { Plan } from './nemesis/plan.ts';
import { createInjector } from './nemesis/inject.ts';
import { createWitness, type Latencies } from './witness.ts';

export interface SimulationOptions extends Pick<
  ClusterOptions,
  'layersOf' | 'programOf' | 'hostOf' | 'stopped' | 'log'
> {
  readonly plan: Plan;
  /** For layers that may send more than those of the reference, and for longer after all agree. */
  readonly pace?: { readonly framesPerLinkSecondMax: number; readonly drainMs: number };
  readonly moved?: MembersOptions['moved'];
  /** Called often while the run goes on. It must not change the run. */
  readonly progressed?: ((progress: Progress) => void) | undefined;
}

/** How far a run has come. Times are virtual, and count from the beginning of the phase. */
export interface Progress {
  readonly phase: 'linking' | 'faults' | 'healing' | 'quiet';
  readonly elapsedMs: number;
  /** The length of the phase; undefined if it is not known before. */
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
  /** Acknowledged records that were on every node at one time, and how long that took. */
  readonly stable: number;
  readonly latencies: Latencies | undefined;
  /** Virtual time of the safety phase. */
  readonly faultyMs: number;
  /** Virtual time from the end of the faults until all agreed; undefined if they never did. */
  readonly healedMs: number | undefined;
  readonly frames: number;
  readonly bytes: number;
  /** The most frames that one node said in one second, for each of its links. */
  readonly busiest: number;
  readonly traceHash: string;
  /** Only in a run with churn. */
  readonly members?: Turnover;
  /** Only in a run of the council. */
  readonly council?: CouncilReport;
}

/** A cluster that has healed must agree within this: a few times the longest digest interval. */
const LIVENESS_MS = 240_000;
/** Connections are made before the first payment. */
export const SETTLE_MS = 3_000;
/** Between two turns of those who wait for a promise. */
const TURN_MS = 250;
/** A node whose store failed is started again by its operator this often, until that helps. */
const OPERATOR_MS = 2_000;
/** Never more than this is said, whatever happens: a node answers, and does not echo. */
const FRAMES_PER_LINK_SECOND_MAX = 100;
/** How long silence is listened to, and how many frames a second a link may still carry in it. */
const QUIET_MS = 4_000;
const QUIET_FRAMES_PER_LINK_SECOND_MAX = 4;

/** Frames arrive in pieces, at all times. */
const CALM: Partial<Conditions> = {
  dropRate: 0,
  duplicateRate: 0,
  reorder: false,
  delayMsMin: 1,
  delayMsMax: 10,
  bytesPerSecondMax: Infinity,
  cut: true,
};

/** Things to do between two steps, at their times, causes before effects; nothing more once `isOver`. */
const createTaskQueue = (
  cluster: Cluster,
  isOver: () => boolean,
  progressed: SimulationOptions['progressed'],
) => {
  const { scheduler } = cluster;
  let reportProgress = (): void => {};
  /** A phase of the run begins now. */
  const begin = (phase: Progress['phase'], spanMs?: number): void => {
    const beganMs = scheduler.now();
    reportProgress = () => progressed?.({ phase, elapsedMs: scheduler.now() - beganMs, spanMs });
  };
  const due: (() => void | Promise<void>)[] = [];
  const later = (delayMs: number, run: () => void | Promise<void>): void =>
    void scheduler.after(delayMs, () => due.push(run));

  /** Runs the clock; stops for everything that is due, and now and then for promises. */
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

/** Whether one place dials another. A liar has no node, and every node dials it. */
const diallingIn =
  ({ nodes, peers }: Plan) =>
  (from: number, to: number): boolean =>
    from !== to && from < nodes && (to >= nodes || (peers?.[from]?.includes(to) ?? true));

const createWorld = (options: SimulationOptions) => {
  const { plan, moved, progressed, ...given } = options;
  const { newcomers = 0 } = plan;
  const dials = diallingIn(plan);
  // Where frames are lost, three silent intervals in a row do not say yet that a peer is dead.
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
  /** Laws that were broken so far; one is enough, and ends the run. */
  const violations: Violation[] = [];
  const isOver = (): boolean => violations.length > 0 || witness.violations.length > 0;
  const tasks = createTaskQueue(cluster, isOver, progressed);
  const members = createMembers({
    cluster,
    newcomers,
    absent: plan.council?.absent,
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
  /** For each node, the number of places that it can have a link with. Its limits depend on this number. */
  const links = cluster.honest.map(
    (own) =>
      cluster.places.filter(({ index }) => dials(own.index, index) || dials(index, own.index))
        .length,
  );
  const bounds = links.map((count) => boundsFor(count + 1, settings.gossip.waitingMax));
  return { cluster, council, members, witness, tasks, injector, links, bounds, violations, isOver };
};
type World = ReturnType<typeof createWorld>;

/** Who keeps an eye on the machines: laws of every moment are checked, and failed nodes started again. */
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
  /** Frames that a node said in the last second, for each of its links. */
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

/** Everything in the plan is done. Gives the virtual time it took. */
const runSafety = async ({ cluster, tasks, injector }: World, plan: Plan): Promise<number> => {
  const beganMs = cluster.scheduler.now();
  tasks.begin('faults', plan.spanMs);
  for (const action of plan.actions) tasks.later(action.atMs, () => injector.inject(action));
  await tasks.run(plan.spanMs);
  return cluster.scheduler.now() - beganMs;
};

/** The faults end. Gives the time until a council has decided, newcomers have paid and all agree, if that happens. */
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
    // Everybody must be back in touch before silence can mean agreement.
    if (elapsedMs >= 1_000 && isUp && isAnswered && agreed(current)) return elapsedMs;
    if (elapsedMs >= deadlineMs || isOver()) return undefined;
    await tasks.run(TURN_MS);
    if (!isUp) await restartAll();
  }
};

/** Who agrees has little left to say. */
const runQuiet = async (world: World, drainMs = QUIET_MS / 2): Promise<Violation[]> => {
  const { cluster, tasks, links } = world;
  tasks.begin('quiet', drainMs + QUIET_MS);
  const framesOf = (): number[] => cluster.honest.map((place) => place.load().frames);
  // What was under way when they agreed is said first.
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
    // What is missing where nobody agrees yet is missing for that reason: only other laws are broken.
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
  council?.begin(SETTLE_MS);
  await tasks.run(SETTLE_MS);

  const faultyMs = await runSafety(world, plan);
  const healedMs = isOver() ? undefined : await runLiveness(world, supervisor.restartAll);
  if (!isOver()) supervisor.look();
  if (healedMs !== undefined) council?.checkFinally();
  const wasBroken = isOver();
  const up = cluster.honest.filter(({ node }) => node !== undefined);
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

/** Runs a plan. Rejects with what a broken assertion threw. */
export const simulate = (options: SimulationOptions): Promise<SimulationReport> =>
  guarded(() => run(options));
