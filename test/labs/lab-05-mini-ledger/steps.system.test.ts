/** The page of lab 05 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-05-mini-ledger/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;
const WITH_TODO = ['import type', "import { todo } from '#checkpoint';\nimport type"];
const ledger = inFile('ledger.ts');
const past = inFile('past.ts');

const afterStep2 = [
  ...ledger(...WITH_TODO),
  ...ledger('balancesOf(accepted)', "todo('05.8')"),
  ...editsOf('never-waits'),
  ...editsOf('a-copy-is-an-entry'),
];
const afterStep1 = [
  ...afterStep2,
  ...ledger('past.balance(links, author)', "todo('05.6')"),
  ...past(...WITH_TODO),
  ...past('kept.set(entry.id, { entry, counts })', "todo('05.4')"),
];

describeSteps(termsFor(findLab('lab-05-mini-ledger')), [
  { shown: ['05.3', 1], failing: editsOf('equal-sides-are-enough'), done: afterStep1 },
  {
    shown: ['05.6', 17],
    failing: editsOf('judged-by-all-that-is-held'),
    done: afterStep2,
    failsLater: ['05.7'],
  },
  { shown: ['05.7', 21], failing: afterStep2, done: [] },
]);
