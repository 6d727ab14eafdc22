/**
 * Explains liveness failures in lab 15 (replicated log): why a Raft run did not reach its goal, such as a leader or
 * equal logs.
 */
import { changesLog, logText } from '#labs/harness/raft-world/describe.ts';
import { LASTING_MS } from '#labs/harness/raft-world/play.ts';
import { SETTINGS, termAt, type RaftRun } from '#labs/harness/raft-world/run.ts';
import {
  eventsIn,
  isElected,
  receivedIn,
  sentIn,
  type Turn,
} from '#labs/harness/raft-world/turns.ts';
import { ACTS_LIMIT } from '#labs/harness/raft-world/world.ts';
import { grants } from './elections.ts';
import { handlerOf, inRaft, inService, type Violation } from './law.ts';

/** `related` is the whole trace, because no single turn is wrong. */
type Stall = Omit<Violation, 'turn'>;

const campaigns = (turn: Turn): boolean => sentIn(turn, 'RequestVote').length > 0;

/** `rival` began an election, although the leader was running. */
const whyDeposed = (turns: readonly Turn[], elected: Turn, rival: Turn): Stall => {
  const heard = turns.findLast(
    (turn) =>
      turn.node === rival.node && turn.place < rival.place && receivedIn(turn, 'AppendEntries'),
  );
  const silenceMs = rival.atMs - Math.max(heard?.atMs ?? 0, elected.atMs);
  const wasServed =
    heard !== undefined && heard.place > elected.place && silenceMs < SETTINGS.electionTimeoutMinMs;
  const leads = rival.before.role === 'leader';
  const ofFollower = wasServed ? 'onAppendEntries' : 'onHeartbeatTimeout';
  return {
    diagnosis: 'leader-does-not-last',
    headline: 'No leader lasts, although no message is lost',
    saw: leads
      ? `${rival.node} begins an election while it leads`
      : `${rival.node} begins an election after ${silenceMs} ms without AppendEntries`,
    expected: `one leader for ${LASTING_MS / 1_000} s`,
    because: 'heartbeats keep the followers from timing out, and a leader needs no election',
    related: [elected, leads ? undefined : heard, rival],
    place: inRaft(leads ? 'onElectionTimeout' : ofFollower),
  };
};

const whyNoLeader = (turns: readonly Turn[]): Stall => {
  const recent = turns.filter(({ atMs }) => atMs >= turns.at(-1)!.atMs - 2 * LASTING_MS);
  const elected = recent.find(isElected);
  const rival =
    elected && recent.find((turn) => turn.after.term > elected.after.term && campaigns(turn));
  if (rival) return whyDeposed(turns, elected, rival);
  const candidacies = recent.filter(campaigns);
  const [last, before] = candidacies.toReversed();
  const isSplit =
    before !== undefined && last!.atMs === before.atMs && last!.after.term === before.after.term;
  const hasVotes = recent.some(grants);
  const stalled = hasVotes ? 'onRequestVoteReply' : 'onRequestVote';
  const hasNewTerms = candidacies.some(
    (turn) => turn.after.term > turn.before.term && turn.after.role === 'candidate',
  );
  const states = Object.entries(turns.at(-1)!.cluster).map(
    ([node, { role, term }]) => `${node} ${role} of term ${term}`,
  );
  const stall = {
    saw: `in the end: ${states.join(', ')}`,
    expected: 'a leader, and all running servers in its term',
  };
  if (isSplit && !hasVotes && hasNewTerms) {
    return {
      ...stall,
      diagnosis: 'split-votes',
      headline: 'The votes are split in every term',
      because: 'servers that time out at the same moment each vote for themselves',
      related: candidacies.slice(-6),
      place: inRaft('restartElectionTimer'),
    };
  }
  return {
    ...stall,
    diagnosis: 'no-leader',
    headline: 'The servers agree on no leader',
    because:
      hasNewTerms && !hasVotes
        ? 'a candidate needs votes, and no RequestVoteReply grants one'
        : 'a majority runs and can talk, so an election must succeed',
    related: turns.slice(-5),
    place: inRaft(hasNewTerms ? stalled : 'onElectionTimeout'),
  };
};

/** The last turns in which this server sent or received a message. */
const lastExchange = (turns: readonly Turn[], node: string): readonly Turn[] =>
  turns
    .filter((turn) => turn.received && (turn.node === node || turn.received.from === node))
    .slice(-4);

const whyBehind = (turns: readonly Turn[], node: string, leader: Turn): Stall => {
  const related = lastExchange(turns, node);
  const { log } = turns.at(-1)!.cluster[node]!;
  const request = related.map((turn) => receivedIn(turn, 'AppendEntries')).findLast(Boolean);
  const reply = related.map((turn) => receivedIn(turn, 'AppendEntriesReply')).findLast(Boolean);
  const isStarved = !request || (reply?.success === true && request.entries.length === 0);
  const ofReply = reply ? 'onAppendEntriesReply' : 'onAppendEntries';
  return {
    diagnosis: 'never-catches-up',
    headline: `${node} never gets the log of the leader ${leader.node}`,
    saw: `in the end: ${logText(log)}`,
    expected: logText(leader.after.log),
    because: 'a leader retries until each follower has all entries, also if no new command comes',
    related,
    place: inRaft(isStarved ? 'onHeartbeatTimeout' : ofReply),
  };
};

const whyNotApplied = (turns: readonly Turn[], node: string, leader: Turn): Stall => {
  const { commitIndex } = turns.at(-1)!.cluster[node]!;
  const { log, term } = leader.after;
  const isCommitted = commitIndex >= log.length;
  const replies = turns
    .filter((turn) => turn.node === node)
    .map((turn) => receivedIn(turn, 'AppendEntriesReply'));
  const isAcknowledged = replies.some((reply) => reply?.success && reply.matchIndex >= log.length);
  if (!isCommitted && node === leader.node && !isAcknowledged) {
    return {
      diagnosis: 'never-acknowledges',
      headline: `The followers have entry ${log.length}, and ${node} never learns it`,
      saw: `no success with matchIndex ${log.length}`,
      expected: 'a reply to each AppendEntries, which says how far the logs match',
      because: 'a leader can count only the copies that replies have proved',
      related: lastExchange(turns, node),
      place: inRaft('onAppendEntries'),
    };
  }
  const own = turns.filter((turn) => turn.node === node);
  const applied = own
    .slice(own.findLastIndex(({ cause }) => cause.on === 'start'))
    .flatMap((turn) => eventsIn(turn, 'apply'));
  const told = sentIn(leader, 'AppendEntries').at(-1)?.leaderCommit ?? 0;
  const ofFollower = told < log.length ? 'replicate' : 'onAppendEntries';
  const committer = node === leader.node ? 'advanceCommitIndex' : ofFollower;
  return {
    diagnosis: isCommitted ? 'never-applies' : 'never-commits',
    headline: isCommitted
      ? `${node} does not apply all committed entries`
      : `${node} never commits entry ${commitIndex + 1}`,
    saw: `in the end: commitIndex ${commitIndex} in the log ${logText(log)}, and ${applied.length} applied`,
    expected: `an \`apply\` effect for each entry up to ${log.length}, since it started`,
    because: `a majority has this log, and it ends with an entry of the current term ${term}`,
    related: lastExchange(turns, node).slice(-2),
    place: inRaft(isCommitted ? 'applyCommitted' : committer),
  };
};

const whyNoAnswer = (turns: readonly Turn[], client: string, leader: Turn): Stall => {
  const request = turns.findLast(
    ({ node, received }) => node === leader.node && received?.from === client,
  );
  const { log, commitIndex } = leader.after;
  const applying = turns.find(
    (turn) => request && turn.place > request.place && eventsIn(turn, 'apply').length > 0,
  );
  const isStuck = commitIndex < log.length && termAt(log, log.length) === leader.after.term;
  const isProposed = request !== undefined && changesLog(request);
  return {
    diagnosis: 'no-answer',
    headline: `${client} retries, and never gets an answer`,
    saw: `in the end: the leader has the log ${logText(log)} and commitIndex ${commitIndex}`,
    expected: 'an answer with the serial of the open command',
    because: 'an earlier attempt, or the answer to it, may have been lost',
    related: [request, applying],
    place: isStuck ? inRaft('advanceCommitIndex') : inService(isProposed ? 'apply' : 'request'),
  };
};

const whyEndless = (turns: readonly Turn[]): Stall => {
  const related = turns.slice(-6);
  const active = turns
    .slice(-100)
    .findLast((turn) => campaigns(turn) || sentIn(turn, 'AppendEntries').length > 0);
  return {
    diagnosis: 'endless',
    headline: 'The servers send too many messages',
    saw: `more than ${ACTS_LIMIT.acts} messages and timers within ${ACTS_LIMIT.withinMs} ms`,
    expected: 'every exchange of messages ends, and timers follow the settings',
    because: 'a request that is repeated at once, and unchanged, gets the same reply again',
    related,
    place: handlerOf(active ?? related.at(-1)!),
  };
};

export const whyNoProgress = (
  { endless, missed }: RaftRun,
  turns: readonly Turn[],
): Stall | undefined => {
  if (endless) return whyEndless(turns);
  if (!missed) return undefined;
  const { goal, node = '' } = missed;
  const leading = turns.filter(({ after }) => after.role === 'leader');
  const leader = leading.at(-1);
  if (goal === 'leader' || !leader) return whyNoLeader(turns);
  if (goal === 'logs') return whyBehind(turns, node, leader);
  if (goal === 'answers') return whyNoAnswer(turns, node, leader);
  if (goal === 'applied') {
    return whyNotApplied(
      turns,
      node,
      leading.findLast((turn) => sentIn(turn, 'AppendEntries').length > 0) ?? leader,
    );
  }
  return {
    diagnosis: 'command-not-appended',
    headline: `${node} leads, and does not append a command to its log`,
    saw: `in the end: ${logText(leader.after.log)}`,
    expected: 'a new entry with this command',
    because: 'a command reaches the other servers only through the log',
    related: [turns.findLast(({ cause }) => cause.on === 'propose')],
    place: inRaft('propose'),
  };
};
