/** The page of lab 02 is two steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-02-frames/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const frames = inFile('frames.ts');
const dropsFourBytes = frames('let rest = bytes;', 'let rest = bytes; return [rest.subarray(4)];');
const trustsPeers = [
  ...frames('import type', "import { todo } from '#checkpoint';\nimport type"),
  ...frames('isOver = bodyBytes === 0 || bodyBytes > bodyBytesMax;', ''),
  ...frames('used === 0 && bodyBytes === 0', "todo('02.7')"),
  ...editsOf('longer-array-for-each-piece'),
];

describeSteps(termsFor(findLab('lab-02-frames')), [
  { shown: ['02.4', 56], failing: dropsFourBytes, done: trustsPeers, failsLater: ['02.6', '02.8'] },
  { shown: ['02.6', 11], failing: trustsPeers, done: [] },
]);
