/**
 * A flooder: a peer that does nothing but ask. It pulls everything again and again, by runs and with empty filters,
 * asks by id for what it was sent, sends digest after digest, and obeys no request to wait.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { fill } from '#reference/layers/reconciliation/filter.ts';
import { createLiar } from '#reference/sim/adversary/liar.ts';
import { TOPIC, type Cluster, type NodePlace } from '#reference/sim/cluster.ts';

const EVERY_MS = 50;

/** Floods `victim` from a place whose node is down. The result counts the bytes and the "wait" answers that come back. */
export const flood = (cluster: Cluster, place: NodePlace, victim: NodePlace) => {
  const settings = readSettings().session;
  const liar = createLiar({ cluster, place, layers: referenceLayers, settings });
  const loot = { bytes: 0, deferred: 0 };
  const seen: RecordId[] = [];
  const nonce = (bytes = 16): string => Buffer.from(liar.random.bytes(bytes)).toString('base64url');

  liar.onHeard(({ message }) => {
    if (message.type !== 'pull-response' && message.type !== 'response') return;
    loot.bytes += JSON.stringify(message).length;
    if (message.type === 'pull-response' && message.waitMs !== undefined) loot.deferred += 1;
    for (const record of message.records) seen.push((record as { id: RecordId }).id);
  });
  liar.talk(victim, (send) => {
    const topic = TOPIC;
    const pull = { type: 'pull-request', topic, maxBytes: 1 << 30 } as const;
    send({ type: 'subscribe', topics: [topic] });
    liar.every(EVERY_MS, () => {
      send({ ...pull, ranges: [{ author: victim.did, from: 1, to: 1_000_000 }], nonce: nonce() });
      send({ ...pull, ranges: [], filter: fill([], nonce(8)), nonce: nonce() });
      send({ type: 'request', topic, ids: seen.slice(-256) });
      send({
        type: 'digest',
        topic,
        clock: {},
        count: 0,
        fingerprint: 'f'.repeat(64),
        nonce: nonce(),
      });
    });
  });
  return loot;
};
