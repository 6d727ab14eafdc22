/**
 * The properties of lab 15 (replicated log) about elections: Election Safety (§5.2 of the Raft paper), the rules of
 * terms (§5.1), and the election restriction (§5.4.1). A turn is a single step of one server.
 */
import { changesLog, logText, messageText } from '#labs/harness/raft-world/describe.ts';
import { termAt, type Entry, type Said } from '#labs/harness/raft-world/run.ts';
import {
  eventsIn,
  isElected,
  receivedIn,
  sentIn,
  type Turn,
} from '#labs/harness/raft-world/turns.ts';
import { eachTurn, firstOf, handlerOf, inRaft, majorityOf, majorityText, type Law } from './law.ts';

export const grants = (turn: Turn): boolean =>
  sentIn(turn, 'RequestVoteReply').some(({ voteGranted }) => voteGranted);

/**
 * Returns the server that gets a vote in this turn. A candidate has voted for itself, unless it requests its own vote
 * by a message, as in Raft's formal specification.
 */
const voteIn = (turn: Turn): string | undefined => {
  if (grants(turn) && receivedIn(turn, 'RequestVote')) return turn.received!.from;
  const { node, before, after } = turn;
  if (isElected(turn) && after.votedFor === node) return node;
  const campaigns =
    after.term > before.term &&
    after.role === 'candidate' &&
    sentIn(turn, 'RequestVote').length > 0;
  return campaigns && !eventsIn(turn, 'say').some(({ to }) => to === node) ? node : undefined;
};

export const oneVote: Law = (turns) => {
  const votes = new Map<string, Turn>();
  return firstOf(turns, (turn) => {
    const vote = voteIn(turn);
    if (vote === undefined) return undefined;
    const { node, after } = turn;
    const first = votes.get(`${node} ${after.term}`) ?? turn;
    votes.set(`${node} ${after.term}`, first);
    if (voteIn(first) === vote) return undefined;
    return {
      diagnosis: 'two-votes',
      headline: `${node} votes twice in term ${after.term}`,
      saw: `a vote for ${voteIn(first)}, then one for ${vote}`,
      expected: 'one vote in a term; a candidate has given it to itself',
      because: 'any two majorities share a server, and only its single vote prevents two leaders',
      related: [first],
      ...(first.after.votedFor !== voteIn(first) && { place: handlerOf(first) }),
    };
  });
};

export const keepsVote: Law = eachTurn(({ node, cause, before, after }) => {
  if (cause.on === 'start' || before.term !== after.term) return undefined;
  if (before.votedFor === null || after.votedFor !== null) return undefined;
  return {
    diagnosis: 'forgets-vote',
    headline: `${node} forgets its vote, although term ${after.term} is not over`,
    saw: 'votedFor null',
    expected: `votedFor ${before.votedFor}`,
    because: 'a late RequestVote of this term could get a second vote, and elect a second leader',
  };
});

/** With `oneVote`, this gives at most one leader in a term. */
export const electedByMajority: Law = (turns) =>
  firstOf(turns, (turn) => {
    if (!isElected(turn)) return undefined;
    const { node, after, place } = turn;
    const replies = turns.filter(
      (each) => each.node === node && each.place <= place && receivedIn(each, 'RequestVoteReply'),
    );
    const granted = replies.filter((each) => {
      const { term, voteGranted } = receivedIn(each, 'RequestVoteReply')!;
      return voteGranted && term === after.term;
    });
    const voters = new Set([node, ...granted.map(({ received }) => received!.from)]);
    if (voters.size >= majorityOf(turn)) return undefined;
    return {
      diagnosis: 'leader-without-majority',
      headline: `${node} leads term ${after.term} without a majority`,
      saw: `votes of term ${after.term} only from ${[...voters].join(', ')}`,
      expected: `votes of this term from ${majorityText(turn)}`,
      because: 'the other servers can still elect a second leader in this term',
      related: replies.slice(-3),
    };
  });

/** Whether the reply of this turn is to the last request that its receiver sent that peer. */
const isAwaited = ({ node, place, received }: Turn, turns: readonly Turn[]): boolean => {
  const asks = (turn: Turn): boolean =>
    eventsIn(turn, 'say').some(
      ({ to, said }) => to === received!.from && !said.type.endsWith('Reply'),
    );
  const last = turns.findLast((turn) => turn.node === node && turn.place < place && asks(turn));
  return last === received!.origin?.received?.origin;
};

/**
 * A server must follow a newer term. It may ignore a candidate while it follows a leader (§6), and may ignore a reply
 * that it is not waiting for.
 */
export const followsNewerTerm: Law = (turns) =>
  firstOf(turns, (turn) => {
    const { node, before, after, received } = turn;
    if (!received || received.said.type === 'other') return undefined;
    const { type, term } = received.said;
    const isOfItsRole =
      (type === 'AppendEntriesReply' && before.role === 'leader') ||
      (type === 'RequestVoteReply' && before.role === 'candidate');
    const isHandled = type === 'AppendEntries' || after.term !== before.term || grants(turn);
    const isNewer = term > before.term && (isHandled || (isOfItsRole && isAwaited(turn, turns)));
    const isOfLeader = type === 'AppendEntries' && term === before.term && received.from !== node;
    const follows = after.term === term && after.role === 'follower';
    if (follows || !(isNewer || isOfLeader)) return undefined;
    return {
      diagnosis: isNewer ? 'ignores-newer-term' : 'ignores-leader',
      headline: isNewer
        ? `${node} does not step down for term ${term}`
        : `${node} does not follow the leader of its term`,
      saw: `${after.role} of term ${after.term}`,
      expected: `follower of term ${term}`,
      because: isNewer
        ? 'a higher term, in a request or a reply, shows that its own term is over'
        : 'this election has a winner, so it is over',
      ...(isNewer && { place: inRaft('observeTerm') }),
    };
  });

export const rejectsOlderTerm: Law = eachTurn((turn) => {
  const { node, before, after, received } = turn;
  if (!received || received.said.type === 'other' || received.said.term >= before.term)
    return undefined;
  const isRequest = received.said.type === 'RequestVote' || received.said.type === 'AppendEntries';
  const agrees = grants(turn) || sentIn(turn, 'AppendEntriesReply').some(({ success }) => success);
  const obeys = isRequest && (agrees || changesLog(turn) || before.role !== after.role);
  if (!obeys && after.term >= before.term) return undefined;
  return {
    diagnosis: 'obeys-older-term',
    headline: `${node} is in term ${before.term}, and obeys a message of term ${received.said.term}`,
    saw: agrees
      ? 'it agrees to the request'
      : `${after.role} of term ${after.term} with the log ${logText(after.log)}`,
    expected: 'no change, and a request is refused',
    because: 'the sender may have been replaced since then',
    ...(after.term < before.term && { place: inRaft('observeTerm') }),
  };
});

export const speaksInItsRole: Law = eachTurn((turn) => {
  const { node, before, after } = turn;
  const isWrong = (said: Said): boolean =>
    said.type !== 'other' &&
    ![before, after].some(
      ({ term, role }) =>
        term === said.term && (said.type !== 'AppendEntries' || role === 'leader'),
    );
  const wrong = eventsIn(turn, 'say').find(({ said }) => isWrong(said));
  return (
    wrong && {
      diagnosis: 'sends-out-of-role',
      headline: `${node} sends a message that does not fit its role or its term`,
      saw: `a ${after.role} of term ${after.term} sends ${messageText(wrong.said)}`,
      expected: 'each message has currentTerm, and only a leader sends AppendEntries',
      because: 'the receiver believes both, and lets a leader overwrite its log',
    }
  );
});

export const isUpToDate = (log: readonly Entry[], other: readonly Entry[]): boolean =>
  (termAt(log, log.length) - termAt(other, other.length) || log.length - other.length) >= 0;

/** The log that the candidate really had when it asked. */
const candidateLog = (turn: Turn): readonly Entry[] | undefined =>
  receivedIn(turn, 'RequestVote') && turn.received!.origin?.after.log;

/** The first candidate of a term gets the vote, if its log is good enough. */
const grantsTo = (isEnough: typeof isUpToDate): Law =>
  eachTurn((turn) => {
    const { node, before, after } = turn;
    const log = candidateLog(turn);
    if (!log || after.term <= before.term || !isEnough(log, before.log)) return undefined;
    if (grants(turn) || sentIn(turn, 'RequestVoteReply').length === 0) return undefined;
    if (statesItsLog([turn.received!.origin!])) return undefined;
    const isTaken = after.votedFor !== null;
    return {
      diagnosis: 'withholds-vote',
      headline: `${node} refuses the first candidate of term ${after.term}`,
      saw: isTaken
        ? `no vote, and votedFor is ${after.votedFor}`
        : `no vote for the log ${logText(log)}; its own is ${logText(before.log)}`,
      expected: `a vote for ${turn.received!.from}`,
      because: isTaken
        ? 'a vote belongs to one term, and a new term brings a new vote'
        : 'its vote is free, and the candidate is at least as up-to-date',
      ...(isTaken && { place: inRaft('observeTerm') }),
    };
  });

export const grantsToEqualLog: Law = grantsTo((log, own) => log.join() === own.join());
export const grantsToNewerLog: Law = grantsTo((log, own) => !isUpToDate(own, log));

export const statesItsLog: Law = eachTurn((turn) => {
  const { log } = turn.after;
  const term = termAt(log, log.length);
  const wrong = sentIn(turn, 'RequestVote').find(
    ({ lastLogIndex, lastLogTerm }) => lastLogIndex !== log.length || lastLogTerm !== term,
  );
  return (
    wrong && {
      diagnosis: 'misstates-log',
      headline: `The RequestVote of ${turn.node} does not describe its log ${logText(log)}`,
      saw: `lastLogIndex ${wrong.lastLogIndex}, lastLogTerm ${wrong.lastLogTerm}`,
      expected: `lastLogIndex ${log.length}, lastLogTerm ${term}`,
      because: 'voters know a log by these two numbers alone',
    }
  );
});

/** The election restriction (§5.4.1). A server may repeat a vote, although its log has grown since. */
export const electionRestriction: Law = eachTurn((turn) => {
  const log = candidateLog(turn);
  if (!log || !grants(turn) || isUpToDate(log, turn.before.log)) return undefined;
  if (turn.before.term === turn.after.term && turn.before.votedFor === turn.received!.from)
    return undefined;
  return {
    diagnosis: 'votes-for-older-log',
    headline: `${turn.node} votes for ${turn.received!.from}, whose log is less up-to-date`,
    saw: `a vote for the log ${logText(log)}; its own is ${logText(turn.before.log)}`,
    expected: 'no vote',
    because: 'what the candidate lacks may be committed, and as leader it would overwrite that',
  };
});
