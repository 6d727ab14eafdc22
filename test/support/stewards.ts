/** Stewards in the simulator, asked as their commands ask them. */
import type { Json } from '#contracts/identifiers.ts';
import { printStatus } from '#reference/commands/node/council/status-lines.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod, type ResultOf } from '#reference/operations/methods.ts';
import type { Cluster, ClusterOptions } from '#reference/sim/cluster.ts';
import { asEarlierVersion } from '#reference/sim/council/direct.ts';
import { answerOf, nodeOf, run, startCluster } from './clusters.ts';

export const names = ['ann', 'ben', 'cleo', 'dan', 'eve'];
export const [ann, ben, cleo, dan, eve] = [0, 1, 2, 3, 4] as const;

export const over = (cluster: Cluster) => {
  const at = (index: number) => nodeOf(cluster.places[index]);
  const ask = (index: number, method: string, params: Json = {}) =>
    answerOf(cluster, runMethod(at(index), `council.${method}`, params));
  const value = async <Value>(index: number, method: string, params: Json = {}) => {
    const answer = await ask(index, method, params);
    if (!answer.ok) throw new Error(`${answer.status}: ${answer.reason}`);
    return answer.value as Value;
  };
  const status = (index: number) => value<ResultOf<'council.status'>>(index, 'status');
  const propose = async (index: number, wish: Json) =>
    (await value<{ id: string }>(index, 'propose', wish)).id;
  const up = () => cluster.places.filter(({ node }) => node).map(nodeOf);
  const addresses = (side: number[]) => side.map((index) => cluster.places[index]!.address);
  return {
    at,
    ask,
    status,
    propose,
    lines: async (index: number) => printStatus(await status(index)).join('\n'),
    grant: (index: number, baseline: number) =>
      propose(index, { kind: 'grant', accounts: ['ann'], baseline: `${baseline}`, cap: '999' }),
    vote: (index: number, id: string) => value<{ notes: string[] }>(index, 'vote', { id }),
    withdraw: (index: number, id: string) => value<{ notes: string[] }>(index, 'withdraw', { id }),
    /** Starts a node that is down, and stops it again some seconds after the work. */
    async session<Value>(steward: number, work: () => Promise<Value>) {
      await cluster.start(steward);
      await run(cluster, 5_000);
      const result = await work();
      await run(cluster, 3_000);
      cluster.crash(steward);
      await run(cluster, 30_000, 5_000);
      return result;
    },
    cut: (one: number[], other: number[]) =>
      cluster.network.partition(addresses(one), addresses(other)),
    /** How many certificates each running node has accepted, after some time. */
    async accepted(afterMs = 20_000) {
      await run(cluster, afterMs, 500);
      return [...new Set(up().map(({ council }) => council.view().accepted))];
    },
    evidence: () => up().flatMap(({ council }) => council.view().evidence),
  };
};

export const start = async (seed: string, nodes: number, stewards: number) => {
  const cluster = await startCluster(seed, nodes, { stewards, names: names.slice(0, nodes) });
  await run(cluster, 2_000);
  return { cluster, ...over(cluster) };
};

/** The layers of a cluster in which some stewards vote directly. `isDirect` is called at each start of a place. */
export const directWhere =
  (isDirect: (index: number) => boolean): ClusterOptions['layersOf'] =>
  (index) =>
    isDirect(index) ? asEarlierVersion(referenceLayers) : referenceLayers;
