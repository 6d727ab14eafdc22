/** The page of lab 13 is two steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-13-hierarchical-swarm/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const WITH_TODO = ['import type', "import { todo } from '#checkpoint';\nimport type"];
const overlay = inFile('overlay.ts');

describeSteps(termsFor(findLab('lab-13-hierarchical-swarm')), [
  {
    shown: ['13.4', 0],
    failing: editsOf('several-groups-at-the-top'),
    done: [...overlay(...WITH_TODO), ...overlay('{ size: 100, ambassadors: 5 }', "todo('13.5')")],
    passesLater: ['13.7'],
  },
  { shown: ['13.5', 0], failing: editsOf('one-ambassador'), done: [] },
]);
