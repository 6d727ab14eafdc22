/**
 * Wraps the learner's Raft and service of lab 15, so that unfinished code can run on the `play` page. A call that
 * reaches an unwritten task does nothing. A real error ends the run.
 */
import type { Parts } from '#checkpoint';
import type { CreateRaft, CreateService, Effect, Raft } from '#contracts/raft.ts';
import { Unusable } from '../raft-world/server.ts';
import type { Attempts } from './forgiving.ts';

const FIRST_STATUS: ReturnType<Raft['status']> = {
  role: 'follower',
  currentTerm: 0,
  votedFor: null,
  log: [],
  commitIndex: 0,
};

export const forgivingParts = (parts: Parts, { attempt, isOver }: Attempts): Parts => {
  const forgive = <Value>(act: () => Value, otherwise: Value): Value => {
    const value = attempt(act, otherwise);
    if (isOver()) throw new Unusable();
    return value;
  };
  const effectsOf = <Part>(part: Part | null, call: (part: Part) => readonly Effect[]) =>
    part === null ? [] : forgive(() => call(part), []);

  const raft: CreateRaft = (options) => {
    const made = forgive(() => (parts['raft']!['create'] as CreateRaft)(options), null);
    return {
      start: (stored) => effectsOf(made, (part) => part.start(stored)),
      propose: (command) => effectsOf(made, (part) => part.propose(command)),
      elapsed: (timer) => effectsOf(made, (part) => part.elapsed(timer)),
      receive: (from, message) => effectsOf(made, (part) => part.receive(from, message)),
      status: () => (made === null ? FIRST_STATUS : forgive(() => made.status(), FIRST_STATUS)),
    };
  };
  const service: CreateService = (options) => {
    const made = forgive(() => (parts['service']!['create'] as CreateService)(options), null);
    return {
      request: (command) => effectsOf(made, (part) => part.request(command)),
      apply: (command) => effectsOf(made, (part) => part.apply(command)),
    };
  };
  return { raft: { create: raft }, service: { create: service } };
};
