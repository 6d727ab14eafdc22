/** The page of lab 08 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { mutants } from '#solutions/lab-08-pull-protocol/mutants/mutants.ts';
import { describeSteps, termsFor, unwritten } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

describeSteps(termsFor(findLab('lab-08-pull-protocol')), [
  {
    shown: ['08.4', 0],
    failing: editsOf('one-salt-for-all'),
    done: [...unwritten('pull.ts', 'unseen', '08.5'), ...unwritten('pull.ts', 'portion', '08.7')],
    passesLater: ['08.8'],
  },
  { shown: ['08.6', 28], failing: editsOf('believes-each-yes'), done: [], passesLater: ['08.8'] },
  { shown: ['08.8', 0], failing: editsOf('smallest-filter'), done: [] },
]);
