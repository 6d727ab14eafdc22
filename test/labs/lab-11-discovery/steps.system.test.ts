/** The page of lab 11 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-11-discovery/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const edit = inFile('table.ts');
const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

const afterFullTable = edit('if (known.length < 2) return [...known, fresh];', 'return [fresh];');
const afterSoftState = [...afterFullTable, ...editsOf('a-local-network-is-small')];

describeSteps(termsFor(findLab('11')), [
  {
    shown: ['11.3', 2],
    failing: editsOf('goodbye-by-the-name'),
    done: afterSoftState,
    failsLater: ['11.5', '11.7'],
    passesLater: ['11.6', '11.8'],
  },
  {
    shown: ['11.6', 1],
    failing: editsOf('somebody-cleans-up'),
    done: afterFullTable,
    failsLater: ['11.7'],
    passesLater: ['11.8'],
  },
  { shown: ['11.7', 1], failing: afterFullTable, done: [] },
]);
