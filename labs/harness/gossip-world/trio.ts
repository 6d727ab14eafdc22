/** The world of questions about nodes: ann, ben and cleo, linked to each other, and faults that they can have. */
import type { Run } from './run.ts';
import type { Name, Step } from './step.ts';
import { play, type LayersOf } from './world.ts';

export const TRIO: readonly Name[] = ['ann', 'ben', 'cleo'];

/** Plays a schedule among the three. */
export const playTrio = (steps: readonly Step[], layersOf?: LayersOf): Run =>
  play({ names: TRIO, steps, seed: 'answers' }, layersOf);

/** A fault that a node can have. */
export interface Specimen {
  /** The part of the layer that is wrong. */
  readonly part: string;
  /** The rest of a sentence that begins with the node. */
  readonly does: string;
  readonly layers: ReturnType<LayersOf>;
}

/** Faults by their names. */
export type Specimens = { readonly [fault: string]: Specimen };
