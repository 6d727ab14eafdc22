/** The page of lab 10 is two steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-10-snapshot/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const bytes = inFile('bytes.ts');
const store = inFile('store.ts');
const lengthOnly = [
  ...editsOf('length-is-enough'),
  ...bytes('HASH = 64', 'HASH = 0'),
  ...bytes('${hash(text)}', ''),
];
const checksumOnly = [
  ...editsOf('reads-to-the-end'),
  ...store('import type', "import { todo } from '#checkpoint';\nimport type"),
  ...store("disk.write('new', seal(text))", "todo('10.3')"),
  ...store("disk.read('state')", "todo('10.3')"),
];

describeSteps(termsFor(findLab('lab-10-snapshot')), [
  { shown: ['10.2', 3], failing: lengthOnly, done: checksumOnly },
  { shown: ['10.4', 11], failing: editsOf('writes-over-the-state'), done: [] },
]);
