/**
 * What a checkpoint is: a list of checks, each a law with two halves.
 *
 * `observe` runs beside the code under test, in a process of its own, and says what happened; `judge`
 * runs in the grading process and says what that means. No check imports a test runner, so the same
 * ones serve the learner's command, the kit's own tests, the reference, the solution and the mutants.
 */
import type { LayerName, Layers, NodeLayers } from '#contracts/layers.ts';
import type { About, Recording } from '#reference/picture/recording.ts';
import type { Random } from '#reference/sim/random.ts';

/** Thrown by the body of a stub: this has not been written yet. */
export class Unfinished extends Error {
  override readonly name = 'Unfinished';
  readonly task: string;
  constructor(task: string) {
    super(`task ${task} is not written yet`);
    this.task = task;
  }
}

/** The body of a stub; takes the place of any value. */
export const todo = (task: string): never => {
  throw new Unfinished(task);
};

/** Implement looks at code; the other three look at `answers.ts`. */
export type Verb = 'implement' | 'trace' | 'explain' | 'debug';

/** What the code under test exports, by file: `clock.ts` is `parts.clock`. */
export type Parts = { readonly [file: string]: { readonly [name: string]: unknown } };

/**
 * Makes whole layers from these parts; the reference implements the others. `earlier` are the layers that
 * the learner's other labs put into the same node: a lab that completes one of them builds on it.
 */
export type Adapter = (
  parts: Parts,
  earlier?: Partial<NodeLayers>,
) => Partial<NodeLayers & Pick<Layers, 'hierarchy'>>;

/** A place in the learner's folder: the function in which the work of a check is done. */
export interface Place {
  readonly file: string;
  readonly symbol: string;
}

/** In place of a function: the variables at the top of a file. */
export const TOP = '';

/** One event of a trace: plain words, a virtual time where there is one, and whether it is the first bad one. */
export interface TraceLine {
  readonly atMs?: number;
  /** Its time is shown in milliseconds, not in seconds. */
  readonly inMs?: boolean;
  readonly text: string;
  readonly bad?: boolean;
  /** What is said of a bad one; that it is the first, if nothing else. */
  readonly mark?: string;
  /** The code under test printed it: `console.log` of a node. */
  readonly printed?: boolean;
  /** In a question: the nodes on which it happened. A line without them belongs to every node. */
  readonly nodes?: readonly string[];
}

/** What a check found wrong. Sentences about nodes, entries and clocks; no names from the harness. */
export interface Finding {
  /** The misconception that this looks like, from a closed list: `clock-over-a-hole`. */
  readonly diagnosis: string;
  /** One sentence of at most 90 characters. */
  readonly headline: string;
  readonly input?: string;
  readonly saw: string;
  readonly expected: string;
  /** The invariant that connects the two. */
  readonly because: string;
  /** At most 8 lines; unchanged state left out. */
  readonly trace?: readonly TraceLine[];
  /** The call that went wrong, by the name that `named` gave it. What this call printed is marked. */
  readonly call?: string;
  /** Where to look, if not at the place of the check. */
  readonly place?: Place;
  /** Of a run of nodes: what a picture of it marks. */
  readonly about?: About;
}

/** What `answers.ts` is asked, and what there is to look at. */
export interface Question {
  readonly lines: readonly string[];
  /** All that happened, where the question is about a run. */
  readonly events?: readonly TraceLine[];
  /** The same run for a picture; its title says which one. */
  readonly recording?: Recording;
}

/** Chance for the inputs of a check. */
export interface Draw {
  /** Of this run. */
  readonly random: Random;
  /** Of this learner, the same in every run: for questions that are answered by hand. */
  readonly own: Random;
  /** The folder began with the first release: its answers belong to the questions of that time. */
  readonly isEarlier?: boolean;
}

/** A goal beyond the pass. It has no points, and changes no verdict. */
export interface Goal {
  readonly isMet: boolean;
  /** The goal, and the learner's figure beside it. */
  readonly text: string;
}

/** What the learner's decision costs or gains, beside the reference. Neither number depends on the seed. */
export interface Figure {
  readonly value: number;
  readonly reference: number;
  /** The words after the number: `messages`. */
  readonly unit: string;
  readonly better: 'less' | 'more';
  /** In `the reference needs 205`. The default is `needs` if less is better, and else `reaches`. */
  readonly verb?: string;
  /** What the number leaves out, if a choice can improve it at another cost: `4.3 rounds; the reference 1.2`. */
  readonly price?: string;
}

/** One of several rules of a large check. The verdict of a failure says which of them hold. */
export interface Rule<Input = unknown, Observation = unknown> {
  /** What must be true, in a few words: `memory is bounded`. */
  readonly name: string;
  isTriedBy(input: Input): boolean;
  /** In place of the check's, where one input tries several rules. */
  judge?(input: Input, observation: Observation): Finding | undefined;
}

/**
 * Inputs that cost no points: the real node cannot bring them to this layer, or their rule is only good practice. They
 * are observed as those of their check are, once that has passed. The first one that fails gives a remark.
 */
export interface Probe<Input = unknown, Observation = unknown> {
  /** A few words joined by hyphens: `inherited-name`. */
  readonly name: string;
  /** Few, small and fixed. */
  inputs(): readonly Input[];
  /** What goes wrong with which input, in at most 58 characters: `balances fails for an account named "constructor"`. */
  text(input: Input): string;
  /** In place of the check's, for a rule that the check does not demand. */
  judge?(input: Input, observation: Observation): Finding | undefined;
}

/** Answers in numbers, and back. Only answers that were written can be read. */
export interface Kept<Answer> {
  /** undefined: this answer has no numbers. */
  write(answer: Answer): readonly number[] | undefined;
  read(numbers: readonly number[]): Answer;
}

/**
 * Functions that have checks of their own, and that other checks run too. They have a slip if they have the idea, and
 * fail one of their checks.
 */
export interface Replaceable {
  readonly file: string;
  /** Exports of the file. Several are replaced together, if they share a format. */
  readonly symbols: readonly string[];
  /** Ids of their own checks. */
  readonly checks: readonly string[];
  /** Whether they are right far from any border. Constant functions must not be. A throw counts as false. */
  hasTheIdea(parts: Parts): boolean;
}

/** An input that fails: with an observation and a finding, or with the line at which the code threw. */
export interface FailedInput<Input = unknown, Observation = unknown> {
  readonly input: Input;
  readonly observation?: Observation;
  readonly finding?: Finding;
  /** `log.ts:12`. */
  readonly thrownAt?: string;
}

/** A mistake that another check is about, and the evidence that it is behind a failure. */
export interface Cause<Input = unknown> {
  /** The id of that check. It must fail. */
  readonly check: string;
  /** Whether the failure of that check shows the same mistake. */
  isSame?(theirs: FailedInput): boolean;
  /** The failing input without what provokes the mistake. It must pass. */
  readonly control?: Input;
}

/** Inputs and observations cross a process boundary: both are JSON. */
export interface Check<Input = unknown, Observation = unknown> {
  /** `07.4`; the number after the dot is never given to another check. */
  readonly id: string;
  readonly verb: Verb;
  /** The law, as a sentence. */
  readonly law: string;
  readonly points: number;
  readonly place: Place;
  /** Checks without which this one cannot pass: while they are not written, it waits for them. */
  readonly after?: readonly string[];
  /** If the check fails, it runs again with the reference's functions in place of those among these that have a slip. */
  readonly uses?: readonly Replaceable[];
  /**
   * Where no function can be replaced: what may be behind a failure. If one cause is confirmed, the input is left out,
   * and the pass says that in place of `proves`. A pass needs one input or one control that has passed. Called in the
   * grading process.
   */
  causes?(failed: FailedInput<Input, Observation>): readonly Cause<Input>[];
  /** The way of thinking, the idea, the shape of the answer; never the answer. */
  readonly hints: readonly [string, string, string];
  /** What is tried, first the plainest. Called in the grading process. */
  inputs(draw: Draw): readonly Input[];
  /**
   * Runs the code under test on one input. What it throws is told apart by the runner. `others` are the
   * learner's other layers `with mine`; without them the reference fills their places. `load` gives a copy
   * of the parts that shares no variable with them.
   */
  observe(
    parts: Parts,
    input: Input,
    others?: Partial<NodeLayers>,
    load?: () => Parts,
  ): Observation | Promise<Observation>;
  /** `observe` gives a promise: whole nodes run in it. Without this, a promise is a mistake of the code under test. */
  readonly waits?: boolean;
  /** undefined: the law held. Called in the grading process; total: any JSON may have come back. */
  judge(input: Input, observation: Observation): Finding | undefined;
  /** The parts of its law. They have no points of their own. */
  readonly rules?: readonly Rule<Input, Observation>[];
  /** What is tried after a pass, without points. */
  readonly probes?: readonly Probe<Input, Observation>[];
  /** Inputs smaller than this one, for the search of the smallest that still fails; most promising first. */
  smaller?(input: Input): readonly Input[];
  /** An input in words, for code that threw or did not come back. Called in the grading process. */
  inputText?(input: Input): string;
  /** Of a check that looks at `answers.ts`: what is asked. Called in the grading process. */
  question?(input: Input): Question;
  /** With it, the token of a failure holds the answer: a replay plays that one, whatever `answers.ts` says now. */
  readonly kept?: Kept<Observation>;
  /** With it, the token of a failure holds the input, which nothing draws again: the learner wrote it. */
  readonly written?: Kept<Input>;
  /** What happened, a line an event, for a replay. Called in the grading process. */
  describe?(input: Input, observation: Observation): readonly TraceLine[];
  /** The run that was observed, for a picture; its title and finding are added. Called in the grading process. */
  recording?(input: Input, observation: Observation): Omit<Recording, 'title' | 'finding'>;
  /**
   * What a pass says: what has been tried, with its number, and where the learner decided something, what
   * that cost beside the reference. Called in the grading process.
   */
  proves(count: number, observations: readonly Observation[], inputs: readonly Input[]): string;
  /** A harder goal for the learner's decision, judged after a pass. Called in the grading process. */
  goal?(observations: readonly Observation[], inputs: readonly Input[]): Goal;
  /** The number to beat, after a pass. One check of a lab has it. Called in the grading process. */
  figure?(observations: readonly Observation[], inputs: readonly Input[]): Figure;
  /** Fixed inputs for `figure`, where those of the check are drawn. A failure there costs the figure, and no points. */
  figureInputs?(): readonly Input[];
}

/** What code shows at one point, in words. */
export interface Point {
  /** Which point: `3 s after "meet ann ben"`. */
  readonly at: string;
  /** By name, of a node or a result. Only what the contract settles: two correct programs show the same. */
  readonly shows: { readonly [name: string]: string };
  /** The last things that happened before it. */
  readonly before?: readonly TraceLine[];
}

/** What `versus` sees of one input. */
export interface Sight {
  readonly points: readonly Point[];
  /** What it took, by name: printed side by side, never compared. */
  readonly costs?: { readonly [name: string]: number };
}

/** How `versus` runs the learner's code and the reference side by side. */
export interface Comparison<Input = unknown> extends Pick<
  Check<Input, Sight>,
  'place' | 'inputs' | 'smaller'
> {
  /** One of the inputs, in a word: `schedule`. */
  readonly noun: string;
  /** As a check does, and at once. */
  observe(parts: Parts, input: Input, others?: Partial<NodeLayers>, load?: () => Parts): Sight;
  inputText(input: Input): string;
  /** Words behind a cost that its name does not explain. */
  readonly costWords?: { readonly [name: string]: string };
}

/** Inputs that a learner writes down beside the code. */
export interface OwnInputs {
  /** Their file in the learner's folder. */
  readonly file: string;
  /** Tries them. It has no points, and no inputs of its own. */
  readonly check: Check;
  /** What the text of that file asks for; or its first line that cannot be read, and why. */
  read(
    text: string,
  ): { readonly inputs: readonly unknown[] } | { readonly line: number; readonly reason: string };
}

/** All checks of a lab or a gate. */
export interface Checkpoint {
  readonly checks: readonly Check[];
  /** A failure with one of these diagnoses gets these hints, in place of those of its check. */
  readonly hintsByDiagnosis?: HintsByDiagnosis;
  /** It is graded where the learner's folder has such a file. */
  readonly own?: OwnInputs;
  /** What no check of this lab looks at, and which lab does. */
  readonly notCovered: string;
  /** The reference behind the learner's interface, by file. */
  readonly reference: Parts;
  /** Layers that its checks run besides the one under test: `with mine` puts the learner's there. None if not said. */
  readonly around?: readonly LayerName[];
  /** What yours and the reference must show alike; a lab in which nothing must has none. */
  readonly versus?: Comparison;
}

/** A check as its author writes it. */
export interface CheckDefinition<Input, Observation> extends Omit<
  Check<Input, Observation>,
  'verb' | 'hints'
> {
  /** The default is `implement`. */
  readonly verb?: Verb;
  /** Without them, the checkpoint must add them with `withHints`. */
  readonly hints?: Check['hints'];
}

const NO_HINTS: Check['hints'] = ['', '', ''];

/** Declares a check: input and observation are inferred, and forgotten for the list. */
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
 * One to three hints for a known mistake; the last one says what to change. The key is the diagnosis. Where that has
 * several causes, `DIAGNOSIS in FUNCTION` comes first, and then `DIAGNOSIS in CHECK`.
 */
export type HintsByDiagnosis = { readonly [diagnosis: string]: readonly string[] };

/** Gives each check the hints under its id, unless it has its own. Throws if a check has neither. */
export const withHints = (hints: Hints, checks: readonly Check[]): readonly Check[] =>
  checks.map((each) => {
    const found = each.hints === NO_HINTS ? hints[each.id] : each.hints;
    if (!found) throw new Error(`check ${each.id} has no hints: add them under its id`);
    return { ...each, hints: found };
  });

/** Declares a comparison: its input is inferred, and forgotten for the checkpoint. */
export const comparison = <Input>(definition: Comparison<Input>): Comparison => definition;
