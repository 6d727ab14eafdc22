/**
 * The type of the sandbox that keeps graded code away from files, the network and other programs.
 * `grading/node/sandbox.ts` finds the sandbox of this computer.
 */
export interface Sandbox {
  /** The limits of the code, as the rest of a sentence: `cannot reach files, programs or network`. */
  readonly words: string;
  /** A command that turns into Node.js in the same process, so time, memory and signals are those of the child. */
  readonly wrapper: readonly string[];
  /** The option that turns on the permission model of Node.js. */
  readonly permission?: string;
}
