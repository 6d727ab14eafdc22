/**
 * A simulated server for lab 15: one Raft instance, its service if it has one, and the host that performs their
 * effects.
 */
import type {
  Command,
  CreateRaft,
  CreateService,
  Effect,
  Message,
  Operation,
  PersistentState,
  Raft,
  Result,
  Service,
} from '#contracts/raft.ts';
import { createAccounts } from '#reference/layers/raft/accounts.ts';
import { textOf, whileHearing } from '../world/hearing.ts';
import { nextTimer, type Process } from '../world/loop.ts';
import type { Timeline } from '../world/timeline.ts';
import { resultText } from './describe.ts';
import { effectsForm, MESSAGES, statusForm, type Form } from './forms.ts';
import {
  CREDIT_LIMIT,
  entryOf,
  FIRST_STATE,
  nameOf,
  SETTINGS,
  sharedLength,
  type Cause,
  type Happening,
  type Said,
  type State,
  type Stored,
} from './run.ts';

/** A server that checks a flag when its timer runs out needs two timeouts to notice that it has no leader. */
export const ELECTION_DUE_MS = 3 * SETTINGS.electionTimeoutMaxMs;

/** What a server runs. Without a service, it only keeps a log. */
export interface Program {
  readonly raft: CreateRaft;
  readonly service?: CreateService;
}

/** Puts a value on the network, as JSON. */
export type Send = (from: string, to: string, value: unknown, said: Said) => void;

/** Ends a run, after the timeline has noted why. */
export class Unusable extends Error {}

export interface Server extends Process {
  readonly name: string;
  state(): State;
  /** The state of its last `store`, as JSON. */
  disk(): string;
  /** The names of the commands that it has applied since it started. */
  readonly applied: ReadonlySet<string>;
  /** Starts a new process from the stored state. */
  start(): void;
  receive(cause: Cause, from: string, message: Message): void;
  request(cause: Cause, command: Command): void;
  propose(command: Command): void;
  /** Advances this server's clock alone, until it begins an election. A leader ignores this. */
  timeOut(): void;
  /** Advances this server's clock alone until its next heartbeat, if it is the leader. */
  beat(): void;
}

interface ServerOptions {
  readonly name: string;
  readonly cluster: readonly string[];
  readonly program: Program;
  readonly stored: PersistentState;
  readonly random: () => number;
  readonly timeline: Timeline<Happening>;
  readonly send: Send;
}

const storedOf = ({ currentTerm, votedFor, log }: PersistentState): Stored => ({
  term: currentTerm,
  votedFor,
  log: log.map(entryOf),
});

const isSame = (left: State, right: State): boolean =>
  (['role', 'term', 'votedFor', 'commitIndex'] as const).every((key) => left[key] === right[key]) &&
  sharedLength(left.log, right.log) === Math.max(left.log.length, right.log.length);

export const saidOf = (message: Message): Said => {
  if (!Object.hasOwn(MESSAGES, message.type)) return { type: 'other', text: message.type };
  return message.type === 'AppendEntries'
    ? { ...message, entries: message.entries.map(entryOf) }
    : message;
};

export const createServer = (options: ServerOptions): Server => {
  const { name: node, cluster, program, random, timeline, send } = options;
  const peers = cluster.filter((each) => each !== node);
  const effectList = effectsForm(cluster);
  const timers = new Map<string, number>();
  const applied = new Set<string>();
  /** The clients that have a connection to this process. */
  const connected = new Set<string>();
  /** The peers to which this server has sent since its clock began to run ahead. */
  const reached = new Set<string>();
  let disk = JSON.stringify(options.stored);
  let state = FIRST_STATE;
  let raft: Raft;
  let service: Service | undefined;
  let applying: string | null = null;

  const usable = <Value>(call: string, form: Form, value: Value): Value => {
    const misfit = form(value);
    if (!misfit) return value;
    const saw = `${call}()${misfit.path} is ${misfit.saw}`;
    const { expected, slip } = misfit;
    timeline.note({ on: 'unusable', node, call, saw, expected, ...(slip && { slip }) });
    throw new Unusable();
  };

  const apply = (index: number, command: Command | null): void => {
    applied.add(nameOf(command));
    timeline.note({ on: 'apply', node, index, command: nameOf(command) });
    if (!service || !command) return;
    applying = nameOf(command);
    const effects = service.apply(command);
    applying = null;
    perform('apply', effects);
  };

  /**
   * Performs a list of effects. No message arrives and no crash happens meanwhile, so the position of a `store` in the
   * list does not matter.
   */
  const perform = (call: string, effects: readonly Effect[]): void => {
    for (const effect of usable(call, effectList, effects)) {
      switch (effect.effect) {
        case 'store':
          disk = JSON.stringify(effect.state);
          timeline.note({ on: 'store', node, stored: storedOf(effect.state) });
          break;
        case 'send':
          reached.add(effect.peer);
          send(node, effect.peer, effect.message, saidOf({ ...effect.message }));
          break;
        case 'schedule':
          timers.set(effect.timer, timeline.nowMs + Math.max(1, Math.round(effect.delayMs)));
          break;
        case 'apply':
          apply(effect.index, effect.command);
          break;
        case 'answer':
          if (!connected.has(effect.client)) break;
          send(node, effect.client, effect, {
            type: 'other',
            text: `the answer to ${nameOf(effect)}`,
            label: `to ${effect.client}: ${resultText(effect.result)}`,
          });
          break;
      }
    }
  };

  const print = (values: readonly unknown[]): string =>
    timeline.print(node, textOf(values, Infinity));

  const turn = (cause: Cause, call: string, act: () => readonly Effect[]): void => {
    timeline.note(cause);
    whileHearing(print, () => perform(call, act()));
    const status = usable('status', statusForm, raft.status());
    const { currentTerm: term, votedFor, role, commitIndex } = status;
    const next = { term, votedFor, log: status.log.map(entryOf), role, commitIndex };
    if (!isSame(state, next)) timeline.note({ on: 'state', node, state: (state = next) });
    if (timers.size === 0) timeline.note({ on: 'idle', node });
  };

  const boot = (stored: PersistentState): readonly Effect[] => {
    const accounts = createAccounts(CREDIT_LIMIT);
    const execute = (operation: Operation): Result => {
      if (operation.type === 'pay') timeline.note({ on: 'execute', node, command: applying });
      return accounts(operation);
    };
    raft = program.raft({ self: node, peers: [...peers], random, settings: SETTINGS });
    const bound = {
      propose: (command: Command) => raft.propose(command),
      status: () => raft.status(),
    };
    service = program.service?.({ raft: bound, execute });
    return raft.start(stored);
  };

  const elapse = (timer: string, isEarly?: true): void => {
    timers.delete(timer);
    turn({ on: 'timer', node, timer, ...(isEarly && { isEarly }) }, 'elapsed', () =>
      raft.elapsed(timer),
    );
  };

  /**
   * Advances this server's clock until `isDone`, by at most `durationMs`. Timers run out in their order, so it does not
   * matter how the code names and uses them.
   */
  const runAhead = (durationMs: number, isDone: () => boolean): void => {
    reached.clear();
    let leftMs = durationMs;
    for (let timer = nextTimer(server); timer && !isDone(); timer = nextTimer(server)) {
      const skippedMs = timer.atMs - timeline.nowMs;
      leftMs -= skippedMs;
      if (leftMs < 0) return;
      for (const [each, atMs] of timers) timers.set(each, atMs - skippedMs);
      elapse(timer.name, true);
    }
  };

  const server: Server = {
    name: node,
    timers,
    applied,
    state: () => state,
    disk: () => disk,
    start() {
      for (const each of [timers, applied, connected]) each.clear();
      const stored = JSON.parse(disk) as PersistentState;
      turn({ on: 'start', node, stored: storedOf(stored) }, 'start', () => boot(stored));
    },
    elapse,
    receive: (cause, from, message) => turn(cause, 'receive', () => raft.receive(from, message)),
    request(cause, command) {
      connected.add(command.client);
      turn(cause, 'request', () => (service ? service.request(command) : []));
    },
    propose: (command) =>
      turn({ on: 'propose', node, command: nameOf(command) }, 'propose', () =>
        raft.propose(command),
      ),
    timeOut() {
      const { term, role } = state;
      if (role === 'leader') return;
      runAhead(
        ELECTION_DUE_MS,
        () => reached.size > 0 && (role === 'follower' || state.term > term),
      );
    },
    beat: () =>
      runAhead(
        SETTINGS.electionTimeoutMinMs,
        () => state.role !== 'leader' || reached.size >= peers.length,
      ),
  };
  return server;
};
