/**
 * Describes the schedules, messages and events of lab 15 (Raft) in words. A log is written as the terms of its entries,
 * as in the figures of the Raft paper.
 */
import type { TraceLine } from '#checkpoint';
import type { Operation, Result } from '#contracts/raft.ts';
import { printText } from '../world/timeline.ts';
import {
  sharedLength,
  termAt,
  type Entry,
  type Event,
  type RaftRun,
  type Said,
  type Schedule,
} from './run.ts';
import { SERVERS } from './step.ts';
import { eventsIn, turnsOf, type Turn } from './turns.ts';

/** Formats terms as `[1 1 2]`. Five or more entries of one term are counted: `[1x20 2]`. */
const termsText = (terms: readonly number[]): string =>
  `[${terms.join(' ').replaceAll(/\b(\d+)(?: \1\b){4,}/g, (all, term: string) => `${term}x${all.split(' ').length}`)}]`;

export const logText = (log: readonly Entry[]): string =>
  termsText(log.map((_, place) => termAt(log, place + 1)));

export const scheduleText = ({ size, logs, steps, goal }: Schedule): string => {
  const begin = logs?.map((terms, place) => `${SERVERS[place]} ${termsText(terms)}`).join(' ');
  const all = [steps.join(', '), goal && 'a time without faults'].filter(Boolean);
  return `${begin ?? `${size} servers`}: ${all.join(', then ') || 'they start'}`;
};

/** Returns a text such as `, leaderCommit 2` for each field that has a number. */
const fieldsText = (fields: Readonly<Record<string, unknown>>): string =>
  Object.entries(fields)
    .map(([name, value]) => (typeof value === 'number' ? `, ${name} ${value}` : ''))
    .join('');

/**
 * Describes a message, with each field that a rule of Raft reads. Index 0 with term 0 names no entry, and is left out.
 */
export const messageText = (said: Said): string => {
  switch (said.type) {
    case 'RequestVote': {
      const { term, lastLogIndex, lastLogTerm } = said;
      const last = lastLogIndex > 0 || lastLogTerm > 0 ? { lastLogIndex, lastLogTerm } : {};
      return `RequestVote(term ${term}${fieldsText(last)})`;
    }
    case 'RequestVoteReply':
      return `${said.voteGranted ? 'vote' : 'no vote'}(term ${said.term})`;
    case 'AppendEntries': {
      const { term, entries, prevLogIndex, prevLogTerm, leaderCommit } = said;
      const fields =
        prevLogIndex > 0 || prevLogTerm > 0 ? { prevLogTerm, leaderCommit } : { leaderCommit };
      return `AppendEntries(term ${term}, ${logText(entries)} after ${prevLogIndex}${fieldsText(fields)})`;
    }
    case 'AppendEntriesReply':
      return said.success
        ? `success(term ${said.term}, match ${said.matchIndex})`
        : `refusal(term ${said.term}${fieldsText({ conflictIndex: said.conflictIndex, conflictTerm: said.conflictTerm })})`;
    case 'other':
      return said.text;
  }
};

export const operationText = (operation: Operation): string =>
  operation.type === 'pay' ? `pay ${operation.to} ${operation.amount}` : 'read';

export const resultText = ({ ok, balance }: Result): string => `${ok ? '' : 'refused, '}${balance}`;

const causeText = ({ node, cause, received }: Turn): string => {
  switch (cause.on) {
    case 'start':
      return `${node} starts`;
    case 'timer':
      return `${node}'s ${['election', 'heartbeat'].includes(cause.timer) ? `${cause.timer} ` : ''}timer runs out`;
    case 'propose':
      return `${node} gets the command ${cause.command}`;
    case 'hear':
      return `${node} gets ${cause.isCopy ? 'a late ' : ''}${messageText(received!.said)} from ${received!.from}`;
  }
};

export const changesLog = ({ before, after }: Turn): boolean =>
  before !== after &&
  sharedLength(before.log, after.log) < Math.max(before.log.length, after.log.length);

/** What has changed in the server, or nothing. */
const changesText = (turn: Turn): string => {
  const { node, cause, before, after } = turn;
  const isNewTerm = before.term !== after.term;
  const isNewVote = isNewTerm || before.votedFor !== after.votedFor;
  const votes = isNewVote && after.votedFor !== null && after.votedFor !== node;
  const applied = eventsIn(turn, 'apply').map(({ index }) => index);
  return [
    (before.role !== after.role || (isNewTerm && !votes)) && `${after.role} of term ${after.term}`,
    votes &&
      `${after.votedFor === turn.received?.from ? 'votes for' : 'votedFor is'} ${after.votedFor}`,
    !isNewTerm && isNewVote && after.votedFor === null && 'forgets its vote',
    changesLog(turn) && `log ${logText(after.log)}`,
    cause.on !== 'start' &&
      before.commitIndex !== after.commitIndex &&
      applied.at(-1) !== after.commitIndex &&
      `commitIndex ${after.commitIndex}`,
    applied.length > 0 &&
      (applied.length > 1
        ? `applies entries ${applied[0]} to ${applied.at(-1)}`
        : `applies entry ${applied[0]}`),
  ]
    .filter(Boolean)
    .join(', ');
};

/** Describes a turn, such as `s2 gets RequestVote(term 1) from s1: votes for s1`. */
export const turnText = (turn: Turn): string =>
  [causeText(turn), changesText(turn)].filter(Boolean).join(': ');

export const eventText = (event: Event): string | undefined => {
  if (event.on === 'step') return `(${event.step})`;
  if (event.on === 'print') return printText(event);
  if (event.on === 'invoke') return `${event.node} invokes: ${operationText(event.operation)}`;
  if (event.on === 'return')
    return `${event.node} gets the answer from ${event.from}: ${resultText(event.result)}`;
  if (event.on !== 'say' || (event.fate !== 'is lost' && event.fate !== 'waits')) return undefined;
  return `${event.node} sends ${event.to} ${messageText(event.said)}: ${event.fate}`;
};

/**
 * Returns the whole run as lines. A message that arrives is shown at its receiver, and a timer only if it had an
 * effect.
 */
export const linesOf = (run: RaftRun): readonly TraceLine[] => {
  const acts = turnsOf(run).filter(
    ({ cause, events }) => cause.on !== 'timer' || events.length > 0,
  );
  const turns = new Map(acts.map((turn) => [turn.place, turn]));
  return run.events.flatMap((event, place) => {
    const turn = turns.get(place);
    const text = turn ? turnText(turn) : eventText(event);
    return text === undefined
      ? []
      : { atMs: event.atMs, text, ...(event.on === 'print' && { printed: true }) };
  });
};
