/** Simulated nodes for the tests of forks and replaced keys, and entries that are signed outside of a node. */
import { asJson } from '#contracts/records.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { createOverview } from '#reference/operations/overview/overview.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import {
  membersAgree,
  answerOf,
  nodeOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';

/** ann is a steward, and ben too if there are two. The sixth key is no member. */
export const village = async (stewards = 1) => {
  const names = ['ann', 'ben', 'cleo', 'dan', 'emil'];
  const cluster = await startCluster('keys', 6, { names, stewards, unlisted: 1 });
  const nodes = cluster.places.map(nodeOf);
  const [ann, ben, cleo, dan, emil, fresh] = nodes;
  const overviews = new Map(nodes.map((node) => [node, createOverview(node)]));
  await run(cluster, 3_000);
  const agree = async () => {
    await run(cluster, 1_000);
    await runUntil(cluster, () => membersAgree(cluster));
  };
  const ask = (node, method, params = {}) => answerOf(cluster, runMethod(node, method, params));
  const must = async (node, method, params = {}) => {
    const answer = await ask(node, method, params);
    if (!answer.ok) throw new Error(JSON.stringify(answer));
    return answer.value;
  };
  const records = referenceLayers.records({
    content: referenceLayers.content(),
    network: ann.network.id,
  });
  /** A payment that a copy of emil's key signs after this entry, or as its first one. The amount is in hours. */
  const sign = (after, to, hours, more = {}, signer = cluster.places[4].signer) => {
    const amount = String(hours * 100);
    const accounts = [
      { account: to.did, debit: amount },
      { account: emil.did, credit: amount },
    ];
    const draft = {
      kind: 'icn/entry/1',
      network: ann.network.id,
      topic: TOPIC,
      author: emil.did,
      sequence: (after?.sequence ?? 0) + 1,
      previous: after?.id ?? null,
      parents: [],
      timestamp: after?.timestamp ?? 1,
      body: { accounts },
    };
    return records.sign({ ...draft, ...more }, signer);
  };
  const spread = async (...entries) => {
    await answerOf(cluster, ann.imported(entries[0].topic, entries.map(asJson)));
    await agree();
  };
  const propose = async (wish) => {
    const proposed = await must(ann, 'council.propose', wish);
    await agree();
    await run(cluster, 5_000);
    return proposed;
  };
  const overview = (node) => overviews.get(node).of({});
  const notices = (node) => overview(node).attention.map(({ text }) => text);
  const people = { ann, ben, cleo, dan, emil, fresh };
  return { cluster, ...people, agree, ask, must, sign, spread, propose, overview, notices };
};
