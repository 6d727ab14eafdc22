/** Simulated nodes for the tests of what the live page gets from its node. */
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createOverview } from '#reference/operations/overview/overview.ts';
import type { Wish } from '#reference/picture/live/scene.ts';
import { CURRENCY, TOPIC, type ClusterOptions } from '#reference/sim/cluster.ts';
import {
  allAgree,
  answerOf,
  nodeOf,
  recordsOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';

/** Three linked nodes. By default, ann is the only steward. */
export const village = async (options: Partial<ClusterOptions> = {}) => {
  const cluster = await startCluster('overview', 3, { names: ['ann', 'ben', 'cleo'], ...options });
  const nodes = cluster.places.map(nodeOf) as [Node, Node, Node];
  const overviews = new Map(nodes.map((node) => [node, createOverview(node)]));
  await run(cluster, 3_000);
  const of = (node: Node, wish: Wish = {}) => overviews.get(node)!.of(wish);
  const agree = () => runUntil(cluster, () => allAgree(cluster));
  const done = async <Value>(promise: Promise<{ ok: true; value: Value } | { ok: false }>) => {
    const outcome = await answerOf(cluster, promise);
    if (!outcome.ok) throw new Error(JSON.stringify(outcome));
    await agree();
    return outcome.value;
  };
  const pay = (from: Node, to: Pick<Node, 'did'>, more = {}) =>
    done(from.pay({ currency: CURRENCY, to: to.did, amount: 10n, ...more }));
  /** The member signs their first entry again with other memos, until the new entry displaces the first, or does not. */
  const fork = async (index: number, displaces = true) => {
    const { signer } = cluster.places[index]!;
    const records = referenceLayers.records({
      content: referenceLayers.content(),
      network: nodes[0].network.id,
    });
    const {
      id,
      signature: _,
      ...draft
    } = recordsOf(cluster.places[0]!).find(({ author }) => author === signer.did)!;
    for (let count = 0; ; count += 1) {
      const twin = records.sign({ ...draft, body: { ...draft.body, memo: `${count}` } }, signer);
      if (displaces ? twin.id > id : twin.id < id) continue;
      await answerOf(cluster, nodes[0].imported(TOPIC, [asJson(twin)]));
      await agree();
      return twin.id;
    }
  };
  const notices = (node: Node) =>
    of(node).attention.map(
      ({ text, command }) => `${text} [${command?.replace('npm run node ', '')}]`,
    );
  return { cluster, nodes, of, done, pay, fork, notices };
};
