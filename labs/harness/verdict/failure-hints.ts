/**
 * Chooses the hints for a failed check: by its diagnosis, or by the reason why the code gave no result, such as an
 * exception or a timeout.
 */
import type { Checkpoint } from '#checkpoint';
import type { Outcome } from '../context/state.ts';
import { NEEDS_NEWER_NODE, OUT_OF_STEPS } from '../grading/result.ts';

interface FailureHints {
  /** Shown hints are counted under this name. */
  readonly key: string;
  readonly hints: readonly string[];
}

/** The hints for failures that are the same in every lab. The first pattern that matches the grader's reason counts. */
const BY_REASON: readonly (FailureHints & { readonly pattern: RegExp })[] = [
  {
    key: 'newer-node',
    pattern: NEEDS_NEWER_NODE,
    hints: [
      'Your code may be right. Install the Node.js that the verdict names, or write that line without this built-in. In a class, the Node.js of your teacher decides.',
    ],
  },
  {
    key: 'unread-answers',
    pattern: /^answers\.ts\S* (?:cannot be|has a syntax|imports|does not export)/,
    hints: [
      'No question can be graded until answers.ts loads. Compare it with the examples in its comments: the brackets, the commas, the quotes around each string, and the exported names.',
    ],
  },
  {
    key: 'keeps-state',
    pattern: /fails only after other inputs/,
    hints: [
      'Look for a variable, array or Map at the top of a file that your code changes. Create it inside the function, so that each call or instance has its own.',
    ],
  },
  {
    key: 'stack-overflow',
    pattern: /Maximum call stack size|too much recursion/,
    hints: [
      'The call stack is full. Either a recursion never ends, or the input is too long for recursion or for a call like push(...list). For a long input, use a loop.',
    ],
  },
  {
    key: 'throws',
    pattern: /\bthrows \w+:|was thrown|mixes a bigint/,
    hints: [
      'What does the line that throws assume about its values? Print them with console.log on the line before it, and grade again: the verdict shows what you print. Then handle that case, or correct the place where the value comes from.',
    ],
  },
  {
    key: 'does-not-end',
    pattern: new RegExp(`${OUT_OF_STEPS.source}|was still running after|used more than \\d+ MB`),
    hints: [
      'For each loop, ask what brings it closer to its end in every round, also in a round that skips or refuses something. If all loops end, look for work that repeats: an item that is visited again, or a list that is copied or searched in every round.',
    ],
  },
  {
    key: 'wrong-type',
    pattern: /returns a value that the check cannot use| must return |(?:gave|returns) a promise/,
    hints: [
      'Compare what the function returns with its type in the stub. Look for a path without a return, and for an async that the stub does not have.',
    ],
  },
];

const ANSWER_TYPE: FailureHints = {
  key: 'answer-of-another-type',
  hints: ['Copy the example from the comment above this answer, and then change only its values.'],
};

/** The hints for this failure of the check `id`; undefined if there are only the general ones. */
export const hintsForFailure = (
  { hintsByDiagnosis = {} }: Pick<Checkpoint, 'hintsByDiagnosis'>,
  id: string,
  { diagnosis, reason, where }: Pick<Outcome, 'diagnosis' | 'reason' | 'where'>,
): FailureHints | undefined => {
  // A failure has both a reason and a diagnosis if the code keeps state between inputs. The reason takes precedence,
  // because the check saw only one of the inputs that cause the failure.
  if (reason !== undefined) return BY_REASON.find(({ pattern }) => pattern.test(reason));
  if (diagnosis === undefined) return undefined;
  if (diagnosis === ANSWER_TYPE.key) return ANSWER_TYPE;
  const key = [`${diagnosis} in ${where?.symbol}`, `${diagnosis} in ${id}`, diagnosis].find(
    (each) => Object.hasOwn(hintsByDiagnosis, each) && hintsByDiagnosis[each]!.length > 0,
  );
  return key === undefined ? undefined : { key, hints: hintsByDiagnosis[key]! };
};
