/** The page of lab 12 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { mutants } from '#solutions/lab-12-swarm-consensus/mutants/mutants.ts';
import { describeSteps, termsFor, unwritten } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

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
