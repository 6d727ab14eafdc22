/** The protocol between the grader and a child. Each message is one JSON value, and the host carries it. */
import type { Place } from '#checkpoint';

/** The name under which the parts appear in stacks. */
export const SCRIPT = 'parts-under-test.js';

/** The name by which the checkpoint's comparison is asked for, as a check is by its id. */
export const VERSUS = 'versus';

/** The name by which `hasTheIdea` is asked for. */
export const IDEA = 'idea';

/** One of the `uses` of a check, by its index. */
export interface IdeaInput {
  readonly check: string;
  readonly use: number;
}

/** What a child may use. */
export interface Limits {
  /** Until the kit is up; a machine that needs longer cannot grade. */
  readonly startMs: number;
  /** For one input, and for loading the parts. */
  readonly replyMs: number;
  /** Of the heap. */
  readonly memoryMB: number;
  /** Of one observation, as JSON. */
  readonly observationMB: number;
  /** Kept of what the code prints while it works on one input. */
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
 * Before the first request. `true`: the child runs the kit's own code, which makes that code fast. `false`: it stops
 * after the current input, and answers `ready`.
 */
export interface RehearsalRequest {
  readonly rehearse: boolean;
}

/** Code under test: a script that evaluates to a function of `require`, which gives the parts. */
export interface Script {
  readonly script: string;
  /** The name under which it appears in stacks. */
  readonly filename: string;
}

/** The first request: the parts, as one script. */
export interface LoadRequest extends Script {
  /** The learner's other labs by number, for checks that ask for them. */
  readonly others?: { readonly [lab: string]: Script };
  /** May `require`: the reference alone. */
  readonly trusted: boolean;
  readonly limits: Limits;
}

/** Every later request: the inputs of one check. It ends the work on the request before it. */
export interface ObserveRequest {
  readonly batch: number;
  readonly check: string;
  readonly inputs: readonly unknown[];
  /** Numbers of the labs whose layers are in place; the reference fills the rest. */
  readonly others?: readonly string[];
  /** Exports that the reference's replace. */
  readonly standIns?: readonly Place[];
}

export type ChildRequest = RehearsalRequest | LoadRequest | ObserveRequest;

/** What came of one input, or of loading. */
export type ChildOutcome =
  | { readonly kind: 'observed'; readonly observation: unknown }
  | { readonly kind: 'unfinished'; readonly task: string; readonly stack: string }
  | {
      readonly kind: 'threw';
      readonly name: string;
      readonly message: string;
      readonly stack: string;
    }
  /** The check tried to measure memory, and the host cannot do that. */
  | { readonly kind: 'unmeasured' }
  /** What came back is no JSON, or too much. */
  | { readonly kind: 'unusable'; readonly reason: string };

/** The child is no more. */
export interface ChildExit {
  readonly kind: 'died';
  readonly how: 'time' | 'memory' | 'ended';
  /** One line, in words, without a subject: `was still running after 2 s`. */
  readonly reason: string;
  /** Where the code was when its time ran out; empty if that is not known. */
  readonly stack?: string;
}

/** Returns the `reason` for a child that exceeded this time limit. */
export const timeoutText = (limitMs: number): string =>
  `was still running after ${limitMs / 1000} s`;

/** What the code printed, capped. */
export interface ConsoleOutput {
  /** As it was printed, from the beginning. */
  readonly printed?: string;
  /** What nodes of a world printed, with the names of the world, up to the end. */
  readonly printedByNodes?: string;
}

export const printedIn = ({ printed, printedByNodes }: ConsoleOutput): ConsoleOutput => ({
  ...(printed !== undefined && { printed }),
  ...(printedByNodes !== undefined && { printedByNodes }),
});

/** A line from the child. */
export type ChildMessage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'begun'; readonly batch: number }
  | ({
      readonly batch: number;
      /** Processor time that the code took for it. Other work on the computer does not change it. */
      readonly spentMs: number;
    } & ChildOutcome &
      ConsoleOutput);

/** What the grading process learns about one input. */
export type Reply = (ChildOutcome | ChildExit) & ConsoleOutput;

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
