/**
 * The types with which a lab in the simulator of `explore` declares its nodes: their roles, the requests of users, the
 * faults to tolerate, and the laws (properties of a run).
 */
import type { Finding } from '#checkpoint';
import type { ProtocolFault, ProtocolRole, ProtocolRun } from '#contracts/protocol.ts';
import type { Operation } from './operations.ts';

/** A role as `explore` takes it. Its code is what the learner's file exports under the name of the role. */
export interface Role extends Omit<ProtocolRole, 'code'> {
  /** An example of each request. Without `request`, a search picks from these, and gives each number a new value. */
  readonly operations?: readonly Operation[];
  /** Whether this node takes a request that has the form of an example. By default it does. */
  readonly takes?: (operation: Operation, node: string) => boolean;
}

/** Returns what is wrong with a run. It never sees a message, so it cannot fail a design with other messages. */
export type Law = (run: ProtocolRun) => Finding | undefined;

export interface Cluster {
  /** The name with which a line of a schedule begins, in lower case: `3 replicas`. */
  readonly name: string;
  /** The learner's file that exports the roles. */
  readonly file: string;
  readonly roles: { readonly [name: string]: Role };
  /** The faults that may happen. Besides these, messages can always be late, and overtake each other. */
  readonly faults: readonly ProtocolFault[];
  /** Safety laws, which hold wherever a run is cut off. The first one that is broken is reported. */
  readonly always: readonly Law[];
  /** Safety laws that read the nodes' views. They are judged each time a node has handled an event. */
  readonly invariants?: readonly Law[];
  /** Liveness laws, which are judged only after a `calm`. */
  readonly eventually?: readonly Law[];
  /**
   * Whether the nodes send their state again and again. A verdict then shows only the messages that change something.
   */
  readonly gossips?: boolean;
  /** Whether a `calm` that does not come to rest lets time pass until the next timer, which can end the retries. */
  readonly allowsImmediateRetries?: boolean;
  /** The nodes that get their `lastRequests`, in this order. By default, each node has one turn. */
  readonly lastTurns?: readonly string[];
  /** Returns why the laws cannot judge a schedule, if they assume something of the users. */
  readonly refusalOf?: (steps: readonly string[]) => string | undefined;
}

export const namesIn = ({ roles }: Cluster): string[] =>
  Object.values(roles).flatMap(({ names }) => names);

/** The name of the role of this node. */
export const roleOf = ({ roles }: Cluster, node: string): string | undefined =>
  Object.keys(roles).find((role) => roles[role]!.names.includes(node));

export const takes = (cluster: Cluster, node: string, operation: Operation): boolean =>
  cluster.roles[roleOf(cluster, node)!]!.takes?.(operation, node) ?? true;

/** The examples of requests to this node. */
export const operationsOf = (cluster: Cluster, node: string): readonly Operation[] =>
  (cluster.roles[roleOf(cluster, node) ?? '']?.operations ?? []).filter((operation) =>
    takes(cluster, node, operation),
  );
