/**
 * Check 10.7 of lab 10 (snapshot) asks the learner what the file `state` can contain after a power cut. The right
 * answers are computed on the lab's simulated disk.
 */
import type { Check } from '#checkpoint';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Step } from '../given.ts';
import { cutsOf } from '../programs.ts';

/** The question has one program from each group. None of the programs is a solution to 10.4. */
const GROUPS: readonly (readonly string[])[] = [
  ['write new, rename new state, sync folder'],
  [
    'write new, rename new state, sync state',
    'write new, sync folder, rename new state, sync state',
  ],
  ['write state', 'write state, sync folder'],
  ['write new, rename new state', 'write new, sync folder, rename new state'],
];

const LETTERS = ['a', 'b', 'c', 'd'];
const CONTENTS = ['old', 'new', 'part', 'zeros', 'empty'] as const;

type Asked = { readonly [letter: string]: readonly Step[] };

const drawAsked = (own: Random): Asked => {
  const chosen = own.shuffle(GROUPS.map((group) => own.pick(group)));
  return Object.fromEntries(LETTERS.map((letter, index) => [letter, chosen[index]!.split(', ')]));
};

/** Returns the rule that explains the outcomes of this program. */
const becauseOf = (steps: readonly Step[]): string => {
  if (steps.includes('write state')) {
    return 'state has content already, and a write changes some of its bytes or all, but makes no file shorter';
  }
  if (steps.includes('sync state')) {
    return 'an fsync of a file is about its content, and an fsync of the directory is about names';
  }
  return 'no file has had an fsync: look at the content first, and then at the names';
};

/** Judges the answer for one program: it may lack a possible outcome, or list an impossible one. */
const partOf = (letter: string, steps: readonly Step[], answer: unknown): Part => {
  const said: readonly unknown[] = Array.isArray(answer) ? answer : [];
  const right: readonly unknown[] = cutsOf(steps).at(-1)!;
  const strange = said.find((each) => !CONTENTS.includes(each as never));
  const invented = said.some((each) => !right.includes(each));
  const common = {
    isRight: !invented && right.every((each) => said.includes(each)),
    saw: answer === undefined ? 'nothing' : printed(answer),
  };
  if (said.length === 0 || strange !== undefined) {
    return {
      ...common,
      diagnosis: 'trace-no-content',
      headline: `Program ${letter}: the answer is not a list of the allowed words`,
      expected: `a list of some of these words: ${CONTENTS.join(', ')}`,
      because: 'these words cover all that a file can contain after a power cut',
    };
  }
  return {
    ...common,
    diagnosis: invented ? 'trace-invents' : 'trace-forgets',
    headline: `Program ${letter}: ${invented ? 'the answer lists an impossible outcome' : 'the answer lacks a possible outcome'}`,
    expected: `every outcome that is possible after "${steps.join(', ')}", and no other`,
    because: becauseOf(steps),
  };
};

export const traceCheck: Check = comparing<Asked>({
  id: '10.7',
  verb: 'trace',
  law: 'You can say what a file can contain after a power cut',
  points: 8,
  symbol: 'trace',
  form: { '*': ['string'] },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (asked) => [asked],
  inputText: () => 'four programs, and a power cut after each',
  partsOf: (asked, answer) =>
    LETTERS.map((letter) => partOf(letter, asked[letter]!, answer[letter])),
  question: (asked) => ({
    lines: [
      'The file state contains the old state, and everything is synced. Then a program saves a new state of the same length:',
      ...LETTERS.map((letter) => `  ${letter}: ${asked[letter]!.join(', ')}`),
      'After the last step, the power is cut. What can state contain when the power is back? Name everything that is possible:',
      '  old: the old state',
      '  new: the whole new state',
      '  part: a part of the new state, with or without old bytes',
      '  zeros: only zeros',
      '  empty: no bytes at all',
    ],
  }),
  proves: 'four programs, chosen at random for you',
});
