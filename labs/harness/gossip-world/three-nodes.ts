/** The world of questions about nodes: ann, ben and cleo, linked to each other, and faults that they can have. */
import type { WorldRun } from './run.ts';
import type { Name, Step } from './step.ts';
import { play, type LayersOf } from './world.ts';

export const THREE_NODES: readonly Name[] = ['ann', 'ben', 'cleo'];

/** Plays a schedule among the three. */
export const playThreeNodes = (steps: readonly Step[], layersOf?: LayersOf): WorldRun =>
  play({ names: THREE_NODES, steps, seed: 'answers' }, layersOf);

/** A fault that a node can have. */
export interface PlantedFault {
  /** The part of the layer that is wrong. */
  readonly part: string;
  /** The rest of a sentence that begins with the node. */
  readonly does: string;
  readonly layers: ReturnType<LayersOf>;
}

/** Faults by their names. */
export type PlantedFaults = { readonly [fault: string]: PlantedFault };
