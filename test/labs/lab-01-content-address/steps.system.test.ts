/** The page of lab 01 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-01-content-address/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const content = inFile('content.ts');
const withoutRead = [
  ...content('import type', "import { todo } from '#checkpoint';\nimport type"),
  ...content('try {', "todo('01.7'); try {"),
];
const withoutHash = content('canonical(named)', "todo('01.6')");

describeSteps(termsFor(findLab('lab-01-content-address')), [
  { shown: ['01.2', 0], failing: editsOf('key-list'), done: [...withoutRead, ...withoutHash] },
  { shown: ['01.6', 0], failing: editsOf('hashes-the-record'), done: withoutRead },
  { shown: ['01.7', 1], failing: editsOf('parse-is-enough'), done: [] },
]);
