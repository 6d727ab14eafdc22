/** A simulated cooperative of ann, ben and cleo, in which a test plants one fault and asks `compare` about it. */
import { expect } from 'vitest';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { CURRENCY, TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run, startCluster } from '#test/support/clusters.ts';

export const [ANN, BEN, CLEO] = [0, 1, 2];
export const NAMES = ['ann', 'ben', 'cleo'];

/** The reference layers, whose gossip gets each message as `alter` returns it, or not at all. */
export const altering = (alter) => ({
  ...referenceLayers,
  gossip(options) {
    const gossip = referenceLayers.gossip(options);
    const receive = (now, peer, message) => {
      const altered = alter(message);
      return altered ? gossip.receive(now, peer, altered) : [];
    };
    return { ...gossip, receive };
  },
});

/** Lets a node answer probes and send digests, but take no records. */
export const withoutRecords = (message) =>
  'records' in message ? { ...message, records: [] } : message;

export const street = async (seed: string, options = {}, nodes = 3) => {
  const cluster = await startCluster(seed, nodes, { names: NAMES.slice(0, nodes), ...options });
  await run(cluster, 3_000);
  const at = (index: number) => nodeOf(cluster.places[index]);
  const did = (index: number) => cluster.places[index].did;
  const ask = (index: number, method: string, params = {}) =>
    answerOf(cluster, runMethod(at(index), method, params));
  const must = async (index: number, method: string, params = {}) => {
    const answer = await ask(index, method, params);
    expect(answer).toMatchObject({ ok: true });
    return answer.value;
  };
  return {
    cluster,
    at,
    did,
    ask,
    must,
    compare: (index: number, params = {}) => must(index, 'network.compare', params),
    wait: (milliseconds: number) => run(cluster, milliseconds),
    /** Gives the id of the entry. */
    pay: async (from: number, to: number, currency = CURRENCY) =>
      (await answerOf(cluster, at(from).pay({ currency, to: did(to), amount: 1n }))).value,
    claims: (index: number, topic = TOPIC) =>
      [...at(index).exported(topic)].map((line) => JSON.parse(line)),
    give: (index: number, claims, topic = TOPIC) =>
      answerOf(cluster, at(index).imported(topic, claims)),
  };
};

export const causesOf = ({ findings }) => findings.map(({ cause }) => cause);
