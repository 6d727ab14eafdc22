/**
 * Payments between accounts on two shards, by two-phase commit.
 *
 * Each function below runs when its node starts, and again after each
 * crash. It may use the host, and returns the node's handlers. Keep
 * all state inside it.
 *
 *   host.self                c1 or c2; valley or hill
 *   host.send(to, message)   sends JSON, so no Set and no Map
 *   host.setTimer(name, ms)  calls elapsed(name) once, after at least
 *                            50 ms; it replaces a timer of that name
 *   host.store(state)        replaces the disk, also with JSON
 *   host.stored              what was on it at the start, or undefined
 *   host.random()            at least 0, and below 1
 *
 * Every balance begins at 0, and never goes below -CREDIT_LIMIT.
 * shardOf(account) is the name of the node that keeps an account.
 */
import { todo } from '#checkpoint';
import { CREDIT_LIMIT, shardOf } from '#given/lab-17-two-phase-commit';
import type { Coordinator } from '#given/lab-17-two-phase-commit';
import type { Payment, Shard } from '#given/lab-17-two-phase-commit';

/** Design your own messages. A trace calls each by its `type`. */
type Message = { type: string; payment?: Payment };

/**
 * `payment` is { kind: 'pay', from, to, amount }. Both accounts can be
 * on one shard. Call `answer` once, now or later, with 'commit' or
 * 'abort'. The next payment comes only after that, or after a crash.
 *
 * 17.1 A payment that commits changes both balances, and one that
 *      aborts changes none. If nothing disturbs it, it commits exactly
 *      if the payer stays within the credit limit.
 * 17.2 Messages can be lost, late or doubled. Once that has ended,
 *      every request has its answer within ten seconds.
 * 17.4 A decision never changes. The node can crash between any two
 *      calls of `send`, `store` and `answer`.
 */
export const coordinator: Coordinator<Message, unknown> = (host) => {
  return {
    request(payment, answer) {
      todo('17.1');
    },
    receive(from, message) {
      todo('17.1');
    },
    elapsed(timer) {
      todo('17.2');
    },
  };
};

/**
 * `read` is { kind: 'read', account }, for an account of this shard.
 * Call `answer` once, now or later, with the balance. Several reads
 * can wait for their answers at the same time.
 *
 * 17.1 A read finds every payment that has committed.
 * 17.2 A payment moves its hours once, whatever arrives.
 * 17.3 One bank with all accounts could have given the same answers,
 *      also if payments and reads overlap. All of them end.
 * 17.4 A yes is a promise that outlives a crash.
 * 17.5 Ten seconds after all nodes run again, no account is locked.
 */
export const shard: Shard<Message, unknown> = (host) => {
  return {
    request(read, answer) {
      todo('17.1');
    },
    receive(from, message) {
      todo('17.1');
    },
    elapsed(timer) {
      todo('17.2');
    },
  };
};
