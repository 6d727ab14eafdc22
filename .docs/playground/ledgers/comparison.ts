/** Three villages of five nodes, one for each design. Every act happens in all three, at the same virtual time. */
import {
  gossipDesign,
  quorumDesign,
  raftDesign,
  toleranceOf,
} from '../../../reference/sim/ledgers/designs.ts';
import { NAMES, nodesOf } from '../../../reference/sim/ledgers/ledger.ts';
import { createVillage, type Act } from '../../../reference/sim/ledgers/village.ts';
import type { Column, Scene } from './scene.ts';

const SETUP = { seed: 'village', nodes: 5, loss: 0 };
/** The payment that is made at the start, so that the first scene shows something. */
const FIRST: Act = { act: 'pay', from: 'ben', to: 'cleo', amount: 2 };

export interface Comparison {
  act(act: Act): Promise<void>;
  pass(durationMs: number): Promise<void>;
  scene(): Scene;
}

export const createComparison = async (): Promise<Comparison> => {
  const designs = [gossipDesign(), quorumDesign(), raftDesign()];
  const villages = await Promise.all(designs.map((design) => createVillage(design, SETUP)));
  const first = villages[0]!;
  let last: Scene['last'];
  /** When each fault began. The key is the number of a stopped node, or `partition`. */
  const faultsAtMs = new Map<number | 'partition', number>();

  const act: Comparison['act'] = async (asked) => {
    const atMs = first.nowMs();
    const fault = 'node' in asked ? asked.node : 'partition';
    if (asked.act === 'cut' || asked.act === 'stop') faultsAtMs.set(fault, atMs);
    const isRepair = asked.act === 'heal' || asked.act === 'restart';
    last = { act: asked.act, atMs, sinceMs: isRepair ? (faultsAtMs.get(fault) ?? atMs) : atMs };
    for (const village of villages) await village.act(asked);
  };

  const columnOf = (index: number): Column => {
    const { ledger, attempts, hasConverged } = villages[index]!;
    return {
      design: designs[index]!.name,
      quorum: designs[index]!.quorum(SETUP.nodes),
      tolerates: toleranceOf(designs[index]!, SETUP.nodes),
      nodes: nodesOf(SETUP).map((node) => {
        const [name, balances] = [NAMES[node]!, ledger.balances(node)];
        const isLeader = ledger.leaders?.().includes(node) ?? false;
        return { name, balance: balances && (balances.get(name) ?? 0), isLeader };
      }),
      attempts: attempts.map((attempt) => ({
        ...attempt,
        votes: ledger.votes?.(attempt),
        isRejected: nodesOf(SETUP).some((node) => ledger.counts(node, attempt) === false),
      })),
      hasConverged: hasConverged(),
    };
  };

  await act(FIRST);
  return {
    act,
    async pass(durationMs) {
      for (const village of villages) await village.pass(durationMs);
    },
    scene: () => ({
      columns: designs.map((_, index) => columnOf(index)),
      sides: first.sides(),
      stopped: [...first.stopped],
      last,
    }),
  };
};
