/** A run of `explore` as its properties ("laws") see it. */
import type { Nodes } from './nodes.ts';
import type { ProtocolRun } from '#contracts/protocol.ts';

/** Thrown if a property cannot be checked as it is written. That is no failure of a run, so it ends the search. */
export class Unusable extends TypeError {}

/** A law in `always` inherits this getter, so that it can still copy its run with a spread. */
const WITHOUT_VIEWS = {
  get views(): never {
    throw new Unusable(
      'A law in "always" reads views. Move it to "invariants", which may read them.',
    );
  },
};

/** The run so far, without its views. The lists are copies, so a property may sort them. */
export const runOf = (nodes: Nodes, faultless: boolean): ProtocolRun =>
  Object.assign(Object.create(WITHOUT_VIEWS) as typeof WITHOUT_VIEWS, {
    faultless,
    history: [...nodes.history],
    outputs: [...nodes.outputs],
    mayKnow: nodes.mayKnow,
  });

/** The run so far, with the views of the running nodes. `onViews` is called when a property reads them. */
export const runWithViews = (
  nodes: Nodes,
  faultless: boolean,
  onViews?: () => void,
): ProtocolRun => ({
  ...runOf(nodes, faultless),
  get views() {
    onViews?.();
    try {
      return Object.fromEntries(nodes.views());
    } catch (error) {
      throw new Unusable((error as Error).message, { cause: (error as Error).cause });
    }
  },
});
