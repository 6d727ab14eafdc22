/** The page of lab 12 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutants } from '#solutions/lab-12-swarm-consensus/mutants/mutants.ts';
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

const noCommittee = unwritten('quorum.ts', 'committee', '12.7');

describeSteps(termsFor(findLab('lab-12-swarm-consensus')), [
  {
    shown: ['12.1', 0],
    failing: editsOf('a-majority-is-a-majority'),
    done: [
      ...editsOf('liars-lose-their-vote'),
      ...unwritten('agent.ts', 'tells', '12.5'),
      ...noCommittee,
    ],
  },
  { shown: ['12.5', 2], failing: editsOf('others-will-ask-around'), done: noCommittee },
  { shown: ['12.7', 0], failing: editsOf('twenty-are-a-fair-sample'), done: [] },
]);
