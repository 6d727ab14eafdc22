/**
 * The properties of lab 15 (replicated log) about commitment: when an entry may be committed (§5.3 and §5.4.2 of the
 * Raft paper), Leader Completeness and State Machine Safety. A turn is a single step of one server.
 */
import { logText } from '#labs/harness/raft-world/describe.ts';
import {
  commandOf,
  NO_OP,
  sharedLength,
  termAt,
  type Entry,
} from '#labs/harness/raft-world/run.ts';
import { eventsIn, isElected, receivedIn, type Turn } from '#labs/harness/raft-world/turns.ts';
import { isUpToDate } from './elections.ts';
import {
  firstOf,
  handlerOf,
  inRaft,
  inService,
  majorityOf,
  majorityText,
  type Found,
  type Law,
} from './law.ts';

/** The part of its log that a server treats as committed. */
const committedIn = ({ after }: Turn): readonly Entry[] => after.log.slice(0, after.commitIndex);

/** Whether the server leads in this turn. A leader may commit, and step down in the same turn. */
const leads = ({ before, after }: Turn): boolean =>
  after.role === 'leader' || (before.role === 'leader' && before.term === after.term);

/** The turns in which a leader commits further than any leader before. */
const commitsIn = (turns: readonly Turn[]): readonly Turn[] => {
  const commits: Turn[] = [];
  for (const turn of turns) {
    const known = Math.max(turn.before.commitIndex, commits.at(-1)?.after.commitIndex ?? 0);
    if (leads(turn) && turn.after.commitIndex > known) commits.push(turn);
  }
  return commits;
};

/**
 * The turns of `commitsIn`, and those in which a replaced leader commits an entry at an index where another entry is
 * committed.
 */
const decisionsIn = (turns: readonly Turn[]): readonly Turn[] => {
  const commits = commitsIn(turns);
  return turns.filter((turn) => {
    const { before, after, place } = turn;
    if (!leads(turn) || after.commitIndex <= before.commitIndex) return false;
    const last = commits.findLast((each) => each.place <= place)!;
    return (
      last === turn || last.after.log[after.commitIndex - 1] !== after.log[after.commitIndex - 1]
    );
  });
};

/**
 * The index up to which a reply of this term proves that the follower's log matches. The request counts too, because a
 * leader may know which request the reply answers.
 */
const provenBy = (turn: Turn, term: number): number => {
  const reply = receivedIn(turn, 'AppendEntriesReply');
  if (!reply?.success || reply.term !== term) return 0;
  const request = receivedIn(turn.received!.origin!, 'AppendEntries');
  return Math.max(reply.matchIndex, request ? request.prevLogIndex + request.entries.length : 0);
};

export const commitsByMajority: Law = (turns) =>
  firstOf(decisionsIn(turns), (turn): Found => {
    const { node, after, stored, place } = turn;
    const { commitIndex: index, term } = after;
    const replies = turns.filter(
      (each) => each.node === node && each.place <= place && receivedIn(each, 'AppendEntriesReply'),
    );
    const proofs = replies.filter((each) => provenBy(each, term) >= index);
    const copies = new Set([node, ...proofs.map(({ received }) => received!.from)]);
    if (copies.size < majorityOf(turn)) {
      return {
        diagnosis: 'commits-without-majority',
        headline: `${node} commits entry ${index} without a majority`,
        saw: `the replies of term ${term} prove a copy only on ${[...copies].join(', ')}`,
        expected: `a proven copy on ${majorityText(turn)}`,
        because: 'the others may lack the entry, and elect a leader that overwrites it',
        related: replies.slice(-2),
        ...((proofs.includes(turn) || !turn.received) && { place: inRaft('advanceCommitIndex') }),
      };
    }
    if (copies.size > majorityOf(turn) || sharedLength(stored.log, after.log) >= index)
      return undefined;
    const appended =
      turns.findLast(
        (each) => each.node === node && each.place < place && each.before.log.length < index,
      ) ?? turn;
    const isOfClient = appended.received && !appended.received.origin;
    return {
      diagnosis: 'counts-unstored-copy',
      headline: `${node} commits entry ${index}, and has not stored its own copy`,
      saw: `stored: ${logText(stored.log)}`,
      expected: `stored: ${logText(committedIn(turn))}`,
      because: 'after a crash of the leader, only a minority would have the entry',
      place: isOfClient ? inService('request') : handlerOf(appended),
    };
  });

/**
 * The rule of figure 8 in the paper. An entry of an older term may still be committed if no server can overwrite it,
 * for example because all servers have it.
 */
export const commitsOwnTerm: Law = (turns) =>
  firstOf(decisionsIn(turns), (turn) => {
    const { node, after, cluster, place } = turn;
    const index = after.commitIndex;
    const term = termAt(after.log, index);
    if (term === after.term) return undefined;
    const lacks = (log: readonly Entry[]): boolean => log[index - 1] !== after.log[index - 1];
    const canWin = (log: readonly Entry[]): boolean =>
      Object.values(cluster).filter((voter) => isUpToDate(log, voter.log)).length >=
      majorityOf(turn);
    const rival = Object.entries(cluster).find(([, { log }]) => lacks(log) && canWin(log));
    if (!rival) return undefined;
    const harm = turns.find(
      (each) => each.place > place && !lacks(each.before.log) && lacks(each.after.log),
    );
    return {
      diagnosis: harm ? 'figure-8' : 'commits-older-term',
      headline: `${node} commits entry ${index}, and a later leader ${harm ? 'overwrites' : 'can overwrite'} it`,
      saw: `the leader of term ${after.term} commits an entry of term ${term}`,
      expected: `it waits until a majority has an entry of term ${after.term}`,
      because: `${rival[0]} has the log ${logText(rival[1].log)} and can still be elected, as in figure 8`,
      place: inRaft('advanceCommitIndex'),
      ...(harm && { harm }),
    };
  });

export const leaderCompleteness: Law = (turns) => {
  const commits = commitsIn(turns);
  return firstOf(turns.filter(isElected), ({ node, after, place }) => {
    const commit = commits.findLast((each) => each.place < place && each.after.term < after.term);
    const committed = commit ? committedIn(commit) : [];
    const shared = sharedLength(committed, after.log);
    if (shared === committed.length) return undefined;
    return {
      diagnosis: 'leader-lacks-entry',
      headline: `${node} becomes leader without the committed entry ${shared + 1}`,
      saw: `the log ${logText(after.log)}`,
      expected: `a log that begins with ${logText(committed)}`,
      because: 'Leader Completeness: a leader overwrites what it lacks',
      related: [commit],
      place: inRaft('onRequestVote'),
    };
  });
};

/**
 * A server may treat an entry as committed only if a leader has committed it. With `appliesInOrder`, this is State
 * Machine Safety.
 */
export const followsCommit: Law = (turns) => {
  const commits = new Set(commitsIn(turns));
  let committed: readonly Entry[] = [];
  return firstOf(turns, (turn) => {
    if (turn.after === turn.before) return undefined;
    const own = committedIn(turn);
    if (commits.has(turn)) committed = [...committed, ...own.slice(committed.length)];
    const shared = sharedLength(own, committed);
    if (shared === own.length) return undefined;
    return {
      diagnosis: 'commits-another-entry',
      headline: `${turn.node} treats its entry ${shared + 1} as committed, but no leader has committed that one`,
      saw: `commitIndex ${turn.after.commitIndex} in the log ${logText(turn.after.log)}; committed is ${logText(committed)}`,
      expected: `commitIndex at most ${shared}`,
      because:
        "only a leader's commitIndex counts, and only as far as both logs are known to be equal",
    };
  });
};

/** A server applies its committed entries once and in order. It may skip a no-op. */
export const appliesInOrder: Law = (turns) => {
  const lastApplied = new Map<string, number>();
  return firstOf(turns, (turn) => {
    const { node, cause, before, after } = turn;
    if (cause.on === 'start') lastApplied.set(node, 0);
    for (const { index, command } of eventsIn(turn, 'apply')) {
      const commands = after.log
        .slice(0, Math.max(before.commitIndex, after.commitIndex))
        .map(commandOf);
      let next = lastApplied.get(node)! + 1;
      while (next < index && commands[next - 1] === NO_OP) next += 1;
      lastApplied.set(node, index);
      const due = commands[next - 1];
      if (index === next && command === due) continue;
      return {
        diagnosis: 'applies-out-of-order',
        headline: `${node} applies something other than its next committed entry`,
        saw: `index ${index}, command ${command}`,
        expected: due
          ? `index ${next}, command ${due}`
          : `nothing: it has applied all up to commitIndex ${after.commitIndex}`,
        because:
          'state machines stay equal only if each applies the committed log from index 1, once and in order',
        place: inRaft('applyCommitted'),
      };
    }
    return undefined;
  });
};
