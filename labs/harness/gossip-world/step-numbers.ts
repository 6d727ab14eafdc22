/**
 * Encodes the steps of a gossip schedule as numbers, for replay tokens. Later versions must still read a token, so each
 * verb keeps its index, and new verbs are added at the end.
 */
import { NAMES, readStep, type Name, type Step } from './step.ts';

const VERBS =
  'wait hold release write stop start cut mend part meet lose twice late pass fork pay'.split(' ');
const VERBS_MAX = 32;

/** Packs the verb, then the nodes, then the step's number into one integer. Time is counted in tenths of a second. */
export const numberOf = (step: Step): number => {
  const read = readStep(step, NAMES)!;
  const rest = (): number => {
    if (read.verb === 'wait') return Math.round(read.seconds * 10);
    if ('left' in read) return pairOf(read.left, read.right) + PAIRS * (read.place - 1);
    if ('to' in read) {
      const amount = 'amount' in read ? read.amount : 0;
      return pairOf(read.who, read.to) + PAIRS * amount;
    }
    return 'who' in read ? NAMES.indexOf(read.who) : 0;
  };
  return VERBS.indexOf(read.verb) + VERBS_MAX * rest();
};

const PAIRS = NAMES.length ** 2;
const pairOf = (left: Name, right: Name): number =>
  NAMES.indexOf(left) + NAMES.length * NAMES.indexOf(right);

/** The step of that number; undefined if there is none. */
export const stepOf = (number: number): Step | undefined => {
  const verb = VERBS[number % VERBS_MAX];
  const rest = Math.floor(number / VERBS_MAX);
  const left = NAMES[rest % NAMES.length];
  const right = NAMES[Math.floor((rest % PAIRS) / NAMES.length)];
  const count = Math.floor(rest / PAIRS);
  const texts = [
    `${verb}`,
    `${verb} ${rest / 10}`,
    `${verb} ${left}`,
    `${verb} ${left} ${right}`,
    `${verb} ${left} ${right} ${count + 1}`,
    `${verb} ${left} ${right} ${count}`,
  ] as Step[];
  return texts.find((text) => readStep(text, NAMES) !== undefined && numberOf(text) === number);
};
