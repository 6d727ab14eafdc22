/**
 * Defines the types and helpers for writing a lab's checks. A checkpoint is the list of a lab's checks, and each check
 * tests one law: a property that the code must have.
 *
 * A check has two halves. `observe` runs with the code under test in a child (a separate process or a Web Worker), and
 * returns what happened. `judge` runs in the grader, and decides whether the law held. No check imports a test runner,
 * so the same checks serve the learner's command, the kit's own tests, the reference, the solution and the mutants.
 */
import type { LayerName, Layers, NodeLayers } from '#contracts/layers.ts';
import type { About, Recording } from '#reference/picture/recording.ts';
import type { Random } from '#reference/sim/random.ts';

/** The error that a stub throws when its task is not written yet. */
export class Unfinished extends Error {
  override readonly name = 'Unfinished';
  readonly task: string;
  constructor(task: string) {
    super(`task ${task} is not written yet`);
    this.task = task;
  }
}

/** Throws `Unfinished`. A stub can use this call in place of a value of any type. */
export const todo = (task: string): never => {
  throw new Unfinished(task);
};

/** The kind of a task. An `implement` check tests code, and the other three kinds test `answers.ts`. */
export type Verb = 'implement' | 'trace' | 'explain' | 'debug';

/** The parts are the exports of the code under test, by file. The exports of `clock.ts` are in `parts.clock`. */
export type Parts = { readonly [file: string]: { readonly [name: string]: unknown } };

/**
 * Builds complete layers from a lab's parts. The reference implements the remaining layers. `earlier` holds the layers
 * that the learner's other labs put into the same node, so that a lab can extend one of those layers.
 */
export type Adapter = (
  parts: Parts,
  earlier?: Partial<NodeLayers>,
) => Partial<NodeLayers & Pick<Layers, 'hierarchy'>>;

/** A location in the learner's folder, usually the function that a check tests. */
export interface Place {
  readonly file: string;
  readonly symbol: string;
  /** The name that a released stub has for `symbol`. Learners who began with that stub still use it. */
  readonly formerSymbol?: string;
  /** Other functions of the file that can be at fault instead, if the check cannot tell which one is. */
  readonly or?: readonly string[];
  /** Whether the mistake can be anywhere in these functions, so that a verdict names no line. */
  readonly isLineUnknown?: boolean;
}

/** The `symbol` of a place that means a file's top-level variables instead of a function. */
export const TOP = '';

/** One event of a trace: its text, its virtual time if it has one, and whether it is the first bad event. */
export interface TraceLine {
  readonly atMs?: number;
  /** Whether the time is shown in milliseconds instead of seconds. */
  readonly inMs?: boolean;
  readonly text: string;
  readonly bad?: boolean;
  /** The label of a bad event. The default is `first bad event`. */
  readonly mark?: string;
  /** Whether the code under test printed this line, for example with `console.log` in a node. */
  readonly printed?: boolean;
  /** The nodes on which an event of a question happened. Without this list, the event belongs to every node. */
  readonly nodes?: readonly string[];
  /** Whether the failure needs this event, so that a verdict shows it even on a small screen. */
  readonly isNeeded?: boolean;
  /** The stack traces of the event's actions, such as a send. The grader replaces them with `sources`. */
  readonly stacks?: readonly string[];
  /** The lines of the code under test that took these actions, in their order. */
  readonly sources?: readonly { readonly file: string; readonly line: number }[];
}

/** The text of a trace line that stands for events which are left out. */
export const GAP = '...';

/** A failure, as a check explains it. Write about nodes, entries and clocks, and use no names from the harness. */
export interface Finding {
  /** The name of the likely misconception, from a fixed list: `clock-over-a-hole`. */
  readonly diagnosis: string;
  /** A summary of the failure, in one sentence of at most 90 characters. */
  readonly headline: string;
  readonly input?: string;
  readonly saw: string;
  readonly expected: string;
  /** The invariant that explains why `expected` is right and `saw` is wrong. */
  readonly because: string;
  /** The events that show the failure, at most 8 besides gaps. Leave out state that did not change. */
  readonly trace?: readonly TraceLine[];
  /** The name that `named` gave to the failing call. The console output of this call is marked. */
  readonly call?: string;
  /** The place that the learner should look at. The default is the check's `place`. */
  readonly place?: Place;
  /** The stack trace of an error. If it has a line of the code under test, that line is shown instead of `place`. */
  readonly stack?: string;
  /** The stack trace of an action within `place` that is the likely cause. Its line is shown as the line of `place`. */
  readonly causeStack?: string;
  /** The things to mark in the picture, if the finding is about a run of nodes. */
  readonly about?: About;
  /** The id of another check whose hints and step fit this failure better. The points are not affected. */
  readonly explainedBy?: string;
}

/** A question that the learner answers in `answers.ts`, with the material needed to answer it. */
export interface Question {
  readonly lines: readonly string[];
  /** All events of the run, if the question is about a run. */
  readonly events?: readonly TraceLine[];
  /** A recording from which the run is drawn. The recording's title identifies the run. */
  readonly recording?: Recording;
}

/** Lets the learner play a question whose answer is a schedule, on the question's own nodes. */
export interface PlayedQuestion<Input = unknown> {
  /** The first words of the steps that an answer may have. */
  readonly verbs: readonly string[];
  /** Steps that an answer may have, as one text. */
  readonly examples: string;
  readonly stepsMax: number;
  /** Returns the key under which the learner writes the answer, in the export that the check's `place` names. */
  nameOf(input: Input): string;
  /** Describes the outcome that the steps must cause. */
  goalOf(input: Input): string;
  /** Returns why an answer may not have this step, or undefined if the step is allowed. */
  refusalOf(input: Input, step: string): string | undefined;
  /** Plays the steps on the faulty nodes or on correct ones. `ending` also has the steps that the question adds. */
  play(
    input: Input,
    steps: readonly string[],
    hasFault: boolean,
  ): {
    readonly outcome: string;
    /** Whether the outcome is what the question asks for. */
    readonly reachesGoal: boolean;
    readonly recording: Omit<Recording, 'title'>;
    readonly ending?: Omit<Recording, 'title'> | undefined;
  };
}

/** Seeded random sources for a check's inputs. */
export interface Draw {
  /** The random source with the seed of this run. */
  readonly random: Random;
  /** The random source with the learner's seed, the same in every run. Use it for questions answered by hand. */
  readonly own: Random;
  /** Whether the first release created the learner's folder, so that the answers are for that release's questions. */
  readonly isEarlier?: boolean;
}

/** An optional goal that is harder than passing. It has no points, and changes no verdict. */
export interface Goal {
  readonly isMet: boolean;
  /** A description of the goal, together with the learner's result. */
  readonly text: string;
}

/** A measurement that compares the learner's design with the reference. Neither number depends on the seed. */
export interface Figure {
  readonly value: number;
  readonly reference: number;
  /** The words after the number: `messages`. */
  readonly unit: string;
  readonly better: 'less' | 'more';
  /** The verb in `the reference needs 205`. The default is `needs` if less is better, and otherwise `reaches`. */
  readonly verb?: string;
  /** The other side of a trade-off, which `value` does not show: `4.3 rounds; the reference 1.2`. */
  readonly price?: string;
}

/** One of several rules of a large check. When the check fails, the verdict shows which rules hold. */
export interface Rule<Input = unknown, Observation = unknown> {
  /** The rule in a few words: `memory is bounded`. */
  readonly name: string;
  isTriedBy(input: Input): boolean;
  /** Replaces the check's `judge` for this rule. Use it when one input tests several rules. */
  judge?(input: Input, observation: Observation): Finding | undefined;
  /**
   * Whether a finding on any input of the check shows that this rule is broken. By default, every finding on the rule's
   * own inputs does. If one of its inputs fails in another way or throws, the rule counts as not tested yet.
   */
  isBrokenBy?(finding: Finding, input: Input): boolean;
}

/**
 * A probe is a set of extra inputs that cost no points, because a real node cannot pass them to this layer, or because
 * they only test good practice. After the check has passed, its `observe` runs on these inputs. The first input that
 * fails produces a remark: a note to the learner that does not change the verdict.
 */
export interface Probe<Input = unknown, Observation = unknown> {
  /** The probe's name, as a few words joined by hyphens: `inherited-name`. */
  readonly name: string;
  /** Returns a few small, fixed inputs. */
  inputs(): readonly Input[];
  /**
   * Describes the failure and its input in at most 58 characters: `balances fails for an account named "constructor"`.
   */
  text(input: Input): string;
  /** Replaces the check's `judge`, to test a rule that the check does not require. */
  judge?(input: Input, observation: Observation): Finding | undefined;
}

/**
 * Serialises an answer or an input as numbers for a token, the short string that replays a failure. `read` only has to
 * accept numbers that `write` returned.
 */
export interface Kept<Answer> {
  /** Returns undefined if this answer cannot be serialised. */
  write(answer: Answer): readonly number[] | undefined;
  read(numbers: readonly number[]): Answer;
}

/**
 * Functions that have their own checks, and that other checks also call. They have a slip (a small mistake) if they
 * pass `hasTheIdea` but fail one of their own checks. The other checks can then run with stand-ins (the reference's
 * versions of the functions), so that the slip costs points only once.
 */
export interface Replaceable {
  readonly file: string;
  /** The names of the file's exports to replace. List several if they share a data format. */
  readonly symbols: readonly string[];
  /** The ids of the checks that test these functions directly. */
  readonly checks: readonly string[];
  /**
   * Tests the functions on ordinary inputs, far from edge cases. A constant function must fail this test. An exception
   * counts as false.
   */
  hasTheIdea(parts: Parts): boolean;
}

/** A failing input, with either an observation and a finding, or the line at which the code threw. */
export interface FailedInput<Input = unknown, Observation = unknown> {
  readonly input: Input;
  readonly observation?: Observation;
  readonly finding?: Finding;
  /** The file and line at which the code threw: `log.ts:12`. */
  readonly thrownAt?: string;
}

/** A possible cause of a failure: a mistake that another check tests for, and the evidence that would confirm it. */
export interface Cause<Input = unknown> {
  /** The id of the other check. The cause is confirmed only if that check fails. */
  readonly check: string;
  /** Returns whether the other check's failure shows the same mistake. */
  isSame?(theirs: FailedInput): boolean;
  /** The failing input without the detail that triggers the mistake. This control must pass to confirm the cause. */
  readonly control?: Input;
}

/** The test of one law. Inputs and observations must be JSON, because they are sent between grader and child. */
export interface Check<Input = unknown, Observation = unknown> {
  /** The check's id, such as `07.4`. The number after the dot is never reused for another check. */
  readonly id: string;
  readonly verb: Verb;
  /** The property that the check tests, as a sentence. */
  readonly law: string;
  readonly points: number;
  readonly place: Place;
  /**
   * The ids of the checks that this check depends on. While one is `unfinished`, a failure here is `unfinished` too.
   */
  readonly after?: readonly string[];
  /** Functions that this check relies on. If the check fails, it runs again with stand-ins for those with a slip. */
  readonly uses?: readonly Replaceable[];
  /**
   * Returns the possible causes of a failure, for cases where no function can be replaced. If a cause is confirmed, the
   * input is left out, and a pass reports that instead of the text of `proves`. A pass still needs one input or one
   * control that has passed. Runs in the grader.
   */
  causes?(failed: FailedInput<Input, Observation>): readonly Cause<Input>[];
  /** Three hints: how to think about the task, the idea, and the outline of the answer. No hint gives the answer. */
  readonly hints: readonly [string, string, string];
  /** Returns the inputs to test, the simplest first. Runs in the grader. */
  inputs(draw: Draw): readonly Input[];
  /**
   * Runs the code under test on one input, in the child. The harness catches and classifies any exception. `others`
   * holds the learner's other layers in a run `with mine`, and the reference supplies the layers that are missing.
   * `load` returns a new copy of the parts that shares no variable with `parts`.
   */
  observe(
    parts: Parts,
    input: Input,
    others?: Partial<NodeLayers>,
    load?: () => Parts,
  ): Observation | Promise<Observation>;
  /**
   * Set this if `observe` returns a promise, for example because it runs whole nodes. Otherwise a promise counts as a
   * mistake of the code under test.
   */
  readonly waits?: boolean;
  /** Returns a finding, or undefined if the law held. It must handle any JSON as observation. Runs in the grader. */
  judge(input: Input, observation: Observation): Finding | undefined;
  /** The rules that make up the law. They have no points of their own. */
  readonly rules?: readonly Rule<Input, Observation>[];
  /** The probes that run after the check has passed. They have no points. */
  readonly probes?: readonly Probe<Input, Observation>[];
  /**
   * Returns smaller inputs, the most promising first, for shrinking: the search for the smallest failing input. Only a
   * check with `written` gets the observation, because the tokens of other checks are read without running any code.
   */
  smaller?(input: Input, observation?: Observation): readonly Input[];
  /** Describes an input on which the code threw or did not return. Runs in the grader. */
  inputText?(input: Input): string;
  /** Returns the question, for a check that tests `answers.ts`. Runs in the grader. */
  question?(input: Input): Question;
  readonly byHand?: PlayedQuestion<Input>;
  /** Stores a failing answer in the token. A replay then uses that answer, whatever `answers.ts` contains now. */
  readonly kept?: Kept<Observation>;
  /** Stores a failing input in the token. Use it for inputs that the learner wrote, which no seed can reproduce. */
  readonly written?: Kept<Input>;
  /** Returns the trace that a replay shows, with one line for each event. Runs in the grader. */
  describe?(input: Input, observation: Observation): readonly TraceLine[];
  /** Returns the observed run for a picture. The harness adds the title and the finding. Runs in the grader. */
  recording?(input: Input, observation: Observation): Omit<Recording, 'title' | 'finding'>;
  /**
   * Returns the message for a pass: what was tested, and on how many inputs. If the learner made a design decision, the
   * message also compares its cost with the reference. Runs in the grader.
   */
  proves(count: number, observations: readonly Observation[], inputs: readonly Input[]): string;
  /** Judges a harder goal for the learner's design, after the check has passed. Runs in the grader. */
  goal?(observations: readonly Observation[], inputs: readonly Input[]): Goal;
  /**
   * Returns the figure that the learner can try to improve after a pass. One check per lab has it. Runs in the grader.
   */
  figure?(observations: readonly Observation[], inputs: readonly Input[]): Figure;
  /** Returns fixed inputs for `figure`, if the check's inputs are random. A failure on them loses only the figure. */
  figureInputs?(): readonly Input[];
}

/** The visible state of the code at one point of a run, as text. */
export interface Point {
  /** A description of the point: `3 s after "meet ann ben"`. */
  readonly at: string;
  /**
   * The state of each node or result, by name. Include only what the contract specifies, so that any two correct
   * programs show the same state.
   */
  readonly shows: { readonly [name: string]: string };
  /** The last events before this point. */
  readonly before?: readonly TraceLine[];
}

/** The observation that the `versus` command makes for one input. */
export interface Sight {
  readonly points: readonly Point[];
  /** The costs of the run, by name. They are printed side by side, and never count as a difference. */
  readonly costs?: { readonly [name: string]: number };
}

/** Defines how the `versus` command runs the learner's code and the reference side by side. */
export interface Comparison<Input = unknown> extends Pick<
  Check<Input, Sight>,
  'place' | 'inputs' | 'smaller'
> {
  /** The word for one input: `schedule`. */
  readonly noun: string;
  /** Works like a check's `observe`, but must be synchronous. */
  observe(parts: Parts, input: Input, others?: Partial<NodeLayers>, load?: () => Parts): Sight;
  inputText(input: Input): string;
  /** An explanation to print after each cost whose name is not clear enough. */
  readonly costWords?: { readonly [name: string]: string };
}

/** Test inputs that the learner writes in a file next to the code. */
export interface OwnInputs {
  /** The name of the input file in the learner's folder. */
  readonly file: string;
  /** The check that runs the learner's inputs. It has no points, and no inputs of its own. */
  readonly check: Check;
  /** Parses the input file. Returns the inputs, or the first invalid line and the reason why it is invalid. */
  read(
    text: string,
  ): { readonly inputs: readonly unknown[] } | { readonly line: number; readonly reason: string };
}

/** The work that the code under test may do for one input. `labs/marks.md` explains how it is counted. */
export interface Budget {
  /** The iterations after which a loop counts as endless, once it has also used a million steps. */
  readonly iterations: number;
  /** The steps of any one loop, with all that it calls. A whole input may use twice as many. */
  readonly steps: number;
}

/** All checks of a lab or a gate. */
export interface Checkpoint {
  readonly checks: readonly Check[];
  /** The limit on the work for one input. Without a budget, no steps are counted, and the limit is 2 s. */
  readonly budget?: Budget;
  /** Hints for specific diagnoses. For a failure with such a diagnosis, they replace the check's hints. */
  readonly hintsByDiagnosis?: HintsByDiagnosis;
  /** The learner's own inputs. They are graded only if the learner's folder has the input file. */
  readonly own?: OwnInputs;
  /** A note on what this lab does not test, and which lab tests it. */
  readonly notCovered: string;
  /**
   * The reference implementation, with the same files and exports as the learner's code, for stand-ins and `versus`.
   * Students get all that a checkpoint imports, so a lab on a protocol has `{}` here.
   */
  readonly reference: Parts;
  /**
   * The layers that the checks run besides the layer under test. `with mine` uses the learner's versions of these
   * layers. The default is none.
   */
  readonly around?: readonly LayerName[];
  /** The comparison of the learner's code with the reference. Omit it if the two need not agree on anything. */
  readonly versus?: Comparison;
}

/** A check as its author writes it. */
export interface CheckDefinition<Input, Observation> extends Omit<
  Check<Input, Observation>,
  'verb' | 'hints'
> {
  /** The kind of the task. The default is `implement`. */
  readonly verb?: Verb;
  /** If the hints are omitted here, the checkpoint must add them with `withHints`. */
  readonly hints?: Check['hints'];
}

const NO_HINTS: Check['hints'] = ['', '', ''];

/** Declares a check. The input and observation types are inferred, then erased so that all checks fit in one list. */
export const check = <Input, Observation>(
  definition: CheckDefinition<Input, Observation>,
): Check => ({
  verb: 'implement',
  hints: NO_HINTS,
  ...definition,
});

/** The hints of a lab, by the id of their check. */
export type Hints = { readonly [id: string]: Check['hints'] };

/**
 * One to three hints for each known mistake. The last hint explains what to change. The key is the diagnosis. For a
 * diagnosis with several causes, the key `DIAGNOSIS in FUNCTION` is looked up first, and then `DIAGNOSIS in CHECK`.
 */
export type HintsByDiagnosis = { readonly [diagnosis: string]: readonly string[] };

/** Gives each check the hints under its id, unless it has its own. Throws if a check has neither. */
export const withHints = (hints: Hints, checks: readonly Check[]): readonly Check[] =>
  checks.map((each) => {
    const found = each.hints === NO_HINTS ? hints[each.id] : each.hints;
    if (!found) throw new Error(`check ${each.id} has no hints: add them under its id`);
    return { ...each, hints: found };
  });

/** Declares a comparison. The input type is inferred, then erased so that the comparison fits in a checkpoint. */
export const comparison = <Input>(definition: Comparison<Input>): Comparison => definition;
