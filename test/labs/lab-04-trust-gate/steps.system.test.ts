/** The page of lab 04 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-04-trust-gate/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const edit = inFile('trust.ts');
const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

const afterChanges = edit('if (buckets.size < peersMax) return full;', 'return full;');
const afterBuckets = [
  ...afterChanges,
  ...['time-takes-away', 'first-class-for-good'].flatMap(editsOf),
];

describeSteps(termsFor(findLab('04')), [
  {
    shown: ['04.4', 0],
    failing: editsOf('one-for-all'),
    done: afterBuckets,
    failsLater: ['04.5', '04.6', '04.7'],
  },
  { shown: ['04.5', 21], failing: afterBuckets, done: afterChanges, failsLater: ['04.7'] },
  { shown: ['04.7', 2], failing: editsOf('forgets-the-silent'), done: [] },
]);
