/**
 * The simulated cluster of lab 15 (Raft): servers and clients on the timeline, network and event loop of `../world/`,
 * driven by the steps of a schedule.
 *
 * A message arrives at once and in order unless a step says otherwise, so a schedule gives the same run every time.
 * Everything that happens is recorded; nothing is judged here.
 */
import type { AppendEntries, Command, Message, PersistentState } from '#contracts/raft.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createLoop } from '../world/loop.ts';
import { createNetwork, FATES, type InFlight } from '../world/network.ts';
import { createTimeline } from '../world/timeline.ts';
import { createClient, type Answer, type Client } from './client.ts';
import type { Happening, RaftRun, Said, Schedule } from './run.ts';
import { createServer, saidOf, type Program, type Send, type Server } from './server.ts';
import { CLIENTS, readStep, SERVERS, type ReadStep } from './step.ts';

/** How long a message takes at most, after the step `slow`. */
const LATENCY_MS = 10;

/**
 * The most copies of one request at one moment; further copies are lost. A leader that sends after every reply is
 * correct, but messages take no time here, so it would never let the clock advance.
 */
const REPEATS_MAX = 2;

/** More messages and timers than this end a run. */
export const ACTS_LIMIT = { acts: 2_000, withinMs: 300 };

/** Messages that were held back arrive together, which is not their sender's fault. Each raises the limit by this. */
const ACTS_PER_HELD = 4;

export interface World {
  readonly clients: readonly Client[];
  /** The servers that are not stopped. */
  running(): readonly Server[];
  /** Starts all servers. */
  start(): void;
  /** @throws Error if the text is no step. */
  play(step: string): void;
  /** Lets time pass like the step `wait`, but records no step in the timeline. */
  wait(durationMs: number): void;
  /** Returns for how long every message has been a repetition, and nothing was applied. */
  repeatingMs(): number;
  run(): RaftRun;
}

/** Makes a placeholder command that comes from no real client. */
const filler = (client: string, serial: number): Command => ({
  client,
  serial,
  operation: { type: 'read', account: 'ann' },
});

const firstStored = (logs: NonNullable<Schedule['logs']>, place: number): PersistentState => ({
  currentTerm: Math.max(0, ...logs.flat()),
  votedFor: null,
  log: (logs[place] ?? []).map((term, offset) => ({
    term,
    command: filler(`term${term}`, offset + 1),
  })),
});

export const createWorld = (
  { size, logs = [], seed }: Omit<Schedule, 'steps'>,
  programOf: (server: string) => Program,
): World => {
  const cluster: readonly string[] = SERVERS.slice(0, size);
  const timeline = createTimeline<Happening>();
  const network = createNetwork<string, Said>(timeline);
  /**
   * Each distinct message that was ever sent, with the index of its first `say` event. The key is the direction, such
   * as `s1 s2`.
   */
  const sent = new Map<string, Map<string, number>>();
  const repeats = new Map<string, number>();
  const stopped = new Set<string>();
  const limit = { ...ACTS_LIMIT };
  let proposals = 0;
  let isSlow = false;
  let newsAtMs = 0;
  /** During the step `exchange`, no message among these servers and clients waits. */
  let exchanging: readonly string[] = [];

  const isExchanged = ({ from, to }: Pick<InFlight<string>, 'from' | 'to'>): boolean =>
    exchanging.includes(from) && exchanging.includes(to);

  const sentBy = (from: string, to: string): Map<string, number> => {
    const way = `${from} ${to}`;
    return sent.getOrInsertComputed(way, () => new Map());
  };

  const isSurplus = (request: string): boolean => {
    const count = (repeats.get(request) ?? 0) + 1;
    repeats.set(request, count);
    return count > REPEATS_MAX;
  };

  const send: Send = (from, to, value, said) => {
    const message = JSON.stringify(value);
    const earlier = sentBy(from, to);
    if (!earlier.has(message)) {
      earlier.set(message, timeline.events.length);
      newsAtMs = timeline.nowMs;
    }
    if (said.type === 'AppendEntries' && isSurplus(`${timeline.nowMs} ${to} ${message}`)) {
      timeline.note({ on: 'say', node: from, to, said, fate: 'is lost' });
    } else {
      network.send(from, to, message, said);
      if (isExchanged({ from, to })) network.pass(isExchanged);
      else if (!isSlow && 'held' in timeline.events.at(-1)!) limit.acts += ACTS_PER_HELD;
    }
  };

  const clients = CLIENTS.map((name) => createClient(name, timeline, send));
  const servers = cluster.map((name, place) => {
    const { next: random } = createRandom(`${seed} ${name}`);
    const stored = firstStored(logs, place);
    return createServer({
      name,
      cluster,
      program: programOf(name),
      stored,
      random,
      timeline,
      send,
    });
  });
  const running = (names = cluster): readonly Server[] =>
    servers.filter(({ name }) => names.includes(name) && !stopped.has(name));
  for (const left of cluster)
    for (const right of [...cluster, ...CLIENTS]) network.link(left, right);

  const deliver = ({ from, to, message, of }: InFlight<string>, isCopy?: true): void => {
    const value: unknown = JSON.parse(message);
    const cause = { on: 'hear', node: to, of, ...(isCopy && { isCopy }) } as const;
    const [server] = running([to]);
    const client = clients.find(({ name }) => name === to);
    if (client) {
      timeline.note({ ...cause, on: 'reach' });
      client.receive(from, value as Answer);
    } else if (server && cluster.includes(from)) server.receive(cause, from, value as Message);
    else if (server) server.request(cause, value as Command);
    else if (!isCopy) timeline.note({ on: 'miss', node: to, of });
  };

  const loop = createLoop({ timeline, network, running, deliver, limit });

  const wait = (durationMs: number): void => {
    if (!isSlow) return loop.wait(durationMs);
    for (let leftMs = durationMs; leftMs > 0 && !loop.endless; leftMs -= LATENCY_MS) {
      loop.wait(LATENCY_MS);
      network.release();
      network.hold();
      loop.settle();
    }
  };

  const split = (side: readonly string[]): void => {
    for (const left of cluster) {
      for (const right of cluster) {
        if (side.includes(left) === side.includes(right)) network.mend(left, right);
        else network.cut(left, right);
      }
    }
  };

  /** Delivers the sender's newest `AppendEntries` again, changed into a heartbeat for the beginning of the log. */
  const deliverEmpty = (from: string, to: string): void => {
    const last = [...sentBy(from, to).keys()]
      .map((message) => JSON.parse(message) as Message)
      .findLast((message) => message.type === 'AppendEntries');
    if (!last) return;
    const empty: AppendEntries = { ...last, prevLogIndex: 0, prevLogTerm: 0, entries: [] };
    deliver(network.inject(from, to, JSON.stringify(empty), saidOf(empty)));
  };

  /** Performs a step. The messages that it causes arrive afterwards. */
  const take = (step: ReadStep): void => {
    switch (step.verb) {
      case 'timeout':
        for (const server of running(step.servers)) server.timeOut();
        break;
      case 'heartbeat':
        for (const server of running(step.servers)) server.beat();
        break;
      case 'propose':
        proposals += 1;
        for (const server of running(step.servers)) server.propose(filler('x', proposals));
        break;
      case 'stop':
        stopped.add(step.servers[0]!);
        break;
      case 'restart':
        stopped.delete(step.servers[0]!);
        for (const server of running(step.servers)) server.start();
        break;
      case 'split':
        split(step.servers);
        break;
      case 'heal':
        split([]);
        for (const server of cluster) for (const client of CLIENTS) network.mend(server, client);
        if (!isSlow) network.release();
        break;
      case 'hold':
      case 'slow':
        isSlow = step.verb === 'slow';
        network.hold();
        break;
      case 'release':
        isSlow = false;
        network.release();
        break;
      case 'pass':
      case 'lose':
      case 'twice':
      case 'late':
        network.decide(step.from, step.to, FATES[step.verb], step.place);
        break;
      case 'newest': {
        const newest = network
          .waiting()
          .findLast(({ from, to }) => from === step.from && to === step.to);
        network.pass((each) => each === newest);
        break;
      }
      case 'exchange':
        exchanging = [...step.servers, ...CLIENTS];
        network.pass(isExchanged);
        break;
      case 'cut':
      case 'mend':
        network[step.verb](step.from, step.to);
        break;
      case 'copy':
        for (const [message, of] of new Map(sentBy(step.from, step.to)))
          deliver({ from: step.from, to: step.to, message, of }, true);
        break;
      case 'empty':
        deliverEmpty(step.from, step.to);
        break;
      case 'wait':
        wait(step.durationMs);
        break;
      case 'request':
        clients.find(({ name }) => name === step.client)!.request(step.servers, step.operation);
        break;
    }
  };

  return {
    clients,
    running,
    start() {
      for (const server of servers) server.start();
      loop.settle();
    },
    play(text) {
      const step = readStep(text, cluster);
      if (!step) throw new Error(`no step of a schedule: ${text}`);
      if (loop.endless) return;
      timeline.note({ on: 'step', step: text });
      repeats.clear();
      take(step);
      loop.settle();
      exchanging = [];
    },
    wait,
    repeatingMs: () =>
      timeline.nowMs -
      Math.max(newsAtMs, timeline.events.findLast(({ on }) => on === 'apply')?.atMs ?? 0),
    run: () => ({ servers: cluster, events: timeline.events, endless: loop.endless }),
  };
};
