/**
 * The types that describe any protocol to `explore` and to the labs: the code of its nodes, the faults that they
 * tolerate, and the properties (`Laws`) that must hold. The reference node does not use these types.
 */

/** The data types of one kind of node. Declare only those that the node uses. All values are copied as JSON. */
export interface ProtocolTypes {
  /** The messages that the node sends and receives. */
  message?: unknown;
  /** The state that the node keeps on its disk. */
  stored?: unknown;
  /** The requests that a user makes to the node. */
  operation?: unknown;
  /** The node's answers to requests. */
  result?: unknown;
  /** The values that the node passes to `emit`. */
  output?: unknown;
  /** The part of its state that the node returns from `view`. */
  view?: unknown;
}

/**
 * A node's only way to the network, the disk and the clock. `send`, `store`, `emit` and an answer are _actions_: the
 * node can crash between any two of them.
 */
export interface ProtocolHost<Types extends ProtocolTypes = ProtocolTypes> {
  /** The name of this node. */
  readonly self: string;
  /** The names of all nodes, including this one, or the names of the nodes with one role. */
  nodes(role?: string): string[];
  /** The last state that the node stored before this start. At the first start it is undefined. */
  readonly stored: Types['stored'] | undefined;
  /** Replaces the state on the disk, immediately and atomically. Nothing else survives a crash. */
  store(state: Types['stored']): void;
  /**
   * Sends a copy of the message, which can be delayed by any time. A message to the node itself crosses the network
   * too.
   */
  send(to: string, message: Types['message']): void;
  /** Calls `elapsed(name)` once after the delay. It replaces a timer of the same name. */
  setTimer(name: string, delayMs: number): void;
  cancelTimer(name: string): void;
  /** Reports an event that answers no request, such as "decided" or "delivered". Properties find it in `outputs`. */
  emit(output: Types['output']): void;
  /** The node's own clock, in milliseconds. */
  now(): number;
  /** A random number, at least 0 and below 1. Each start of each node has a random sequence of its own. */
  random(): number;
}

/** How a running node reacts. All handlers are synchronous. */
export interface ProtocolHandlers<Types extends ProtocolTypes = ProtocolTypes> {
  receive(from: string, message: Types['message']): void;
  /** Handles a user's request. The node may call `answer` at most once, in this handler or in a later one. */
  request?(operation: Types['operation'], answer: (result: Types['result']) => void): void;
  /** Handles a timer that has expired. */
  elapsed?(timer: string): void;
  /**
   * Returns the state that properties see in `views`, and that the picture of a run shows on the node's card. It must
   * change nothing, and may read only the node's own state and `host.now()`.
   */
  view?(): Types['view'];
}

/** The code of a node. It is called at the start and again after each crash, so keep all state inside it. */
export type ProtocolNode<Types extends ProtocolTypes = ProtocolTypes> = (
  host: ProtocolHost<Types>,
) => ProtocolHandlers<Types>;

/** Random choices for a request. */
export interface Draw {
  /** A random number, at least 0 and below 1. */
  next(): number;
  /** A random item of the list, which must not be empty. */
  pick<const Item>(list: readonly Item[]): Item;
  /** Returns 1, 2, 3, and so on in each run. Unique values show which write a read has seen. */
  unique(): number;
}

/** Nodes that run the same code. */
export interface ProtocolRole<Types extends ProtocolTypes = ProtocolTypes> {
  readonly code: ProtocolNode<Types>;
  /** The names of the nodes. A name must have no space and no semicolon. */
  readonly names: readonly string[];
  /** Generates a request to `node`. Without this function, these nodes get no requests while faults happen. */
  readonly request?: ((draw: Draw, node: string) => NoInfer<Types>['operation']) | undefined;
  /** How many requests may wait for their answers at one node. By default there is no limit. */
  readonly openRequestsMax?: number | undefined;
  /** The requests that each running node gets at the end of a run, one after the other. */
  readonly lastRequests?: ((node: string) => readonly NoInfer<Types>['operation'][]) | undefined;
  /** How many of these nodes may crash and never restart, with or without the fault `crash`. Default: 0. */
  readonly mayDie?: number | undefined;
}

/**
 * The kinds of faults in a run. Even without any fault, a message can be delayed by any time.
 *
 * - `reorder`: a message overtakes an earlier one between the same two nodes.
 * - `lose`: messages are lost, singly or in a partition.
 * - `duplicate`: a message arrives again.
 * - `crash`: any node crashes, and restarts with what it has stored. Messages that arrive meanwhile are lost.
 * - `skew`: clocks differ by up to a minute.
 */
export type ProtocolFault = 'reorder' | 'lose' | 'duplicate' | 'crash' | 'skew';

/** A request and its answer. `invokedAt` and `at` count the events of the run, so they give the true order. */
export interface ProtocolCall<Input = unknown, Output = unknown> {
  readonly node: string;
  readonly input: Input;
  readonly invokedAt: number;
  readonly response?: { readonly output: Output; readonly at: number };
  /** The node crashed before it answered. */
  readonly crashed: boolean;
  /** How often the node had crashed before this request. Calls with the same count share the node's memory. */
  readonly earlierCrashes?: number;
  /** Whether the request is one of the `lastRequests`. */
  readonly last: boolean;
  /**
   * Whether the request was made without disturbance: it is the first step of the run or directly follows a `calm`
   * step, and the next step is a `calm` too. A `calm` runs the nodes without faults, and here it must leave no node
   * down.
   */
  readonly undisturbed?: boolean;
}

/** The data of a run that a property can check. With several roles, `Types` is the union of their types. */
export interface ProtocolRun<Types = ProtocolTypes> {
  /** All requests, in the order in which they were made. */
  readonly history: readonly ProtocolCall<
    Extract<Required<Types>, { operation: unknown }>['operation'],
    Extract<Required<Types>, { result: unknown }>['result']
  >[];
  /** All values that nodes have emitted, in order. */
  readonly outputs: readonly {
    readonly node: string;
    readonly value: Extract<Required<Types>, { output: unknown }>['output'];
    readonly at: number;
  }[];
  /** The view of each node that runs now. */
  readonly views: { readonly [node: string]: Extract<Required<Types>, { view: unknown }>['view'] };
  /** The run has no fault, no delay, and one request at a time. */
  readonly faultless: boolean;
  /**
   * Whether `second` may know of `first`: a chain of messages leads from the invocation of `first` to the node of
   * `second`, before `second` ends. On one node, that needs no message.
   */
  readonly mayKnow: (first: ProtocolCall, second: ProtocolCall) => boolean;
}

/**
 * Properties by name. A property is violated if its function returns `false`, returns a text that describes the
 * problem, or throws.
 */
export interface Laws<Run> {
  readonly [name: string]: (run: Run) => boolean | string | void;
}

/**
 * A protocol, the faults that it tolerates, and its properties. `Roles` has the types of each role, and is inferred
 * from their code.
 */
export interface Protocol<
  Roles extends { [Name in keyof Roles]: ProtocolTypes } = Record<string, ProtocolTypes>,
> {
  /** The roles by name. Together they may have at most 32 nodes. */
  readonly roles: { readonly [Name in keyof Roles]: ProtocolRole<Roles[Name]> };
  /**
   * The faults that the protocol tolerates. There is no default, so that a new kind of fault never fails an old test.
   */
  readonly faults: readonly ProtocolFault[];
  /** The clock drift, from 0 (the default) to 0.5. With 0.1, clocks and timers run up to a tenth fast or slow. */
  readonly drift?: number | undefined;
  /** How long the nodes run after the faults have ended, and how long a last request may take. Default: 10 000. */
  readonly settleMs?: number | undefined;
  /** Safety properties about `history` and `outputs`. They must hold after every handler. */
  readonly always?: Laws<Omit<ProtocolRun<Roles[keyof Roles]>, 'views'>> | undefined;
  /** Safety properties that need `views`. They are checked after every handler. */
  readonly invariants?: Laws<ProtocolRun<Roles[keyof Roles]>> | undefined;
  /**
   * Liveness properties. They are checked after the faults have ended, `settleMs` has passed and the last requests are
   * made.
   */
  readonly eventually?: Laws<ProtocolRun<Roles[keyof Roles]>> | undefined;
  /**
   * Situations that the search must reach, such as "another primary takes over". Each must return true after some
   * handler of at least one run. A replay does not demand them.
   */
  readonly sometimes?: Laws<ProtocolRun<Roles[keyof Roles]>> | undefined;
}
