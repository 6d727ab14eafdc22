/**
 * The protocol between the grader and a child, the process or Web Worker that runs the code under test. Each message is
 * one JSON value, and the host (Node.js or the browser) carries it.
 */
import type { Place } from '#checkpoint';

/** The file name of the bundled code under test in stack traces. */
export const SCRIPT = 'parts-under-test.js';

/** What follows that file name if the script is instrumented: if it calls the step counter. */
export const COUNTED_SUFFIX = '?counted';

/** The name of the step counter in an instrumented script. Underscores follow it if the code has this name too. */
export const COUNTER_NAME = '$steps';

/** The id that a request uses instead of a check's id to run the checkpoint's comparison. */
export const VERSUS = 'versus';

/** The id that a request uses instead of a check's id to run `hasTheIdea`. */
export const IDEA = 'idea';

/** The input of an `IDEA` request: a check's id, and an index into that check's `uses`. */
export interface IdeaInput {
  readonly check: string;
  readonly use: number;
}

/** The resource limits of a child. */
export interface Limits {
  /** The time limit for starting the kit script. A machine that needs longer cannot grade. */
  readonly startMs: number;
  /** The time limit for one input, and for loading the parts, if steps are not counted. */
  readonly replyMs: number;
  /** The heap limit. */
  readonly memoryMB: number;
  /** The size limit for one observation, serialized as JSON. */
  readonly observationMB: number;
  /** The limit on the console output that is kept for one input. */
  readonly printedCharactersMax: number;
}

export const LIMITS: Limits = {
  startMs: 5_000,
  replyMs: 2_000,
  memoryMB: 256,
  observationMB: 4,
  printedCharactersMax: 2_000,
};

/**
 * If steps are counted, the time limit is this many times as long. It is then only a backstop for work that is not
 * counted, such as that of a regular expression.
 */
export const BACKSTOP_FACTOR = 5;

/**
 * A request that controls the warm-up, before any code is loaded. With `true`, the child runs the kit's own code so
 * that the engine optimises it. With `false`, the child stops after the current input, and replies `ready`.
 */
export interface RehearsalRequest {
  readonly rehearse: boolean;
}

/**
 * Bundled code under test. The script evaluates to a function that takes `require` and returns the parts: the exports
 * of each file.
 */
export interface Script {
  readonly script: string;
  /** The script's name in stack traces. */
  readonly filename: string;
  /** Whether the script is instrumented. Its function then takes the step counter too. */
  readonly isCounted?: boolean;
}

/** A request to load the parts from one script. It must come before any `ObserveRequest`. */
export interface LoadRequest extends Script {
  /** The scripts of the learner's other labs, by lab number, for requests that use their layers. */
  readonly others?: { readonly [lab: string]: Script };
  /** Whether the code may call `require`. Only the reference may. */
  readonly trusted: boolean;
  readonly limits: Limits;
}

/** A request to run the inputs of one check. It cancels the remaining inputs of the previous request. */
export interface ObserveRequest {
  readonly batch: number;
  readonly check: string;
  readonly inputs: readonly unknown[];
  /** The numbers of the labs whose layers are used. The reference supplies the remaining layers. */
  readonly others?: readonly string[];
  /** The exports to replace with the reference's versions. */
  readonly standIns?: readonly Place[];
}

export type ChildRequest = RehearsalRequest | LoadRequest | ObserveRequest;

/** The outcome of running one input, or of loading the parts. */
export type ChildOutcome =
  | { readonly kind: 'observed'; readonly observation: unknown }
  | { readonly kind: 'unfinished'; readonly task: string; readonly stack: string }
  | {
      readonly kind: 'threw';
      readonly name: string;
      readonly message: string;
      readonly stack: string;
    }
  /** The check tried to measure memory in a browser, or to count steps under a debugger. */
  | { readonly kind: 'unmeasured'; readonly what: 'memory' | 'steps' }
  /** The observation is an unexpected promise, or is too large. */
  | { readonly kind: 'unusable'; readonly reason: string };

/** A report that the code was stopped. After `steps`, the child drops the rest of the request, but lives on. */
export interface ChildExit {
  readonly kind: 'died';
  readonly how: 'steps' | 'time' | 'memory' | 'ended';
  /** A one-line explanation, as a sentence without its subject: `was still running after 2 s`. */
  readonly reason: string;
  /** The stack trace at the moment of the stop. It is empty if it is not known. */
  readonly stack?: string;
}

/** Returns the `reason` for a child that exceeded this time limit. */
export const timeoutText = (limitMs: number): string =>
  `was still running after ${limitMs / 1000} s`;

/** The console output of the code under test, up to a size limit. */
export interface ConsoleOutput {
  /** The output as it was printed, truncated at the end. */
  readonly printed?: string;
  /** The output of simulated nodes, with the names that their world uses, truncated at the beginning. */
  readonly printedByNodes?: string;
}

export const printedIn = ({ printed, printedByNodes }: ConsoleOutput): ConsoleOutput => ({
  ...(printed !== undefined && { printed }),
  ...(printedByNodes !== undefined && { printedByNodes }),
});

/** A message from the child to the grader. */
export type ChildMessage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'begun'; readonly batch: number }
  | ({ readonly batch: number } & Reply);

/** Everything that the grader receives about one input. */
export type Reply = (ChildOutcome | ChildExit) &
  ConsoleOutput & {
    /** The share of its budget that the input has used, if steps are counted. */
    readonly budgetShare?: number;
  };

/** This environment variable is set for a child that runs under a debugger. */
export const DEBUGGED = 'MURMURATION_DEBUGGED';

/** This environment variable lists, as JSON, the missing built-ins for which the child sets traps. */
export const TRAPS = 'MURMURATION_TRAPS';

/**
 * If this environment variable is set, the child writes lines with two numbers to this descriptor: its resident memory
 * in MB, and its processor time in ms.
 */
export const USAGE_REPORTS = {
  variable: 'MURMURATION_USAGE_REPORTS',
  descriptor: 4,
  intervalMs: 25,
} as const;
