/** Tells which requests in a run of `explore` may know of each other: Lamport's relation _happened before_. */
import type { Event } from './events.ts';
import type { ProtocolCall, ProtocolRun } from '#contracts/protocol.ts';

/** The first event at each node that a chain of messages from one call reaches, among the events before `end`. */
interface Reach {
  readonly reached: Map<string, number>;
  end: number;
}

const extend = (reach: Reach, events: readonly Event[]): void => {
  const { reached } = reach;
  for (; reach.end < events.length; reach.end++) {
    const { node: to, what } = events[reach.end]!;
    if ((what.on !== 'receive' && what.on !== 'copy') || reached.has(to)) continue;
    if ((reached.get(what.message.from) ?? Infinity) < what.message.sentAt)
      reached.set(to, reach.end);
  }
};

/** The index of the event that ends a call: its answer, or the crash of its node. */
const endOf = (events: readonly Event[], call: ProtocolCall): number => {
  if (!call.crashed) return call.response?.at ?? Infinity;
  return events.findIndex(
    ({ node, what: { on } }, at) =>
      at > call.invokedAt && node === call.node && (on === 'crash' || on === 'stop'),
  );
};

/** The function `mayKnow` for a list of events that grows. It reads each event only once for each call. */
export const mayKnowIn = (events: readonly Event[]): ProtocolRun['mayKnow'] => {
  const reaches: Reach[] = [];
  return ({ node, invokedAt }, second) => {
    const reach = (reaches[invokedAt] ??= {
      reached: new Map([[node, invokedAt]]),
      end: invokedAt,
    });
    if (!reach.reached.has(second.node)) extend(reach, events);
    return (reach.reached.get(second.node) ?? Infinity) < endOf(events, second);
  };
};
