/**
 * The topology of a simulated network: which address reaches which, and what happens to frames between them.
 *
 * Every direction has conditions of its own (`conditions.ts`). In addition, a _block_ cuts a direction off completely.
 * A partition consists of blocks in both directions.
 */
import { createConditionTable, type Conditions } from './conditions.ts';
import type { Path } from './link.ts';
import { createPath, drawDelayMs } from './path.ts';
import type { Random } from '../random.ts';
import type { Scheduler } from '../scheduler.ts';
import type { TrafficBook } from './traffic.ts';

/** Ends one partition or block. A second call does no harm. */
export type Heal = () => void;

export interface Topology {
  /** Changes the conditions of the whole network. The overrides of pairs stay. */
  set(conditions: Partial<Conditions>): void;
  /** Overrides conditions from one address to another. Undefined removes the overrides. */
  setPair(from: string, to: string, conditions: Partial<Conditions> | undefined): void;
  /** Nothing passes between two addresses of different sets; an address in no set reaches all. */
  partition(...sets: readonly (readonly string[])[]): Heal;
  /** Blocks everything from the addresses in `from` to those in `to`. The other direction does not change. */
  block(from: readonly string[], to: readonly string[]): Heal;
  /** Ends every partition and block. */
  heal(): void;
  /** One direction of a new link. */
  path(from: string, to: string): Path;
  /** Sends one handshake message. It arrives unless the direction is cut off. */
  travel(from: string, to: string, arrive: () => void): void;
}

export interface TopologyOptions {
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly conditions: Partial<Conditions>;
  readonly traffic: TrafficBook;
  /** Called when an address may have become reachable or unreachable. */
  readonly changed: () => void;
}

interface Block {
  readonly from: ReadonlySet<string>;
  readonly to: ReadonlySet<string>;
}

export const createTopology = (options: TopologyOptions): Topology => {
  const { scheduler, random, traffic, changed } = options;
  const chances = {
    delay: random.fork('delay'),
    drop: random.fork('drop'),
    duplicate: random.fork('duplicate'),
    cut: random.fork('cut'),
  };
  const handshakeChance = random.fork('handshake');
  const table = createConditionTable(options.conditions);
  const blocks = new Set<Block>();

  const blocked = (from: string, to: string): boolean => {
    for (const block of blocks) if (block.from.has(from) && block.to.has(to)) return true;
    return false;
  };

  const raise = (added: readonly Block[]): Heal => {
    for (const block of added) blocks.add(block);
    changed();
    return () => {
      for (const block of added) blocks.delete(block);
      changed();
    };
  };

  return {
    set(conditions) {
      table.set(conditions);
      changed();
    },
    setPair(from, to, conditions) {
      table.setPair(from, to, conditions);
      changed();
    },
    partition(...sets) {
      const parts = sets.map((set) => new Set(set));
      return raise(
        parts.flatMap((from) => parts.filter((to) => to !== from).map((to) => ({ from, to }))),
      );
    },
    block: (from, to) => raise([{ from: new Set(from), to: new Set(to) }]),
    heal() {
      blocks.clear();
      changed();
    },
    path: (from, to) =>
      createPath({
        from,
        to,
        scheduler,
        chances,
        traffic,
        conditions: () => table.of(from, to),
        blocked: () => blocked(from, to),
      }),
    travel(from, to, arrive) {
      const cutOff = (): boolean => blocked(from, to) || table.of(from, to).dropRate === 1;
      if (cutOff()) return;
      scheduler.after(drawDelayMs(table.of(from, to), handshakeChance), () => {
        if (!cutOff()) arrive();
      });
    },
  };
};
