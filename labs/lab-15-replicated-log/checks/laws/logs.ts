/**
 * The rules of lab 15 (replicated log) for how logs may change. By induction, they imply Leader Append-Only and Log
 * Matching (§5.3 of the Raft paper).
 */
import { changesLog, logText } from '#labs/harness/raft-world/describe.ts';
import { sharedLength, termAt, type Entry } from '#labs/harness/raft-world/run.ts';
import { receivedIn, sentIn, type Turn } from '#labs/harness/raft-world/turns.ts';
import { eachTurn, firstOf, inRaft, type Found, type Law } from './law.ts';

/** Apart from AppendEntries and a restart, a log may change only when a leader appends entries of its own term. */
export const leaderAppendsOnly: Law = eachTurn((turn) => {
  const { node, cause, before, after } = turn;
  if (!changesLog(turn) || cause.on === 'start' || receivedIn(turn, 'AppendEntries'))
    return undefined;
  const kept = sharedLength(before.log, after.log);
  const isOwn = after.log.every(
    (_, place) => place < kept || termAt(after.log, place + 1) === after.term,
  );
  if (after.role === 'leader' && kept === before.log.length && isOwn) return undefined;
  return {
    diagnosis: 'changes-own-log',
    headline: `${node} changes its log in a way that a ${after.role} must not`,
    saw: `${logText(before.log)} becomes ${logText(after.log)} in term ${after.term}`,
    expected:
      after.role === 'leader'
        ? `it only appends entries of term ${after.term}`
        : 'only AppendEntries changes its log',
    because:
      'index and term identify an entry, and others may rely on each entry that a server has',
  };
});

export const sendsItsLog: Law = eachTurn((turn) => {
  const { log } = turn.after;
  const wrong = sentIn(turn, 'AppendEntries').find(
    ({ prevLogIndex, prevLogTerm, entries }) =>
      prevLogIndex > log.length ||
      prevLogTerm !== termAt(log, prevLogIndex) ||
      entries.some((entry, offset) => entry !== log[prevLogIndex + offset]),
  );
  if (!wrong) return undefined;
  const { prevLogIndex, prevLogTerm, entries } = wrong;
  const first = entries[0] === log[prevLogIndex] ? 0 : log.indexOf(entries[0] ?? '') + 1;
  const isBeyond = prevLogIndex > log.length;
  return {
    diagnosis: isBeyond ? 'next-index-beyond-log' : 'sends-another-log',
    headline: `The AppendEntries of ${turn.node} does not agree with its log ${logText(log)}`,
    saw: `prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm}, entries ${logText(entries)}${first > 0 ? `, beginning with its entry ${first}` : ''}`,
    expected: isBeyond
      ? `prevLogIndex at most ${log.length}`
      : `prevLogTerm ${termAt(log, prevLogIndex)}, and any entries begin with entry ${prevLogIndex + 1}`,
    because: 'the follower puts the entries directly after prevLogIndex',
    place: inRaft(isBeyond ? 'onAppendEntriesReply' : 'replicate'),
  };
});

/** A follower's turn with a request of its term. */
interface Following {
  readonly turn: Turn;
  readonly request: NonNullable<ReturnType<typeof receivedIn<'AppendEntries'>>>;
  /** The newest log that the sender had while it led this term. */
  readonly leaderLog: readonly Entry[];
}

const eachRequest =
  (judge: (following: Following) => Found): Law =>
  (turns) => {
    const logs = new Map<string, readonly Entry[]>();
    return firstOf(turns, (turn) => {
      const { node, after, received } = turn;
      if (after.role === 'leader') logs.set(`${node} ${after.term}`, after.log);
      const request = receivedIn(turn, 'AppendEntries');
      if (request?.term !== after.term) return undefined;
      const leaderLog = logs.get(`${received!.from} ${request.term}`);
      return leaderLog && judge({ turn, request, leaderLog });
    });
  };

export const checksConsistency: Law = eachRequest(
  ({ turn, request: { prevLogIndex, prevLogTerm } }) => {
    const { node, before } = turn;
    const [reply] = sentIn(turn, 'AppendEntriesReply');
    const fits = termAt(before.log, prevLogIndex) === prevLogTerm;
    if (!reply || reply.success === fits) return undefined;
    return {
      diagnosis: fits ? 'refuses-what-fits' : 'accepts-what-does-not-fit',
      headline: fits
        ? `${node} refuses a request that fits its log`
        : `${node} accepts a request that does not fit its log`,
      saw: `success ${reply.success} for prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm}; its log is ${logText(before.log)}`,
      expected: `success ${fits}`,
      because:
        'with or without entries, success tells the leader that both logs have the entry at prevLogIndex',
    };
  },
);

export const copiesLeader: Law = eachRequest(({ turn, leaderLog }) => {
  const { node, before, after } = turn;
  const shared = sharedLength(after.log, leaderLog);
  const saw = () =>
    `${logText(before.log)} ${changesLog(turn) ? `becomes ${logText(after.log)}` : 'stays'}; the leader has ${logText(leaderLog)}`;
  const hasWritten = sharedLength(after.log, before.log) < after.log.length;
  if (hasWritten && shared < after.log.length) {
    return {
      diagnosis: 'logs-do-not-match',
      headline: `${node} takes entries, and its log differs from the leader's at index ${shared + 1}`,
      saw: saw(),
      expected: 'each entry at its own index, and a conflicting entry goes with all that follow it',
      because: 'Log Matching: logs that share an entry must be equal up to that entry',
    };
  }
  const reply = sentIn(turn, 'AppendEntriesReply').find(({ success }) => success);
  if (!reply || reply.matchIndex <= shared) return undefined;
  return {
    diagnosis: 'claims-too-much',
    headline: `${node} reports matchIndex ${reply.matchIndex}, but the logs are equal only up to ${shared}`,
    saw: saw(),
    expected: `the leader's entries up to matchIndex`,
    because: 'the leader counts this server as a copy of each of these entries',
  };
});

export const deletesOnlyConflicts: Law = eachRequest(
  ({ turn: { node, before, after }, leaderLog }) => {
    const kept = sharedLength(after.log, leaderLog);
    if (kept >= sharedLength(before.log, leaderLog)) return undefined;
    return {
      diagnosis: 'deletes-without-conflict',
      headline: `${node} deletes entry ${kept + 1}, which the leader has too`,
      saw: `${logText(before.log)} becomes ${logText(after.log)}`,
      expected: 'only an entry that conflicts with the leader is deleted, with all that follow it',
      because: 'it may have acknowledged this entry, and the leader counts on that copy',
    };
  },
);
