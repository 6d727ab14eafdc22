/**
 * The code that the state-based CRDTs of lab 18's reference share: the interface of a data type with a join, and a
 * replica that sends its state once a second.
 */
import type { ProtocolNode } from '#contracts/protocol.ts';
import type { Vector } from '../given.ts';

/** `merge` is a join, and no `update` is undone by a merge with the state before it. */
export interface DataType<State, Update, Value> {
  readonly initial: State;
  readonly update: (state: State, update: Update, self: string) => State;
  readonly merge: (a: State, b: State) => State;
  readonly read: (state: State) => Value;
}

export const maxOf = (a: Vector, b: Vector): Vector =>
  Object.fromEntries(
    Object.keys({ ...a, ...b }).map((name) => [name, Math.max(a[name] ?? 0, b[name] ?? 0)]),
  );

const GOSSIP_INTERVAL_MS = 1_000;

export const replicaOf =
  <State extends object, Update extends { kind: 'add' | 'remove' }, Value>(
    type: DataType<State, Update, Value>,
  ): ProtocolNode<{
    message: State & { type: 'state' };
    stored: State;
    operation: Update | { kind: 'read' };
    result: Value | 'ok';
  }> =>
  (host) => {
    let state = host.stored ?? type.initial;
    host.setTimer('gossip', GOSSIP_INTERVAL_MS);
    return {
      request(operation, answer) {
        if (operation.kind === 'read') return answer(type.read(state));
        host.store((state = type.update(state, operation, host.self)));
        answer('ok');
      },
      receive: (_, theirs) => host.store((state = type.merge(state, theirs))),
      elapsed() {
        for (const to of host.nodes())
          if (to !== host.self) host.send(to, { type: 'state', ...state });
        host.setTimer('gossip', GOSSIP_INTERVAL_MS);
      },
    };
  };
