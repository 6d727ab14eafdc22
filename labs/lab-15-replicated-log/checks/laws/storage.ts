/**
 * The laws (properties) of lab 15 about Raft's persistent state: a server stores its term, vote and log before it sends
 * a message that relies on them, and restores them after a restart.
 */
import { logText, messageText } from '#labs/harness/raft-world/describe.ts';
import { sharedLength, type Stored } from '#labs/harness/raft-world/run.ts';
import { eventsIn, sentIn } from '#labs/harness/raft-world/turns.ts';
import { grants } from './elections.ts';
import { eachTurn, firstOf, inRaft, type Law } from './law.ts';

const voteText = ({ term, votedFor }: Stored): string =>
  `currentTerm ${term}, votedFor ${votedFor}`;

export const storesVote: Law = eachTurn((turn) => {
  const { node, after, stored } = turn;
  if (stored.term === after.term && stored.votedFor === after.votedFor) return undefined;
  const sent = eventsIn(turn, 'say').find(({ said }) => said.type !== 'other');
  const votes = grants(turn) || sentIn(turn, 'RequestVote').length > 0;
  if (!sent || (!votes && stored.term === after.term)) return undefined;
  return {
    diagnosis: votes ? 'vote-not-stored' : 'term-not-stored',
    headline: `${node} sends a message without having stored its ${votes ? 'vote' : 'term'}`,
    saw: `it sends ${messageText(sent.said)}; stored: ${voteText(stored)}`,
    expected: `stored: ${voteText(after)}`,
    because: `after a crash it could ${votes ? 'vote again in this term' : 'obey the leader of an older term'}`,
    ...(!votes && { place: inRaft('observeTerm') }),
  };
});

export const restoresVote: Law = eachTurn(({ node, cause, after }) => {
  if (cause.on !== 'start' || after.term > cause.stored.term) return undefined;
  if (voteText(after) === voteText(cause.stored)) return undefined;
  return {
    diagnosis: 'vote-not-restored',
    headline: `${node} starts without its stored term and vote`,
    saw: voteText(after),
    expected: voteText(cause.stored),
    because: 'it could vote a second time in one term, and so elect a second leader',
  };
});

export const storesLog: Law = eachTurn((turn) => {
  const { node, after, stored } = turn;
  const reply = sentIn(turn, 'AppendEntriesReply').find(({ success }) => success);
  if (!reply || sharedLength(after.log, stored.log) >= Math.min(reply.matchIndex, after.log.length))
    return undefined;
  return {
    diagnosis: 'log-not-stored',
    headline: `${node} acknowledges entries that it has not stored`,
    saw: `it sends ${messageText(reply)}; stored: ${logText(stored.log)}`,
    expected: `stored: ${logText(after.log)}`,
    because: 'the leader counts this copy, and a crash would lose it',
  };
});

export const keepsStored: Law = (turns) => {
  const disks = new Map<string, Stored>();
  return firstOf(turns, ({ node, after, stored }) => {
    const old = disks.get(node) ?? stored;
    disks.set(node, stored);
    if (old === stored) return undefined;
    const losesVote = voteText(old) === voteText(after) && voteText(stored) !== voteText(after);
    if (!losesVote && sharedLength(stored.log, after.log) >= sharedLength(old.log, after.log))
      return undefined;
    return {
      diagnosis: 'overwrites-stored',
      headline: `${node} overwrites its stored state with an incomplete one`,
      saw: `stored: ${voteText(stored)}, log ${logText(stored.log)}`,
      expected: `stored: ${voteText(after)}, log ${logText(after.log)}`,
      because: 'a `store` replaces all three variables, and a restart has nothing else',
    };
  });
};

export const restoresLog: Law = eachTurn(({ node, cause, after }) => {
  if (cause.on !== 'start' || after.log.join() === cause.stored.log.join()) return undefined;
  return {
    diagnosis: 'log-not-restored',
    headline: `${node} starts with another log than it has stored`,
    saw: logText(after.log),
    expected: logText(cause.stored.log),
    because: 'a leader may have counted each stored entry towards a majority',
  };
});
