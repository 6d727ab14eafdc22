// Generators, and as much put off as possible. Proposals stay in memory until a short timer or the next send stores them
// together. Committed entries are applied from a timer, four at a time. Each follower has its own heartbeat timer.
// A refusal sends the leader back to the follower's commitIndex. A follower whose last entry is of the leader's term
// acknowledges its whole log, even beyond the request. A no-op is appended only if there is an uncommitted tail.
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  CreateRaft,
  Effect,
  LogEntry,
  Message,
  RequestVote,
} from '#contracts/raft.ts';

type Effects = Generator<Effect, void>;
type Leader = {
  role: 'leader';
  links: Map<string, { prev: number; match: number }>;
  gathering: boolean;
};
type Mode = { role: 'follower' } | { role: 'candidate'; supporters: Set<string> } | Leader;

export const create: CreateRaft = ({ self, peers, random, settings }) => {
  const othersNeeded = Math.ceil(peers.length / 2);
  let currentTerm = 0;
  let votedFor: string | null = null;
  let log: readonly LogEntry[] = [];
  let unsaved = false;
  let mode: Mode = { role: 'follower' };
  let commitIndex = 0;
  let lastApplied = 0;

  const termAt = (index: number) => log[index - 1]?.term ?? 0;
  const after = (delayMs: number, timer: string): Effect => ({
    effect: 'schedule',
    timer,
    delayMs,
  });
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = settings;
  const patience = () => after(min + Math.floor(random() * (max - min + 1)), 'patience');

  /** The only place that stores: what no other server has been told may be forgotten. */
  function* send(peer: string, message: Message): Effects {
    if (unsaved) yield { effect: 'store', state: { currentTerm, votedFor, log } };
    unsaved = false;
    yield { effect: 'send', peer, message };
  }

  function setVote(term: number, vote: string | null) {
    currentTerm = term;
    votedFor = vote;
    unsaved = true;
  }

  function write(keep: number, entries: readonly LogEntry[]) {
    log = log.slice(0, keep).concat(entries);
    unsaved = true;
  }

  function* commit(index: number): Effects {
    if (index <= commitIndex) return;
    if (lastApplied === commitIndex) yield after(1, 'apply');
    commitIndex = index;
  }

  function* applySome(): Effects {
    for (const { command } of log.slice(lastApplied, Math.min(commitIndex, lastApplied + 4))) {
      yield { effect: 'apply', index: ++lastApplied, command };
    }
    if (lastApplied < commitIndex) yield after(1, 'apply');
  }

  function* stand(): Effects {
    setVote(currentTerm + 1, self);
    mode = { role: 'candidate', supporters: new Set() };
    yield patience();
    for (const peer of peers) {
      yield* send(peer, {
        type: 'RequestVote',
        term: currentTerm,
        candidateId: self,
        lastLogIndex: log.length,
        lastLogTerm: termAt(log.length),
      });
    }
  }

  function* takeOffice(): Effects {
    mode = {
      role: 'leader',
      links: new Map(peers.map((peer) => [peer, { prev: log.length, match: 0 }])),
      gathering: false,
    };
    if (commitIndex < log.length) write(log.length, [{ term: currentTerm, command: null }]);
    for (const peer of peers) yield* update(mode, peer);
  }

  function* update(leader: Leader, peer: string): Effects {
    const { prev } = leader.links.get(peer)!;
    yield* send(peer, {
      type: 'AppendEntries',
      term: currentTerm,
      leaderId: self,
      prevLogIndex: prev,
      prevLogTerm: termAt(prev),
      entries: log.slice(prev),
      leaderCommit: commitIndex,
    });
    yield after(settings.heartbeatMs, `idle:${peer}`);
  }

  function* judge(from: string, m: RequestVote): Effects {
    const worthy = (m.lastLogTerm - termAt(log.length) || m.lastLogIndex - log.length) >= 0;
    if (m.term === currentTerm && votedFor === null && worthy) {
      setVote(currentTerm, from);
      yield patience();
    }
    yield* send(from, {
      type: 'RequestVoteReply',
      term: currentTerm,
      voteGranted: m.term === currentTerm && votedFor === from,
    });
  }

  function* obey(from: string, m: AppendEntries): Effects {
    const head = { type: 'AppendEntriesReply', term: currentTerm } as const;
    if (m.term === currentTerm) {
      mode = { role: 'follower' };
      yield patience();
    }
    if (
      m.term < currentTerm ||
      m.prevLogIndex > log.length ||
      termAt(m.prevLogIndex) !== m.prevLogTerm
    ) {
      return yield* send(from, {
        ...head,
        success: false,
        matchIndex: 0,
        conflictIndex: commitIndex + 1,
      });
    }
    const end = m.prevLogIndex + m.entries.length;
    // By Log Matching, comparing the last entry compares them all.
    if (m.entries.length > 0 && termAt(end) !== m.entries.at(-1)!.term)
      write(m.prevLogIndex, m.entries);
    const matchIndex = termAt(log.length) === currentTerm ? log.length : end;
    yield* send(from, { ...head, success: true, matchIndex });
    yield* commit(Math.min(m.leaderCommit, matchIndex));
  }

  function* note(leader: Leader, from: string, m: AppendEntriesReply): Effects {
    const link = leader.links.get(from)!;
    if (m.success) {
      link.prev = link.match = Math.max(link.match, m.matchIndex);
      const agreed = [...leader.links.values()].map(({ match }) => match).sort((a, b) => b - a)[
        othersNeeded - 1
      ]!;
      if (termAt(agreed) === currentTerm) yield* commit(agreed);
      return;
    }
    const prev = Math.max(link.match, (m.conflictIndex ?? 1) - 1);
    if (prev >= link.prev) return;
    link.prev = prev;
    yield* update(leader, from);
  }

  function* receive(from: string, m: Message): Effects {
    if (m.term > currentTerm) {
      if (mode.role === 'leader') yield patience();
      mode = { role: 'follower' };
      setVote(m.term, null);
    }
    if (m.type === 'RequestVote') return yield* judge(from, m);
    if (m.type === 'AppendEntries') return yield* obey(from, m);
    if (m.term < currentTerm) return;
    if (m.type === 'AppendEntriesReply' && mode.role === 'leader') yield* note(mode, from, m);
    if (m.type === 'RequestVoteReply' && mode.role === 'candidate' && m.voteGranted) {
      if (mode.supporters.add(from).size >= othersNeeded) yield* takeOffice();
    }
  }

  function* elapsed(timer: string): Effects {
    if (timer === 'apply') yield* applySome();
    else if (mode.role !== 'leader') {
      if (timer === 'patience') yield* stand();
    } else if (timer === 'flush') {
      mode.gathering = false;
      for (const peer of peers) yield* update(mode, peer);
    } else if (timer.startsWith('idle:')) yield* update(mode, timer.slice('idle:'.length));
  }

  function* propose(command: Command): Effects {
    if (mode.role !== 'leader') return;
    write(log.length, [{ term: currentTerm, command }]);
    if (!mode.gathering) yield after(Math.ceil(settings.heartbeatMs / 10), 'flush');
    mode.gathering = true;
  }

  return {
    start(stored) {
      ({ currentTerm, votedFor, log } = stored);
      return [patience()];
    },
    elapsed: (timer) => [...elapsed(timer)],
    receive: (from, message) => [...receive(from, message)],
    propose: (command) => [...propose(command)],
    status: () => ({ currentTerm, votedFor, log, role: mode.role, commitIndex }),
  };
};
