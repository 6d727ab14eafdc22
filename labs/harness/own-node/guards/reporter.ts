/** The interface through which the guards of a learner's own node report mistakes in the learner's layers. */

/** A function that a learner wrote. */
export type Culprit = readonly [layer: string, symbol: string];

/** `what` continues a sentence that begins with the layer: "Your gossip ...". */
export interface Reporter {
  /** Prints a warning, and the node goes on. Only the first warning about a function is shown. */
  warn(culprit: Culprit, what: string): void;
  /** A whole sentence about something that is no mistake. It is shown once. */
  note(sentence: string): void;
  /** Ends the node, before the current step is stored or sent. */
  fail(culprit: Culprit, what: string): never;
}
