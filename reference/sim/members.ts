/**
 * The members of a simulated cooperative under churn: who has joined, who is away, and who has left for good.
 *
 * A member leaves by switching the machine off, so its peers get no goodbye. A member who returns has the same disk.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Cluster, NodePlace } from './cluster.ts';
import { createNewcomers, type Arrivals, type NewcomersOptions } from './newcomers.ts';
import type { FaultAction } from './nemesis/plan.ts';

/** What a member does, as the verb of a sentence. */
export type Move = 'joins' | 'leaves' | 'leaves for good' | 'returns';

/** What churn did in one run. */
export interface Turnover extends Arrivals {
  /** Members who left for good. */
  readonly left: number;
  /** Members who left and returned. */
  readonly returned: number;
  /** Acknowledged records that only members who left for good have stored. */
  readonly recordsGone: number;
}

export interface MembersOptions extends Pick<NewcomersOptions, 'later'> {
  readonly cluster: Cluster;
  /** How many of the last nodes are not members until they join. */
  readonly newcomers: number;
  /** Members whose nodes never start. They count as members who have left for good. */
  readonly absent?: readonly number[] | undefined;
  /** Whether a place runs a node that gets no records at the moment, because its key is no member's. */
  readonly isRefused?: ((place: NodePlace) => boolean) | undefined;
  /** The records that at least one of these places has stored, and no other place. */
  readonly storedOnlyBy: (places: ReadonlySet<number>) => ReadonlySet<RecordId>;
  /** Called before the node of the member starts or stops. */
  readonly moved?: ((index: number, move: Move) => void) | undefined;
}

export interface Members {
  /** The places that have joined and have not left for good. A member who is away is one of them. */
  current(): readonly NodePlace[];
  /** The current places that get records. Only they can agree in the end. */
  served(): readonly NodePlace[];
  /** Whether the node of this place should run now. */
  isPresent(index: number): boolean;
  /** False for a newcomer that has not caught up or has no credit. */
  mayPay(index: number): boolean;
  /** Whether every newcomer that has joined has also paid. */
  haveAllPaid(): boolean;
  /** The records that only members who left for good have stored. No remaining node can get them. */
  gone(): ReadonlySet<RecordId>;
  /** Makes a newcomer a member. The caller must start the node. */
  join(fault: Extract<FaultAction, { do: 'join' }>): void;
  /** Stops the node. */
  leave(index: number, isForGood: boolean): void;
  /** Marks a member who was away as present. The caller must start the node. */
  comeBack(index: number): void;
  turnover(): Turnover;
}

export const createMembers = (options: MembersOptions): Members => {
  const { cluster, later, storedOnlyBy, moved, isRefused } = options;
  const { honest, acknowledged } = cluster;
  const founders = honest.length - options.newcomers;
  const expected = new Set(honest.slice(founders).map(({ index }) => index));
  const away = new Set<number>();
  const left = new Set(options.absent);
  let returned = 0;

  const gone = (): ReadonlySet<RecordId> => storedOnlyBy(left);
  const newcomers = createNewcomers({ cluster, later, gone });
  const isMember = (index: number): boolean => !expected.has(index) && !left.has(index);
  const current = (): readonly NodePlace[] => honest.filter(({ index }) => isMember(index));

  return {
    current,
    served: () => current().filter((place) => !isRefused?.(place)),
    isPresent: (index) => isMember(index) && !away.has(index),
    mayPay: (index) => index < founders || newcomers.isReady(index),
    haveAllPaid: newcomers.haveAllPaid,
    gone,
    join(fault) {
      moved?.(fault.node, 'joins');
      expected.delete(fault.node);
      newcomers.add(fault);
    },
    leave(index, isForGood) {
      moved?.(index, isForGood ? 'leaves for good' : 'leaves');
      (isForGood ? left : away).add(index);
      cluster.crash(index);
    },
    comeBack(index) {
      moved?.(index, 'returns');
      away.delete(index);
      returned += 1;
    },
    turnover: () => ({
      ...newcomers.arrivals(),
      left: left.size,
      returned,
      recordsGone: [...gone()].filter((id) => acknowledged.has(id)).length,
    }),
  };
};
