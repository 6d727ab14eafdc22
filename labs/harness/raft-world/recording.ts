/**
 * Converts a run of lab 15 (Raft) into a recording, from which its picture is drawn. Each event keeps its index,
 * because findings and messages refer to it.
 */
import type { Happening, Reaction, Recording } from '#reference/picture/recording.ts';
import { endOf } from '../world/steps.ts';
import { stepEventOf } from './describe-step.ts';
import {
  eventText,
  logText,
  messageText,
  operationText,
  resultText,
  turnText,
} from './describe.ts';
import { FIRST_STATE, type Event, type RaftRun, type Said } from './run.ts';
import { turnsOf } from './turns.ts';

/** The label on the arrow of a message. */
const labelOf = (said: Said): string => {
  switch (said.type) {
    case 'RequestVote':
      return said.type;
    case 'RequestVoteReply':
      return said.voteGranted ? 'vote' : 'no vote';
    case 'AppendEntries':
      return said.entries.length > 0
        ? `${logText(said.entries)} after ${said.prevLogIndex}`
        : 'heartbeat';
    case 'AppendEntriesReply':
      return said.success ? `match ${said.matchIndex}` : 'refusal';
    case 'other':
      return said.label ?? said.text;
  }
};

/** The recording, without what was found about it. */
export const recordingOf = (run: RaftRun): Omit<Recording, 'title' | 'finding'> => {
  const { servers, events } = run;
  const turns = turnsOf(run);
  const turnAt = new Map(turns.map((turn) => [turn.place, turn]));
  const boots = turns.slice(0, servers.length);

  const reactionAt = (place: number): Reaction => {
    const turn = turnAt.get(place)!;
    const isNews = turn.cause.on === 'start' ? !boots.includes(turn) : turn.before !== turn.after;
    return { words: turnText(turn), ...(isNews && { replica: turn.after }) };
  };

  const happeningOf = (event: Event, place: number): Happening => {
    if (event.on === 'step') {
      const { step } = event;
      // A client with an open command begins no other one.
      const isNew = events[place + 1]?.on === 'invoke';
      const done = isNew ? step : step.replace(/^(?:pay (\w+) \w+ \d+|read (\w+))/, 'retry $1$2');
      return { ...stepEventOf(done, servers), step };
    }
    const { node } = event;
    switch (event.on) {
      case 'say': {
        const { said } = event;
        const words = { text: messageText(said), label: labelOf(said) };
        return { ...event, said: { type: said.type, entries: [], ids: [], ...words } };
      }
      case 'hear':
        return { ...event, reaction: reactionAt(place) };
      case 'start':
      case 'timer':
      case 'propose':
        return { on: 'act', node, reaction: reactionAt(place) };
      case 'reach': {
        const next = events[place + 1];
        const words =
          next?.on === 'return' ? eventText(next)! : `${node} ignores an answer to no open command`;
        return { ...event, on: 'hear', reaction: { words } };
      }
      case 'invoke':
        return { on: 'invoke', node, text: operationText(event.operation) };
      case 'return':
        return { on: 'return', node, text: resultText(event.result) };
      case 'unusable':
        return {
          on: 'unusable',
          node,
          call: event.call,
          reason: event.slip?.returned ?? 'an invalid result',
        };
      case 'miss':
      case 'print':
        return event;
      // The reaction of their turn already describes these events.
      case 'store':
      case 'state':
      case 'apply':
      case 'execute':
      case 'idle':
        return { on: 'note', node, what: event.on };
    }
  };

  return {
    format: 'run/1',
    names: servers,
    replicas: Object.fromEntries(
      servers.map((name, place) => [name, boots[place]?.after ?? FIRST_STATE]),
    ),
    written: {},
    events: events.map((event, place) => ({ atMs: event.atMs, ...happeningOf(event, place) })),
    endMs: endOf(run),
  };
};
