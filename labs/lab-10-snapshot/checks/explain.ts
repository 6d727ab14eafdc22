/**
 * Check 10.8 of lab 10 (snapshots) is a question. The learner writes two sequences of disk calls that save correctly if
 * they finish, but can lose both the old and the new state in a power cut. The check runs them on the simulated disk.
 */
import type { Check } from '#checkpoint';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Ends, Step } from '../given.ts';
import { cutsOf } from '../programs.ts';

const STEPS_MAX = 5;
/**
 * The allowed steps. `write state` is not among them, because a program that overwrites `state` itself would need no
 * other file.
 */
const PATTERN =
  /^(?:write (?:new|spare)|sync (?:new|spare|state)|rename (?:new|spare|state) (?:new|spare|state)|sync folder)$/;
const isStep = (step: unknown): step is Step => typeof step === 'string' && PATTERN.test(step);

/** The loss that is asked for. */
type Loss = 'damaged' | 'missing';

const LOSSES: {
  readonly [Name in Loss]: { readonly words: string; readonly contents: readonly string[] };
} = {
  damaged: { words: 'state is damaged', contents: ['part', 'zeros', 'empty'] },
  missing: { words: 'there is no file state', contents: ['missing'] },
};

type Asked = { readonly [Name in Loss]: Ends };

/**
 * The first steps that the question can require. For each of them, and each step of `LAST`, a correct answer exists.
 */
const FIRST: { readonly [Name in Loss]: readonly Step[] } = {
  damaged: ['write new', 'write spare'],
  missing: ['write new', 'write spare', 'rename state new', 'rename state spare'],
};
const LAST: readonly Step[] = ['sync state', 'sync folder'];

const partOf = (loss: Loss, { first, last }: Ends, answer: unknown): Part => {
  const { words, contents } = LOSSES[loss];
  const wrong = { isRight: false, saw: printed(answer) };
  const steps: readonly unknown[] = Array.isArray(answer) ? answer : [];
  if (steps.length === 0 || steps.length > STEPS_MAX || !steps.every(isStep)) {
    const strange = steps.find((step) => !isStep(step));
    return {
      ...wrong,
      diagnosis: 'explain-no-program',
      headline: `${loss}: the answer is not a program of 1 to ${STEPS_MAX} steps`,
      ...(strange !== undefined && { saw: printed(strange) }),
      expected: "steps such as 'write new', 'sync new', 'rename new state' or 'sync folder'",
      because:
        steps.length > STEPS_MAX
          ? `these are ${steps.length} steps, and ${STEPS_MAX} are allowed`
          : strange === undefined
            ? 'a program is a list with at least one step'
            : 'the question lists all steps, and this is not one of them',
    };
  }
  let cuts: ReturnType<typeof cutsOf>;
  try {
    cuts = cutsOf(steps);
  } catch (error) {
    return {
      ...wrong,
      diagnosis: 'explain-stops',
      headline: `${loss}: the program stops in the middle`,
      saw: (error as Error).message,
      expected: 'a program that does all its steps',
      because: 'a file must be there before it is synced or renamed',
    };
  }
  const left = cuts.at(-1)!.filter((content) => content !== 'new');
  if (left.length > 0) {
    return {
      ...wrong,
      diagnosis: 'explain-not-durable',
      headline: `${loss}: the new state is not durable at the end of the program`,
      saw: `after the last step, a power cut can leave state like this: ${left.join(', ')}`,
      expected: 'after the last step, state contains the new state for certain',
      because: 'the program must look careful: only a power cut in the middle shows its mistake',
    };
  }
  const seen = new Set(cuts.flat());
  const isLost = contents.some((content) => seen.has(content as never));
  if (isLost && (steps[0] !== first || steps.at(-1) !== last)) {
    return {
      ...wrong,
      diagnosis: 'explain-other-ends',
      headline: `${loss}: the program loses both states, but not as asked`,
      expected: `a program that begins with "${first}" and ends with "${last}"`,
      because: 'the question sets conditions, and the answer must meet all of them',
    };
  }
  return {
    isRight: isLost,
    diagnosis: loss === 'damaged' ? 'explain-damaged' : 'explain-missing',
    headline: `${loss}: no power cut shows a disk on which ${words}`,
    saw: `on all disks, state is one of these: ${[...seen].join(', ')}`,
    expected: `a disk on which ${words}`,
    because:
      loss === 'damaged'
        ? 'the power was cut after each step, and the file state was always whole'
        : 'the power was cut after each step, and one file always had the name state',
  };
};

export const explainCheck: Check = comparing<Asked>({
  id: '10.8',
  verb: 'explain',
  law: 'You can lose both states with a program that looks careful',
  points: 12,
  symbol: 'explain',
  form: { damaged: ['string'], missing: ['string'] },
  draw: ({ own }) => {
    const endsOf = (loss: Loss): Ends => ({ first: own.pick(FIRST[loss]), last: own.pick(LAST) });
    return [{ damaged: endsOf('damaged'), missing: endsOf('missing') }];
  },
  argumentsOf: (asked) => [asked],
  inputText: () => 'two programs, and a power cut after each of their steps',
  partsOf: ({ damaged, missing }, answer) => [
    partOf('damaged', damaged, answer['damaged']),
    partOf('missing', missing, answer['missing']),
  ],
  question: ({ damaged, missing }) => ({
    lines: [
      'The file state contains the old state, and everything is synced. Write two programs that save a new state.',
      'Both are right if nothing happens: after the last step, state contains the new state, and a power cut changes nothing.',
      'But if the power is cut in the middle, a program that reads only state can find neither of the two states:',
      '  damaged: state can contain a part of the new state, or zeros, or nothing',
      `           It begins with "${damaged.first}" and ends with "${damaged.last}".`,
      '  missing: it can happen that no file has the name state',
      `           It begins with "${missing.first}" and ends with "${missing.last}".`,
      `A program has at most ${STEPS_MAX} steps, and these are all steps:`,
      '  write new, write spare: writes the new state into this file',
      '  sync new, sync spare, sync state',
      '  rename new state: the file new gets the name state. Any two of the three names are possible.',
      '  sync folder',
    ],
  }),
  proves: '2 programs that lose both states',
});
