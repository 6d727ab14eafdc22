/**
 * The host that a node gets in `explore`, the simulator for any protocol. It checks every argument, because a wrong one
 * would otherwise fail far from the line that passed it.
 */
import { Misuse } from './broken.ts';
import type { Chance } from './chance.ts';
import type { Member } from './member.ts';
import { NoJson, restored, snapshotOf, type Snapshot } from './snapshot.ts';
import type { Protocol, ProtocolHost } from '#contracts/protocol.ts';

/** The longest delay of a timer. As for `setTimeout`, it is almost 25 days. */
const DELAY_MS_MAX = 2 ** 31 - 1;

/** What one start of a node can do to the world. After its crash, all of it does nothing. */
export interface Effects {
  /** Whether the node still runs. Throws if it is not the node's turn. */
  isLive(): boolean;
  send(to: string, content: Snapshot): void;
  store(state: Snapshot): void;
  emit(output: Snapshot): void;
  nowMs(): number;
  /** Wraps a method of the host, so that the node cannot hide its `Misuse` by catching it. */
  readonly watched: <Given extends unknown[], Result>(
    method: (...given: Given) => Result,
  ) => (...given: Given) => Result;
}

/** A snapshot of a node's data. `deed` says what the node does with it: `sends a message`. */
export const checkedSnapshot = (value: unknown, deed: string): Snapshot => {
  try {
    return snapshotOf(value);
  } catch (error) {
    if (!(error instanceof NoJson)) throw error;
    throw new Misuse(
      `${deed} that is no JSON: ${error.reason}. Use plain objects, arrays, strings, finite numbers, booleans and null`,
    );
  }
};

const unknownName = (deed: string, name: unknown, kind: string, known: readonly string[]): Misuse =>
  new Misuse(
    `${deed} ${typeof name === 'string' ? `"${name}"` : String(name)}, which is no ${kind}. The ${kind}s are ${known.join(', ')}`,
  );

export const createHost = (
  roles: Protocol['roles'],
  names: readonly string[],
  member: Member,
  effects: Effects,
  chance: Chance,
): ProtocolHost => {
  const { watched } = effects;
  return {
    self: member.name,
    stored: restored(member.disk),
    nodes: watched((role) => {
      if (role === undefined) return [...names];
      if (Object.hasOwn(roles, role)) return [...roles[role]!.names];
      throw unknownName('asks for the nodes of', role, 'role', Object.keys(roles));
    }),
    send: watched((to, message) => {
      if (!names.includes(to)) throw unknownName('sends to', to, 'node', names);
      effects.send(to, checkedSnapshot(message, 'sends a message'));
    }),
    store: watched((state) => effects.store(checkedSnapshot(state, 'stores a state'))),
    emit: watched((output) => effects.emit(checkedSnapshot(output, 'emits an output'))),
    setTimer: watched((name, delayMs) => {
      if (
        typeof name !== 'string' ||
        typeof delayMs !== 'number' ||
        !(delayMs >= 0 && delayMs <= DELAY_MS_MAX)
      )
        throw new Misuse(
          `calls setTimer(${name}, ${delayMs}), which needs a name and a delay from 0 to ${DELAY_MS_MAX} ms`,
        );
      if (effects.isLive()) member.setTimer(name, effects.nowMs(), delayMs);
    }),
    cancelTimer: watched((name) => {
      if (effects.isLive()) member.timers.delete(name);
    }),
    now() {
      // A view that reads the clock changes without a turn.
      member.viewUntilMs = Math.min(member.viewUntilMs, effects.nowMs());
      return member.clockAt(effects.nowMs());
    },
    random: watched(() => {
      // A view must not draw a number, because only some runs call it.
      effects.isLive();
      return chance();
    }),
  };
};
