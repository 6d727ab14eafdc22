/** Mutants of 07.12 to 07.14: wrong answers. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inAnswers = inFile('answers.ts');

export const answers: readonly Mutant[] = [
  {
    name: 'meetings-bring-nothing',
    misconception: 'An entry is announced when it is written; whoever was away then never gets it.',
    edits: [
      ...inAnswers('    spread();\n', "    if (verb === 'write') spread();\n"),
      ...inAnswers(
        "    if (verb === 'write') {\n",
        "    if (verb === 'meet') links.delete(link);\n    if (verb === 'write') {\n",
      ),
    ],
    killedBy: '07.12',
    diagnosis: 'trace-clock-wrong',
  },
  {
    name: 'no-two-are-concurrent',
    misconception:
      'One of two entries is always first, and the one that has seen more comes first.',
    edits: inAnswers(
      "const order = isBefore(left, right) ? 'before' : isBefore(right, left) ? 'after' : 'concurrent';",
      "const order = isBefore(left, right) ? 'after' : 'before';",
    ),
    killedBy: '07.12',
    diagnosis: 'trace-order-wrong',
  },
  {
    name: 'one-loss-is-enough',
    misconception: 'If the push from ann to ben is lost, ben has a hole.',
    edits: inAnswers('    `${verb} ${silent} ${lacks}`,\n', ''),
    killedBy: '07.13',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'nothing-follows-the-loss',
    misconception: 'A node misses an entry, and that is what goes wrong.',
    edits: inAnswers(
      '    `write ${author}`,\n    `write ${author}`,\n    `wait ${wait}`,\n',
      '    `write ${author}`,\n',
    ),
    killedBy: '07.13',
    diagnosis: 'witness-too-strong',
  },
  {
    name: 'makes-sure-of-it',
    misconception: 'More entries and more time make the fault show more clearly.',
    edits: inAnswers('    `wait ${wait}`,\n', '    `write ${author}`,\n    `wait ${wait}`,\n'),
    killedBy: '07.13',
    diagnosis: 'witness-too-long',
  },
  {
    name: 'one-hole-for-both',
    misconception: 'Both faults are about holes, so one hole shows both.',
    edits: inAnswers('wait ${wait}', 'wait 1'),
    killedBy: '07.13',
    diagnosis: 'witness-of-two-faults',
  },
  {
    name: 'harms-somebody',
    misconception: 'If one node lacks an entry, it does not matter which.',
    edits: inAnswers(
      '(fault, { lacks, silent }) => {',
      '(fault, { lacks: silent, silent: lacks }) => {',
    ),
    killedBy: '07.13',
    diagnosis: 'witness-of-another-harm',
  },
  {
    name: 'blames-the-victim',
    misconception: 'Whoever lacks something is at fault, not the one who did not tell it.',
    edits: inAnswers(
      'if (node) return { node, ',
      'if (node) return { node: NAMES[(NAMES.indexOf(node) + 1) % 3]!, ',
    ),
    killedBy: '07.14',
    diagnosis: 'debug-node-wrong',
  },
  {
    name: 'blames-the-way-it-came',
    misconception:
      'What came by a pull shows that pulling is at fault, and what was lost, pushing.',
    edits: inAnswers('part: PARTS[fault]', "part: fault === 'never-pushes' ? 'pull' : 'push'"),
    killedBy: '07.14',
    diagnosis: 'debug-part-wrong',
  },
  {
    name: 'names-the-next-best-fault',
    misconception: 'Node and part are right, and any fault of that sort explains it.',
    edits: inAnswers(
      'part: PARTS[fault], fault }',
      "part: PARTS[fault], fault: fault === 'deaf-to-digests' ? 'refuses-to-serve' : 'deaf-to-digests' }",
    ),
    killedBy: '07.14',
    diagnosis: 'debug-fault-wrong',
  },
  {
    name: 'names-no-node',
    misconception: 'Part and fault say what is wrong.',
    edits: inAnswers('if (node) return { node, ', 'if (node) return { node: undefined as never, '),
    killedBy: '07.14',
    diagnosis: 'debug-no-node',
  },
];
