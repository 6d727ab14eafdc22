/**
 * Sets up the gossip layer for the topic of a replica, with default settings and with validation of every message from
 * a peer.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Records, SignedRecord } from '#contracts/records.ts';
import { BUDGETS } from '#contracts/trust.ts';
import { readSettings } from '#reference/config.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { readMessage } from '#reference/layers/frames/message.ts';
import { create } from '#reference/layers/gossip/gossip.ts';
import { fragmentsOf } from '#reference/node/peers/fragmentation.ts';
import { create as createReconciliation } from '#reference/layers/reconciliation/reconciliation.ts';
import { copyJson } from '../copy.ts';

/** The options of `createTopicGossip`. */
export interface TopicGossipOptions {
  readonly self: Did;
  readonly topic: Topic;
  readonly records: Records;
  readonly read: (id: RecordId) => SignedRecord | undefined;
  readonly mayPublish: (author: Did) => boolean;
  readonly random: () => number;
  readonly compareIntervalMs: number;
}

/** The settings of gossip for an interval. The other durations scale with it, within the bounds of each setting. */
const settingsFor = (intervalMs: number) => {
  if (!Number.isInteger(intervalMs) || intervalMs < 100 || intervalMs > 600_000) {
    throw new RangeError(
      `compareIntervalMs: expected a whole number from 100 to 600000, got ${intervalMs}`,
    );
  }
  const part = (factor: number, min: number, max: number): number =>
    Math.min(max, Math.max(min, Math.floor(intervalMs * factor)));
  return readSettings({
    digestIntervalMs: intervalMs,
    digestJitterMs: part(0.2, 0, 60_000),
    digestIntervalMsMax: part(8, 100, 3_600_000),
    digestSpacingMs: part(0.5, 10, 60_000),
    pullTimeoutMs: part(0.5, 100, 60_000),
    requestRetryMs: part(0.1, 50, 60_000),
  }).gossip;
};

/** Splits each outgoing message into fragments that are small enough for a peer to accept. */
export const inParts = (effects: readonly Effect[]): readonly Effect[] =>
  effects.flatMap((effect): readonly Effect[] =>
    effect.effect === 'send' || effect.effect === 'broadcast'
      ? fragmentsOf(effect.message).map((message) => ({ ...effect, message }))
      : [effect],
  );

/**
 * Makes a gossip layer whose `receive` takes an unvalidated message. A malformed one, or one of another topic, is only
 * logged.
 */
export const createTopicGossip = (options: TopicGossipOptions) => {
  const { topic, mayPublish, compareIntervalMs, ...others } = options;
  const settings = settingsFor(compareIntervalMs);
  const { pullBytesMax } = settings;
  const gossip: Gossip = create({
    ...others,
    topic,
    reconciliation: createReconciliation({ content: createContent() }),
    settings,
    trust: {
      score: () => 1,
      classOf: () => 'Federated',
      budget: () => ({ ...BUDGETS.Federated, pullBytesMax }),
      mayPublish: (_, author) => mayPublish(author),
      mayRead: () => true,
    },
  });
  const receive = (now: number, peer: Did, claim: unknown): readonly Effect[] => {
    const message = readMessage({ ...(claim as object) });
    const refuse = (detail: string): Effect[] => [
      { effect: 'log', event: 'record_malformed', peer, detail },
    ];
    if (!message.ok) return refuse(message.reason);
    // A message with records is not copied here: they are still unchecked, and `open` copies each one that it accepts.
    const value = 'records' in message.value ? message.value : copyJson(message.value);
    if (!('topic' in value) || value.topic !== topic) return refuse(`not about ${topic}`);
    if ('base' in value) return refuse('expected a digest with a whole clock');
    if (value.type !== 'pull-request') return gossip.receive(now, peer, value);
    const maxBytes = Math.min(value.maxBytes, pullBytesMax);
    return gossip.receive(now, peer, { ...value, maxBytes });
  };
  return { ...gossip, receive };
};
