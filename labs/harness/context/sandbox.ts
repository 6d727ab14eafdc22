/**
 * The type of the sandbox that keeps graded code away from files, the network and other programs.
 * `grading/node/sandbox.ts` finds the sandbox of this computer.
 */
export interface Sandbox {
  /** A command that turns into Node.js in the same process, so time, memory and signals are those of the child. */
  readonly wrapper: readonly string[];
}
