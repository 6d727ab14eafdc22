/**
 * The types with which a lab draws its checks for `npm run lab NN html`. The lab's row in the catalogue loads its
 * pictures, and its checkpoint does not, so grading does not wait for them.
 */
import type { Drawing } from '#reference/picture/drawing.ts';
import type { Finding } from './checkpoint.ts';

/** The picture of one check. Its functions are called in the grading process. */
export interface Picture<Input = unknown, Observation = unknown> {
  /**
   * Draws what the code did, in at least one drawing. With a finding, it marks the wrong part; without one, it marks
   * nothing. Wherever the observation has a value from the code under test, that value can be any JSON.
   */
  draw(input: Input, observation: Observation, finding: Finding | undefined): readonly Drawing[];
  /** The input to draw if the check does not fail. The default is the first one. */
  example?(inputs: readonly Input[]): Input;
  /** The same input, with a flag that makes `observe` record what only the picture needs. The verdict stays the same. */
  detailed?(input: Input): Input;
}

/** The pictures of a lab. */
export interface Pictures {
  /** The pictures, by the id of their check. A check whose failure is neither a run nor a graph has none. */
  readonly checks: { readonly [id: string]: Picture };
  /** The check that shows the idea of the lab best. It is drawn if no check fails. */
  readonly showcase: string;
}
