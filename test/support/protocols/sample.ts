/** A sample is a small protocol with its laws, in variants that are correct and variants with one planted mistake. */
import type { Draw, Protocol, ProtocolFault, ProtocolTypes } from '#contracts/protocol.ts';

/** A protocol and the names of its variants. */
export interface Sample {
  readonly name: string;
  /** Variants that keep every law. */
  readonly correct: readonly string[];
  /** The mistakes on which the scheduler was tuned. */
  readonly mistakes: readonly string[];
  /** Mistakes that were written after the scheduler was tuned. */
  readonly laterMistakes?: readonly string[];
  /** The protocol with this variant. Several differ in their number of nodes, and a search takes them in turn. */
  protocols(variant: string): readonly Protocol[];
}

interface SampleWith<Variant extends string> extends Sample {
  readonly correct: readonly Variant[];
  readonly mistakes: readonly Variant[];
  readonly laterMistakes?: readonly Variant[];
  protocols(variant: Variant): readonly Protocol[];
}

/** Makes `protocols` throw a `RangeError` for an unknown variant, which would otherwise run as the correct one. */
export const sampleOf = <Variant extends string>(sample: SampleWith<Variant>): Sample => ({
  ...sample,
  protocols(name) {
    const { correct, mistakes, laterMistakes = [] } = sample;
    const variant = [...correct, ...mistakes, ...laterMistakes].find((each) => each === name);
    if (!variant) throw new RangeError(`The sample ${sample.name} has no variant "${name}".`);
    return sample.protocols(variant);
  },
});

/** Infers the types of the roles as `explore` does, and then drops them, so that all samples fit in one list. */
export const protocolOf = <const Roles extends { [Name in keyof Roles]: ProtocolTypes }>(
  protocol: Protocol<Roles>,
): Protocol => protocol as unknown as Protocol;

/** The faults of every sample but the snapshot. */
export const FAULTS: readonly ProtocolFault[] = ['reorder', 'lose', 'duplicate', 'crash', 'skew'];

/** The names of three nodes. */
export const THREE_NAMES: readonly string[] = ['ann', 'ben', 'cleo'];

/** A request to a register. */
export type ReadOrWrite = { kind: 'read' } | { kind: 'write'; value: number };

/** Two requests in five are writes, and each writes a value of its own. */
export const readOrWrite = (draw: Draw): ReadOrWrite =>
  draw.next() < 0.4 ? { kind: 'write', value: draw.unique() } : { kind: 'read' };
