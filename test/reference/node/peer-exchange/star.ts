/** A simulated cooperative in which everybody was given one address, that of the first place, and every dial is noted. */
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import { asJson } from '#contracts/records.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { createCluster, TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run } from '#test/support/clusters.ts';

/** `off` lists the places that start without peer exchange, and `down` those that do not start. */
export const star = async (seed: string, nodes: number, { off = [], down = [], ...more } = {}) => {
  const dials = [];
  const cluster = createCluster({
    seed,
    nodes,
    settings: readSettings(),
    layersOf: () => referenceLayers,
    neighboursOf: (index) => (index === 0 ? [] : [0]),
    dials: () => false,
    hostOf(from, host) {
      const dial = (address, did, done) => {
        const isGiven = at(from)
          .dials()
          .some((given) => given.address === address);
        if (!isGiven) dials.push({ from, address, at: cluster.scheduler.now() });
        host.transport.dial(address, did, done);
      };
      return Object.create(host, { transport: { value: { ...host.transport, dial } } });
    },
    ...more,
  });
  const { places } = cluster;
  const inviter = places[0].address;
  const at = (index: number) => nodeOf(places[index]);
  const start = async (index: number, { isOn = !off.includes(index), given = inviter } = {}) => {
    await cluster.start(index);
    if (isOn) at(index).peerExchange.start(async () => [places[index].address]);
    if (index > 0 && given) at(index).meet({ address: given, did: undefined });
  };
  for (const { index } of places) if (!down.includes(index)) await start(index);
  await run(cluster, 5_000);

  const records = referenceLayers.records({
    content: referenceLayers.content(),
    network: cluster.cooperative.id,
  });
  const running = () => places.filter(({ node }) => node);
  const indexOf = new Map(places.map(({ did, index }) => [did, index]));
  return {
    cluster,
    at,
    start,
    /** The dials of all addresses that no person gave. */
    dials,
    dialsOf: (from: number, address: string) =>
      dials.filter((each) => each.from === from && each.address === address),
    wait: (milliseconds: number) => run(cluster, milliseconds, 500),
    ask: (index: number, method: string, params = {}) =>
      answerOf(cluster, runMethod(at(index), method, params)),
    linksOf: (index: number) =>
      at(index)
        .peers()
        .map(({ did }) => indexOf.get(did))
        .sort((left, right) => left - right),
    /** The texts of one author's notes at a node. */
    notes: (holder: number, author: number) =>
      at(holder)
        .said(ADDRESS_TOPIC)
        .filter((note) => note.author === places[author].did)
        .map(({ body }) => body.text),
    /** Signs a note with any text, as a changed program would, and offers it to a node. */
    async forge(author: number, holder: number, text: string, sequence = 1) {
      const { signer, did } = places[author];
      const note = records.sign(
        {
          kind: 'icn/note/1',
          network: cluster.cooperative.id,
          topic: ADDRESS_TOPIC,
          author: did,
          sequence,
          previous: sequence === 1 ? null : 'f'.repeat(64),
          ...(sequence > 1 && { floor: sequence }),
          parents: [],
          timestamp: cluster.scheduler.now(),
          body: { text },
        },
        signer,
      );
      return (await answerOf(cluster, at(holder).imported(ADDRESS_TOPIC, [asJson(note)]))).taken;
    },
    /** The different numbers of entries that the running nodes hold. */
    entryCounts: () => [...new Set(running().map(({ node }) => node.knowledge(TOPIC).count))],
  };
};

/** The most dials that one node has made within a minute. */
export const busiestMinute = (dials): number =>
  Math.max(
    ...dials.map(
      ({ from, at }) =>
        dials.filter((each) => each.from === from && each.at >= at && each.at < at + 60_000).length,
    ),
  );
