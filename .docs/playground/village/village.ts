/**
 * The village of the playground: five nodes of the reference in the simulator. It has no clock and no socket. Time
 * passes only in `pass`.
 */
import type { Did } from '../../../reference/contracts/identifiers.ts';
import { readSettings } from '../../../reference/config.ts';
import { referenceLayers } from '../../../reference/layers/layers.ts';
import { createOverview } from '../../../reference/operations/overview/overview.ts';
import { formatAmount, parseAmount } from '../../../reference/operations/shared/amounts.ts';
import type { Act, Acted, Scene } from '../../../reference/picture/live/scene.ts';
import { createCluster, CURRENCY, TOPIC } from '../../../reference/sim/cluster.ts';

export interface Village {
  /** Lets simulated time pass. Afterwards the clocks of the nodes show `nowMs`, in milliseconds since 1970. */
  pass(durationMs: number, nowMs: number): void;
  scene(): Scene;
  /** A payment resolves when it is on the simulated disk, so time must pass for it. */
  act(act: Act): Promise<Acted>;
}

interface Payment {
  readonly from: string;
  readonly to: string;
  readonly amount: string;
  readonly memo?: string;
}

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'eli'];
/** A slow network, so that a visitor can follow an entry. */
const CONDITIONS = { delayMsMin: 300, delayMsMax: 400 };
/** Simulated time in which the nodes link, before the first scene. */
const LINKING_MS = 1_000;

/** The first payments, one after the other. */
const MORNING: readonly Payment[] = [
  { from: 'ben', to: 'ann', amount: '6', memo: 'roof repair' },
  { from: 'dora', to: 'cleo', amount: '4', memo: 'child care' },
  { from: 'ann', to: 'eli', amount: '3', memo: 'bread for a week' },
];
const MORNING_GAP_MS = 1_500;

/** Founds the village at this time, and links its nodes. */
export const createVillage = async (foundedAtMs: number): Promise<Village> => {
  const cluster = createCluster({
    seed: 'village',
    nodes: NAMES.length,
    names: NAMES,
    settings: readSettings(),
    layersOf: () => referenceLayers,
  });
  const pass: Village['pass'] = (durationMs, nowMs) => {
    cluster.runFor(durationMs);
    for (const { index } of cluster.places)
      cluster.setClock(index, nowMs - cluster.scheduler.now());
  };
  pass(0, foundedAtMs - LINKING_MS);
  for (const { index } of cluster.places) await cluster.start(index);
  pass(LINKING_MS, foundedAtMs);
  cluster.network.set(CONDITIONS);

  const nodes = new Map(cluster.places.map(({ index, node }) => [NAMES[index]!, node!]));
  const overviews = [...nodes.values()].map(createOverview);
  const { decimals } = cluster.cooperative.genesis.currencies[0]!;

  const pay = async ({ from, to, amount: typed, memo }: Payment): Promise<Acted> => {
    const amount = parseAmount(typed, decimals);
    if (!amount.ok) return amount;
    const [payer, payee] = [nodes.get(from)!, nodes.get(to)!];
    const paid = await payer.pay({
      currency: CURRENCY,
      to: payee.did,
      amount: amount.value,
      ...(memo && { memo }),
    });
    if (paid.ok || paid.status !== 'over_limit') return paid;
    const limit = formatAmount(payer.credit(TOPIC, payer.did).limit, decimals);
    return { ok: false, reason: `${from} may owe at most ${limit} ${CURRENCY}` };
  };
  for (const [place, payment] of MORNING.entries()) {
    cluster.scheduler.after((place + 0.3) * MORNING_GAP_MS, () => void pay(payment));
  }

  /** The nodes that are not on the same side as this one. */
  const across = (side: readonly string[], name: string): readonly Did[] =>
    [...nodes].flatMap(([other, { did }]) =>
      side.includes(other) === side.includes(name) ? [] : did,
    );

  return {
    pass,
    // Notices name commands, and a visitor has no terminal.
    scene: () => ({
      nodes: overviews.map((it) => ({ ...it.of({}), attention: [] })),
      canAct: true,
    }),
    async act(act) {
      if (act.act === 'pay') return pay(act);
      for (const [name, node] of nodes) {
        if (act.act === 'heal') node.heal();
        else node.cut(across(act.side, name));
      }
      return { ok: true };
    },
  };
};
