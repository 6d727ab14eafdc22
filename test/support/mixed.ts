/**
 * Networks in which released nodes live beside today's, and what both owe each other:
 *
 *   const { cluster, brokenLaws } = await startMixed('a seed', 6, { stewards: 4 });
 *   ... anything that a cluster can do ...
 *   expect(await brokenLaws()).toEqual([]);
 *
 * The places with odd indices run the released program, unless `isOld` says otherwise.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { Node, NodeCount } from '#contracts/node.ts';
import { createNode } from '#reference/node/node.ts';
import { searchRows } from '#reference/node/operator/history.ts';
import type { Cluster, ClusterOptions, NodePlace } from '#reference/sim/cluster.ts';
import { nodeOf, runUntil, startCluster } from './clusters.ts';
import { releasedProgram } from './released.ts';

/** What no honest node ever causes at another, whatever the network does to them. */
export const REFUSALS: ReadonlySet<string> = new Set<NodeCount>([
  'record_malformed',
  'record_topic_unknown',
  'record_network_mismatch',
  'record_id_mismatch',
  'record_signature_invalid',
  'record_links_malformed',
  'filter_refused',
  'frame_refused',
  'hello_refused',
]);

/** What one node refused from another, in words. */
export interface Refusal {
  readonly peer: unknown;
  readonly text: string;
}

const isOdd = (index: number): boolean => index % 2 === 1;

/** Options that make a cluster or a simulation a mixed one, and every refusal that its nodes count. */
export const mixture = async (isOld = isOdd) => {
  const released = await releasedProgram();
  const refusals: Refusal[] = [];
  /** Who runs a node; nobody else is honest. */
  const members = new Set<unknown>();
  const options: Pick<ClusterOptions, 'programOf' | 'log'> = {
    programOf: (index) => async (given) => {
      members.add(given.signer.did);
      if (!isOld(index)) return createNode(given);
      // Tests call today's methods on a released node, which serves every key.
      const node = await released.createNode(given);
      const searchHistory: Node['searchHistory'] = (topic, account, search) =>
        searchRows(node.history(topic, account), search);
      return Object.assign(node, { membership: () => 'member', searchHistory });
    },
    log(node, { event, fields: { peer, detail } }) {
      // A connection may break off within a frame.
      if (!REFUSALS.has(event) || String(detail).startsWith('frame_truncated')) return;
      refusals.push({ peer, text: `${node} counts ${event}: ${String(detail)}` });
    },
  };
  return { options, refusals, members };
};

/** What must be alike on every node in the end. */
const sharedBy = ({ cooperative }: Cluster, place: NodePlace): readonly string[] => {
  const ledgers = cooperative.genesis.currencies.map(({ name }) => ledgerTopic(name));
  const balancesIn = (topic: Topic): string =>
    [...place.balances(topic)].map(([account, balance]) => `${account} ${balance}`).join(', ');
  return [
    `${nodeOf(place).council.view().certified} certificates`,
    ...ledgers.map((topic) => `balances in ${topic}: ${balancesIn(topic)}`),
    ...place
      .topics()
      .filter(({ topic }) => topic === COUNCIL_TOPIC || ledgers.includes(topic))
      .map(({ topic, fingerprint }) => `records of ${topic}: ${fingerprint}`),
  ];
};

const notAccepted = (place: NodePlace): readonly string[] => {
  const { certified, accepted, hindrance } = nodeOf(place).council.view();
  if (certified === accepted) return [];
  return [`${place.name} accepts ${accepted} of ${certified} certificates: ${hindrance?.reason}`];
};

const differences = (
  cluster: Cluster,
  [first, ...others]: readonly NodePlace[],
): readonly string[] => {
  const wanted = first ? sharedBy(cluster, first) : [];
  return others.flatMap((place) =>
    sharedBy(cluster, place)
      .filter((line) => !wanted.includes(line))
      .map((line) => `${place.name} differs from ${first?.name}: ${line}`),
  );
};

/**
 * Lets time pass until the running nodes agree, two minutes at most, and names every law that is broken:
 * equal balances and records of the founding ledgers, every certificate accepted, nobody blamed by anybody,
 * nothing refused. Places that are down are left out: somebody else may speak there.
 */
export const brokenLaws = async (
  cluster: Cluster,
  refusals: readonly Refusal[],
): Promise<readonly string[]> => {
  const up = cluster.honest.filter(({ node }) => node !== undefined);
  const unsettled = () => [...differences(cluster, up), ...up.flatMap(notAccepted)];
  await runUntil(cluster, () => unsettled().length === 0);
  const blamed = up.flatMap((judge) =>
    up
      .map((peer) => ({ peer, conduct: nodeOf(judge).trust(peer.did).conduct.value }))
      .filter(({ conduct }) => conduct < 1)
      .map(({ peer, conduct }) => `${judge.name} gives ${peer.name} the conduct ${conduct}`),
  );
  const isUp = (peer: unknown): boolean => peer === undefined || up.some(({ did }) => did === peer);
  const refused = refusals.filter(({ peer }) => isUp(peer)).map(({ text }) => text);
  return [...unsettled(), ...blamed, ...new Set(refused)];
};

export interface MixedOptions extends Partial<Omit<ClusterOptions, 'log' | 'programOf'>> {
  /** Whether a place runs the released program. It is called at each start, so a place may be updated, or go back. */
  readonly isOld?: (index: number) => boolean;
}

/** A mixed cluster with every node started; nothing has run yet. */
export const startMixed = async (seed: string, nodes: number, given: MixedOptions = {}) => {
  const { isOld, ...more } = given;
  const { options, refusals } = await mixture(isOld);
  const cluster = await startCluster(seed, nodes, { ...options, ...more });
  return { cluster, brokenLaws: () => brokenLaws(cluster, refusals) };
};
