/**
 * Steps 1 to 3: the Raft of one server. Read a part of this file when
 * you reach its step on the lab page.
 *
 * A function returns a list of effects, and the host performs
 * them; `[]` does nothing. Figure 2 of the paper has the rules, and
 * lookup.md, beside the lab page, has the fields. The checks (in a
 * terminal: `npm run lab 15`) call only what `create` returns.
 */
import { todo } from '#checkpoint';
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  CreateRaft,
  Effect,
  LogEntry,
  Message,
  PersistentState,
  RequestVote,
  RequestVoteReply,
  Role,
  ServerId,
} from '#contracts/raft.ts';

const send = (peer: ServerId, message: Message): Effect => ({
  effect: 'send',
  peer,
  message,
});
/**
 * Sets a timer, which runs out once. Setting it again replaces its old
 * time. It cannot be cancelled.
 */
const later = (
  delayMs: number,
  timer: 'election' | 'heartbeat',
): Effect => ({
  effect: 'schedule',
  timer,
  delayMs,
});

/**
 * Keep all state inside this function, because several servers run in
 * one process.
 */
export const create: CreateRaft = ({
  self,
  peers,
  random,
  settings,
}) => {
  let currentTerm = 0;
  let votedFor: ServerId | null = null;
  /**
   * Indexes begin at 1, as in the paper: the entry with index `i`
   * is `log[i - 1]`.
   */
  let log: LogEntry[] = [];
  let role: Role = 'follower';
  let commitIndex = 0;

  /** Given: stores the three variables as they are at this call. */
  const store = (): Effect => ({
    effect: 'store',
    state: { currentTerm, votedFor, log: [...log] },
  });
  /**
   * Given: the term of the entry with this index, or 0 if there
   * is none.
   */
  const termAt = (index: number): number => log[index - 1]?.term ?? 0;

  // --- Step 1: election ----------------------------------------------

  /**
   * 15.1 Sets the timer `election`, within the limits in `settings`.
   * Two servers should rarely time out together.
   */
  const restartElectionTimer = (): Effect => todo('15.1');

  /**
   * 15.1 The server boots, perhaps after a crash. It keeps every
   * promise that it made before.
   */
  const start = (stored: PersistentState): Effect[] => todo('15.1');

  /**
   * 15.1 Runs before the handler of each message. No server stays in a
   * term that it knows to be over.
   */
  const observeTerm = (term: number): Effect[] => todo('15.1');

  /**
   * 15.1 The timer `election` has run out, in any role. A server
   * without a leader tries until there is one.
   */
  const onElectionTimeout = (): Effect[] => todo('15.1');

  /** 15.1 A server has one vote in a term. Step 3 returns here. */
  const onRequestVote = (
    from: ServerId,
    request: RequestVote,
  ): Effect[] => todo('15.1');

  /**
   * 15.1 A leader has the votes of a majority of all servers, cast in
   * its term.
   */
  const onRequestVoteReply = (
    from: ServerId,
    reply: RequestVoteReply,
  ): Effect[] => todo('15.1');

  /**
   * 15.1 The timer `heartbeat` has run out, in any role. While a leader
   * reaches its followers, none times out.
   */
  const onHeartbeatTimeout = (): Effect[] => todo('15.1');

  /**
   * 15.1 A server follows the leader of its current term, and an older
   * leader learns that its term is over.
   *
   * Step 2: a success means that this log equals the leader's up to
   * `matchIndex`, also after a crash.
   */
  const onAppendEntries = (
    from: ServerId,
    request: AppendEntries,
  ): Effect[] => todo('15.1');

  // --- Step 2: replication -------------------------------------------

  /**
   * For each follower, a leader's guess: the first entry that it
   * still needs.
   */
  const nextIndex = new Map<ServerId, number>();
  /**
   * For each follower, a leader's knowledge: up to here the logs are
   * equal, as a reply of this term has proved.
   */
  const matchIndex = new Map<ServerId, number>();

  /**
   * 15.5 Only a leader creates entries. Any other server ignores
   * the command.
   */
  const propose = (command: Command): Effect[] => todo('15.5');

  /**
   * 15.5 The AppendEntries that this follower needs next. How many
   * entries it carries is your decision.
   */
  const replicate = (peer: ServerId): Effect => todo('15.5');

  /**
   * 15.5 Every follower ends up with the leader's log. How you find the
   * place where they differ is your decision.
   */
  const onAppendEntriesReply = (
    from: ServerId,
    reply: AppendEntriesReply,
  ): Effect[] => {
    // In step 1, all logs are empty.
    if (log.length === 0) return [];
    return todo('15.5');
  };

  // --- Step 3: commitment. Call these two from your handlers. --------

  let lastApplied = 0;

  /**
   * 15.8 A leader commits an entry once it knows that every later
   * leader will have it.
   */
  const advanceCommitIndex = (): void => todo('15.8');

  /**
   * 15.8 Each committed entry gets one `apply` effect on each server,
   * in the order of the log.
   */
  const applyCommitted = (): Effect[] => todo('15.8');

  // --- Given ---------------------------------------------------------

  const handle = (from: ServerId, message: Message): Effect[] => {
    if (message.type === 'RequestVote')
      return onRequestVote(from, message);
    if (message.type === 'RequestVoteReply')
      return onRequestVoteReply(from, message);
    if (message.type === 'AppendEntries')
      return onAppendEntries(from, message);
    return onAppendEntriesReply(from, message);
  };

  return {
    start,
    propose,
    elapsed: (timer) =>
      timer === 'election' ? onElectionTimeout() : onHeartbeatTimeout(),
    receive: (from, message) => [
      ...observeTerm(message.term),
      ...handle(from, message),
    ],
    status: () => ({ role, currentTerm, votedFor, log, commitIndex }),
  };
};
