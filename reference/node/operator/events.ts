/**
 * Distributes the events of a node. `emit` passes an event to all watchers. `count` is for minor faults, such as a
 * refused record: it counts and logs them, and reports to the trust layer which peer caused them.
 */
import type { Cancel, Host } from '#contracts/host.ts';
import type { Node, NodeCount, NodeEvent } from '#contracts/node.ts';
import type { ConductReports } from '../peers/conduct-reports.ts';
import type { CountedFields, Counters } from './counters.ts';

export interface EventsOptions {
  readonly host: Pick<Host, 'log'>;
  readonly counters: Pick<Counters, 'onEvent' | 'onCounted'>;
  readonly conductReports: Pick<ConductReports, 'onCounted'>;
}

export interface Events extends Pick<Node, 'watch'> {
  /** How often each event was counted. */
  readonly counts: Node['counters'];
  readonly emit: (event: NodeEvent) => void;
  readonly count: (event: NodeCount, fields: CountedFields) => void;
}

/** The counted events that are logged as warnings, because the node's owner must see them. */
export const WARNINGS: ReadonlySet<NodeCount> = new Set(['records_overdue', 'records_expired']);

export const createEvents = ({ host, counters, conductReports }: EventsOptions): Events => {
  const watchers = new Set<(event: NodeEvent) => void>();
  const counts = new Map<NodeCount, number>();
  return {
    emit(event) {
      counters.onEvent(event);
      for (const watcher of watchers) watcher(event);
    },
    count(event, fields) {
      counts.set(event, (counts.get(event) ?? 0) + 1);
      counters.onCounted(event, fields.peer);
      conductReports.onCounted(event, fields.peer);
      host.log(WARNINGS.has(event) ? 'warn' : 'debug', event, fields);
    },
    counts: () => counts,
    watch(watcher): Cancel {
      watchers.add(watcher);
      return () => void watchers.delete(watcher);
    },
  };
};
