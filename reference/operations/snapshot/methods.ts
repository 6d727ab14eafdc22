/** The methods that save and verify a node's snapshot, which holds the state of its coordination with other nodes. */
import { Fault } from '#contracts/faults.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import type { CoordinationState, SnapshotStatus, SnapshotStore } from '#contracts/snapshot.ts';
import { change, method, none, ok } from '../shared/method.ts';

/** How much a state holds, in numbers. */
const extent = ({ topics, subscriptions, clocks, ownTips }: CoordinationState) => ({
  topics: topics.length,
  subscriptions: Object.values(subscriptions).reduce((sum, dids) => sum + dids.length, 0),
  clocks: Object.values(clocks).reduce((sum, clock) => sum + Object.keys(clock).length, 0),
  ownTips: Object.keys(ownTips).length,
});

const view = (outcome: Outcome<CoordinationState, SnapshotStatus>) =>
  outcome.ok
    ? ({ status: 'good', ...extent(outcome.value) } as const)
    : { status: outcome.status, reason: outcome.reason };

const storeOf = (node: Node): SnapshotStore => {
  if (node.snapshots) return node.snapshots;
  throw new Fault('usage', 'this node keeps no snapshots: it has no directory');
};

const save = async (node: Node) => {
  storeOf(node);
  await node.keep();
  return ok(extent(node.coordination()));
};

/**
 * Checks both generations, the current and the previous one. Refuses unless the current one is good, because a start
 * that falls back to the previous one gives a warning.
 */
const verify = async (node: Node) => {
  const snapshots = storeOf(node);
  const current = await snapshots.read('current');
  const previous = await snapshots.read('previous');
  if (current.ok) return ok({ current: view(current), previous: view(previous) });
  const rest = previous.ok ? 'the generation before is good' : previous.reason;
  return refused(current.status, `${current.reason}; ${rest}`);
};

export const snapshotMethods = {
  'snapshot.save': change('saves topics, subscriptions and clocks now', none, save),
  'snapshot.verify': method('checks the current and the previous snapshot', none, verify),
};
