/**
 * The server of `demo stay` and `lab capstone stay`: the live page with all nodes, and buttons to pay, cut and heal.
 *
 *   GET  /          the live page
 *   POST /overview  a `Wish`; the answer has the overviews of the nodes that run
 *   POST /act       an `Act`; it uses the methods behind the commands `pay` and `fault`
 */
import { randomBytes } from 'node:crypto';
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import type { Json } from '#contracts/identifiers.ts';
import { callNode, readControl, sceneOf, type Control } from '#reference/daemon/serving/client.ts';
import { jsonRoute, startGuarded } from '#reference/daemon/serving/guard.ts';
import { servePage } from '#reference/daemon/serving/page/page.ts';
import { wishShape } from '#reference/daemon/serving/scenes.ts';
import type { Act, Acted, Scene, Wish } from '#reference/picture/live/scene.ts';
import type { Actor } from './node-process.ts';

/** How to reach each node, by the name of its member. */
export type Controls = ReadonlyMap<string, Control>;

/** Reads how to reach these nodes. A node that has stopped is left out. */
export const controlsOf = async (actors: readonly Actor[]): Promise<Controls> => {
  const controls = new Map<string, Control>();
  for (const { home, name } of actors) {
    const control = await readControl(home.controlPath);
    if (control) controls.set(name, control);
  }
  return controls;
};

/** A running server. `address` and `token` are for `pageOf`. */
export interface DemoPage extends Omit<Control, 'pid'> {
  close(): Promise<void>;
}

const actShape = (names: readonly string[]) =>
  z.discriminatedUnion('act', [
    z.object({ act: z.literal('pay'), from: z.enum(names), to: z.enum(names), amount: z.string() }),
    z.object({ act: z.literal('cut'), side: z.array(z.enum(names)) }),
    z.object({ act: z.literal('heal') }),
  ]);

/** Collects the page's data from all nodes. If a visitor has stopped a node, the others are still shown. */
const sceneOfAll = async (controls: Controls, wish: Wish, timeoutMs: number): Promise<Scene> => {
  const answers = await Promise.allSettled(
    [...controls.values()].map((it) => sceneOf(it, wish, timeoutMs)),
  );
  const nodes = answers.flatMap((each) => (each.status === 'fulfilled' ? each.value.nodes : []));
  if (nodes.length === 0) throw new Fault('node_not_running', 'no node of the demo answers');
  return { nodes, canAct: true };
};

const perform = async (controls: Controls, act: Act): Promise<Acted> => {
  /** Calls a method of a node. Resolves to undefined if the node does not answer. */
  const ask = (name: string, method: string, params: Json) =>
    callNode(controls.get(name)!, method, params).catch(() => undefined);
  if (act.act === 'pay') {
    const paid = await ask(act.from, 'ledger.pay', { to: act.to, amount: act.amount });
    if (paid?.ok) return { ok: true };
    const reason = paid ? `refuses: ${paid.reason}` : 'does not answer';
    return { ok: false, reason: `the node of ${act.from} ${reason}` };
  }
  // The answers are not awaited: a stopped node has no connections to cut or heal, and the page's next update shows the
  // result.
  const names = [...controls.keys()];
  if (act.act === 'heal') {
    for (const name of names) void ask(name, 'network.fault', { heal: true });
  } else {
    const cut = names.filter((name) => !act.side.includes(name));
    for (const name of act.side) void ask(name, 'network.fault', { cut });
  }
  return { ok: true };
};

/** Serves the page on loopback, at a port that the kernel chooses. A node that needs more than `timeoutMs` is not shown. */
export const startDemoPage = async (controls: Controls, timeoutMs = 2_000): Promise<DemoPage> => {
  const token = randomBytes(32).toString('base64url');
  const server = await startGuarded({
    routes: {
      'GET /': servePage,
      'POST /overview': jsonRoute(wishShape, (wish) => sceneOfAll(controls, wish, timeoutMs)),
      'POST /act': jsonRoute(actShape([...controls.keys()]), (act) => perform(controls, act)),
    },
    openRoutes: ['GET /'],
    token,
    tokenWords: 'the token of the address that the demo printed',
  });
  return { ...server, token };
};
