/** Manages the three Raft processes of `npm run lab 15 graft`: starts and kills them, and waits for their reports. */
import { spawn, type ChildProcess } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Answer } from '../../raft-world/client.ts';
import { FIRST_STATE, SETTINGS, type State, type Stored } from '../../raft-world/run.ts';
import { NODE } from '../limits.ts';
import { readTrouble, troubleOfEnd, type Trouble } from '../trouble.ts';
import { stalls, whyNotRestored, type Goal } from './failures.ts';
import type { Promised } from './promises.ts';
import type { Failure, Order, Report, Setup } from './protocol.ts';

/**
 * The time limits for a wait that depends on the learner's code, and for one that depends only on the computer. Timer
 * ticks are counted, so the time in which a computer sleeps is left out.
 */
const DEADLINE_SECONDS = { code: 30, computer: 120 };
/**
 * Raft makes progress only if messages and writes are much faster than an election timeout (§5.6). If a wait lasts
 * for this period while they are not, all timers and the deadline are doubled.
 */
const SLOWDOWN = { periodSeconds: 3, max: 8 };
const PRINTED_MAX = 4;

/** One process, as of its last report. */
export interface Server {
  readonly name: string;
  readonly child: ChildProcess;
  readonly closed: Promise<unknown>;
  /** The last lines that the learner's code printed. */
  readonly printed: string[];
  address?: string;
  /** The state that the server read from its file at the start. */
  stored?: Stored;
  state: State;
  isPaused?: boolean;
}

/** The reason why the scenario ends early. */
export type Ending =
  | { readonly how: 'failed'; readonly failure: Failure; readonly server?: Server }
  | { readonly how: 'trouble'; readonly trouble: Trouble; readonly server: Server }
  | { readonly how: 'environment'; readonly reason: string }
  | { readonly how: 'interrupted' };

export class Ended extends Error {
  readonly ending: Ending;

  constructor(ending: Ending) {
    super(ending.how);
    this.ending = ending;
  }
}

/** A server has paused, because its file lacks something that it has promised. */
export class Unstored extends Error {
  readonly server: Server;
  readonly promised: Promised;

  constructor(server: Server, promised: Promised) {
    super(promised.act);
    this.server = server;
    this.promised = promised;
  }
}

export interface Cluster {
  /** The processes that have not been killed. */
  readonly running: ReadonlyMap<string, Server>;
  /** Resolves when each server has called `start`. The server named `late` then waits for a leader's message. */
  start(names: readonly string[], late?: string): Promise<readonly Server[]>;
  /** Sends SIGKILL at once, by default to all. Resolves when every killed process is gone. */
  kill(names?: readonly string[]): Promise<void>;
  order(name: string, order: Order): void;
  onAnswer(listener: (from: string, answer: Answer) => void): void;
  /** Calls `find` after each report, until it returns a value. Rejects with `Ended` or `Unstored`. */
  until<Value>(goal: Goal, find: () => Value | false | undefined): Promise<Value>;
}

export interface ClusterOptions {
  /** The arguments with which Node.js runs `server.ts`. */
  readonly words: readonly string[];
  readonly setup: Omit<Setup, 'name'>;
  readonly interruption: AbortSignal;
  readonly say: (line: string) => void;
}

export const createCluster = ({ words, setup, interruption, say }: ClusterOptions): Cluster => {
  const running = new Map<string, Server>();
  const killed: Promise<unknown>[] = [];
  const events = new EventEmitter();
  let error: Ended | Unstored | undefined;
  /** The slowest batch in the current period of a wait. */
  let slowestMs = 0;
  let factor = 1;
  const isSlow = (): boolean => slowestMs > factor * SETTINGS.heartbeatMs;

  const end = (ending: Ending): void => {
    error ??= new Ended(ending);
    events.emit('change');
  };
  interruption.addEventListener('abort', () => events.emit('change'));

  // A process that cannot be reached is reported when it closes.
  const order: Cluster['order'] = (name, message) =>
    void running.get(name)?.child.send(message, () => {});

  /** Tells all servers where the others listen, and how fast timers run. */
  const introduce = (): void => {
    const addresses = Object.fromEntries(
      [...running].map(([name, { address }]) => [name, address]),
    );
    for (const name of running.keys()) {
      order(name, { type: 'addresses', addresses });
      order(name, { type: 'slowdown', factor });
    }
  };

  const take = (server: Server, report: Report): void => {
    if ('state' in report) server.state = report.state;
    if (report.type === 'listening') server.address = report.address;
    if (report.type === 'started') server.stored = report.stored;
    if (report.type === 'state') server.isPaused = report.isPaused;
    if (report.type === 'answer') events.emit('answer', server.name, report.answer);
    if (report.type === 'slow') slowestMs = Math.max(slowestMs, report.batchMs);
    if (report.type === 'unstored') error ??= new Unstored(server, report.promised);
    if (report.type === 'failed') end({ how: 'failed', failure: report.failure, server });
    if (report.type === 'environment') end({ how: 'environment', reason: report.reason });
    const failure =
      report.type === 'started' && whyNotRestored(server.name, report.stored, report.state);
    if (failure) end({ how: 'failed', failure, server });
    events.emit('change');
  };

  const launch = (name: string): Server => {
    const child = spawn(process.execPath, [`--max-old-space-size=${NODE.heapMB}`, ...words], {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const closed = new Promise((resolve) => child.on('close', resolve));
    const server: Server = { name, child, closed, printed: [], state: FIRST_STATE };
    running.set(name, server);
    child.on('error', ({ message }) => end({ how: 'environment', reason: message }));
    child.on('message', (report: Report) => take(server, report));
    child.on('close', (code, signal) => {
      if (running.get(name) !== server) return;
      const ended = signal ?? `exit code ${code}`;
      const trouble = troubleOfEnd(ended, NODE);
      const reason = [`${name} has ended with ${ended}`, ...server.printed].join('\n');
      end(
        trouble
          ? { how: 'trouble', trouble, server: { ...server, printed: [] } }
          : { how: 'environment', reason },
      );
    });
    createInterface({ input: child.stderr! }).on('line', (line) => {
      const trouble = readTrouble(line);
      if (trouble) end({ how: 'trouble', trouble, server });
      else if (server.printed.push(line) > PRINTED_MAX) server.printed.shift();
    });
    child.send({ ...setup, name } satisfies Setup, () => {});
    return server;
  };

  const overdue = ({ what, symbol }: Goal, seconds: number): Ending => {
    if (symbol && !isSlow()) {
      const active = [...running.values()].filter(({ isPaused }) => !isPaused);
      return { how: 'failed', failure: stalls({ what, symbol }, seconds, active) };
    }
    const slow = isSlow() ? `, and a server needed ${slowestMs} ms for one step` : '';
    return { how: 'environment', reason: `waited ${seconds} s for ${what}${slow}` };
  };

  const slowDown = (): void => {
    if (!isSlow() || factor === SLOWDOWN.max) return;
    factor *= 2;
    say(`a server needed ${slowestMs} ms for one step: timers now take ${factor} times as long`);
    introduce();
  };

  const until: Cluster['until'] = async (goal, find) => {
    slowestMs = 0;
    let seconds = 0;
    using _clock = setInterval(() => {
      seconds += SLOWDOWN.periodSeconds;
      if (goal.symbol) slowDown();
      const secondsMax = goal.symbol ? DEADLINE_SECONDS.code * factor : DEADLINE_SECONDS.computer;
      if (seconds >= secondsMax) end(overdue(goal, seconds));
      slowestMs = 0;
    }, SLOWDOWN.periodSeconds * 1_000);
    for (;;) {
      if (interruption.aborted) throw new Ended({ how: 'interrupted' });
      if (error) throw error;
      const found = find();
      if (found) return found;
      await once(events, 'change');
    }
  };

  return {
    running,
    order,
    until,
    onAnswer: (listener) => void events.on('answer', listener),
    async start(names, late) {
      const servers = names.map(launch);
      const goal = { what: `the start of ${names.join(', ')}` };
      await until(goal, () => servers.every(({ address }) => address));
      introduce();
      for (const name of names) order(name, { type: 'start', awaitsLeader: name === late });
      await until(goal, () => servers.every(({ stored }) => stored));
      return servers;
    },
    async kill(names = [...running.keys()]) {
      for (const name of names) {
        const { child, closed } = running.get(name)!;
        running.delete(name);
        child.kill('SIGKILL');
        killed.push(closed);
      }
      introduce();
      await Promise.all(killed);
    },
  };
};
