/**
 * Delivery: finds out whether this node's payments have reached a peer, and waits for that (`contracts/delivery.ts`).
 * To find out, it sends a _probe_: a request for a record that this node already has.
 *
 *   confirmations.ts  tracks which of this node's records another node is known to have, across restarts
 *   holdings.ts       tracks which records each connected peer has, from its digests and its answers to probes
 *   digest-tips.ts    finds out which records a digest describes
 *   exchange.ts       decides when `sync` is done
 *   lags.ts           finds the peers that stay behind this node, or ahead of it
 */
import type { NodeDelivery } from '#contracts/delivery.ts';
import { Fault } from '#contracts/faults.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Announce } from '#contracts/messages.ts';
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import type { NodeReplicas } from '#contracts/replicas.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import { gossipOf } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';
import type { TopicPeers } from '../topics/topic-peers.ts';
import { createConfirmations, type ConfirmationsOptions } from './confirmations.ts';
import { createExchange } from './exchange.ts';
import { createHoldings, type Holding, type Holdings, type HoldingsOptions } from './holdings.ts';
import { createLags } from './lags.ts';

/** The time between two probes of a peer. It leaves half of the lowest trust class's rate limit to gossip. */
const ROUND_MS = 200;
/** While no caller waits, the time between probes doubles up to this limit. After that, the node relies on digests. */
const BACK_OFF_MS_MAX = 3_200;

export interface DeliveryOptions
  extends
    Pick<ConfirmationsOptions, 'self' | 'gossips' | 'council' | 'read' | 'ownEnd'>,
    Pick<HoldingsOptions, 'content' | 'trust'> {
  readonly host: Pick<Host, 'after' | 'monotonic' | 'randomBytes' | 'store'>;
  readonly ledger: Pick<Ledger, 'isSettled' | 'disputes'>;
  readonly effectRunner: Pick<EffectRunner, 'perform' | 'write'>;
  readonly topicPeers: Pick<TopicPeers, 'subscribers' | 'subscription'>;
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  readonly currencies: Node['currencies'];
  readonly watch: Node['watch'];
  /** Whether this node's key belongs to a member, according to its own records. */
  readonly isMember: () => boolean;
  /** Whether a restored node still waits for a member's answer. */
  readonly isRecovering: () => boolean;
  /** Whether the node probes in the background and stores confirmations. See `NodeOptions`. */
  readonly tracksDelivery: boolean;
}

export interface Delivery extends NodeDelivery, Pick<NodeReplicas, 'lags'> {
  readonly holdings: Holdings;
  /**
   * Asks these peers whether they have a record. Resolves with those that answer that they lack it (`Replica.probe`).
   */
  probe(
    topic: Topic,
    id: RecordId,
    peers: readonly Did[],
    timeoutMs: number,
  ): Promise<readonly Did[]>;
  /**
   * Handles a peer's answer that this node may not read a topic. Members pull no ledger from a node that is no member,
   * so such a node pushes its unconfirmed records, such as the freeze of its account.
   */
  onRefused(topic: Topic, peer: Did): void;
  /** Cancels all timers, and rejects all waiting calls. */
  stop(): void;
}

export const createDelivery = (options: DeliveryOptions): Delivery => {
  const { self, host, content, gossips, ledger, council, read } = options;
  const { effectRunner, topicPeers, peers, tracksDelivery } = options;
  const confirmations = createConfirmations({
    self,
    gossips,
    ledger,
    council,
    read,
    ownEnd: options.ownEnd,
    load: (key) => host.store.get(key),
    save(write) {
      // A failed commit stops the node, which reports the error.
      if (tracksDelivery) effectRunner.write([write]).catch(() => undefined);
    },
  });
  const lags = createLags(gossips, host.monotonic);
  const holdings = createHoldings({
    self,
    content,
    gossips,
    trust: options.trust,
    confirmations,
    monotonic: host.monotonic,
    read,
    onDigest: lags.onDigest,
    send: (peer, message) =>
      effectRunner.perform(message.topic, [{ effect: 'send', peer, message }]),
  });
  /** The `reject` of each waiting call, keyed by the function that cancels the timer of its next round. */
  const waits = new Map<Cancel, (error: Error) => void>();
  let background: { readonly cancel: Cancel; readonly delayMs: number } | undefined;
  /** When each peer was last probed about each ledger. */
  const probedAtMs = new WeakMap<Holding, number>();
  let stopped: Fault | undefined;

  const ledgers = (): readonly Topic[] => options.currencies().map(({ name }) => ledgerTopic(name));

  /**
   * Asks up to `peersMax` peers about this node's records, beginning with the least recently asked. A peer that was
   * just asked counts towards the limit and is skipped, so concurrent waits share their probes.
   */
  const probeOwn = (peersMax: number, ask: Holdings['probe']): void => {
    const lastMs = (holding: Holding): number => probedAtMs.get(holding) ?? Number.MIN_SAFE_INTEGER;
    const all = holdings.all().filter(({ topic }) => isLedger(topic));
    const nowMs = host.monotonic();
    const asked = new Set(
      all.flatMap((each) => (nowMs - lastMs(each) < 0.75 * ROUND_MS ? each.peer : [])),
    );
    for (const holding of all.sort((a, b) => lastMs(a) - lastMs(b))) {
      if (asked.size >= peersMax) return;
      const ids = confirmations.tipsNotShown(holding.topic);
      if (ids.length === 0 || asked.has(holding.peer)) continue;
      asked.add(holding.peer);
      probedAtMs.set(holding, nowMs);
      ask(holding, ids);
    }
  };

  const probeLater = (delayMs: number): void => {
    if (stopped || background?.delayMs === delayMs || peers().length === 0) return;
    background?.cancel();
    const cancel = host.after(delayMs, () => {
      background = undefined;
      const open = [...gossips.keys()].filter(isLedger);
      if (open.every((topic) => confirmations.tipsNotShown(topic).length === 0)) return;
      if (waits.size === 0) probeOwn(1, holdings.probe);
      if (delayMs < BACK_OFF_MS_MAX) probeLater(2 * delayMs);
    });
    background = { cancel, delayMs };
  };

  options.watch((event) => {
    if (event.event === 'disconnected') holdings.forget(event.peer);
    if (event.event === 'delivered' || event.event === 'heard') lags.onChange(event.record.topic);
    const isOwn = event.event === 'delivered' && event.record.author === self;
    if (tracksDelivery && (isOwn || event.event === 'connected')) probeLater(ROUND_MS);
  });

  /** Runs rounds until `isOver` returns true. Resolves to false after the timeout. */
  const repeat = async (
    timeoutMs: number,
    isOver: () => boolean,
    round: () => void,
  ): Promise<boolean> => {
    const endMs = host.monotonic() + timeoutMs;
    for (;;) {
      if (stopped) throw stopped;
      if (isOver()) return true;
      const leftMs = endMs - host.monotonic();
      if (leftMs <= 0) return false;
      round();
      await new Promise<void>((resolve, reject) => {
        const cancel = host.after(Math.min(ROUND_MS, Math.ceil(leftMs)), () => {
          waits.delete(cancel);
          resolve();
        });
        waits.set(cancel, reject);
      });
    }
  };

  /**
   * Makes gossip send a digest, as it does to a peer that joins, within its rate limit. Calling `joined` again changes
   * nothing else.
   */
  const sendDigest = ({ peer, topic }: Holding): void => {
    if (!topicPeers.subscribers(topic).includes(peer)) return;
    effectRunner.perform(topic, gossipOf(gossips, topic).joined(host.monotonic(), peer));
  };

  return {
    holdings,
    lags: () => lags.list(holdings),

    onRefused(topic, peer) {
      holdings.forget(peer, [topic]);
      if (!isLedger(topic) || options.isMember()) return;
      const records = [...confirmations.unconfirmed(topic)]
        .map((id) => read(id)!)
        .sort((a, b) => a.sequence - b.sequence)
        .map(asJson);
      const message: Announce = { type: 'announce', topic, records, ids: [] };
      if (records.length > 0) effectRunner.perform(topic, [{ effect: 'send', peer, message }]);
    },

    async probe(topic, id, asked, timeoutMs) {
      const ofAsked = (): readonly Holding[] =>
        holdings.all().filter((each) => each.topic === topic && asked.includes(each.peer));
      const unanswered = (): readonly Holding[] =>
        ofAsked().filter(({ probed }) => probed.get(id) === 'asked');
      for (const { probed } of ofAsked()) if (probed.get(id) !== 'held') probed.set(id, 'asked');
      await repeat(
        timeoutMs,
        () => unanswered().length === 0,
        () => unanswered().forEach((holding) => holdings.probe(holding, [id])),
      );
      return ofAsked().flatMap(({ peer, probed }) => (probed.get(id) === 'missing' ? peer : []));
    },

    unconfirmed(topic) {
      const records = confirmations.unconfirmed(topic);
      const disputes =
        records.size === 0 || !gossips.has(topic)
          ? []
          : ledger.disputes(topic).filter(({ id }) => records.has(id));
      if (disputes.length === 0) return records;
      const payments = new Set(records);
      for (const { id } of disputes) payments.delete(id);
      return payments;
    },

    async waitForDelivery(timeoutMs) {
      if (stopped) throw stopped;
      const goals = ledgers().map((topic) => ({
        topic,
        ids: [...confirmations.unconfirmed(topic)],
      }));
      const isOver = (): boolean =>
        goals.every(({ topic, ids }) => {
          const left = confirmations.unconfirmed(topic);
          return !ids.some((id) => left.has(id));
        });
      return repeat(timeoutMs, isOver, () => probeOwn(Infinity, holdings.offer));
    },

    async sync(timeoutMs) {
      const exchange = createExchange({
        self,
        host,
        gossips,
        holdings,
        confirmations,
        peers,
        ledgers,
        sendDigest,
        subscription: topicPeers.subscription,
      });
      const isOver = (): boolean =>
        (exchange.isOver() && !options.isRecovering()) ||
        (!options.isMember() && exchange.isRefused());
      await repeat(timeoutMs, isOver, exchange.round);
      const report = exchange.report();
      // The fetched records and the confirmations must be durable before the report is returned.
      await effectRunner.write([]);
      return report;
    },

    stop() {
      stopped = new Fault('node_not_running', 'the node has stopped');
      background?.cancel();
      for (const [cancel, reject] of waits) {
        cancel();
        reject(stopped);
      }
      waits.clear();
    },
  };
};
