/** What the worker and the page of the three ledgers send each other. */
import type { Design, Tolerance } from '../../../reference/sim/ledgers/designs.ts';
import type { Act, Attempt } from '../../../reference/sim/ledgers/village.ts';

export type Request = Act | { readonly act: 'reset' };

export interface NodeView {
  readonly name: string;
  /** The owner's balance, as this node has it. */
  readonly balance: number | undefined;
  readonly isLeader: boolean;
}

export interface AttemptView extends Attempt {
  /** The number of votes that the payment's node has collected for it. Only the quorum ledger has votes. */
  readonly votes: number | undefined;
  /** Whether any node has decided that it does not count. */
  readonly isRejected: boolean;
}

/** One design. */
export interface Column {
  readonly design: Design['name'];
  readonly quorum: number;
  readonly tolerates: Tolerance;
  readonly nodes: readonly NodeView[];
  readonly attempts: readonly AttemptView[];
  readonly hasConverged: boolean;
}

export interface Scene {
  readonly columns: readonly Column[];
  /** The groups of nodes that can reach each other. */
  readonly sides: readonly (readonly number[])[];
  readonly stopped: readonly number[];
  /** The visitor's last act. `sinceMs`: for a heal or a restart the beginning of the fault that it ends, else `atMs`. */
  readonly last: { readonly act: Act['act']; readonly atMs: number; readonly sinceMs: number };
}

/** Describes the faults that a design tolerates, as in `tolerates 2 crashes, no liar`. */
export const toleranceText = ({ crashed, byzantine }: Tolerance): string =>
  `tolerates ${crashed}\u00A0${crashed === 1 ? 'crash' : 'crashes'}` +
  (byzantine === 0
    ? ', no\u00A0liar'
    : ` or ${byzantine}\u00A0${byzantine === 1 ? 'liar' : 'liars'}`);

/** `61 ms` or `9.6 s`: how long an answered payment took. */
export const tookText = ({ askedAtMs, answeredAtMs = askedAtMs }: Attempt): string => {
  const tookMs = Math.round(answeredAtMs - askedAtMs);
  return tookMs < 1_000 ? `${tookMs}\u00A0ms` : `${(tookMs / 1_000).toFixed(1)}\u00A0s`;
};
