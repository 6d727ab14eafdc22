/** The page of lab 16 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { describeSteps, termsFor } from '../steps.ts';
import { editsOf } from './edits.ts';

const STEP_3 = editsOf('no-ids', 'counts-replies', 'version-in-memory', 'same-name-after-a-crash');

describeSteps(termsFor(findLab('lab-16-register')), [
  {
    shown: ['16.1', 1],
    failing: editsOf('clock-as-timestamp', 'same-name-after-a-crash'),
    done: [...editsOf('no-write-back', 'no-tie-break'), ...STEP_3],
    failsLater: ['16.3', '16.4', '16.5'],
  },
  {
    shown: ['16.3', 0],
    failing: editsOf('no-write-back', 'same-name-after-a-crash'),
    done: STEP_3,
    failsLater: ['16.4', '16.5'],
  },
  { shown: ['16.4', 0], failing: STEP_3, done: [] },
]);
