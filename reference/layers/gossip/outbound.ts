/**
 * The outbound side of gossip: sends announcements of new records and digests, and chooses the peers that get them. It
 * does not change the log.
 */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import { sizeOf, type Announce, type Digest } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { randomNonce, randomSalt, sample } from './random.ts';
import type { GossipState } from './state.ts';

/** The fan-out among `count` nodes: a message goes to ceil(log2 count) + 1 peers, but at least 3 and at most 10. */
const fanOut = (count: number): number =>
  Math.min(10, Math.max(3, Math.ceil(Math.log2(Math.max(1, count))) + 1));

/** Makes the functions that send announcements and digests. They return effects, which the node performs. */
export const createOutbound = (options: GossipOptions, state: GossipState) => {
  const { topic, reconciliation, random, settings } = options;
  const { log, peers, digestTimer, feeders } = state;

  /** A random sample of the peers that have joined. Its size is the fan-out. */
  const randomPeers = (except?: Did): readonly Did[] => {
    const joined = peers.joined();
    const others = joined.filter((did) => did !== except);
    return sample(others, fanOut(joined.length + 1), random);
  };

  /** Announces small records in full, and large ones by id. */
  const announce = (to: readonly Did[], fresh: readonly SignedRecord[]): Effect[] => {
    if (to.length === 0 || fresh.length === 0) return [];
    const records: Json[] = [];
    const ids: RecordId[] = [];
    for (const record of fresh) {
      const json = asJson(record);
      if (sizeOf(json) <= settings.pushBytesMax) records.push(json);
      else ids.push(record.id);
    }
    const message: Announce = { type: 'announce', topic, records, ids };
    return [{ effect: 'broadcast', peers: to, message }];
  };

  /** Announces new records to a few peers other than their source. */
  const push = (fresh: readonly SignedRecord[], source: Did): Effect[] => {
    if (fresh.length === 0) return [];
    return announce(feeders.pushTargets(fresh, source, randomPeers(source)), fresh);
  };

  /** Sends a digest to each of these peers, as far as its rate limit allows. */
  const sendDigest = (now: number, to: readonly Did[]): Effect[] =>
    to
      .filter((peer) => peers.of(peer).outgoingDigests.take(now))
      .map((peer) => {
        const audience = { salt: randomSalt(random), claim: peers.of(peer).lastDigest };
        const message: Digest = {
          type: 'digest',
          ...reconciliation.summarise(log, audience),
          nonce: feeders.stamp(peer, randomNonce(random)),
        };
        return { effect: 'send', peer, message };
      });

  /** Ends the backoff of the digest timer, so that peers soon learn of a change. */
  const resetDigestInterval = (): Effect[] => {
    const delayMs = digestTimer.reset();
    return delayMs === undefined ? [] : [{ effect: 'schedule', timer: 'digest', delayMs }];
  };

  return { randomPeers, announce, push, sendDigest, resetDigestInterval };
};
/** The functions that send messages without being asked. */
export type Outbound = ReturnType<typeof createOutbound>;
