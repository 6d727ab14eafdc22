/** Edits that give the solution of lab 15 a mistake, or take it back to the end of an earlier step. */
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-15-replicated-log/mutants/mutants.ts';

const raft = inFile('raft.ts');
const service = inFile('service.ts');
export const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const WITH_TODO = [
  'export const create',
  "import { todo } from '#checkpoint';\nexport const create",
];

/** What takes steps 2, 3 and 4 out of the solution. */
const UNWRITTEN = [
  [
    raft(...WITH_TODO),
    raft('log.push({ term: currentTerm, command });', "todo('15.5');"),
    raft('if (!reply.success) {', 'if (log.length === 0) return [];\nif (!reply.success) {'),
    editsOf('starts-without-log'),
  ],
  [
    editsOf('no-election-restriction'),
    raft('lastLogIndex: log.length', 'lastLogIndex: 0'),
    raft('    advanceCommitIndex();', ''),
  ],
  [service(...WITH_TODO), service('raft.propose(command)', "todo('15.10')")],
];
export const afterStep = (index) => UNWRITTEN.slice(index).flat(2);
