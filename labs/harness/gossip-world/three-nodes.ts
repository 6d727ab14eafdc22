/** The setup for the questions about faulty gossip nodes: ann, ben and cleo, all connected, and the type of a fault. */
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
  /** The fault's description, as the rest of a sentence whose subject is the node. */
  readonly does: string;
  readonly layers: ReturnType<LayersOf>;
}

/** Faults by their names. */
export type PlantedFaults = { readonly [fault: string]: PlantedFault };
