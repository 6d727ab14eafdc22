/**
 * Runs a schedule on the simulated servers of lab 15 (Raft). If the schedule has a goal, the network then heals, and
 * time passes until the cluster has reached that goal.
 */
import {
  commandOf,
  NO_OP,
  SETTINGS,
  sharedLength,
  termAt,
  type Goal,
  type RaftRun,
  type Schedule,
} from './run.ts';
import { ELECTION_DUE_MS, Unusable, type Program, type Server } from './server.ts';
import { createWorld, type World } from './world.ts';

/** The time for each part of a goal. */
const DEADLINE_MS = 20_000;
/** How long a leader must stay in office to count as lasting: every election timer has time to run out twice. */
export const LASTING_MS = 2_500;
const POLL_MS = SETTINGS.heartbeatMs;
const RETRY_MS = 500;
/** The most retries while the leader stays the same and commits nothing. */
const RETRIES_MAX = 3;
/** A run with a leader ends if its messages have only been repetitions for this long. */
const STUCK_MS = 1_500;

type Missed = RaftRun['missed'];

/** Lets time pass until nothing is missing. It gives up at the deadline, or when the servers only repeat themselves. */
const until = (world: World, missing: () => Missed, intervalMs = POLL_MS): Missed => {
  for (let waitedMs = 0; ; waitedMs += intervalMs) {
    const missed = missing();
    const isStuck =
      Math.min(waitedMs, world.repeatingMs()) >
      (missed?.goal === 'leader' ? ELECTION_DUE_MS : STUCK_MS);
    if (!missed || isStuck || waitedMs >= DEADLINE_MS || world.run().endless) return missed;
    world.wait(intervalMs);
  }
};

/** Returns the leader, if all running servers are in its term. */
const leaderOf = (world: World): Server | undefined => {
  const servers = world.running();
  const isOneTerm = new Set(servers.map((server) => server.state().term)).size === 1;
  return servers.find((server) => isOneTerm && server.state().role === 'leader');
};

const awaitLeader = (world: World, durationMs: number): Missed => {
  let term: number | undefined;
  let lastedMs = 0;
  return until(world, () => {
    const now = leaderOf(world)?.state().term;
    lastedMs = now !== undefined && now === term ? lastedMs + POLL_MS : 0;
    term = now;
    return lastedMs >= durationMs ? undefined : { goal: 'leader' };
  });
};

/** A server that lacks a part of the leader's log, or has not applied what the leader can commit. */
const lagging = (world: World, leader: Server, goal: Goal): Missed => {
  const { log, term } = leader.state();
  const behind = world
    .running()
    .find((server) => sharedLength(log, server.state().log) < log.length);
  if (behind) return { goal: 'logs', node: behind.name };
  if (goal !== 'applied' || termAt(log, log.length) !== term) return undefined;
  const commands = log.map(commandOf).filter((command) => command !== NO_OP);
  const idle = [leader, ...world.running()].find(
    ({ applied }) => !commands.every((each) => applied.has(each)),
  );
  return idle && { goal, node: idle.name };
};

/**
 * Waits until all servers have caught up without a new command. Then the leader gets one, which must reach them too.
 */
const awaitLogs = (world: World, goal: Goal): Missed => {
  let proposed = { term: 0, after: 0 };
  return until(world, () => {
    const leader = leaderOf(world);
    if (!leader) return { goal: 'leader' };
    const missed = lagging(world, leader, goal);
    if (missed) return missed;
    const { term, log } = leader.state();
    if (proposed.term !== term) {
      proposed = { term, after: log.length };
      world.play(`propose ${leader.name}`);
    }
    const isAppended = log.slice(proposed.after).some((entry) => commandOf(entry) !== NO_OP);
    return isAppended ? undefined : { goal: 'appended', node: leader.name };
  });
};

/** Clients retry until they have their answers. Then each reads its balance, which shows a lost or doubled payment. */
const awaitAnswers = (world: World): Missed => {
  const retries = new Map<string, number>();
  const unanswered = (): Missed => {
    const leader = leaderOf(world)?.state();
    const progress = `${leader?.term} ${leader?.commitIndex}`;
    retries.set(progress, (retries.get(progress) ?? 0) + 1);
    const isDue = !leader || retries.get(progress)! <= RETRIES_MAX;
    for (const client of world.clients)
      if (isDue && client.isWaiting()) world.play(`retry ${client.name}`);
    const waiting = world.clients.find((client) => client.isWaiting());
    return waiting && { goal: leaderOf(world) ? 'answers' : 'leader', node: waiting.name };
  };
  const missed = until(world, unanswered, RETRY_MS);
  if (missed) return missed;
  retries.clear();
  for (const { name } of world.clients) world.play(`read ${name}`);
  return until(world, unanswered, RETRY_MS);
};

const reach = (world: World, goal: Goal): Missed => {
  // Without a majority, Raft promises no progress.
  if (2 * world.running().length <= world.run().servers.length) return undefined;
  world.play('heal');
  if (goal === 'leader') return awaitLeader(world, POLL_MS);
  if (goal === 'lasting leader') return awaitLeader(world, LASTING_MS);
  return goal === 'answers' ? awaitAnswers(world) : awaitLogs(world, goal);
};

/** Plays a schedule, and returns the run. An error that the servers' code throws is passed on. */
export const play = (schedule: Schedule, programOf: (server: string) => Program): RaftRun => {
  const world = createWorld(schedule, programOf);
  try {
    world.start();
    for (const step of schedule.steps) world.play(step);
    const missed = schedule.goal && reach(world, schedule.goal);
    return { ...world.run(), ...(missed && { missed }) };
  } catch (error) {
    if (error instanceof Unusable) return world.run();
    throw error;
  }
};
