/**
 * Builds the checks that test `answers.ts`, for every lab. Questions are generated from the learner's seed. The child
 * returns each answer as JSON, and the grader judges it.
 *
 * - `comparing` compares each part of an answer with the correct value. It is for `trace` and `debug` tasks.
 * - `witnessing` expects a witness: an input that breaks faulty code but not correct code. It is for `explain` tasks.
 *
 * `gossip-world/explaining.ts` and `gossip-world/debugging.ts` use these two functions to build complete checks about
 * three nodes and their faults.
 *
 * An answer is a value, or a function that returns the value. If a check asks several questions, the value may hold one
 * answer under each question's name. A function may also return only the answer to the question in its arguments.
 */
import {
  check,
  type Check,
  type Draw,
  type Finding,
  type Kept,
  type Parts,
  type PlayedQuestion,
  type Question,
  type TraceLine,
  type Verb,
} from '#checkpoint';
import type { Recording } from '#reference/picture/recording.ts';
import {
  asJson,
  type Carried,
  converted,
  type Form,
  nothingReturned,
  typeFinding,
} from './answer-types.ts';

/** Formats an answer in at most 300 characters. A list of strings is shown without brackets and quotes. */
export const printed = (value: unknown): string => {
  const isList = Array.isArray(value) && value.length > 0;
  const isWords = isList && value.every((each) => typeof each === 'string');
  return (isWords ? value.join(', ') : (JSON.stringify(value) ?? 'undefined')).slice(0, 300);
};

type Fields = { readonly [name: string]: unknown };

/** Returns the fields of an answer, or no fields if the answer is not an object. */
export const fields = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? { ...value } : {};

/** The properties that a lab defines for every task, whatever its question is. */
export interface Task {
  readonly id: string;
  readonly law: string;
  readonly points: number;
  /** If the hints are omitted here, the checkpoint must add them with `withHints`. */
  readonly hints?: Check['hints'];
}

/** The definition of a task's questions, without the rule for judging an answer. */
interface QuestionTask<Input> extends Task {
  readonly verb: Verb;
  /** The name under which `answers.ts` exports the answer. */
  readonly symbol: string;
  /** The type of the answer to one question. It lets the check distinguish a wrong type from a wrong value. */
  readonly form?: Form;
  /** Generates the questions for one learner. */
  readonly draw: (draw: Draw) => readonly Input[];
  /** Returns the arguments for an answer that is a function. */
  readonly argumentsOf: (input: Input) => readonly unknown[];
  /** Returns the name of a question, if the check asks several. */
  readonly nameOf?: (input: Input) => string;
  readonly question: (input: Input) => Question;
  readonly kept?: Kept<unknown>;
  readonly proves: string;
}

/** The key that marks an answer which could not be fully serialised. Any other observation is the answer itself. */
const INCOMPLETE = 'murmuration/incomplete';

/** Reads the answer to one question from `answers.ts`, and returns it as an observation. */
const answerOf = (parts: Parts, symbol: string, given: readonly unknown[], name = ''): unknown => {
  const written = parts['answers']![symbol];
  const isFunction = typeof written === 'function';
  const all = isFunction ? (written as (...all: unknown[]) => unknown)(...given) : written;
  const byName = fields(converted(all));
  const answer: Carried =
    isFunction && all === undefined
      ? { json: null, lost: nothingReturned(String(written)) }
      : asJson(Object.hasOwn(byName, name) ? byName[name] : all);
  return answer.lost ? { [INCOMPLETE]: answer } : answer.json;
};

const answerIn = (observation: unknown): Carried => {
  const { json, lost } = fields(fields(observation)[INCOMPLETE]);
  const { path, saw, because } = fields(lost);
  if (typeof path !== 'string' || typeof saw !== 'string') return { json: observation ?? null };
  return {
    json: json ?? null,
    lost: { path, saw, ...(typeof because === 'string' && { because }) },
  };
};

const asking = <Input>(
  { symbol, form = 'any', draw, argumentsOf, nameOf, proves, ...asked }: QuestionTask<Input>,
  judge: (input: Input, answer: unknown) => Finding | undefined,
  describe?: (input: Input, answer: unknown) => readonly TraceLine[],
): Check =>
  check({
    ...asked,
    place: { file: 'answers.ts', symbol },
    inputs: draw,
    observe: (parts, input: Input) => answerOf(parts, symbol, argumentsOf(input), nameOf?.(input)),
    judge(input, observation) {
      const answer = answerIn(observation);
      const mistyped = typeFinding(answer, form, nameOf?.(input));
      if (!mistyped) return judge(input, answer.json);
      try {
        // A question may accept more types than its form lists. An accepted answer loses no points for its type.
        return judge(input, answer.json) && mistyped;
      } catch {
        return mistyped;
      }
    },
    ...(describe && {
      describe: (input: Input, observation: unknown) =>
        typeFinding(answerIn(observation), form) ? [] : describe(input, observation),
    }),
    proves: () => proves,
  });

/** One part of an answer: whether it is right, and the finding to show if it is wrong. */
export interface Part extends Omit<Finding, 'input' | 'trace' | 'place'> {
  readonly isRight: boolean;
}

interface ComparingTask<Input> extends QuestionTask<Input> {
  /** Describes the question in one line. */
  readonly inputText: (input: Input) => string;
  /** Returns the parts of an answer in the order in which they are judged. Only the first wrong part is shown. */
  readonly partsOf: (input: Input, answer: Fields) => readonly Part[];
}

/** Builds a check that compares each part of an answer with the correct value. */
export const comparing = <Input>({ inputText, partsOf, ...asked }: ComparingTask<Input>): Check =>
  asking(asked, (input, answer) => {
    const wrong = partsOf(input, fields(answer)).find(({ isRight }) => !isRight);
    if (!wrong) return undefined;
    const { isRight: _, ...finding } = wrong;
    return { ...finding, input: inputText(input) };
  });

/** The result of running a witness. */
export interface Played {
  /** The things that went wrong, such as `ben lacks ann#1`. */
  readonly harms: readonly string[];
  /** The text to show if `harms` is empty. */
  readonly outcome: string;
  /** The few events that explain the result. */
  readonly trace?: readonly TraceLine[];
  /** All events of the run. */
  readonly events?: readonly TraceLine[];
}

interface WitnessingTask<Input, Witness> extends QuestionTask<Input> {
  /** A plural noun for the things that the witness runs on: `nodes`. */
  readonly subjects: string;
  /** Parses the witness in an answer, or returns a finding that explains why the answer is invalid. */
  readonly read: (input: Input, answer: unknown) => { readonly witness: Witness } | Finding;
  /** Returns the fault that the witness must expose, and the faults that it must not expose. */
  readonly faultsOf: (input: Input) => {
    readonly shown: string;
    readonly hidden: readonly string[];
  };
  /** Runs the witness on code with the given fault, or on correct code if no fault is given. */
  readonly play: (input: Input, witness: Witness, fault?: string) => Played;
  /** Returns a description of the failure that this learner must cause, and a test for that failure. */
  readonly wish: (input: Input) => {
    readonly text: string;
    readonly isMet: (harms: readonly string[], witness: Witness) => boolean;
  };
  /**
   * Lets the learner try out a witness step by step in the workbench (the labs in a browser). The witness must be a
   * list of steps, and the task must have `nameOf`.
   */
  readonly byHand?: Pick<PlayedQuestion, 'verbs' | 'examples' | 'stepsMax'> & {
    /** Works like `play`, but adds no steps at the end, and returns the run for a picture. */
    readonly record: (input: Input, witness: Witness, fault?: string) => Omit<Recording, 'title'>;
    /** The steps that `play` adds at the end. */
    readonly ending?: readonly string[];
  };
}

const playedQuestionOf = <Input, Witness>(
  { read, faultsOf, play, wish, nameOf }: WitnessingTask<Input, Witness>,
  { record, ending, ...words }: NonNullable<WitnessingTask<Input, Witness>['byHand']>,
): PlayedQuestion<Input> => ({
  ...words,
  nameOf: nameOf!,
  goalOf: (input) => wish(input).text,
  refusalOf(input, step) {
    const found = read(input, [step]);
    return 'witness' in found
      ? undefined
      : `"${step}" is no step of this question. It needs ${found.expected}`;
  },
  play(input, steps, hasFault) {
    const fault = hasFault ? faultsOf(input).shown : undefined;
    const { harms, outcome } = play(input, steps as Witness, fault);
    return {
      outcome: harms.join(', ') || outcome,
      reachesGoal: harms.length > 0 && wish(input).isMet(harms, steps as Witness),
      recording: record(input, steps as Witness, fault),
      ending: ending && record(input, [...steps, ...ending] as Witness, fault),
    };
  },
});

/** Builds a check that runs the learner's witness on correct and on faulty code. Any witness that works is accepted. */
export const witnessing = <Input, Witness>(task: WitnessingTask<Input, Witness>): Check => {
  const { subjects, read, faultsOf, play, wish, byHand, ...asked } = task;
  /** Judges an answer. Returns the finding, if there is one, and the run that decided the result. */
  const look = (
    input: Input,
    answer: unknown,
  ): { readonly finding?: Finding; readonly played?: Played } => {
    const found = read(input, answer);
    if (!('witness' in found)) return { finding: found };
    const { shown, hidden } = faultsOf(input);
    const { text, isMet } = wish(input);
    const tell = (played: Played, finding: Omit<Finding, 'input' | 'saw'>) => {
      const { harms, outcome, trace } = played;
      const words = { input: `${shown}: ${printed(answer)}`, saw: harms.join(', ') || outcome };
      return { finding: { ...finding, ...words, ...(trace && { trace }) }, played };
    };
    const right = play(input, found.witness);
    if (right.harms.length > 0) {
      return tell(right, {
        diagnosis: 'witness-too-strong',
        headline: `Your answer breaks ${subjects} that do not have the fault`,
        expected: `no failure on ${subjects} without the fault`,
        because: `find an answer that only the fault turns into a failure: correct ${subjects} must get through it`,
      });
    }
    const faulty = play(input, found.witness, shown);
    if (faulty.harms.length === 0) {
      return tell(faulty, {
        diagnosis: 'witness-too-weak',
        headline: `Your answer does not break ${subjects} with the fault`,
        expected: text,
        because:
          'the fault does harm only in some situations, and your answer must bring one of them about',
      });
    }
    if (!isMet(faulty.harms, found.witness)) {
      return tell(faulty, {
        diagnosis: 'witness-of-another-harm',
        headline: 'Your answer shows the fault, but not as asked',
        expected: text,
        because: 'the question sets conditions, and the answer must meet all of them',
      });
    }
    for (const fault of hidden) {
      const other = play(input, found.witness, fault);
      if (other.harms.length === 0) continue;
      return tell(other, {
        diagnosis: 'witness-of-two-faults',
        headline: `Your answer also breaks ${subjects} with another fault: ${fault}`,
        expected: `no failure on ${subjects} with ${fault}`,
        because: `find an answer that breaks only ${subjects} with ${shown}, so that it tells the two faults apart`,
      });
    }
    return { played: faulty };
  };
  return {
    ...asking(
      asked,
      (input, answer) => look(input, answer).finding,
      (input, answer) => look(input, answer).played?.events ?? [],
    ),
    ...(byHand && { byHand: playedQuestionOf(task, byHand) }),
  };
};
