/** Mistakes in step 4, clients. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('service.ts');
const inRaft = inFile('raft.ts');

/** ReadIndex. A leader begins the `next` round if `isReady`, notes a reply if it `confirms`, and answers when it has `enough`. */
const readIndex = ({
  isReady = 'termAt(commitIndex) === currentTerm',
  next = '++round',
  confirms = 'reply.round >= read.round && !read.acks.includes(from)',
  enough = 'isMajority(read.acks.length)',
}): Mutant['edits'] => [
  ...edit(
    'raft.propose(command);',
    "raft.propose(command.operation.type === 'read' ? { ...command, run: () => answer(command, execute(command.operation)) } : command);",
  ),
  ...inRaft('  let commitIndex = 0;', '  let commitIndex = 0, round = 0, reads = [];'),
  ...inRaft(
    'log.push({ term: currentTerm, command });',
    `if (command.run && ${isReady}) reads.push({ round: ${next}, acks: [self], run: command.run });
    else log.push({ term: currentTerm, command });`,
  ),
  ...inRaft("role = 'leader';", "role = 'leader';\n    reads = [];"),
  ...inRaft('leaderId: self,', 'leaderId: self, round,'),
  ...inRaft('success: true,', 'success: true, round: request.round,'),
  ...inRaft(
    'return onAppendEntriesReply(from, message);',
    `const reply = message;
    if (role !== 'leader' || reply.term !== currentTerm) return [];
    for (const read of reads) if (${confirms}) read.acks.push(from);
    const due = reads.filter((read) => ${enough});
    reads = reads.filter((read) => !due.includes(read));
    return [...due.map((read) => read.run()), ...onAppendEntriesReply(from, reply)];`,
  ),
];

export const clientMutants: readonly Mutant[] = [
  {
    name: 'no-sessions',
    misconception: 'Raft puts each command into the log once.',
    edits: edit('    sessions.set(client, { serial, result });\n', ''),
    killedBy: '15.10',
    diagnosis: 'executes-twice',
  },
  {
    name: 'only-the-newest-repeats',
    misconception: 'A copy of an older command cannot come any more.',
    edits: edit('    if (session && serial < session.serial) return [];\n', ''),
    killedBy: '15.10',
    diagnosis: 'executes-twice',
  },
  {
    name: 'retry-without-answer',
    misconception: 'A command that was executed has been answered.',
    edits: edit('serial < session.serial', 'serial <= session.serial'),
    killedBy: '15.10',
    diagnosis: 'no-answer',
  },
  {
    name: 'retry-gets-present-balance',
    misconception: 'A retry needs no kept result.',
    edits: edit(
      'answer(command, session.result)',
      "answer(command, execute({ type: 'read', account: client }))",
    ),
    killedBy: '15.10',
    diagnosis: 'wrong-result',
  },
  {
    name: 'proposes-once',
    misconception: 'A command that was proposed will be committed.',
    edits: edit(
      'raft.propose(command);',
      "{\n    const key = `${command.client} ${command.serial}`;\n    if (raft.status().role !== 'leader' || sessions.has(key)) return [];\n    sessions.set(key, undefined!);\n    return raft.propose(command);\n  };",
    ),
    killedBy: '15.10',
    diagnosis: 'no-answer',
  },
  {
    name: 'pays-on-arrival',
    misconception: 'The leader decides, and the log tells the others.',
    edits: edit(
      'raft.propose(command);',
      '[answer(command, execute(command.operation)), ...raft.propose(command)];',
    ),
    killedBy: '15.10',
    diagnosis: 'executes-outside-log',
  },
  {
    name: 'drops-effects-of-propose',
    misconception: 'propose stores and sends by itself.',
    edits: edit('raft.propose(command);', '(raft.propose(command), []);'),
    killedBy: '15.10',
    diagnosis: 'counts-unstored-copy',
  },
  {
    name: 'retry-always-succeeds',
    misconception: 'A command that was executed has succeeded.',
    edits: edit(
      'answer(command, session.result)',
      'answer(command, { ...session.result, ok: true })',
    ),
    killedBy: '15.10',
    diagnosis: 'wrong-result',
  },
  {
    name: 'leader-reads-at-once',
    misconception: 'A leader has the newest state.',
    edits: edit(
      'raft.propose(command);',
      "command.operation.type === 'read' && raft.status().role === 'leader' ? [answer(command, execute(command.operation))] : raft.propose(command);",
    ),
    killedBy: '15.11',
    diagnosis: 'stale-answer',
    listedAs: ['A leader can answer'],
  },
  {
    name: 'reads-before-own-commit',
    misconception: 'A new leader knows which of its entries are committed.',
    edits: readIndex({ isReady: 'true' }),
    killedBy: '15.11',
    diagnosis: 'stale-answer',
  },
  {
    name: 'one-reply-confirms-read',
    misconception: 'A server that has a follower still leads.',
    edits: readIndex({ enough: 'read.acks.length > 1' }),
    killedBy: '15.11',
    diagnosis: 'stale-answer',
  },
  {
    name: 'doubled-reply-confirms-read',
    misconception: 'Each reply to a round comes from another follower.',
    edits: readIndex({ confirms: 'reply.round >= read.round' }),
    killedBy: '15.11',
    diagnosis: 'stale-answer',
  },
  {
    name: 'old-reply-confirms-read',
    misconception: 'A reply that arrives after a read was sent after it.',
    edits: readIndex({ confirms: '!read.acks.includes(from)' }),
    killedBy: '15.11',
    diagnosis: 'stale-answer',
  },
  {
    name: 'command-names-the-round',
    misconception: 'Each read arrives once, so its name can stand for its round.',
    edits: readIndex({
      next: '(round = command.client + command.serial)',
      confirms:
        'reads.slice(reads.indexOf(read)).some((each) => each.round === reply.round) && !read.acks.includes(from)',
    }),
    killedBy: '15.11',
    diagnosis: 'stale-answer',
  },
];
