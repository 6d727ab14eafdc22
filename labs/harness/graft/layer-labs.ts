/**
 * Decides which labs build a layer that a real node or a swarm can run. A teacher's own lab may be an exercise that
 * neither of them runs.
 */
import type { NodeLayers } from '#contracts/layers.ts';
import type { Lab } from '#labs/catalog.ts';

/** The names of the node's layers. Importing the layers themselves would slow down the start of `npm run lab`. */
const NODE_LAYERS: { readonly [Name in keyof NodeLayers]: true } = {
  content: true,
  frames: true,
  mailbox: true,
  trust: true,
  ledger: true,
  records: true,
  gossip: true,
  reconciliation: true,
  quarantine: true,
  snapshot: true,
  discovery: true,
  swarm: true,
  council: true,
};

/** Whether a lab builds a layer of the node. The hierarchy of lab 13 is a layer of the course, but not of a node. */
export const isOfNode = ({ layer, adapter }: Lab): boolean =>
  adapter !== undefined && Object.hasOwn(NODE_LAYERS, layer);

/** Why `node start with` cannot run the layer of a lab; undefined if it can. */
export const objectionTo = (lab: Lab): string | undefined => {
  if (!isOfNode(lab)) return 'is no layer of a node';
  const isOfCouncil = lab.layer === 'swarm' || lab.layer === 'council';
  return isOfCouncil
    ? 'counts the votes of the council, where only the reference votes'
    : undefined;
};

/** Whether a lab's row in the catalogue gives `graft` something to run. */
export const hasGraft = (lab: Lab): boolean =>
  isOfNode(lab) || lab.swarmStory !== undefined || lab.hasCluster === true;

/** Where `graft` runs the code of a lab, such as `a real node`. */
export const graftPlace = (lab: Lab): string =>
  [
    ...(lab.swarmStory ? ['many agents in one process'] : []),
    ...(isOfNode(lab) ? ['a real node'] : []),
    ...(lab.hasCluster ? ['three real servers'] : []),
  ].join(', then in ');

/** Whether a node or a swarm can run the code of a lab. */
export const isLayer = (lab: Lab): boolean =>
  lab.swarmStory !== undefined || lab.adapter !== undefined;
