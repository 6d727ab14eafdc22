/** Mistakes in step 4, clients. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('service.ts');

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
];
