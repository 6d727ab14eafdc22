/**
 * Checks that look at `answers.ts`, for every lab. Questions are drawn for one learner; what was answered
 * comes back as JSON, and is judged in the grading process.
 *
 *   comparing     an answer has parts, each held against what is true: trace and debug
 *   witnessing    an answer is a witness: right code stands it, faulty code does not: explain
 *
 * `explaining` and `debugging` make whole checks of them, about three nodes and their faults.
 *
 * An answer is a value, or a function that returns it. If a check asks several questions, both may hold one
 * answer for each question, by its name. A function may also return the answer to the question it is called with.
 */
import {
  check,
  type Check,
  type Draw,
  type Finding,
  type Kept,
  type Parts,
  type Question,
  type TraceLine,
  type Verb,
} from '#checkpoint';
import {
  asJson,
  type Carried,
  converted,
  type Form,
  nothingReturned,
  typeFinding,
} from './answer-types.ts';

/** An answer as it was given, cut to a line or two; a list of words without its signs. */
export const printed = (value: unknown): string => {
  const isList = Array.isArray(value) && value.length > 0;
  const isWords = isList && value.every((each) => typeof each === 'string');
  return (isWords ? value.join(', ') : (JSON.stringify(value) ?? 'undefined')).slice(0, 300);
};

type Fields = { readonly [name: string]: unknown };

/** The fields of an answer; none if it is no object. */
export const fields = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? { ...value } : {};

/** What a lab says of a task, whatever is asked. */
export interface Task {
  readonly id: string;
  readonly law: string;
  readonly points: number;
  /** Without them, the checkpoint must add them with `withHints`. */
  readonly hints?: Check['hints'];
}

/** What is asked, without how an answer is judged. */
interface Asked<Input> extends Task {
  readonly verb: Verb;
  /** The export of `answers.ts`. */
  readonly symbol: string;
  /** The type of the answer to one question. With it, a wrong type is told apart from a wrong value. */
  readonly form?: Form;
  /** The questions of one learner. */
  readonly draw: (draw: Draw) => readonly Input[];
  /** What a function is called with. */
  readonly argumentsOf: (input: Input) => readonly unknown[];
  /** Of one question among several. */
  readonly nameOf?: (input: Input) => string;
  readonly question: (input: Input) => Question;
  readonly kept?: Kept<unknown>;
  readonly proves: string;
}

/** The key under which an observation says what JSON could not carry. Any other observation is the answer itself. */
const INCOMPLETE = 'murmuration/incomplete';

/** What `answers.ts` answers to one question, as an observation. */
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
  { symbol, form = 'any', draw, argumentsOf, nameOf, proves, ...asked }: Asked<Input>,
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
        // A question may accept more than its form, and then the type costs no points.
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

/** One thing that an answer says. */
export interface Part extends Omit<Finding, 'input' | 'trace' | 'place'> {
  readonly isRight: boolean;
}

interface Comparing<Input> extends Asked<Input> {
  /** What was asked, in a line. */
  readonly inputText: (input: Input) => string;
  /** In the order in which they are looked at; the first wrong one is shown. */
  readonly partsOf: (input: Input, answer: Fields) => readonly Part[];
}

/** The parts of an answer are held against what is true. */
export const comparing = <Input>({ inputText, partsOf, ...asked }: Comparing<Input>): Check =>
  asking(asked, (input, answer) => {
    const wrong = partsOf(input, fields(answer)).find(({ isRight }) => !isRight);
    if (!wrong) return undefined;
    const { isRight: _, ...finding } = wrong;
    return { ...finding, input: inputText(input) };
  });

/** What came of a witness. */
export interface Played {
  /** What is not as it should be, such as `ben lacks ann#1`. */
  readonly harms: readonly string[];
  /** What else there is to see where nothing is wrong. */
  readonly outcome: string;
  /** The few lines that show it. */
  readonly trace?: readonly TraceLine[];
  /** All that happened. */
  readonly events?: readonly TraceLine[];
}

interface Witnessing<Input, Witness> extends Asked<Input> {
  /** What is played: `nodes`. */
  readonly subjects: string;
  /** The witness in an answer, or why there is none. */
  readonly read: (input: Input, answer: unknown) => { readonly witness: Witness } | Finding;
  /** The fault that the witness must show, and those that it must not. */
  readonly faultsOf: (input: Input) => {
    readonly shown: string;
    readonly hidden: readonly string[];
  };
  /** Plays it on right code, or on code with a fault. */
  readonly play: (input: Input, witness: Witness, fault?: string) => Played;
  /** The harm that this learner is asked for, in words; and whether it is what came. */
  readonly wish: (input: Input) => {
    readonly text: string;
    readonly isMet: (harms: readonly string[], witness: Witness) => boolean;
  };
}

/** Any witness counts: it is played on right and on faulty code. */
export const witnessing = <Input, Witness>({
  subjects,
  read,
  faultsOf,
  play,
  wish,
  ...asked
}: Witnessing<Input, Witness>): Check => {
  /** What is wrong with an answer, and the play that shows it. */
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
    const nothing = 'nothing is wrong at the end';
    const right = play(input, found.witness);
    if (right.harms.length > 0) {
      return tell(right, {
        diagnosis: 'witness-too-strong',
        headline: `Your answer also breaks ${subjects} without the fault`,
        expected: nothing,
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
          'only the state at the end counts: find an answer after which the fault has left it wrong',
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
        expected: nothing,
        because: `find an answer that breaks only ${subjects} with ${shown}, so that it tells the two faults apart`,
      });
    }
    return { played: faulty };
  };
  return asking(
    asked,
    (input, answer) => look(input, answer).finding,
    (input, answer) => look(input, answer).played?.events ?? [],
  );
};
