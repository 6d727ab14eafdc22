/** Mistakes in step 2, replication. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('raft.ts');

export const replicationMutants: readonly Mutant[] = [
  {
    name: 'starts-without-log',
    misconception: 'The leader sends the log again.',
    edits: edit('    log = [...stored.log];\n', ''),
    killedBy: '15.5',
    diagnosis: 'log-not-restored',
  },
  {
    name: 'follower-appends',
    misconception: 'A command goes into the log of the server that gets it.',
    edits: edit(
      "    if (role !== 'leader') return [];\n    log.push({ term: currentTerm, command });",
      "    log.push({ term: currentTerm, command });\n    if (role !== 'leader') return [store()];",
    ),
    killedBy: '15.5',
    diagnosis: 'changes-own-log',
  },
  {
    name: 'concat-without-assignment',
    misconception: 'concat changes the array.',
    edits: edit('log.push({', 'log.concat({'),
    killedBy: '15.5',
    diagnosis: 'command-not-appended',
  },
  {
    name: 'heartbeat-without-check',
    misconception: 'A request without entries cannot conflict.',
    edits: edit(
      'if (termAt(prevLogIndex) !== prevLogTerm)',
      'if (entries.length > 0 && termAt(prevLogIndex) !== prevLogTerm)',
    ),
    killedBy: '15.5',
    diagnosis: 'accepts-what-does-not-fit',
    listedAs: ['A heartbeat needs no'],
  },
  {
    name: 'checks-length-alone',
    misconception: 'An entry at prevLogIndex is the right one.',
    edits: edit('termAt(prevLogIndex) !== prevLogTerm', 'prevLogIndex > log.length'),
    killedBy: '15.5',
    diagnosis: 'accepts-what-does-not-fit',
  },
  {
    name: 'checks-until-the-first-match',
    misconception: 'Once my log has matched that of this leader, it goes on matching.',
    edits: [
      // Only a leader that does not wait for replies can make this unsafe.
      ...edit(
        'const prevLogIndex = nextIndex.get(peer)! - 1;',
        `const prevLogIndex = nextIndex.get(peer)! - 1;
    nextIndex.set(peer, Math.min(log.length, prevLogIndex + ENTRIES_MAX) + 1);`,
      ),
      ...edit('  let lastApplied = 0;', '  let lastApplied = 0;\n  let matchedTerm = 0;'),
      ...edit(
        'termAt(prevLogIndex) !== prevLogTerm',
        'prevLogIndex > log.length || (matchedTerm < currentTerm && termAt(prevLogIndex) !== prevLogTerm)',
      ),
      ...edit('    const matched =', '    matchedTerm = currentTerm;\n    const matched ='),
    ],
    killedBy: '15.5',
    diagnosis: 'accepts-what-does-not-fit',
  },
  {
    name: 'no-entry-at-index-0',
    misconception: 'The check needs an entry, also at the beginning of the log.',
    edits: edit(
      'termAt(prevLogIndex) !== prevLogTerm',
      'termAt(prevLogIndex) !== prevLogTerm || (prevLogIndex === 0 && entries.length > 0)',
    ),
    killedBy: '15.5',
    diagnosis: 'refuses-what-fits',
  },
  {
    name: 'appends-at-the-end',
    misconception: 'New entries belong at the end of the log.',
    edits: edit('[...log.slice(0, prevLogIndex), ...entries]', '[...log, ...entries]'),
    killedBy: '15.5',
    diagnosis: 'logs-do-not-match',
  },
  {
    name: 'reports-its-length',
    misconception: 'After a success, the whole log matches.',
    edits: edit('matchIndex: matched }', 'matchIndex: log.length }'),
    killedBy: '15.5',
    diagnosis: 'claims-too-much',
  },
  {
    name: 'term-of-last-entry',
    misconception: 'prevLogTerm is the term of the last entry.',
    edits: edit('prevLogTerm: termAt(prevLogIndex)', 'prevLogTerm: termAt(log.length)'),
    killedBy: '15.5',
    diagnosis: 'sends-another-log',
  },
  {
    name: 'empty-heartbeats',
    misconception: 'Entries are sent when they are proposed, and heartbeats are empty.',
    edits: edit(
      'return [...peers.map(replicate), later(',
      'const empty = (sent: any) => send(sent.peer, { ...sent.message, entries: [] });\n    return [...peers.map(replicate).map(empty), later(',
    ),
    killedBy: '15.5',
    diagnosis: 'never-catches-up',
  },
  {
    name: 'never-goes-back',
    misconception: 'A refused request succeeds later.',
    edits: edit(
      '      nextIndex.set(from, Math.max(reply.conflictIndex ?? 1, matchIndex.get(from)! + 1));\n',
      '',
    ),
    killedBy: '15.5',
    diagnosis: 'never-catches-up',
  },
  {
    name: 'vote-stores-no-log',
    misconception: 'A store saves only what has changed.',
    edits: edit(
      '[store(), restartElectionTimer(), reply(true)]',
      "[{ effect: 'store', state: { currentTerm, votedFor, log: [] } }, restartElectionTimer(), reply(true)]",
    ),
    killedBy: '15.5',
    diagnosis: 'overwrites-stored',
  },
  {
    name: 'mismatch-restarts-no-timer',
    misconception: 'A refused request is no sign of a leader.',
    edits: edit(
      '[...effects, send(from, { ...refusal, conflictIndex })]',
      '[send(from, { ...refusal, conflictIndex })]',
    ),
    killedBy: '15.5',
    diagnosis: 'election-too-soon',
  },
  {
    name: 'candidate-states-empty-log',
    misconception: 'The request of step 1 can stay as it is.',
    edits: edit('lastLogIndex: log.length', 'lastLogIndex: 0'),
    killedBy: '15.5',
    diagnosis: 'misstates-log',
  },
  {
    name: 'late-request-cuts-log',
    misconception: 'The newest request to arrive is the newest that was sent.',
    edits: edit(
      'entries.some(({ term }, offset) => termAt(prevLogIndex + 1 + offset) !== term)',
      'entries.length > 0',
    ),
    killedBy: '15.6',
    diagnosis: 'deletes-without-conflict',
    listedAs: ['A request replaces'],
  },
  {
    name: 'late-request-cuts-uncommitted',
    misconception: 'A follower may drop any entry that is not committed.',
    edits: edit(
      'if (entries.some(',
      'if ((entries.length > 0 && prevLogIndex >= commitIndex) || entries.some(',
    ),
    killedBy: '15.6',
    diagnosis: 'deletes-without-conflict',
    isSlip: true,
  },
  {
    name: 'entries-in-memory',
    misconception: 'The leader has stored the entries.',
    edits: edit('      effects.push(store());\n', ''),
    killedBy: '15.6',
    diagnosis: 'log-not-stored',
  },
  {
    name: 'next-index-without-floor',
    misconception: 'Each refusal comes once.',
    edits: edit(
      'Math.max(reply.conflictIndex ?? 1, matchIndex.get(from)! + 1)',
      'nextIndex.get(from)! - Math.sign(log.length)',
    ),
    killedBy: '15.6',
    diagnosis: 'unusable',
  },
  {
    name: 'believes-old-reply',
    misconception: 'A success is true, whatever its term.',
    edits: edit("role !== 'leader' || reply.term !== currentTerm", "role !== 'leader'"),
    killedBy: '15.6',
    diagnosis: 'next-index-beyond-log',
  },
];
