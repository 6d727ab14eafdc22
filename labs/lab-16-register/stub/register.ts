/**
 * A register on three to five replicas, with no leader.
 *
 * Each function below runs when its node starts, and again after each
 * crash. It returns the node's handlers. Keep all state inside it.
 *
 *   host.self                the name of this node
 *   host.nodes('replica')    the names of the replicas
 *   host.send(to, message)   sends JSON, so no Set and no Map
 *   host.setTimer(name, ms)  calls elapsed(name) once, after at least
 *                            50 ms; it replaces a timer of that name
 *   host.store(state)        replaces what is on the disk
 *   host.stored              what was on it at the start, or undefined
 *   host.random()            at least 0, and below 1
 *   host.now()               this node's own clock, in milliseconds
 */
import { todo } from '#checkpoint';
import type { Client, Replica } from '#given/lab-16-register';

/** Design your own messages. A trace calls each by its `type`. */
type Message = { type: string };

/**
 * 16.1 The register begins at 0.
 * 16.3 A replica never goes back to an older write.
 * 16.5 What it has confirmed, it still has after a crash. It can crash
 *      between any two calls of `send` and `store`.
 */
export const replica: Replica<Message, unknown> = (host) => {
  return {
    receive(from, message) {
      todo('16.1');
    },
  };
};

/**
 * `operation` is { kind: 'read' } or { kind: 'write', value }. Call
 * `answer` once, now or later: with the value, or with 'ok'. The next
 * request comes only after that.
 *
 * 16.1 A read finds the last write, whichever client made it.
 * 16.2 While a majority of the replicas runs and no more messages are
 *      lost, an operation ends within ten seconds.
 * 16.3 A single copy could have given the same answers.
 * 16.4 That still holds if messages are lost, late or doubled,
 * 16.5 and if this client crashes in the middle of an operation.
 */
export const client: Client<Message, unknown> = (host) => {
  return {
    request(operation, answer) {
      todo('16.1');
    },
    receive(from, message) {
      todo('16.1');
    },
    elapsed(timer) {
      todo('16.2');
    },
  };
};
