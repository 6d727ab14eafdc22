/** A simulated cooperative whose last places the founding document does not name, and a peer that asks for everything. */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { TRUST_TOPIC } from '#contracts/identifiers.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { fill } from '#reference/layers/reconciliation/filter.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { createLiar } from '#reference/sim/adversary/liar.ts';
import { createCluster, TOPIC } from '#reference/sim/cluster.ts';
import { grantFor } from '#reference/sim/founding.ts';
import { answerOf, nodeOf, run } from '#test/support/clusters.ts';
import { EUR, decideAlone } from '#test/support/currencies.ts';

export const NOTES = 'garden:plans';
export const TOPICS = [TOPIC, EUR, TRUST_TOPIC, COUNCIL_TOPIC, WAITING_TOPIC, ADDRESS_TOPIC, NOTES];

/** No node runs, and none dials another until `link` is called. The first place is the steward. */
export const foundLane = (seed: string, options) => {
  const settings = readSettings();
  const layersOf = () => referenceLayers;
  const cluster = createCluster({ seed, settings, layersOf, dials: () => false, ...options });
  const at = (index: number) => nodeOf(cluster.places[index]);
  const didOf = (index: number) => cluster.places[index]!.did;
  const done = async (promise) => {
    const answer = await answerOf(cluster, promise);
    await run(cluster, 1_000);
    return answer;
  };
  const decide = (decision) => done(decideAlone(at(0), decision));

  /** Takes the key of a place whose node is down, and asks a node for all that it holds, by every kind of message. */
  const askForEverything = async (asker: number, asked: number, topics = TOPICS) => {
    const place = cluster.places[asker]!;
    const peer = createLiar({
      cluster,
      place,
      layers: referenceLayers,
      settings: settings.session,
    });
    const heard = [];
    peer.onHeard(({ message }) => heard.push(message));
    const nonce = (bytes = 16) => Buffer.from(peer.random.bytes(bytes)).toString('base64url');
    const dids = cluster.places.map(({ did }) => did);
    const messages = topics.flatMap((topic) => {
      const replica = at(asked)
        .replicas()
        .find(({ name }) => name === topic);
      const ids = [...(replica?.knowledge.ordered() ?? []), 'a'.repeat(64)];
      const pull = { type: 'pull-request', topic, maxBytes: 1 << 20 };
      const digest = { type: 'digest', topic, fingerprint: 'f'.repeat(64) };
      return [
        { type: 'subscribe', topics: [topic] },
        { ...digest, clock: {}, count: 0, nonce: nonce() },
        {
          ...digest,
          clock: Object.fromEntries(dids.map((did) => [did, 99])),
          count: 999,
          nonce: nonce(),
        },
        { type: 'request', topic, ids },
        { type: 'announce', topic, records: [], ids },
        { ...pull, ranges: dids.map((author) => ({ author, from: 1, to: 999 })), nonce: nonce() },
        { ...pull, ranges: [], filter: fill([], nonce(8)), nonce: nonce() },
        {
          ...pull,
          ranges: [],
          claims: { salt: nonce(8), branches: {}, leaves: { '': '' } },
          nonce: nonce(),
        },
      ];
    });
    let say;
    peer.talk(cluster.places[asked]!, (send) => (say = send));
    await run(cluster, 1_000);
    // The pauses keep the peer within the rate limits of a stranger, so that each message is examined.
    for (const message of messages) {
      say(message);
      await run(cluster, message.type === 'pull-request' ? 3_000 : 200, 200);
    }
    return { heard, say, sign: peer.sign };
  };

  return {
    cluster,
    at,
    didOf,
    done,
    decide,
    askForEverything,
    admit: (index: number) => decide({ kind: 'grant', grants: [grantFor(didOf(index))] }),
    pay: (from: number, to: number, amount = 100n) =>
      done(at(from).pay({ currency: 'hours', to: didOf(to), amount })),
    ask: (index: number, method: string, params = {}) =>
      answerOf(cluster, runMethod(at(index), method, params)),
    async start(...indices: number[]) {
      for (const index of indices) await cluster.start(index);
    },
    async link(from: number, to: number, waitMs = 2_000) {
      const { address, did } = cluster.places[to]!;
      at(from).meet({ address, did });
      await run(cluster, waitMs);
    },
  };
};

export const recordsIn = (heard) => heard.flatMap(({ records = [] }) => records);
