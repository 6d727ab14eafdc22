/** The page of lab 03 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-03-mailbox/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const edit = inFile('mailbox.ts');
const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

const afterTimeouts = editsOf('full-by-places-only');
const afterQueue = [
  ...afterTimeouts,
  ...edit('until: now + timeoutMs', 'until: Infinity'),
  ...edit('export const create', "import { todo } from '#checkpoint';\nexport const create"),
  ...edit('isClosed = true;', "todo('03.6');"),
];

describeSteps(termsFor(findLab('03')), [
  {
    shown: ['03.2', 0],
    failing: editsOf('begins-at-every-call'),
    done: afterQueue,
    failsLater: ['03.5', '03.7'],
  },
  {
    shown: ['03.5', 3],
    failing: editsOf('free-after-a-deadline'),
    done: afterTimeouts,
    failsLater: ['03.7'],
  },
  { shown: ['03.7', 42], failing: afterTimeouts, done: [] },
]);
