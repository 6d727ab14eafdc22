/**
 * The types and helpers for the properties ("laws") of lab 15 (replicated log). A law reads the turns of a run, each a
 * single step of one server, and finds the first that violates it. It states a property from figure 3 of the Raft
 * paper, or a rule without which such a property fails. It does not depend on how a server is written.
 */
import type { Finding, Place } from '#checkpoint';
import { sentIn, type Turn } from '#labs/harness/raft-world/turns.ts';

export interface Violation extends Omit<Finding, 'input' | 'trace'> {
  readonly turn: Turn;
  /** Earlier turns that the trace must show. */
  readonly related?: readonly (Turn | undefined)[];
  /** A later turn in which the damage shows. */
  readonly harm?: Turn;
}

export type Law = (turns: readonly Turn[]) => Violation | undefined;

/** The violation in one turn. If it has no `place`, the finding points to the handler of that turn. */
export type Found = Omit<Violation, 'turn'> | undefined;

export const firstOf = (
  turns: readonly Turn[],
  judge: (turn: Turn) => Found,
): Violation | undefined => {
  for (const turn of turns) {
    const found = judge(turn);
    if (found) return { ...found, turn };
  }
  return undefined;
};

/** A law that needs no memory of earlier turns. */
export const eachTurn =
  (judge: (turn: Turn) => Found): Law =>
  (turns) =>
    firstOf(turns, judge);

export const inRaft = (symbol: string): Place => ({ file: 'raft.ts', symbol });
export const inService = (symbol: string): Place => ({ file: 'service.ts', symbol });

export const majorityOf = ({ cluster }: Turn): number =>
  Math.floor(Object.keys(cluster).length / 2) + 1;

/** Formats the majority like `3 of 5 servers`. */
export const majorityText = (turn: Turn): string =>
  `${majorityOf(turn)} of ${Object.keys(turn.cluster).length} servers`;

/** The function of the stub that handles the cause of a turn. */
export const handlerOf = (turn: Turn): Place => {
  const { cause, received } = turn;
  if (cause.on === 'timer') {
    const isHeartbeat = cause.timer === 'heartbeat' || sentIn(turn, 'AppendEntries').length > 0;
    return inRaft(
      isHeartbeat && cause.timer !== 'election' ? 'onHeartbeatTimeout' : 'onElectionTimeout',
    );
  }
  if (!received) return inRaft(cause.on);
  if (received.said.type !== 'other') return inRaft(`on${received.said.type}`);
  return inRaft(received.origin ? 'receive' : 'propose');
};
