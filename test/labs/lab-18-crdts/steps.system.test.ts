/** The page of lab 18 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { describeSteps, termsFor } from '../steps.ts';
import { editsOf } from './edits.ts';

const STEP_3 = editsOf('counter-pushes-once', 'set-pushes-once', 'no-disk');
const NO_SET = inFile('set.ts')(
  'export const replica:',
  "import { todo } from '#checkpoint';\nexport const replica = () => todo('18.2');\nconst solved:",
);

describeSteps(termsFor(findLab('lab-18-crdts')), [
  {
    shown: ['18.1', 0],
    failing: editsOf('subtracts-from-a-growing-count'),
    done: [...STEP_3, ...NO_SET],
  },
  {
    shown: ['18.2', 0],
    failing: editsOf('remove-leaves-no-trace'),
    done: STEP_3,
    failsLater: ['18.4'],
  },
  { shown: ['18.4', 0], failing: STEP_3, done: [] },
]);
