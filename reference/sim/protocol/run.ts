/** A run of `explore` as its properties ("laws") see it. */
import type { Event } from './events.ts';
import type { Nodes } from './nodes.ts';
import type { ProtocolCall, ProtocolRun } from '#contracts/protocol.ts';

/** The first event at each node that a chain of messages from this call reaches. */
const reachOf = (events: readonly Event[], { node, invokedAt }: ProtocolCall) => {
  const reached = new Map([[node, invokedAt]]);
  for (let at = invokedAt; at < events.length; at++) {
    const { node: to, what } = events[at]!;
    if ((what.on !== 'receive' && what.on !== 'copy') || reached.has(to)) continue;
    if ((reached.get(what.message.from) ?? Infinity) < what.message.sentAt) reached.set(to, at);
  }
  return reached;
};

/** The index of the event that ends a call: its answer, or the crash of its node. */
const endOf = (events: readonly Event[], call: ProtocolCall): number => {
  if (!call.crashed) return call.response?.at ?? Infinity;
  return events.findIndex(
    ({ node, what: { on } }, at) =>
      at > call.invokedAt && node === call.node && (on === 'crash' || on === 'stop'),
  );
};

/** Thrown if a property cannot be checked as it is written. That is no failure of a run, so it ends the search. */
export class Unusable extends TypeError {}

/** The run so far. The lists are copies, so a property may sort them. `views` gives the views, or throws. */
export const runOf = (
  nodes: Nodes,
  faultless: boolean,
  views: () => ProtocolRun['views'],
): ProtocolRun => {
  let reaches: Map<number, ReadonlyMap<string, number>> | undefined;
  return {
    faultless,
    history: [...nodes.history],
    outputs: [...nodes.outputs],
    get views() {
      return views();
    },
    mayKnow(first, second) {
      reaches ??= new Map();
      const reached = reaches.getOrInsertComputed(first.invokedAt, () =>
        reachOf(nodes.events, first),
      );
      return (reached.get(second.node) ?? Infinity) < endOf(nodes.events, second);
    },
  };
};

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
    'A law in "always" reads views. Move it to "invariants", which are judged whenever a view may have changed.',
  );
};
