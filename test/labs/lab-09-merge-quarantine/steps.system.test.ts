/** The page of lab 09 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-09-merge-quarantine/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const WITH_TODO = ['import type', "import { todo } from '#checkpoint';\nimport type"];
const merge = inFile('merge.ts');
const inbox = inFile('inbox.ts');

const afterStep2 = [
  ...inbox(...WITH_TODO),
  ...inbox('let slots = saved', "let slots = todo('09.6')"),
];
const afterStep1 = [
  ...afterStep2,
  ...merge(...WITH_TODO),
  ...merge('standing(held)', "todo('09.5')"),
];

describeSteps(termsFor(findLab('lab-09-merge-quarantine')), [
  { shown: ['09.2', 2], failing: editsOf('first-come'), done: afterStep1 },
  { shown: ['09.5', 3], failing: editsOf('looks-at-the-batch-only'), done: afterStep2 },
  { shown: ['09.7', 2], failing: editsOf('seven-days-from-the-start'), done: [] },
]);
