/** Raft as the third hints describe it: one step back after a refusal, and all entries in one request. */
import type {
  AppendEntries,
  AppendEntriesReply,
  CreateRaft,
  Effect,
  LogEntry,
  Message,
  RequestVote,
  Role,
} from '#contracts/raft.ts';

export const create: CreateRaft = ({ self, peers, random, settings }) => {
  let currentTerm = 0;
  let votedFor: string | null = null;
  let log: LogEntry[] = [];
  let role: Role = 'follower';
  let commitIndex = 0;
  let lastApplied = 0;
  let voters = new Set<string>();
  const nextIndex: Record<string, number> = {};
  const matchIndex: Record<string, number> = {};
  const half = (peers.length + 1) / 2;

  const termAt = (index: number): number => log[index - 1]?.term ?? 0;
  const send = (peer: string, message: Message): Effect => ({ effect: 'send', peer, message });
  // Return store() after each change of currentTerm or votedFor. In start, take both from what was stored.
  const store = (): Effect => ({ effect: 'store', state: { currentTerm, votedFor, log } });
  // Restart the election timer when a leader steps down. Do not restart it for a request that you refuse because of
  // its term, or for a vote that you refuse.
  const restart = (): Effect => {
    const spanMs = settings.electionTimeoutMaxMs - settings.electionTimeoutMinMs;
    return {
      effect: 'schedule',
      timer: 'election',
      delayMs: settings.electionTimeoutMinMs + random() * spanMs,
    };
  };

  // Election timeout: unless you lead, become a candidate of the next term, vote for yourself, restart the timer, and
  // ask all peers.
  // With a majority of votes, become leader. Send AppendEntries to all at once, and then every heartbeatMs.
  // Restart the election timer in start, when you grant a vote, and for AppendEntries of your term.
  const campaign = (): Effect[] => {
    if (role === 'leader') return [];
    [role, currentTerm, votedFor, voters] = ['candidate', currentTerm + 1, self, new Set([self])];
    const last = { lastLogIndex: log.length, lastLogTerm: termAt(log.length) };
    const request = { type: 'RequestVote', term: currentTerm, candidateId: self, ...last } as const;
    return [store(), restart(), ...peers.map((peer) => send(peer, request))];
  };

  const heartbeat = (): Effect[] =>
    role === 'leader'
      ? [
          ...peers.map(replicate),
          { effect: 'schedule', timer: 'heartbeat', delayMs: settings.heartbeatMs },
        ]
      : [];

  // Send the index and the term of your last entry. A voter compares the terms first, and the indexes only if the
  // terms are equal. Equal logs get the vote.
  const vote = (from: string, request: RequestVote): Effect[] => {
    const lead = request.lastLogTerm - termAt(log.length) || request.lastLogIndex - log.length;
    const voteGranted = request.term === currentTerm && (votedFor ?? from) === from && lead >= 0;
    const reply = send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
    if (!voteGranted) return [reply];
    votedFor = from;
    return [store(), restart(), reply];
  };

  // A new leader sets each nextIndex behind its last entry, and each matchIndex to 0.
  // A follower refuses unless it has prevLogTerm at prevLogIndex. Otherwise it takes the entries, and replies with
  // prevLogIndex plus their number.
  // After a success, nextIndex follows the matchIndex of the reply. After a refusal, lower it and try again.
  const win = (): Effect[] => {
    role = 'leader';
    for (const peer of peers) [nextIndex[peer], matchIndex[peer]] = [log.length + 1, 0];
    return heartbeat();
  };

  const replicate = (peer: string): Effect => {
    const prevLogIndex = nextIndex[peer]! - 1;
    const part = {
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: log.slice(prevLogIndex),
    };
    return send(peer, {
      type: 'AppendEntries',
      term: currentTerm,
      leaderId: self,
      leaderCommit: commitIndex,
      ...part,
    });
  };

  // Go through the entries of a request, skip those that you have, and cut the log only at a conflict. Store it before
  // you reply. As leader, keep nextIndex above matchIndex, and never lower matchIndex within a term.
  const follow = (from: string, request: AppendEntries): Effect[] => {
    const reply = (success: boolean, index = 0): Effect =>
      send(from, { type: 'AppendEntriesReply', term: currentTerm, success, matchIndex: index });
    if (request.term < currentTerm) return [reply(false)];
    role = 'follower';
    let index = request.prevLogIndex;
    if (termAt(index) !== request.prevLogTerm) return [restart(), reply(false)];
    for (const entry of request.entries) {
      index += 1;
      if (termAt(index) !== entry.term) log.splice(index - 1, Infinity, entry);
    }
    if (request.leaderCommit > commitIndex) commitIndex = Math.min(request.leaderCommit, index);
    return [store(), restart(), reply(true, index), ...apply()];
  };

  const track = (from: string, reply: AppendEntriesReply): Effect[] => {
    const matched = Math.max(matchIndex[from]!, reply.matchIndex);
    matchIndex[from] = matched;
    nextIndex[from] = Math.max(matched + 1, reply.success ? 0 : nextIndex[from]! - 1);
    if (!reply.success) return [replicate(from)];
    // Count copies only for an entry of your current term. The entries before it are committed with it.
    for (let index = log.length; index > commitIndex && termAt(index) === currentTerm; index--) {
      if (1 + peers.filter((peer) => matchIndex[peer]! >= index).length > half) commitIndex = index;
    }
    return apply();
  };

  // After a success, commit the highest index that a majority has, yourself included.
  // After a request that fits, a follower commits up to leaderCommit, but not beyond the last entry of that request.
  // Both then apply the entries after lastApplied, up to commitIndex.
  const apply = (): Effect[] =>
    log
      .slice(lastApplied, commitIndex)
      .map(({ command }) => ({ effect: 'apply', index: ++lastApplied, command }));

  // For a higher term, take it, clear votedFor, and become a follower. Refuse requests of an older term, and ignore
  // such replies. Keep the voters in a set, which each election begins anew.
  const receive = (from: string, message: Message): Effect[] => {
    if (message.term > currentTerm) {
      const timer = role === 'leader' ? [restart()] : [];
      [currentTerm, votedFor, role] = [message.term, null, 'follower'];
      return [store(), ...timer, ...receive(from, message)];
    }
    if (message.type === 'RequestVote') return vote(from, message);
    if (message.type === 'AppendEntries') return follow(from, message);
    if (message.term < currentTerm) return [];
    if (message.type === 'AppendEntriesReply') return role === 'leader' ? track(from, message) : [];
    return role === 'candidate' && message.voteGranted && voters.add(from).size > half ? win() : [];
  };

  return {
    start(stored) {
      [currentTerm, votedFor, log] = [stored.currentTerm, stored.votedFor, [...stored.log]];
      return [restart()];
    },
    elapsed: (timer) => (timer === 'election' ? campaign() : heartbeat()),
    receive,
    propose(command) {
      if (role !== 'leader') return [];
      log.push({ term: currentTerm, command });
      return [store()];
    },
    status: () => ({ role, currentTerm, votedFor, log, commitIndex }),
  };
};
