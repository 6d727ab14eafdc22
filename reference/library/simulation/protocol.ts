/**
 * `createSimulation` of `murmuration-kit/sim`: runs your own protocol in virtual time, on a network that loses,
 * duplicates and delays messages.
 */
import { deserialize, serialize } from 'node:v8';
import type { Path } from '#reference/sim/network/link.ts';
import { createTrafficBook } from '#reference/sim/network/traffic.ts';
import { createTopology } from '#reference/sim/network/topology.ts';
import type { Caller } from '#reference/sim/protocol/nodes.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import { inRange, milliseconds, seedText } from './ranges.ts';
import { watched, type Explanations } from './watch.ts';

/** Everything that a run depends on, except the protocol. */
export interface SimulationOptions {
  /** The same seed gives the same run. */
  readonly seed: string | number;
  /** The fraction of messages that are lost, from 0 to 1. Default: 0. */
  readonly loss?: number | undefined;
  /** The fraction of messages that arrive twice, from 0 to 1. Default: 0. */
  readonly duplicates?: number | undefined;
  /**
   * The delay of a message is between `delayMsMin` and `delayMsMax`, so messages may overtake each other. Default: 1
   * and 100.
   */
  readonly delayMsMin?: number | undefined;
  readonly delayMsMax?: number | undefined;
}

/** Random values that follow from the seed. */
export interface Random {
  /** A number that is at least 0 and below 1. */
  next(): number;
  /** A whole number, at least 0 and below `belowMax`. */
  integer(belowMax: number): number;
  /** A random item of a list, which must not be empty. */
  pick<Item>(list: readonly Item[]): Item;
  /** A copy of a list in random order. */
  shuffle<Item>(list: readonly Item[]): Item[];
}

/** A node from one start until its crash. */
export interface SimulatedNode<Message> {
  /** Sends a copy of the message to the node of that name, which may be this one. A loss is not reported. */
  send(to: string, message: Message): void;
  /** Calls `run` after `delayMs`, unless the node has crashed by then or the returned function was called. */
  after(delayMs: number, run: () => void): () => void;
  /** Ends the node: it receives nothing, its timers do not run, and it sends nothing. */
  crash(): void;
}

/** A simulated world with its own clock. Time passes in it only during `run`. */
export interface Simulation<Message> {
  /** The virtual time since the beginning, in milliseconds. */
  now(): number;
  readonly random: Random;
  /**
   * Starts a node, or restarts one that has crashed. `receive` is called with each message that arrives. Throws an
   * Error if a node of that name is running.
   */
  start(name: string, receive: (message: Message, from: string) => void): SimulatedNode<Message>;
  /**
   * Calls `run` after `delayMs`, unless the returned function was called. Use it for events outside the nodes, such as
   * a crash.
   */
  after(delayMs: number, run: () => void): () => void;
  /**
   * Partitions the network: no message passes between nodes of different groups, until the returned function is called.
   */
  partition(...groups: readonly (readonly string[])[]): () => void;
  /**
   * Advances virtual time, by default by a minute. It does not wait: the minute takes only as long as your code needs
   * to run. Rethrows an exception of the protocol, and throws a TypeError if the protocol is not synchronous.
   */
  run(forMs?: number): void;
}

const EXPLANATIONS: Explanations = {
  advice: 'Take time and chance from the simulation',
  promiseError: () =>
    new TypeError(
      'a simulated protocol made a promise, but it must be synchronous: it cannot use async, await or then',
    ),
};

/**
 * Makes a simulation without nodes. Throws a RangeError for an invalid option.
 *
 * A simulated protocol must be synchronous. Code that waits for a promise would continue after the run, at a time that
 * does not follow from the seed, so `run` throws if the protocol waits for a promise, returns one or rejects one. It
 * also throws after a call of `Date.now`, `Math.random`, `setTimeout` or the like: use `now`, `random` and `after`.
 */
export const createSimulation = <Message = unknown>(
  options: SimulationOptions,
): Simulation<Message> => {
  const { loss = 0, duplicates = 0, delayMsMin = 1 } = options;
  const { delayMsMax = Math.max(100, delayMsMin) } = options;
  const scheduler = createScheduler(0);
  const random = createRandom(seedText(options.seed));
  const { path, partition } = createTopology({
    scheduler,
    random: random.fork('network'),
    traffic: createTrafficBook(),
    changed: () => undefined,
    conditions: {
      dropRate: inRange('loss', loss, 0, 1),
      duplicateRate: inRange('duplicates', duplicates, 0, 1),
      reorder: true,
      delayMsMin: milliseconds('delayMsMin', delayMsMin),
      delayMsMax: milliseconds('delayMsMax', delayMsMax, delayMsMin),
    },
  });
  const paths = new Map<string, Path>();
  const receivers = new Map<string, (message: Message, from: string) => void>();
  /** Calls the protocol's code. Each `run` sets it. */
  let call: Caller;

  const pathOf = (from: string, to: string): Path => {
    const name = JSON.stringify([from, to]);
    return paths.getOrInsertComputed(name, () => path(from, to));
  };
  const after = (delayMs: number, run: () => void): (() => void) =>
    scheduler.after(milliseconds('delayMs', delayMs), () => call(run));

  return {
    now: scheduler.now,
    random: random.fork('protocol'),
    after,
    partition,
    start(name, receive) {
      if (receivers.has(name)) throw new Error(`${name} runs already: crash it first`);
      // Each start gets its own wrapper, so that `isUp` can distinguish two starts with the same `receive`.
      const receiver = (message: Message, from: string): void => receive(message, from);
      receivers.set(name, receiver);
      const isUp = (): boolean => receivers.get(name) === receiver;
      return {
        send(to, message) {
          if (!isUp()) return;
          const copy = serialize(message);
          pathOf(name, to).carry(copy, {
            arrive() {
              const receiving = receivers.get(to);
              // The bytes are copied, because a deserialized typed array shares them, and the message may arrive twice.
              call(() => receiving?.(deserialize(Buffer.from(copy)) as Message, name));
              return receiving !== undefined;
            },
            vanish: () => undefined,
          });
        },
        after: (delayMs, run) => after(delayMs, () => (isUp() ? run() : undefined)),
        crash() {
          if (isUp()) receivers.delete(name);
        },
      };
    },
    run(forMs = 60_000) {
      const endMs = scheduler.now() + milliseconds('forMs', forMs);
      watched(EXPLANATIONS, (watchedCall) => {
        call = watchedCall;
        scheduler.runUntil(endMs);
      });
    },
  };
};
