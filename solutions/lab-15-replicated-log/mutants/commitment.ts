/** Mistakes in step 3, commitment. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('raft.ts');

export const commitmentMutants: readonly Mutant[] = [
  {
    name: 'no-election-restriction',
    misconception: 'A new leader gets what it lacks from its followers.',
    edits: edit(' || !isUpToDate', ''),
    killedBy: '15.7',
    diagnosis: 'votes-for-older-log',
  },
  {
    name: 'longer-log-wins',
    misconception: 'The longer log is the newer one.',
    edits: edit(
      'lastLogTerm === ownTerm ? lastLogIndex >= log.length : lastLogTerm > ownTerm',
      'lastLogIndex >= log.length',
    ),
    killedBy: '15.7',
    diagnosis: 'votes-for-older-log',
    listedAs: ['The longer log'],
  },
  {
    name: 'last-term-alone',
    misconception: 'Logs that end in one term are equal.',
    edits: edit(
      'lastLogTerm === ownTerm ? lastLogIndex >= log.length : lastLogTerm > ownTerm',
      'lastLogTerm >= ownTerm',
    ),
    killedBy: '15.7',
    diagnosis: 'votes-for-older-log',
  },
  {
    name: 'states-current-term',
    misconception: 'lastLogTerm is the term before the election.',
    edits: edit('lastLogTerm: termAt(log.length)', 'lastLogTerm: currentTerm - 1'),
    killedBy: '15.7',
    diagnosis: 'misstates-log',
  },
  {
    name: 'new-term-restarts-timer',
    misconception: 'Each new term begins with a new timeout.',
    edits: edit(
      'wasLeader ? [store(), restartElectionTimer()] : [store()]',
      '[store(), restartElectionTimer()]',
    ),
    killedBy: '15.7',
    diagnosis: 'election-postponed',
    remark: 'new-term-restarts-timer',
  },
  {
    name: 'match-from-length',
    misconception: 'A success means that the follower has the whole log.',
    edits: edit(
      '    if (reply.matchIndex <= matchIndex.get(from)!) return [];\n    matchIndex.set(from, reply.matchIndex);',
      '    matchIndex.set(from, log.length);',
    ),
    killedBy: '15.8',
    diagnosis: 'commits-without-majority',
  },
  {
    name: 'match-from-next-index',
    misconception: 'What was sent has arrived.',
    edits: edit('matchIndex.get(peer)! >= index', 'nextIndex.get(peer)! >= index'),
    killedBy: '15.8',
    diagnosis: 'commits-without-majority',
  },
  {
    name: 'counts-acknowledgements',
    misconception: 'Each success comes from another follower.',
    edits: [
      ...edit(
        '  let lastApplied = 0;',
        '  let lastApplied = 0;\n  const successes: AppendEntriesReply[] = [];',
      ),
      ...edit(
        '    if (reply.matchIndex <= matchIndex',
        '    successes.push(reply);\n    advanceCommitIndex();\n    if (reply.matchIndex <= matchIndex',
      ),
      ...edit(
        'peers.filter((peer) => matchIndex.get(peer)! >= index)',
        'successes.filter((each) => each.term === currentTerm && each.matchIndex >= index)',
      ),
    ],
    killedBy: '15.8',
    diagnosis: 'commits-without-majority',
  },
  {
    name: 'one-copy-is-enough',
    misconception: 'An entry that a follower has is safe.',
    edits: edit('isMajority(replicas)', 'replicas > 1'),
    killedBy: '15.8',
    diagnosis: 'commits-without-majority',
  },
  {
    name: 'leader-does-not-count',
    misconception: 'The majority is one of followers.',
    edits: edit('1 + peers.filter', 'peers.filter'),
    killedBy: '15.8',
    diagnosis: 'never-commits',
  },
  {
    name: 'leader-log-in-memory',
    misconception: 'The followers store the entry.',
    edits: edit('[store(), ...peers.map(replicate)]', 'peers.map(replicate)'),
    killedBy: '15.8',
    diagnosis: 'counts-unstored-copy',
  },
  {
    name: 'commits-whole-log',
    misconception: 'All of a log that passed the check is right.',
    edits: edit('Math.min(leaderCommit, matched)', 'Math.min(leaderCommit, log.length)'),
    killedBy: '15.8',
    diagnosis: 'commits-another-entry',
  },
  {
    name: 'trusts-whole-requests',
    misconception: 'A request always reaches the end of the log.',
    edits: [
      ...edit('Math.min(leaderCommit, matched)', 'Math.min(leaderCommit, log.length)'),
      ...edit(', prevLogIndex + ENTRIES_MAX', ''),
    ],
    killedBy: '15.8',
    diagnosis: 'commits-another-entry',
    remark: 'commits-beyond-request',
  },
  {
    name: 'heartbeat-commits-nothing',
    misconception: 'A request without entries brings no news.',
    edits: edit(
      '    commitIndex = Math.max(',
      '    if (entries.length > 0) commitIndex = Math.max(',
    ),
    killedBy: '15.8',
    diagnosis: 'never-commits',
  },
  {
    name: 'applies-whole-log',
    misconception: 'What is stored can be applied.',
    edits: edit('log.slice(lastApplied, commitIndex)', 'log.slice(lastApplied)'),
    killedBy: '15.8',
    diagnosis: 'applies-out-of-order',
  },
  {
    name: 'applies-one-too-few',
    misconception: 'commitIndex is the first entry that is not committed.',
    edits: edit(
      'log.slice(lastApplied, commitIndex)',
      'log.slice(lastApplied, Math.max(0, commitIndex - 1))',
    ),
    killedBy: '15.8',
    diagnosis: 'never-applies',
  },
  {
    name: 'success-without-reply',
    misconception: 'Only a refusal needs a reply.',
    edits: [
      ...edit(
        '[...effects, send(from, { ...refusal, success: true, matchIndex: matched })]',
        'effects',
      ),
      ...edit(', prevLogIndex + ENTRIES_MAX', ''),
    ],
    killedBy: '15.8',
    diagnosis: 'never-acknowledges',
  },
  {
    name: 'no-op-in-memory',
    misconception: 'A no-op has nothing to lose.',
    edits: edit(
      '    return onHeartbeatTimeout();',
      '    log.push({ term: currentTerm, command: null });\n    return onHeartbeatTimeout();',
    ),
    killedBy: '15.8',
    diagnosis: 'counts-unstored-copy',
  },
  {
    name: 'figure-8',
    misconception: 'An entry on a majority is committed.',
    edits: edit(' && termAt(index) === currentTerm', ''),
    killedBy: '15.9',
    diagnosis: 'figure-8',
    listedAs: ['An entry on a majority'],
  },
  {
    name: 'refusal-sets-vote',
    misconception:
      'votedFor is the first candidate that has asked, and asking again needs no second look.',
    edits: edit(
      '    if (request.term < currentTerm || !isFree',
      `    if (request.term === currentTerm && votedFor === null && !isUpToDate) return (votedFor = from), [store(), reply(false)];
    if (request.term === currentTerm && votedFor === from) return [restartElectionTimer(), reply(true)];
    if (request.term < currentTerm || !isFree`,
    ),
    killedBy: '15.9',
    diagnosis: 'leader-lacks-entry',
  },
  {
    name: 'figure-8-with-no-op',
    misconception: 'A no-op makes the rule about terms needless.',
    edits: [
      ...edit(' && termAt(index) === currentTerm', ''),
      ...edit(
        '    return onHeartbeatTimeout();',
        '    log.push({ term: currentTerm, command: null });\n    return [store(), ...onHeartbeatTimeout()];',
      ),
    ],
    killedBy: '15.9',
    diagnosis: 'commits-older-term',
  },
  {
    name: 'figure-8-by-last-term',
    misconception: 'A leader may count copies as soon as its log ends in its own term.',
    edits: edit('termAt(index) === currentTerm', 'termAt(log.length) === currentTerm'),
    killedBy: '15.9',
    diagnosis: 'commits-older-term',
    isSlip: true,
  },
];
