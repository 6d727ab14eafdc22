/**
 * The hints of lab 15 (Raft). Each check has three: how to think about the task, the idea, and the steps, but never the
 * code. Hints for known mistakes follow.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '15.1': [
    'Follow one election on paper: a timer runs out, two requests, two replies, a heartbeat. Which timer is set after each of these?',
    'Followers and candidates need the timer election, and a leader needs heartbeat. A timer of an earlier role still runs out, so each handler looks at the role first.',
    [
      'Election timeout: unless you lead, become a candidate of the next term, vote for yourself, restart the timer, and ask all peers.',
      'With a majority of votes, become leader. Send AppendEntries to all at once, and then every heartbeatMs.',
      'Restart the election timer in start, when you grant a vote, and for AppendEntries of your term.',
    ].join('\n'),
  ],
  '15.2': [
    'Each message can be old, or can come twice. What does each of your four handlers do with a message of the term before?',
    'After observeTerm, no message has a higher term than yours. So each handler has two cases: your term, or an older one.',
    'For a higher term, take it, clear votedFor, and become a follower. Refuse requests of an older term, and ignore such replies. Keep the voters in a set, which each election begins anew.',
  ],
  '15.3': [
    'Suppose that this server gets no further message. Does it still begin an election?',
    'While a server leads, its election timer runs out and is not set again. And a timer that is restarted too often never runs out.',
    'Restart the election timer when a leader steps down. Do not restart it for a request that you refuse because of its term, or for a vote that you refuse.',
  ],
  '15.4': [
    'The server crashes directly after its reply. What has it promised, and does it still know that?',
    'A term and a vote are promises. Each must be stored in the call that sends a message which relies on it.',
    'Return store() after each change of currentTerm or votedFor. In start, take both from what was stored.',
  ],
  '15.5': [
    'Draw the logs [1 2] and [1 1 1]. Which requests must the leader send until the second equals the first?',
    'A heartbeat is an AppendEntries like any other. It has the consistency check, and it is empty only if the follower lacks nothing.',
    [
      'A new leader sets each nextIndex behind its last entry, and each matchIndex to 0.',
      'A follower refuses unless it has prevLogTerm at prevLogIndex. Otherwise it takes the entries, and replies with prevLogIndex plus their number.',
      'After a success, nextIndex follows the matchIndex of the reply. After a refusal, lower it and try again.',
    ].join('\n'),
  ],
  '15.6': [
    'A request with entry 1 arrives again, after entry 2 was acknowledged. What is in your log afterwards?',
    'Only a conflict deletes entries: the same index with another term. And a reply must have the same effect once as twice.',
    'Go through the entries of a request, skip those that you have, and cut the log only at a conflict. Store it before you reply. As leader, keep nextIndex above matchIndex, and never lower matchIndex within a term.',
  ],
  '15.7': [
    'A committed entry is on a majority, so every winner needs a vote from a server that has it. What can that server do?',
    'A longer log need not be newer: a leader that is cut off can append as much as it likes.',
    'Send the index and the term of your last entry. A voter compares the terms first, and the indexes only if the terms are equal. Equal logs get the vote.',
  ],
  '15.8': [
    'Five servers have the matchIndex 7, 5, 4, 2 and 0, the leader included. Up to which index is the log on a majority?',
    'The leader counts only what replies of its term have proved. A follower learns the result from leaderCommit.',
    [
      'After a success, commit the highest index that a majority has, yourself included.',
      'After a request that fits, a follower commits up to leaderCommit, but not beyond the last entry of that request.',
      'Both then apply the entries after lastApplied, up to commitIndex.',
    ].join('\n'),
  ],
  '15.9': [
    'The logs are [1], [1] and [2]. The first entry is on a majority. Which servers can win the next election?',
    'Voters compare last terms. Copies protect an entry only if no log without it can look newer.',
    'Count copies only for an entry of your current term. The entries before it are committed with it.',
  ],
  '15.10': [
    'ann gets no answer. Can she know whether her payment happened? What does the log hold after her retry?',
    'All servers apply the same log, so all can recognise a second copy there. When a request arrives, the first copy may not be applied.',
    'Propose each request. In apply, keep the newest serial and its result for each client. Execute only a higher serial, and answer an equal one with the kept result.',
  ],
  '15.11': [
    'A server believes that it leads. What could have happened on the other side of a partition?',
    'A leader learns that it still leads only from a majority, after the request has arrived. Committing an entry does that.',
    'Send a read through the log like a payment, and answer it in apply.',
  ],
  '15.12': [
    'A voter sees only two numbers of the log of a candidate. Which two, and which of them counts first?',
    'Sort the five logs by their last term, and those with the same last term by length. A leader never changes the entries that it has.',
    "A server gets the vote of each log that is not ahead of its own. The follower loses all entries from the first index at which the terms differ. It ends with the leader's log and one entry of the next term.",
  ],
  '15.13': [
    'Any two majorities share a server. What does that server refuse in correct Raft, and what must happen before it is asked?',
    'A timeout adds 1 to the term of that server. To win the same term, the second leader must miss the first election. To win a later term, it must have seen that election.',
    'forgets-vote: cut off the second leader during the first election, restart the voter, and let the second leader reach it. votes-for-any-log: elect the first leader, commit an entry that the second misses, and let the second time out while it can reach a voter.',
  ],
  '15.14': [
    'Cover the states under a step, and work them out from figure 2. Where does the case first differ from yours?',
    'Correct Raft can look wrong: a leader may overwrite an uncommitted entry of a higher term, and a leader that is cut off goes on leading its old term.',
    "Compare each new vote with both logs before the step, and each follower's log with its leader's. When a leader's commitIndex rises, look at the term and the copies of that entry. Look at the vote after the restart, and at the old leader's term after its heartbeat.",
  ],
};

/** A law can break first in a later check than its own, so every diagnosis of a law has an entry. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  unusable: [
    ['The line saw has the path to the wrong value, with effects counted from 0.', 'undefined: a function lacks its return. A list: spread it with three dots.', 'An index that is NaN: set nextIndex when you win. A negative one: keep nextIndex at 1 or more.'].join('\n'),
  ],
  'shares-between-nodes': ['Move each variable that changes into create.'],
  endless: ['Send again at once only if the reply has changed what you send. Leave all other repetitions to a timer.'],
  // Step 1
  'no-leader': hints['15.1']!,
  'leader-does-not-last': hints['15.1']!,
  'ignores-newer-term': hints['15.2']!,
  'obeys-older-term': hints['15.2']!,
  'election-postponed': hints['15.3']!,
  'term-not-stored': hints['15.4']!,
  'vote-not-restored': hints['15.4']!,
  'overwrites-stored': ['Each store replaces all that was stored, and of two in one list the last counts. Give it the present currentTerm, votedFor and log.'],
  'split-votes': ['Draw each timeout anew with random(), between the two limits in settings.'],
  'no-timer': [
    'A timer runs out once. The trace shows when this server took its role: which timer did it get then, and who sets the next one?',
    'Set the election timer in start, in each election, and when a leader steps down. Set the heartbeat timer on winning, and in each heartbeat.',
  ],
  'withholds-vote': ['Clear votedFor when the term rises. A free vote goes to the first candidate whose log is not behind yours.'],
  'election-too-soon': ['Restart the election timer when you grant a vote, and for each AppendEntries of your term, before you look at the log.'],
  'forgets-vote': ['Clear votedFor only when currentTerm rises. To become a follower within a term, change the role alone.'],
  'two-votes': ['Set votedFor when you grant a vote and when you campaign. Grant only while it is null, or names this candidate.'],
  'leader-without-majority': [
    'Count each voter once, only if it granted the vote, and only for this term. A majority is more than half of peers.length + 1.',
  ],
  'ignores-leader': ['A candidate that gets AppendEntries of its own term has lost, and becomes a follower.'],
  'sends-out-of-role': ['A timer or a reply can come after the server has stepped down, so look at the role first. Put currentTerm into every reply.'],
  'vote-not-stored': ['store() takes the values at the moment of its call. Call it after you have set votedFor, and return its effect.'],
  // Step 2
  'accepts-what-does-not-fit': hints['15.5']!,
  'never-catches-up': hints['15.5']!,
  'refuses-what-fits': ['A request of your term fits if termAt(prevLogIndex) equals prevLogTerm. Index 0 has term 0, so it fits every log.'],
  'changes-own-log': ['Only a leader appends commands, with its currentTerm, and it never deletes. Any other server changes its log only in onAppendEntries.'],
  'command-not-appended': ['In propose, a leader adds an entry with currentTerm and the command to the log that status returns.'],
  'logs-do-not-match': [
    'Write the index above each entry of the marked request. Where does your follower put them, and what stays behind them?',
    'The first entry of a request belongs at prevLogIndex + 1. At the first conflict, delete that entry and all after it. Then append the rest.',
  ],
  'deletes-without-conflict': [
    'The leader may have counted the entry that was deleted. What in the marked request shows that this entry is wrong?',
    'Only a conflict deletes entries: the same index with another term. A request that is late, short or refused proves nothing about other entries.',
    'Leave the log as it is when you refuse. Otherwise go through the entries of the request, skip those that you have, and cut the log only at a conflict.',
  ],
  'log-not-restored': ['In start, take the log from what was stored.'],
  'log-not-stored': ['Return store() after each change of the log, also if its length stays the same.'],
  'sends-another-log': ['prevLogIndex is nextIndex - 1. Arrays count from 0, so the entries after it are log.slice(prevLogIndex).'],
  'next-index-beyond-log': ['Ignore replies of other terms, and reset nextIndex in each term that you lead. Set it from the reply, and do not add to it.'],
  'claims-too-much': ['A request proves your log only up to its last entry. An entry that you have at the same index, with another term, must be replaced.'],
  // Step 3
  'votes-for-older-log': hints['15.7']!,
  'never-commits': hints['15.8']!,
  'figure-8': hints['15.9']!,
  'commits-older-term': hints['15.9']!,
  'leader-lacks-entry': [
    'A majority had this entry, so one of the voters had it too. Why did that server vote for a log without it?',
    'Compare the logs before you set votedFor, also for a request that comes twice. And count copies only for an entry of your current term.',
  ],
  'commits-without-majority': [
    'Print matchIndex before you count. Is the count wrong, or does matchIndex claim more than a reply of this term has proved?',
    'Set each matchIndex to 0 on winning. Take it only from the matchIndex of a successful reply of your term. Commit with more than half of all servers.',
  ],
  'counts-unstored-copy': ['A leader counts its own log as a copy, so it returns store() wherever it appends. A service passes on all effects of propose.'],
  'commits-another-entry': ['Follow leaderCommit only after the consistency check, and only up to prevLogIndex + entries.length. Your log may go on with a wrong tail.'],
  'never-acknowledges': ['Reply to each request that fits with success, and with prevLogIndex + entries.length as matchIndex.'],
  'never-applies': ['Call applyCommitted wherever commitIndex can rise, and return its effects. One call may have to apply many entries.'],
  'misstates-log': ['In onElectionTimeout, lastLogIndex is log.length, and lastLogTerm is the term of that entry.'],
  'applies-out-of-order': ['lastApplied begins at 0 after each start. While it is below commitIndex, add 1 and apply log[lastApplied - 1] with that index.'],
  // Step 4
  'executes-twice': hints['15.10']!,
  'executes-outside-log': ['In request, only propose a payment. Execute it in apply, which every server calls in the same order.'],
  'no-answer': [
    'Follow the last retry in the trace. Does it get into the log, is it committed, and what does apply return for it?',
    'Propose each request, also a retry, because its first entry may have been overwritten. In apply, answer a repeated serial with the kept result.',
  ],
  'stale-answer': [
    ...hints['15.11']!.slice(0, 2),
    [
      'Send every command through the log, also a read, and answer it in apply.',
      'A read without the log (ReadIndex) needs an applied entry of your term, and replies from a majority to requests that you sent after the read arrived.',
    ].join('\n'),
  ],
  'wrong-result': ["Keep each client's own serial and result. A retry gets the kept result, and a new serial is executed even if its operation is the same."],
};
