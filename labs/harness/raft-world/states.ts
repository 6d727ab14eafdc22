/**
 * The servers' states at the end of a run of lab 15 (Raft), in the form that learners see in questions and in their own
 * tests.
 */
import { termAt, type RaftRun, type State } from './run.ts';
import { turnsOf } from './turns.ts';

/** A server's variables. Its log is written as the terms of the entries. */
export interface ServerState extends Omit<State, 'log'> {
  readonly log: readonly number[];
}

/** The last state of each server, by its name. */
export const statesOf = (run: RaftRun): Readonly<Record<string, ServerState>> =>
  Object.fromEntries(
    Object.entries(turnsOf(run).at(-1)!.cluster).map(([name, state]) => [
      name,
      { ...state, log: state.log.map((_, place) => termAt(state.log, place + 1)) },
    ]),
  );
