/** The page of lab 08 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-08-pull-protocol/mutants/mutants.ts';
import { describeSteps, termsFor } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

/** Exports a function that is not written yet in place of the solution's. */
const unwritten = (file, symbol, check) =>
  inFile(file)(
    `export const ${symbol} =`,
    `import { todo as ${symbol}Todo } from '#checkpoint';
export const ${symbol} = () => ${symbol}Todo('${check}');
const ${symbol}Solved =`,
  );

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
