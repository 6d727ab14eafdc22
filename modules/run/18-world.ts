/**
 * Shards and Transactions: two shards and a coordinator that crashes, in virtual time. The nodes run `18-protocol.ts`.
 */
import type { Cancel } from '#contracts/host.ts';
import type { PersistentState } from '#contracts/raft.ts';
import { create as createRaft } from '#reference/layers/raft/raft.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import {
  startCoordinator,
  startParticipant,
  type DecisionCommand,
  type Host,
  type Packet,
  type Payment,
  type Receive,
} from './18-protocol.ts';

/** What can differ between two runs. */
export interface Scenario {
  /** The names of the coordinator's servers. */
  readonly coordinators: readonly string[];
  /** The first of them to get this far crashes, and restarts a minute later. */
  readonly crashAfter?: 'has both votes' | 'has commit in the log';
  /** What ann pays dora: 5 hours by default. Everybody may owe 10. */
  readonly amount?: number;
  /** How long a message takes: 10 by default. `Infinity` loses it. */
  readonly delayMs?: (nowMs: number, from: string, to: string) => number;
}

/** What happened in one run. */
export interface Run {
  readonly notes: { atMs: number; node: string; text: string }[];
  /** A message that reaches a crashed server is lost. */
  readonly messages: {
    from: string;
    to: string;
    packet: Packet;
    sentMs: number;
    atMs: number;
    isLost: boolean;
  }[];
  /** The balances, by shard and then by account. */
  readonly balances: Map<string, Map<string, number>>;
  /** The decisions that each server of the coordinator has on disk. */
  readonly logs: Map<string, readonly string[]>;
}

const SHARDS = { valley: ['ann', 'ben', 'cleo'], hill: ['dora', 'eli'] };
const settings = { heartbeatMs: 100, electionTimeoutMinMs: 400, electionTimeoutMaxMs: 800 };
const DOWN_MS = 60_100;
/** Raft elects its first leader before the story begins, at 0. */
const START_MS = -3_000;
const END_MS = 70_000;

/** ann pays dora. Half a second later, ben pays cleo and ann in his shard, and eli pays dora in his. */
export const play = ({ coordinators, crashAfter, amount = 5, delayMs }: Scenario): Run => {
  const { now, after, runUntil } = createScheduler(START_MS);
  const random = createRandom('timeouts').next;
  const run: Run = { notes: [], messages: [], balances: new Map(), logs: new Map() };
  const running = new Map<string, Receive>();
  const disks = new Map<string, PersistentState>();
  let hasCrashed = false;

  const note = (node: string, text: string): void =>
    void run.notes.push({ atMs: now(), node, text });

  const hostOf = (node: string): Host => {
    let isUp = true;
    let cancelTimer: Cancel | undefined;
    return {
      send(to, packet) {
        const [sentMs, takesMs] = [now(), delayMs?.(now(), node, to) ?? 10];
        if (!isUp || takesMs === Infinity) return;
        after(takesMs, () => {
          run.messages.push({
            from: node,
            to,
            packet,
            sentMs,
            atMs: now(),
            isLost: !running.has(to),
          });
          running.get(to)?.(node, packet);
        });
      },
      setTimer(waitMs, elapse) {
        cancelTimer?.();
        cancelTimer = after(waitMs, () => isUp && elapse());
      },
      store(state) {
        if (!isUp) return;
        disks.set(node, state);
        run.logs.set(
          node,
          state.log.map(({ command }) => (command as DecisionCommand).decision),
        );
      },
      note(text) {
        if (isUp) note(node, text);
        if (text !== crashAfter || hasCrashed) return;
        hasCrashed = true;
        isUp = false;
        running.delete(node);
        note(node, 'crashes');
        after(DOWN_MS, () => {
          note(node, 'restarts');
          boot(node);
        });
      },
    };
  };

  const boot = (self: string): void => {
    const peers = coordinators.filter((name) => name !== self);
    const raft = createRaft({ self, peers, random, settings });
    const stored = disks.get(self) ?? { currentTerm: 0, votedFor: null, log: [] };
    running.set(self, startCoordinator(hostOf(self), raft, stored, Object.keys(SHARDS)));
  };

  for (const name of coordinators) boot(name);
  for (const [name, accounts] of Object.entries(SHARDS)) {
    const balances = new Map(accounts.map((account) => [account, 0]));
    run.balances.set(name, balances);
    running.set(name, startParticipant(hostOf(name), balances, coordinators));
  }

  const pay = (node: string, payment: Payment): void =>
    running.get(node)?.(payment.from, { type: 'pay', payment });
  runUntil(0);
  for (const name of coordinators) pay(name, { from: 'ann', to: 'dora', amount });
  runUntil(500);
  pay('valley', { from: 'ben', to: 'cleo', amount: 1 });
  pay('valley', { from: 'ben', to: 'ann', amount: 1 });
  pay('hill', { from: 'eli', to: 'dora', amount: 1 });
  runUntil(END_MS);
  if (!run.messages.some(({ packet }) => packet.type === 'prepare'))
    note('ann', 'has reached no shard, and must pay again');
  return run;
};

/** Prints a line for each note, with its time in seconds. */
export const print = (notes: Run['notes']): void => {
  for (const { atMs, node, text } of notes) {
    console.log(`${(atMs / 1_000).toFixed(2).padStart(5)} s ${node.padEnd(6)} ${text}`);
  }
};
