/**
 * The replica of `murmuration-kit/gossip`: keeps the records of one topic in memory, and performs the effects of the
 * gossip layer with timers and the user's `send`.
 */
import { randomInt } from 'node:crypto';
import type { Effect } from '#contracts/effects.ts';
import {
  LEDGER_TOPIC_PATTERN,
  type Did,
  type Json,
  type RecordId,
} from '#contracts/identifiers.ts';
import type { SignedRecord as LayerRecord } from '#contracts/records.ts';
import { linksFor } from '#reference/node/authoring/links.ts';
import { copyJson, copyRecord, copySigner } from '../copy.ts';
import {
  createRecords,
  type RecordBodies,
  type RecordKind,
  type SignedRecord,
  type Signer,
} from '../records.ts';
import { openNetwork } from './network.ts';
import { createEffectQueue } from './effect-queue.ts';
import { outcomeOf, type ImportReport } from './report.ts';
import { createTopicGossip, inParts } from './topic-gossip.ts';
import { checkTopic } from './topic.ts';

/**
 * The options of `createReplica`. If `send` fails, its message is lost. If `deliver`, `forget` or `log` throws, so does
 * the method or timer that called it. The failed call is repeated at the next input, and later calls wait until it
 * succeeds.
 */
export interface ReplicaOptions {
  /**
   * Identifies the network: a name, or any other JSON that the members agreed on. Replicas of other networks refuse the
   * records.
   */
  readonly network: Json;
  /**
   * The topic: a prefix and a name, such as `notes:garden`. The name has up to 32 letters, digits, hyphens and
   * underscores.
   */
  readonly topic: string;
  /** Signs the records of this replica. Its DID identifies the replica to its peers. */
  readonly signer: Signer;
  /**
   * Sends a message to a peer, where your code must pass it to `receive`. The message is JSON, and its format may
   * change with each version. It may be lost, duplicated or delayed. `send` may return a promise.
   */
  readonly send: (peer: Did, message: unknown) => unknown;
  /**
   * Called with each record, after its `previous` and its `parents`, and before any message about it is sent. That
   * includes the records of `import`. A record is delivered again only if `deliver` threw. If you write to a file, do
   * it synchronously: a promise is not awaited.
   */
  readonly deliver?: ((record: SignedRecord) => void) | undefined;
  /**
   * Called with the id of a delivered record that the replica removes, because its author signed too many records with
   * the same sequence.
   */
  readonly forget?: ((id: RecordId) => void) | undefined;
  /** Whether the records of an author are kept and passed on. By default, those of every author are. */
  readonly mayPublish?: ((author: Did) => boolean) | undefined;
  /**
   * The interval at which peers compare their records, in milliseconds from 100 to 600 000. If nothing changes, they
   * compare up to 8 times less often. A lower value repairs losses sooner, and sends more messages. Default: 10 000.
   */
  readonly compareIntervalMs?: number | undefined;
  /**
   * Called when something was refused, given up or not sent. `event` is a word such as `send_failed` or
   * `record_signature_invalid`, and each version may have new ones. `detail` is for people.
   */
  readonly log?: ((event: string, detail: string, peer?: Did) => void) | undefined;
  /** Returns the time in milliseconds since 1970. The time may jump backwards. Default: `Date.now`. */
  readonly now?: (() => number) | undefined;
  /** Calls `run` after `delayMs`, unless the returned function is called first. The default uses `setTimeout`. */
  readonly after?: ((delayMs: number, run: () => void) => () => void) | undefined;
  /**
   * Returns a uniform random number in [0, 1). The default is the system's secure generator, because peers must not be
   * able to predict the numbers.
   */
  readonly random?: (() => number) | undefined;
}

/** One copy of a topic, in memory. */
export interface Replica {
  /**
   * Signs a new record that follows the records of this replica, and sends it. Throws a RangeError if the record is
   * invalid. Throws an Error if the replica is closed, or while some of your own records wait for a missing one,
   * because the new record would be a fork. In a ledger, it also throws an Error after a fork of your own, because no
   * new payment would count.
   *
   * If `deliver` throws for the new record, that record is signed, and is in `records()`. It is delivered and sent
   * later, so do not publish it again. While `deliver` keeps throwing for an earlier record, no new one is signed.
   */
  publish<Kind extends RecordKind>(
    kind: Kind,
    body: RecordBodies[Kind],
  ): SignedRecord<RecordBodies[Kind]>;
  /**
   * Handles a message from a peer. It need not be validated: a malformed one is only logged. The replica sends records
   * to any peer that asks, so the caller must pass only the messages of peers that may read the topic.
   */
  receive(peer: Did, message: unknown): void;
  /** Registers a peer as reachable. The replica's own DID is ignored. */
  connect(peer: Did): void;
  /** Registers that a peer cannot be reached any more. */
  disconnect(peer: Did): void;
  /**
   * Copies of all records, each after its `previous` and its `parents`. Replicas with the same records have the same
   * order.
   */
  records(): readonly SignedRecord[];
  /**
   * Adds records, such as those of a file, and checks them like any others. After a restart, the caller must import the
   * records of the last run before it publishes. Otherwise the next record gets the sequence of an old one, which is a
   * fork. Throws an Error if the replica is closed.
   */
  import(records: readonly unknown[]): ImportReport;
  /** Cancels all timers. Later messages are ignored. */
  close(): void;
}

const CLOSED = 'the replica is closed';
const RANDOM_STEPS = 2 ** 48 - 1;

/** `Math.random` can be predicted from its earlier results. A peer could use that to hide records from us. */
const systemRandom = (): number => randomInt(RANDOM_STEPS) / RANDOM_STEPS;

const afterTimeout = (delayMs: number, run: () => void): (() => void) => {
  const timeout = setTimeout(run, delayMs);
  return () => clearTimeout(timeout);
};

/** Makes the monotonic clock that gossip needs. If `now` jumps backwards, this clock continues from its last value. */
const steady = (now: () => number): (() => number) => {
  let [last, passedMs] = [now(), 0];
  return () => {
    const time = now();
    passedMs += Math.max(0, time - last);
    last = time;
    return passedMs;
  };
};

/**
 * Starts a replica. The caller must call `close`, because the timers keep the process alive. Throws a RangeError if
 * `topic` is not a valid topic name or `compareIntervalMs` is out of range, and a TypeError if `network` is not JSON.
 */
export const createReplica = (options: ReplicaOptions): Replica => {
  const { network, topic, send, deliver, forget, log } = options;
  const { now = Date.now, after = afterTimeout, random = systemRandom } = options;
  const { mayPublish = () => true, compareIntervalMs = 10_000 } = options;
  checkTopic(topic);
  const records = createRecords({ network });
  const signer = copySigner(options.signer);
  const stored = new Map<RecordId, LayerRecord>();
  /** A cache of the stored records in order. Sorting costs about as much as copying. */
  let ordered: readonly LayerRecord[] | undefined;
  const read = (id: RecordId): LayerRecord | undefined => stored.get(id);
  const gossip = createTopicGossip({
    self: signer.did,
    topic,
    records: openNetwork(network).layer,
    read,
    mayPublish,
    random,
    compareIntervalMs,
  });
  const passedMs = steady(now);
  /** The function that cancels each timer, by the timer's name. */
  const timers = new Map<string, () => void>();
  let isClosed = false;

  /** Makes a promise only if `send` does, because a simulation allows no promises. */
  const transmit = (peer: Did, message: unknown): void => {
    const failed = (error: unknown): void => log?.('send_failed', String(error), peer);
    try {
      const sent = send(peer, copyJson(message));
      if (sent instanceof Promise) sent.catch(failed);
    } catch (error) {
      failed(error);
    }
  };

  const effectQueue = createEffectQueue((effect) => {
    switch (effect.effect) {
      case 'deliver':
        return deliver?.(copyRecord(effect.record));
      case 'forget':
        return forget?.(effect.id);
      case 'send':
        return transmit(effect.peer, effect.message);
      case 'broadcast':
        return effect.peers.forEach((peer) => transmit(peer, effect.message));
      case 'log':
        return log?.(effect.event, effect.detail ?? '', effect.peer);
      case 'store':
      case 'schedule':
        return; // `take` has already performed these.
    }
  });

  const schedule = (timer: string, delayMs: number): void => {
    timers.get(timer)?.();
    const run = (): void => void take((time) => gossip.elapsed(time, timer));
    timers.set(timer, after(delayMs, run));
  };

  /**
   * Passes an input to the gossip layer. Effects on storage and timers happen at once, even while a callback of the
   * user keeps failing.
   */
  const take = (input: (time: number) => readonly Effect[]): readonly Effect[] => {
    if (isClosed) return [];
    const effects = inParts(input(passedMs()));
    for (const effect of effects) {
      if (effect.effect === 'store') stored.set(effect.record.id, effect.record);
      if (effect.effect === 'forget') stored.delete(effect.id);
      if (effect.effect === 'store' || effect.effect === 'forget') ordered = undefined;
      if (effect.effect === 'schedule') schedule(effect.timer, effect.delayMs);
    }
    effectQueue.add(effects);
    effectQueue.run();
    return effects;
  };

  /** The reason why a new record of this replica would do harm, or would not count. */
  const objection = (): string | undefined => {
    const { own = 0, missing } = gossip.waiting();
    if (own > 0) {
      return `${own} of your own records wait for others that are not here, such as ${missing[0]}. A new record would be a fork. Import what is missing, or connect to a peer that has it, and then publish. If it is lost permanently, go on with a new signer.`;
    }
    const isForked = gossip.knowledge.forked().includes(signer.did);
    return isForked && LEDGER_TOPIC_PATTERN.test(topic)
      ? 'this key has signed two records with the same number, so no new payment of it counts. Go on with a new signer.'
      : undefined;
  };

  take(gossip.start);
  return {
    publish(kind, body) {
      if (!isClosed) effectQueue.run();
      const reason = isClosed ? CLOSED : objection();
      if (reason !== undefined) throw new Error(reason);
      const links = linksFor(gossip.knowledge, signer.did, read);
      const record = records.write(signer, {
        topic,
        kind,
        body,
        previous: links.previous === null ? undefined : read(links.previous),
        parents: links.parents.map((id) => stored.get(id)!),
        timestamp: Math.max(Math.floor(now()), links.previousTimestamp),
      });
      take((time) => gossip.publish(time, record as SignedRecord as LayerRecord));
      return copyRecord(record);
    },
    receive: (peer, message) => void take((time) => gossip.receive(time, peer, message)),
    connect: (peer) => void take((time) => (peer === signer.did ? [] : gossip.joined(time, peer))),
    disconnect: (peer) => void take((time) => gossip.left(time, peer)),
    records() {
      ordered ??= gossip.knowledge.ordered().map((id) => stored.get(id)!);
      return ordered.map(copyRecord);
    },
    import(claims) {
      if (isClosed) throw new Error(CLOSED);
      const effects = take((time) => gossip.import(time, claims as readonly Json[]));
      return {
        ...outcomeOf(effects, claims),
        waiting: gossip.waiting().records,
        forked: gossip.knowledge.forked(),
      };
    },
    close() {
      isClosed = true;
      effectQueue.clear();
      for (const stop of timers.values()) stop();
    },
  };
};
