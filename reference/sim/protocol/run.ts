/** A run of `explore` as its properties ("laws") see it. */
import type { Nodes } from './nodes.ts';
import type { ProtocolRun } from '#contracts/protocol.ts';

/** Thrown if a property cannot be checked as it is written. That is no failure of a run, so it ends the search. */
export class Unusable extends TypeError {}

/** The run so far. The lists are copies, so a property may sort them. `views` gives the views, or throws. */
export const runOf = (
  nodes: Nodes,
  faultless: boolean,
  views: () => ProtocolRun['views'],
): ProtocolRun => ({
  faultless,
  history: [...nodes.history],
  outputs: [...nodes.outputs],
  get views() {
    return views();
  },
  mayKnow: nodes.mayKnow,
});

/** The views of the running nodes. */
export const viewsOf = (nodes: Nodes): ProtocolRun['views'] => {
  try {
    return Object.fromEntries(nodes.views());
  } catch (error) {
    throw new Unusable((error as Error).message, { cause: (error as Error).cause });
  }
};

/** Stands in for the views in a law of `always`, which is not judged again when only a view changes. */
export const refuseViews = (): never => {
  throw new Unusable(
    'A law in "always" reads views. Move it to "invariants", which may read them.',
  );
};
