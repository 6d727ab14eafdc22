/**
 * The Raft ledger of `npm run sim ledgers`. Each node is a Raft server of lab 15, and also the client through which its
 * owner pays.
 */
import type { Cancel } from '#contracts/host.ts';
import type {
  Command,
  CreateRaft,
  CreateService,
  Effect,
  LogEntry,
  Message,
  Operation,
  PersistentState,
  RaftSettings,
  Result,
} from '#contracts/raft.ts';
import { transition, type Balances } from '#reference/layers/raft/accounts.ts';
import { createRandom } from '../random.ts';
import { createDatagrams, type Datagrams } from './datagrams.ts';
import { CREDIT_LIMIT, nodesOf, type Answer, type Ledger, type Setup } from './ledger.ts';

const SETTINGS: RaftSettings = {
  heartbeatMs: 100,
  electionTimeoutMinMs: 500,
  electionTimeoutMaxMs: 1_000,
};
/** A client that has no answer asks all servers again after this time. */
const RETRY_MS = 500;
/** The most copies of one command in a log. Only a service that never answers reaches this limit. */
const COPIES_MAX = 30;

/** What a server runs. */
export interface RaftProgram {
  readonly raft: CreateRaft;
  readonly service: CreateService;
}

type Packet =
  | { readonly type: 'raft'; readonly message: Message }
  | { readonly type: 'request'; readonly command: Command }
  | { readonly type: 'answer'; readonly name: string; readonly isConfirmed: boolean };

/** What a node keeps over a restart. Its server reads only `state`. */
interface Machine {
  readonly node: number;
  readonly random: () => number;
  /** The server's `PersistentState` as JSON. */
  state: string;
  /** The highest index that any of its servers has applied. */
  appliedMax: number;
}

/** The names of the servers, by node. */
export const serversOf = (setup: Setup): readonly string[] =>
  nodesOf(setup).map((node) => `s${node + 1}`);

const nameOf = ({ client, serial }: Pick<Command, 'client' | 'serial'>): string =>
  `${client}#${serial}`;

/** One start of a server. It performs the effects of the program. */
const startServer = (
  machine: Machine,
  servers: readonly string[],
  program: RaftProgram,
  { scheduler, send }: Datagrams<Packet>,
) => {
  const { node, random } = machine;
  const self = servers[node]!;
  const timers = new Map<string, Cancel>();
  /** The node of each client that has asked this server. */
  const clients = new Map<string, number>();
  /** Whether a payment succeeded, by the name of its command. */
  const verdicts = new Map<string, boolean>();
  let balances: Balances = new Map();
  let applied = { index: 0, name: '' };
  let ledTerm = 0;

  const execute = (operation: Operation): Result => {
    const next = transition(balances, operation, CREDIT_LIMIT);
    balances = next.balances;
    if (operation.type === 'pay' && !verdicts.get(applied.name))
      verdicts.set(applied.name, next.result.ok);
    return next.result;
  };
  const peers = servers.filter((server) => server !== self);
  const raft = program.raft({ self, peers, random, settings: { ...SETTINGS } });
  const service = program.service({ raft, execute });

  const perform = (effect: Effect): void => {
    switch (effect.effect) {
      case 'store':
        machine.state = JSON.stringify(effect.state);
        break;
      case 'send':
        send(node, servers.indexOf(effect.peer), { type: 'raft', message: effect.message });
        break;
      case 'schedule': {
        const elapse = (): void => turn(raft.elapsed(effect.timer));
        const delayMs = Math.min(Math.max(1, effect.delayMs), Number.MAX_SAFE_INTEGER);
        timers.get(effect.timer)?.();
        timers.set(effect.timer, scheduler.after(delayMs, elapse));
        break;
      }
      case 'apply':
        applied = { index: effect.index, name: effect.command ? nameOf(effect.command) : '' };
        machine.appliedMax = Math.max(machine.appliedMax, effect.index);
        if (effect.command) for (const each of service.apply(effect.command)) perform(each);
        break;
      case 'answer': {
        const to = clients.get(effect.client);
        if (to === undefined) break;
        send(node, to, { type: 'answer', name: nameOf(effect), isConfirmed: effect.result.ok });
        break;
      }
    }
  };

  /**
   * Performs the effects of one input. A new leader commits older entries only with one of its own term, so it is given
   * a read, which serves as a no-op.
   */
  const turn = (effects: readonly Effect[]): void => {
    for (const effect of effects) perform(effect);
    const { role, currentTerm } = raft.status();
    if (role !== 'leader' || currentTerm === ledTerm) return;
    ledTerm = currentTerm;
    const operation = { type: 'read', account: self } as const;
    turn(raft.propose({ client: `term ${currentTerm}`, serial: 1, operation }));
  };

  turn(raft.start(JSON.parse(machine.state) as PersistentState));
  return {
    verdicts,
    balances: () => (applied.index < machine.appliedMax ? undefined : balances),
    isLeader: () => raft.status().role === 'leader',
    receive: (from: number, message: Message) => turn(raft.receive(servers[from]!, message)),
    /** A retry is dropped while its command waits in the log. Otherwise a log would grow as long as a partition lasts. */
    request(from: number, command: Command): void {
      clients.set(command.client, from);
      const isCopy = (entry: LogEntry): boolean =>
        entry.command !== null && nameOf(entry.command) === nameOf(command);
      const { log } = raft.status();
      if (log.slice(applied.index).some(isCopy) || log.filter(isCopy).length >= COPIES_MAX) return;
      turn(service.request(command));
    },
    stop(): void {
      for (const cancel of timers.values()) cancel();
    },
  };
};

/**
 * Makes all nodes of the Raft ledger.
 *
 * @param load Called at each start of a server.
 */
export const createRaftLedger = (setup: Setup, load: () => RaftProgram): Ledger => {
  /** The number of commands that each client has sent. */
  const serials = new Map<string, number>();
  /** The name of each payment's command, by the id of the payment. */
  const names = new Map<number, string>();
  /** The callbacks that wait for an answer, by the name of their command. */
  const unanswered = new Map<string, Answer>();

  const network = createDatagrams<Packet>(setup, (to, from, packet) => {
    if (packet.type === 'raft') return running[to]!.receive(from, packet.message);
    if (packet.type === 'request') return running[to]!.request(from, packet.command);
    const answer = unanswered.get(packet.name);
    unanswered.delete(packet.name);
    answer?.(packet.isConfirmed);
  });
  const { scheduler, stopped, send, partition, messages } = network;
  const nodes = nodesOf(setup);
  const machines = nodes.map((node): Machine => ({
    node,
    random: createRandom(setup.seed).fork(`server ${node}`).next,
    state: JSON.stringify({ currentTerm: 0, votedFor: null, log: [] }),
    appliedMax: 0,
  }));
  const start = (node: number) => startServer(machines[node]!, serversOf(setup), load(), network);
  const running = nodes.map(start);

  return {
    scheduler,
    partition,
    messages,
    submit({ id, from, to, amount, node }, answer) {
      const client = `${from} at ${node}`;
      const serial = (serials.get(client) ?? 0) + 1;
      const command: Command = { client, serial, operation: { type: 'pay', from, to, amount } };
      serials.set(client, serial);
      names.set(id, nameOf(command));
      unanswered.set(nameOf(command), answer);
      const ask = (): void => {
        if (!unanswered.has(nameOf(command))) return;
        for (const server of nodes) send(node, server, { type: 'request', command });
        scheduler.after(RETRY_MS, ask);
      };
      ask();
    },
    stop(node) {
      stopped.add(node);
      running[node]!.stop();
    },
    restart(node) {
      stopped.delete(node);
      running[node] = start(node);
    },
    balances: (node) => (stopped.has(node) ? undefined : running[node]!.balances()),
    counts: (node, { id }) =>
      names.has(id) ? running[node]!.verdicts.get(names.get(id)!) : undefined,
    leaders: () => nodes.filter((node) => !stopped.has(node) && running[node]!.isLeader()),
  };
};
