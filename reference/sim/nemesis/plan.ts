/**
 * The types of a simulation's plan, and the functions that print and filter it. A plan lists all payments and faults of
 * a run as data. It is generated from the seed before the run begins, so it can be printed, counted and shrunk. Each
 * action includes its own end, so removing one leaves all others unchanged.
 *
 * A _place_ is the index of a member in the cluster, and a _liar_ is a Byzantine member without a node.
 */
import { counted } from '#reference/terminal/printable.ts';
import { listed } from '#reference/terminal/lists.ts';
import type { Conditions } from '../network/conditions.ts';
import type { DiskOperation } from '../disk.ts';

/** A block in one direction: the nodes in `from` cannot reach those in `to`. */
export interface Cut {
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** What stewards decide on. The serial number makes the decisions of one run differ. */
export type Matter =
  | { readonly kind: 'grant' | 'ruling' | 'checkpoint' | 'member'; readonly serial: number }
  /** The key of one place is replaced by that of another, or by a key that has no node. */
  | { readonly kind: 'replace'; readonly old: number; readonly by: number | undefined }
  | { readonly kind: 'stewards'; readonly places: readonly number[] };

/** What people and lying stewards do in a run of the council. People wait until their node lets them. */
export type CouncilAction =
  | { readonly do: 'dispute'; readonly node: number }
  /** All in `by` propose the same decision and approve it. After `afterMs`, the `approvers` say yes too. */
  | {
      readonly do: 'propose';
      readonly matter: Matter;
      readonly by: readonly number[];
      readonly approvers: readonly number[];
      readonly afterMs: number;
    }
  /** A steward withdraws her proposal, unless her node answers that it is too late. */
  | { readonly do: 'withdraw'; readonly node: number; readonly matter: Matter }
  /** A node of `CouncilPlan.earlier` starts again with this version. */
  | { readonly do: 'upgrade'; readonly node: number }
  /** From now on, these stewards agree to reopen as soon as their nodes allow it. */
  | { readonly do: 'reopen'; readonly nodes: readonly number[] }
  /**
   * A steward makes a backup, and the nodes in `behind` are cut off. After `afterMs` or later, she restores the backup.
   * Then she reaches only those nodes for `forMs`.
   */
  | {
      readonly do: 'restore';
      readonly node: number;
      readonly behind: readonly number[];
      readonly afterMs: number;
      readonly forMs: number;
    }
  /** The next steward who signs a ballot of this step is cut off from all nodes, before it can send that ballot. */
  | { readonly do: 'ambush'; readonly step: 'prevote' | 'precommit'; readonly forMs: number }
  /** A steward uses a tactic of `council/liars.ts`. If `forMs` is undefined, it goes on after the faults. */
  | {
      readonly do: 'betray';
      readonly liar: number;
      readonly tactic: string;
      readonly forMs: number | undefined;
    };

/** The founding stewards of a run of the council. */
export interface CouncilPlan {
  /** How many of the first nodes are stewards. */
  readonly honest: number;
  /** How many of the liars, counted from the first, are stewards. */
  readonly liars: number;
  /** The stewards whose nodes never start. */
  readonly absent: readonly number[];
  /** If defined, the honest stewards are online one after the other, each for this time. */
  readonly sessionMs: number | undefined;
  /** The stewards who vote like an earlier version until they upgrade, at the latest when the faults end. */
  readonly earlier?: readonly number[];
  /** The key of the last node is no member's, so it can replace one. Until then, that node gets no records. */
  readonly hasNewKey?: boolean;
}

/** A payment, a fault or a council action. Nodes are named by their place, from 0. Times are virtual milliseconds. */
export type FaultAction =
  | CouncilAction
  | { readonly do: 'pay'; readonly from: number; readonly to: number; readonly amount: number }
  /** Changes the conditions of the whole network for a while. If two actions change one condition, the later wins. */
  | { readonly do: 'weather'; readonly forMs: number; readonly conditions: Partial<Conditions> }
  /** Changes the conditions for a while, for all frames to or from one node. */
  | {
      readonly do: 'slow';
      readonly node: number;
      readonly forMs: number;
      readonly conditions: Partial<Conditions>;
    }
  | { readonly do: 'part'; readonly forMs: number; readonly cuts: readonly Cut[] }
  /** Cuts off the nodes in `clog`, one after the other, and reconnects them in the order of `free`. */
  | {
      readonly do: 'swizzle';
      readonly clog: readonly number[];
      readonly free: readonly number[];
      readonly stepMs: number;
      readonly holdMs: number;
    }
  | { readonly do: 'pause'; readonly node: number; readonly forMs: number }
  /** Crashes a node: now, or when its next commit is asked for or becomes durable. */
  | {
      readonly do: 'crash';
      readonly node: number;
      readonly point: 'now' | DiskOperation;
      /** How many of the pending commits, counted from the first, become durable without being confirmed. */
      readonly survivors: number;
      readonly downMs: number;
    }
  | {
      readonly do: 'disk';
      readonly node: number;
      readonly forMs: number;
      readonly error: string;
      /** Whether the writes of a failed commit are stored anyway. */
      readonly kept: boolean;
    }
  /** From now on, the node's wall clock is ahead by `offsetMs`. */
  | { readonly do: 'clock'; readonly node: number; readonly offsetMs: number }
  | { readonly do: 'freeze'; readonly node: number; readonly forMs: number }
  /** A newcomer starts its node for the first time. When it is admitted and has caught up, it makes this payment. */
  | { readonly do: 'join'; readonly node: number; readonly to: number; readonly amount: number }
  /** A member switches its machine off. If `forMs` is undefined, the member never returns. */
  | { readonly do: 'leave'; readonly node: number; readonly forMs: number | undefined }
  /** A liar uses a behaviour of `adversary/lies.ts`. If `forMs` is undefined, it goes on to the end of the run. */
  | {
      readonly do: 'lie';
      readonly liar: number;
      readonly lie: string;
      readonly forMs: number | undefined;
    };

export interface Action {
  /** The time since the beginning of the faults. */
  readonly atMs: number;
  /** The name of the action's source: a nemesis, or a word such as `pay` or `churn`. */
  readonly nemesis: string;
  readonly deed: FaultAction;
}

export interface Plan {
  readonly seed: string;
  readonly nodes: number;
  /** The number of Byzantine members. They have no node, and do not count in `nodes`. */
  readonly liars: number;
  /** How many of the last nodes are not founders, and run only after they have joined. The default is 0. */
  readonly newcomers?: number;
  /** The nodes that each node dials. By default a node dials all others. Every node also dials the Byzantine nodes. */
  readonly peers?: readonly (readonly number[])[];
  /** By default the first node is the only steward, and the laws of the council are not checked. */
  readonly council?: CouncilPlan;
  /** The actions, sorted by time. */
  readonly actions: readonly Action[];
  /** The faults end here, at the latest. */
  readonly spanMs: number;
}

/** The size and the duration of the run for which a nemesis generates faults. */
export interface NemesisContext {
  readonly nodes: number;
  readonly spanMs: number;
}

/** The plan with only the actions that have these numbers. The first action has the number 1. */
export const keep = (plan: Plan, numbers: ReadonlySet<number>): Plan => ({
  ...plan,
  actions: plan.actions.filter((_, index) => numbers.has(index + 1)),
});

/** Sorts actions by time. Actions with equal times keep their order. */
export const inOrder = (actions: readonly Action[]): Action[] =>
  actions.toSorted((left, right) => left.atMs - right.atMs);

const seconds = (milliseconds: number): string => `${(milliseconds / 1_000).toFixed(1)} s`;

const names = (places: readonly number[]): string =>
  places.map((place) => place + 1).join('+') || 'nobody';

const conditionsText = (conditions: Partial<Conditions>): string =>
  Object.entries(conditions)
    .map(
      ([name, value]) => `${name} ${typeof value === 'number' ? Number(value.toFixed(3)) : value}`,
    )
    .join(', ');

const matterText = (matter: Matter): string => {
  if (matter.kind === 'stewards') return `the stewards ${names(matter.places)}`;
  if (matter.kind !== 'replace') return `${matter.kind} ${matter.serial}`;
  return `to replace key ${matter.old + 1} by ${matter.by === undefined ? 'a new key' : `key ${matter.by + 1}`}`;
};

const spanText = (forMs: number | undefined): string =>
  forMs === undefined ? 'to the end' : `for ${seconds(forMs)}`;

/** An action in words: nodes are counted from 1 here, as everywhere people read them. */
export const describeFault = (fault: FaultAction): string => {
  switch (fault.do) {
    case 'pay':
      return `node ${fault.from + 1} acknowledges ${fault.amount} to node ${fault.to + 1}`;
    case 'weather':
      return `for ${seconds(fault.forMs)} everywhere: ${conditionsText(fault.conditions)}`;
    case 'slow':
      return `for ${seconds(fault.forMs)} at node ${fault.node + 1}: ${conditionsText(fault.conditions)}`;
    case 'part':
      return `for ${seconds(fault.forMs)} nothing goes ${fault.cuts
        .map(({ from, to }) => `${names(from)} > ${names(to)}`)
        .join(', ')}`;
    case 'swizzle':
      return `clogs ${names(fault.clog)}, a node every ${seconds(fault.stepMs)}, holds for ${seconds(fault.holdMs)}, frees ${names(fault.free)}`;
    case 'pause':
      return `node ${fault.node + 1} is stopped for ${seconds(fault.forMs)}`;
    case 'crash': {
      const point = { now: '', asked: ' at its next commit', durable: ' after its next commit' };
      const count = fault.survivors;
      const kept = counted(count, 'commit under way survives', 'commits under way survive');
      return `node ${fault.node + 1} loses power${point[fault.point]}, back after ${seconds(fault.downMs)}${count === 0 ? '' : `; ${kept}`}`;
    }
    case 'disk':
      return `for ${seconds(fault.forMs)} the disk of node ${fault.node + 1} says ${fault.error}${fault.kept ? ', and keeps what it was given' : ''}`;
    case 'clock':
      return `the clock of node ${fault.node + 1} is ${seconds(Math.abs(fault.offsetMs))} ${fault.offsetMs < 0 ? 'behind' : 'ahead'}`;
    case 'freeze':
      return `the clock of node ${fault.node + 1} stands still for ${seconds(fault.forMs)}`;
    case 'join':
      return `node ${fault.node + 1} joins, catches up, then acknowledges ${fault.amount} to node ${fault.to + 1}`;
    case 'leave':
      return `node ${fault.node + 1} leaves${fault.forMs === undefined ? ' for good' : `, back after ${seconds(fault.forMs)}`}`;
    case 'lie':
      return `liar ${fault.liar + 1} tells "${fault.lie}" ${spanText(fault.forMs)}`;
    case 'dispute':
      return `node ${fault.node + 1} disputes its first payment`;
    case 'withdraw':
      return `node ${fault.node + 1} withdraws ${matterText(fault.matter)}`;
    case 'upgrade':
      return `node ${fault.node + 1} upgrades`;
    case 'reopen':
      return `node ${names(fault.nodes)} agrees to reopen`;
    case 'restore':
      return `node ${fault.node + 1} makes a backup, and ${names(fault.behind)} is cut off; after ${seconds(fault.afterMs)}, it restores the backup and reaches only that side for ${seconds(fault.forMs)}`;
    case 'propose':
      if (fault.by.length === 0)
        return `node ${names(fault.approvers)} approves ${matterText(fault.matter)}`;
      return `node ${names(fault.by)} proposes ${matterText(fault.matter)}; after ${seconds(fault.afterMs)}, ${names(fault.approvers)} approves`;
    case 'ambush':
      return `the next steward who signs a ${fault.step} is cut off for ${seconds(fault.forMs)}`;
    case 'betray':
      return `liar ${fault.liar + 1} uses the tactic "${fault.tactic}" ${spanText(fault.forMs)}`;
  }
};

/** A plan as text, with one line for each action, numbered as in `keep`. */
export const describePlan = ({ actions }: Plan): string[] => {
  const width = Math.max(0, ...actions.map(({ nemesis }) => nemesis.length));
  return actions.map(({ atMs, nemesis, deed }, index) =>
    [
      String(index + 1).padStart(4),
      seconds(atMs).padStart(8),
      nemesis.padEnd(width),
      describeFault(deed),
    ].join('  '),
  );
};

/** The peers of a plan, a line for each node. No lines if every node dials all others. */
export const describePeers = ({ peers = [] }: Plan): string[] =>
  peers.map((dialled, node) => `node ${node + 1} dials ${names(dialled)}`);

/** The stewards of a plan, in a few lines. No lines if it is no run of the council. */
export const describeStewards = ({ council, nodes }: Plan): string[] => {
  if (!council) return [];
  const { honest, liars, absent, sessionMs, earlier = [] } = council;
  const from = (first: number, count: number): string =>
    names(Array.from({ length: count }, (_, index) => first + index));
  return [
    `honest stewards: ${from(0, honest)}; lying stewards: ${from(nodes, liars)}`,
    ...(absent.length === 0 ? [] : [`never online: ${names(absent)}`]),
    ...(earlier.length === 0 ? [] : [`of an earlier version at first: ${names(earlier)}`]),
    ...(sessionMs
      ? [`the honest stewards are online in turn, each for ${seconds(sessionMs)}`]
      : []),
  ];
};

/** Numbers as they are typed: `1-4,7`. */
export const numbersText = (numbers: Iterable<number>): string => {
  const runs: [first: number, last: number][] = [];
  for (const number of [...numbers].sort((left, right) => left - right)) {
    const run = runs.at(-1);
    if (run && run[1] === number - 1) run[1] = number;
    else runs.push([number, number]);
  }
  return runs.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`)).join(',');
};

/** Parses a text such as `1-4,7`. Undefined if it is malformed, or has a number outside 1 to `max`. */
export const readNumbers = (text: string, max: number): ReadonlySet<number> | undefined => {
  const numbers = new Set<number>();
  for (const part of listed(text)) {
    const groups = /^(?<first>\d{1,6})(?:-(?<last>\d{1,6}))?$/.exec(part)?.groups;
    if (!groups) return undefined;
    const first = Number(groups['first']);
    const last = Number(groups['last'] ?? groups['first']);
    if (first < 1 || last > max || first > last) return undefined;
    for (let number = first; number <= last; number++) numbers.add(number);
  }
  return numbers;
};
