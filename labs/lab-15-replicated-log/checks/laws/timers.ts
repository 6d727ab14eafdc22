/**
 * The laws (properties) of lab 15 about Raft's timers: a server without a leader begins an election, and a server with
 * a leader does not.
 */
import { SETTINGS } from '#labs/harness/raft-world/run.ts';
import { ELECTION_DUE_MS } from '#labs/harness/raft-world/server.ts';
import { eventsIn, receivedIn, type Turn } from '#labs/harness/raft-world/turns.ts';
import { grants } from './elections.ts';
import { firstOf, handlerOf, inRaft, type Law } from './law.ts';

export const keepsATimer: Law = (turns) =>
  firstOf(turns, (turn) => {
    if (eventsIn(turn, 'idle').length === 0) return undefined;
    const { node, after, place } = turn;
    const own = turns.filter((each) => each.node === node && each.place <= place);
    const began = own.findLast(
      (each) => each.cause.on === 'start' || each.before.role !== each.after.role,
    )!;
    const leads = after.role === 'leader';
    const isDeposed = began.before.role === 'leader' && began.received !== undefined;
    const hasBeaten = own.some(
      (each) =>
        each.place > began.place && each.cause.on === 'timer' && eventsIn(each, 'say').length > 0,
    );
    const ofLeader = hasBeaten ? inRaft('onHeartbeatTimeout') : handlerOf(began);
    const ofOthers = isDeposed ? inRaft('observeTerm') : handlerOf(turn);
    return {
      diagnosis: 'no-timer',
      headline: `${node} is a ${after.role}, and none of its timers is set`,
      saw: 'no timer will run out again',
      expected: `a timer for its next ${leads ? 'heartbeat' : 'election'}`,
      because: 'a timer runs out once, and no message may ever arrive to set it again',
      related: [
        began,
        own.findLast(({ cause }) => cause.on === 'timer' && cause.timer === 'election'),
      ],
      place: leads ? ofLeader : ofOthers,
    };
  });

/** Whether figure 2 of the Raft paper restarts the election timer in this turn (one server's handling of one input). */
const mustPostpone = (turn: Turn): boolean =>
  receivedIn(turn, 'AppendEntries')?.term === turn.after.term || grants(turn);

/** Whether the turn may restart the election timer: figure 2 demands it, or the turn shows that no election is due. */
const isReason = (turn: Turn): boolean =>
  turn.cause.on === 'start' ||
  turn.before.role === 'leader' ||
  (turn.cause.on === 'timer' && eventsIn(turn, 'say').length > 0) ||
  mustPostpone(turn);

const timesOutUnless =
  (mayPostpone: (turn: Turn) => boolean): Law =>
  (turns) => {
    const reasons = new Map<string, Turn>();
    return firstOf(turns, (turn) => {
      const { node, atMs } = turn;
      if (mayPostpone(turn)) reasons.set(node, turn);
      const reason = reasons.get(node)!;
      if (atMs - reason.atMs <= ELECTION_DUE_MS) return undefined;
      const since = turns.filter(
        (each) => each.node === node && each.place > reason.place && each.place <= turn.place,
      );
      // An AppendEntries is the first suspect, because the scenes (fixed schedules) try RequestVote alone before they
      // add the requests of an old leader.
      const suspect = since.find((each) => receivedIn(each, 'AppendEntries')) ?? turn;
      return {
        diagnosis: 'election-postponed',
        headline: `${node} has no leader, and begins no election`,
        saw: `more than ${ELECTION_DUE_MS / 1_000} s without a message of a current leader, and without granting a vote`,
        expected: `an election after at most ${SETTINGS.electionTimeoutMaxMs / 1_000} s`,
        because:
          'if other messages restart the timer, they can hold back the only server that could win',
        related: [reason, ...since.slice(-3)],
        place: turn.after.term > turn.before.term ? inRaft('observeTerm') : handlerOf(suspect),
      };
    });
  };

/** This limit is below the shortest election timeout that the paper suggests, and above the heartbeat interval. */
const TOO_SOON_MS = 140;

export const waitsForTimeout: Law = (turns) => {
  const reasons = new Map<string, Turn>();
  return firstOf(turns, (turn) => {
    const { node, atMs, cause, before, after } = turn;
    if (mustPostpone(turn)) reasons.set(node, turn);
    if (cause.on === 'start' || 'isEarly' in cause) reasons.delete(node);
    const reason = reasons.get(node);
    if (
      !reason ||
      cause.on !== 'timer' ||
      after.term <= before.term ||
      atMs - reason.atMs > TOO_SOON_MS
    )
      return undefined;
    return {
      diagnosis: 'election-too-soon',
      headline: `${node} begins an election without waiting for a timeout`,
      saw: `an election ${atMs - reason.atMs} ms after ${grants(reason) ? 'it granted a vote' : 'a request of its leader'}`,
      expected: `at least ${SETTINGS.electionTimeoutMinMs} ms`,
      because:
        'each granted vote and each AppendEntries of the current term restarts the timer, even one that does not fit',
      related: [reason],
      place: handlerOf(reason),
    };
  });
};

/** Many implementations also restart the timer in each new term. That delays elections, and breaks nothing. */
export const timesOut: Law = timesOutUnless(
  (turn) => isReason(turn) || turn.after.term > turn.before.term,
);

export const timesOutAsInFigure2: Law = timesOutUnless(isReason);
