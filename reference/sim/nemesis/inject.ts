/**
 * Fault injection: applies the actions of a plan to a cluster, and undoes each when its time is over.
 *
 * Actions may overlap. Network conditions (`weather`) form a stack: where several actions change the same condition,
 * the latest one that still lasts wins, and when all are over the network is calm again. `heal` ends every fault,
 * except the lies that are to last.
 */
import { LIES } from '../adversary/lies.ts';
import type { Liar } from '../adversary/liar.ts';
import type { Cluster, NodePlace } from '../cluster.ts';
import type { CouncilRun } from '../council/council.ts';
import type { Members } from '../members.ts';
import type { Conditions } from '../network/conditions.ts';
import type { Action, FaultAction } from './plan.ts';

export interface InjectorOptions {
  readonly cluster: Cluster;
  readonly members: Members;
  /** Returns the Byzantine member with this number. */
  readonly liarAt: (index: number) => Liar;
  /** Performs the actions of stewards. Only a run of the council has it. */
  readonly council?: Pick<CouncilRun, 'inject'> | undefined;
  /** The network conditions without faults. */
  readonly calm: Partial<Conditions>;
  /** Calls `run` later, between two steps of the simulation. */
  readonly later: (delayMs: number, run: () => void | Promise<void>) => void;
}

export interface Injector {
  inject(action: Action): void;
  heal(): void;
}

type Undo = () => void;

export const createInjector = (options: InjectorOptions): Injector => {
  const { cluster, members, later, calm } = options;
  const { network, honest } = cluster;
  /** The functions that end the active faults. `heal` calls all that are left. */
  const lasting = new Set<Undo>();
  const everywhere: Partial<Conditions>[] = [];
  const atNode = new Map<number, Partial<Conditions>[]>();

  const placeAt = (index: number): NodePlace => honest[index]!;

  /** Calls `undo` once: after `forMs` or in `heal`, whichever comes first. */
  const lastFor = (forMs: number, undo: Undo): void => {
    const end = (): void => {
      if (lasting.delete(end)) undo();
    };
    lasting.add(end);
    later(forMs, end);
  };

  const merged = (layers: readonly Partial<Conditions>[]): Partial<Conditions> =>
    Object.assign({}, ...layers) as Partial<Conditions>;

  const setEverywhere = (): void => network.set(merged([calm, ...everywhere]));

  /** Sets the conditions between this node and each other one. The faults of both ends apply to a pair. */
  const setNode = (index: number): void => {
    for (const { index: other, address } of cluster.places) {
      if (other === index) continue;
      const layers = [...(atNode.get(other) ?? []), ...(atNode.get(index) ?? [])];
      const conditions = layers.length === 0 ? undefined : merged(layers);
      network.setPair(placeAt(index).address, address, conditions);
      network.setPair(address, placeAt(index).address, conditions);
    }
  };

  const stack = <Layer>(layers: Layer[], layer: Layer, apply: () => void): Undo => {
    layers.push(layer);
    apply();
    return () => {
      layers.splice(layers.indexOf(layer), 1);
      apply();
    };
  };

  const restart = async (index: number): Promise<void> => {
    if (members.isPresent(index) && placeAt(index).node === undefined) await cluster.start(index);
  };

  const crash = ({
    node,
    point,
    survivors,
    downMs,
  }: Extract<FaultAction, { do: 'crash' }>): void => {
    const strikeNow = (): void => {
      if (placeAt(node).node === undefined) return;
      cluster.crash(node, survivors);
      later(downMs, () => restart(node));
    };
    if (point === 'now') strikeNow();
    else placeAt(node).disk.atNext(point, strikeNow);
  };

  const leave = ({ node, forMs }: Extract<FaultAction, { do: 'leave' }>): void => {
    members.leave(node, forMs === undefined);
    if (forMs === undefined) return;
    lastFor(forMs, () => {
      members.comeBack(node);
      later(0, () => restart(node));
    });
  };

  const addressesOf = (indices: readonly number[]): string[] =>
    indices.map((index) => placeAt(index).address);

  const swizzle = ({
    clog,
    free,
    stepMs,
    holdMs,
  }: Extract<FaultAction, { do: 'swizzle' }>): void => {
    const everybody = cluster.places.map(({ address }) => address);
    const spanMs = (2 * clog.length - 1) * stepMs + holdMs;
    for (const [turn, index] of clog.entries()) {
      later(turn * stepMs, () => {
        const { address } = placeAt(index);
        const others = everybody.filter((other) => other !== address);
        const freeAtMs = clog.length * stepMs + holdMs + free.indexOf(index) * stepMs;
        lastFor(Math.min(spanMs, freeAtMs - turn * stepMs), network.partition([address], others));
      });
    }
  };

  const inject = ({ deed: fault }: Action): void => {
    switch (fault.do) {
      case 'pay':
        if (members.mayPay(fault.from)) cluster.pay(fault.from, fault.to, BigInt(fault.amount));
        break;
      case 'join':
        members.join(fault);
        later(0, () => restart(fault.node));
        break;
      case 'leave':
        leave(fault);
        break;
      case 'weather':
        lastFor(fault.forMs, stack(everywhere, fault.conditions, setEverywhere));
        break;
      case 'slow': {
        const layers = atNode.getOrInsertComputed(fault.node, () => []);
        lastFor(
          fault.forMs,
          stack(layers, fault.conditions, () => setNode(fault.node)),
        );
        break;
      }
      case 'part': {
        const heals = fault.cuts.map(({ from, to }) =>
          network.block(addressesOf(from), addressesOf(to)),
        );
        lastFor(fault.forMs, () => heals.forEach((heal) => heal()));
        break;
      }
      case 'swizzle':
        swizzle(fault);
        break;
      case 'pause':
        cluster.pause(fault.node);
        lastFor(fault.forMs, () => cluster.resume(fault.node));
        break;
      case 'crash':
        crash(fault);
        break;
      case 'disk':
        placeAt(fault.node).disk.fail(new Error(fault.error), fault.kept);
        // If two faults of one disk overlap, the one that ends first ends both.
        lastFor(fault.forMs, () => placeAt(fault.node).disk.repair());
        break;
      case 'clock':
        cluster.setClock(fault.node, fault.offsetMs);
        break;
      case 'freeze':
        cluster.freezeClock(fault.node, true);
        lastFor(fault.forMs, () => cluster.freezeClock(fault.node, false));
        break;
      case 'dispute':
      case 'ambush':
      case 'propose':
      case 'withdraw':
      case 'upgrade':
      case 'reopen':
      case 'restore':
      case 'betray': {
        const stop = options.council?.inject(fault);
        if (stop && fault.do === 'betray' && fault.forMs !== undefined) lastFor(fault.forMs, stop);
        break;
      }
      case 'lie': {
        const stop = LIES[fault.lie]!.tell(options.liarAt(fault.liar));
        if (fault.forMs !== undefined) lastFor(fault.forMs, stop);
        break;
      }
    }
  };

  return {
    inject,
    heal() {
      for (const end of lasting) end();
      for (const { disk } of honest) disk.repair();
      network.heal();
    },
  };
};
