/**
 * Runs the Raft server of lab 15's checks (`../../raft-world/server.ts`) on a real clock. Its writes and messages are
 * collected in a batch, until the server's process takes that batch.
 */
import type { Command, Message, PersistentState } from '#contracts/raft.ts';
import { FIRST_STATE, type Happening, type State, type Stored } from '../../raft-world/run.ts';
import { createServer, Unusable, type Program, type Send } from '../../raft-world/server.ts';
import { nextTimer } from '../../world/loop.ts';
import { createTimeline } from '../../world/timeline.ts';
import { failed } from '../guarding.ts';
import { floods, unusable } from './failures.ts';
import { createPromises, type Promised, type Promises, type Turn } from './promises.ts';
import { NAMES, type Report } from './protocol.ts';

/** More different messages than this to one receiver in one batch are a flood. */
const MESSAGES_MAX = 2_000;
/** The longest delay that `setTimeout` accepts. It treats a longer one, such as Infinity, as 1 ms. */
const DELAY_MS_MAX = 2 ** 31 - 1;

/** What a server has done since the last batch. */
export interface Batch {
  /** The content of the server's file. It must be durable before anything else in the batch is sent. */
  readonly disk: string;
  /**
   * The messages as JSON, by receiver. Equal messages are sent once, because otherwise the messages of a leader that
   * sends after every reply would multiply.
   */
  readonly outbox: ReadonlyMap<string, ReadonlySet<string>>;
  readonly state: State;
  readonly isPaused: boolean;
  readonly unstored: Promised | undefined;
}

export interface Host {
  start(awaitsLeader: boolean): void;
  receive(from: string, message: Message): void;
  request(command: Command): void;
  /** Stops calling the learner's code. */
  pause(): void;
  slowDown(factor: number): void;
  take(): Batch;
}

export const createHost = (
  node: string,
  program: Program,
  file: PersistentState,
  report: (report: Report) => void,
): Host => {
  let mode: 'paused' | 'awaits leader' | 'running' = 'paused';
  /** The last RequestVote of each peer, while the server awaits a leader. */
  const delayed = new Map<string, Message>();
  let outbox = new Map<string, Set<string>>();
  let sent: Turn['sent'][number][] = [];
  let stored: Stored = FIRST_STATE;
  let restored: Stored = FIRST_STATE;
  let promises: Promises;
  let unstored: Promised | undefined;
  let timer: { name: string; atMs: number; timeout: NodeJS.Timeout } | undefined;
  let clock = { atMs: 0, realMs: 0, factor: 1 };
  const nowMs = (): number => clock.atMs + (performance.now() - clock.realMs) / clock.factor;

  const note = (event: Happening): number => {
    if (event.on === 'start') {
      stored = restored = event.stored;
      promises = createPromises(
        NAMES.filter((name) => name !== node),
        stored,
      );
    }
    if (event.on === 'store') stored = event.stored;
    if (event.on === 'unusable') report({ type: 'failed', failure: unusable(event) });
    return 0;
  };
  const send: Send = (_, to, value, said) => {
    sent.push({ to, said });
    const messages = outbox.getOrInsertComputed(to, () => new Set());
    messages.add(JSON.stringify(value));
    if (messages.size <= MESSAGES_MAX) return;
    report({ type: 'failed', failure: floods(node, to, MESSAGES_MAX) });
    throw new Unusable();
  };
  // This timeline keeps no events, because a real run has no bound on their number.
  const timeline = { ...createTimeline<Happening>(), note };
  const server = createServer({
    name: node,
    cluster: NAMES,
    program,
    stored: file,
    random: Math.random,
    timeline,
    send,
  });

  const turn = (act: () => void): void => {
    if (mode !== 'running') return;
    const before = server.state();
    sent = [];
    timeline.nowMs = nowMs();
    try {
      act();
    } catch (error) {
      mode = 'paused';
      return error instanceof Unusable ? undefined : failed(error);
    }
    unstored = promises.unstored({ before, after: server.state(), sent }, stored);
    if (unstored) mode = 'paused';
    setTimer();
  };

  /** Sets one real timer, for the server's timer that is due next. */
  const setTimer = (): void => {
    const next = nextTimer(server);
    if (next?.name === timer?.name && next?.atMs === timer?.atMs) return;
    clearTimeout(timer?.timeout);
    const elapse = (name: string): void => {
      timer = undefined;
      turn(() => server.elapse(name));
    };
    const delayMs = Math.min(Math.max(0, (next?.atMs ?? 0) - nowMs()) * clock.factor, DELAY_MS_MAX);
    timer = next && { ...next, timeout: setTimeout(elapse, delayMs, next.name) };
  };

  const cause = { on: 'hear', node, of: 0 } as const;
  const deliver = (from: string, message: Message): void =>
    turn(() => {
      promises.received(from, message);
      server.receive(cause, from, message);
    });

  return {
    start(awaitsLeader) {
      mode = 'running';
      turn(() => {
        server.start();
        report({ type: 'started', stored: restored, state: server.state() });
        if (awaitsLeader) mode = 'awaits leader';
      });
    },
    receive(from, message) {
      if (mode !== 'awaits leader') return deliver(from, message);
      if (message.type === 'RequestVote') delayed.set(from, message);
      if (message.type !== 'AppendEntries') return;
      mode = 'running';
      deliver(from, message);
      for (const [candidate, request] of delayed) deliver(candidate, request);
    },
    request: (command) => turn(() => server.request(cause, command)),
    pause() {
      mode = 'paused';
    },
    slowDown(factor) {
      clock = { atMs: nowMs(), realMs: performance.now(), factor };
    },
    take() {
      const batch = {
        disk: server.disk(),
        outbox,
        state: server.state(),
        isPaused: mode === 'paused',
        unstored,
      };
      outbox = new Map();
      return batch;
    },
  };
};
