/** The page of lab 06 is three steps. Each can be passed without the next, and its two runs are real. */
import { findLab } from '#labs/catalog.ts';
import { mutants } from '#solutions/lab-06-signed-record/mutants/mutants.ts';
import { describeSteps, termsFor, unwritten } from '../steps.ts';

const editsOf = (name) => mutants.find((mutant) => mutant.name === name).edits;

const noHello = unwritten('hello.ts', 'helloText', '06.7');

describeSteps(termsFor(findLab('lab-06-signed-record')), [
  {
    shown: ['06.4', 0],
    failing: editsOf('it-fits'),
    done: [...unwritten('record.ts', 'open', '06.5'), ...noHello],
  },
  { shown: ['06.5', 1], failing: editsOf('believes-the-id'), done: noHello },
  { shown: ['06.7', 1], failing: editsOf('covers-own-nonce'), done: [] },
]);
