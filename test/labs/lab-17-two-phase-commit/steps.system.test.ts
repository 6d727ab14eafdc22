/** The page of lab 17 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { describeSteps, termsFor } from '../steps.ts';
import { editsOf } from './edits.ts';

const STEP_3 = editsOf('no-disk', 'decision-in-memory');
const STEP_2 = editsOf('no-lock', 'reads-pass-the-lock');

describeSteps(termsFor(findLab('lab-17-two-phase-commit')), [
  {
    shown: ['17.2', 0],
    failing: editsOf('forgets-ended-ids'),
    done: [...STEP_2, ...STEP_3],
    failsLater: ['17.3', '17.4', '17.5'],
  },
  { shown: ['17.3', 0], failing: STEP_2, done: STEP_3, failsLater: ['17.4', '17.5'] },
  { shown: ['17.4', 0], failing: STEP_3, done: [] },
]);
