/**
 * Assembles the part of the node that deals with peers: it opens and closes links (connections), and routes each
 * incoming message to the gossip of its topic.
 *
 *   peering.ts                  which peers to dial, and which links to keep
 *   open-session.ts session.ts  turns a link into a session with a peer that has proven its DID
 *   deltas.ts                   sends only the changes of a digest's version vector
 *   foreigners.ts               remembers nodes of other networks that this node has met
 *   rates.ts                    limits how many messages the node accepts from a peer
 *   throttles.ts                records when a limit last delayed the records of a topic
 *   topics/receiving.ts         passes a message to the gossip of its topic
 */
import type { Content } from '#contracts/content.ts';
import type { Frames } from '#contracts/frames.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import type { Records, Signer } from '#contracts/records.ts';
import type { NodeSettings } from '#contracts/settings.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import { createHeldDigests } from '../access/held-digests.ts';
import type { ReplacedKeys } from '../access/replaced-keys.ts';
import type { OwnChain } from '../authoring/own-chain.ts';
import type { SigningGuard } from '../authoring/signing-guard.ts';
import type { Holdings } from '../delivery/holdings.ts';
import type { Acknowledging } from '../durable/acknowledging.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { Counters } from '../operator/counters.ts';
import type { Events } from '../operator/events.ts';
import type { Gossips } from '../topics/gossips.ts';
import type { PrivateTopics } from '../topics/private/private-topics.ts';
import { createReceiving } from '../topics/receiving.ts';
import type { TopicPeers } from '../topics/topic-peers.ts';
import type { Topics } from '../topics/topics.ts';
import type { ByteQuotas } from './byte-quotas.ts';
import type { Clocks } from './clocks.ts';
import type { ConductReports } from './conduct-reports.ts';
import { createForeigners, type Foreigners } from './foreigners.ts';
import { createSessionOpener } from './open-session.ts';
import type { Pacing } from './pacing.ts';
import { createPeering, type Peering } from './peering.ts';
import { createRateLimits } from './rates.ts';
import type { Sending } from './sending.ts';
import type { Session } from './session.ts';
import { createThrottles, type Throttles } from './throttles.ts';

export interface PeersOptions {
  readonly host: Host;
  readonly network: NetworkId;
  readonly signer: Signer;
  readonly settings: Pick<NodeSettings, 'session' | 'peering'>;
  readonly counters: Pick<Counters, 'link' | 'onReceived'>;
  readonly content: Pick<Content, 'id'>;
  readonly frames: Frames;
  readonly records: Pick<Records, 'proveHello' | 'checkHello'>;
  readonly trust: Pick<TrustLayer, 'mayRead' | 'mayPublish' | 'budget' | 'spend' | 'conduct'>;
  /** Whether a peer has the lowest trust class. */
  readonly isStranger: (peer: Did) => boolean;
  readonly gossips: Gossips;
  /** The session of each authenticated peer. `peering.ts` updates this map. */
  readonly sessions: Map<Did, Session>;
  readonly home: Pick<Acknowledging, 'duplicateKey'>;
  readonly conductReports: Pick<ConductReports, 'afterRemoteEffects' | 'onDisconnected'>;
  readonly byteQuotas: ByteQuotas;
  readonly pacing: Pick<Pacing, 'onPostponed' | 'onMessage' | 'onDisconnected'>;
  readonly send: Sending['send'];
  readonly effectRunner: Pick<EffectRunner, 'onDisconnected'>;
  readonly events: Pick<Events, 'emit' | 'count'>;
  readonly clocks: Pick<Clocks, 'onNonce'>;
  readonly guard: Pick<
    SigningGuard,
    'onDigest' | 'explain' | 'onRecoveryResponse' | 'afterRemoteEffects' | 'onDuplicateKey'
  >;
  readonly ownChain: Pick<OwnChain, 'onDigest'>;
  readonly topicPeers: TopicPeers;
  readonly privateTopics: Pick<PrivateTopics, 'takeInvitations' | 'onConnected' | 'onDisconnected'>;
  readonly holdings: Holdings;
  readonly replacedKeys: ReplacedKeys;
  readonly performRemote: Topics['performRemote'];
}

export interface Peers {
  readonly peering: Peering;
  readonly foreigners: Foreigners;
  readonly throttles: Throttles;
}

export const createPeers = (options: PeersOptions): Peers => {
  const { host, network, signer, settings, counters, content, frames, records, trust } = options;
  const { isStranger, gossips, sessions, home, conductReports, byteQuotas, send } = options;
  const { pacing, effectRunner, clocks, guard, ownChain, topicPeers, privateTopics } = options;
  const { emit, count } = options.events;
  const { monotonic } = host;
  const self = signer.did;

  // These parts handle an incoming message.
  const rateLimits = createRateLimits({ trust, monotonic, count });
  const throttles = createThrottles(gossips, monotonic);
  const heldDigests = createHeldDigests(trust);
  const receive = createReceiving({
    heldDigests,
    replacedKeys: options.replacedKeys,
    gossips,
    topicPeers,
    trust,
    host,
    byteQuotas,
    count,
    send,
    perform: options.performRemote,
    isWithinLimits: rateLimits.isWithinLimits,
    onHeldUp: throttles.onHeldUp,
    takeInvitations: privateTopics.takeInvitations,
    holdings: options.holdings,
    onDigest(peer, digest) {
      ownChain.onDigest(peer, digest);
      guard.onDigest(peer, digest);
    },
    onHeld(peer, digest) {
      ownChain.onDigest(peer, digest);
      guard.explain(peer, digest.topic);
    },
    onRecoveryResponse: guard.onRecoveryResponse,
    afterRemoteEffects(peer, effects) {
      conductReports.afterRemoteEffects(peer, effects);
      guard.afterRemoteEffects();
    },
  });
  pacing.onPostponed(receive);

  // These parts handle a new link.
  const foreigners = createForeigners({
    self,
    monotonic,
    onNewForeigner: (foreigner) => emit({ event: 'foreign', foreigner }),
  });
  const openSession = createSessionOpener({
    host,
    network,
    signer,
    settings: settings.session,
    content,
    frames,
    records,
    counters,
    count,
    onNonce: clocks.onNonce,
    onDuplicateKey: guard.onDuplicateKey,
    onEstablished: (session, peer) => peering.onEstablished(session, peer),
    onMessage(peer, message) {
      pacing.onMessage(peer, message);
      throttles.onMessage(peer, message);
      receive(peer, message);
    },
    onEnded(session, reason, peer) {
      if (session.foreigner) foreigners.meet(session.foreigner);
      peering.onEnded(session, reason, peer);
    },
  });

  // Peering notifies the other parts when a peer connects or disconnects.
  const peering: Peering = createPeering({
    self,
    host,
    settings: settings.peering,
    sessions,
    openSession,
    isStranger,
    hasDuplicateKey: () => home.duplicateKey === 'met',
    onConnected(peer) {
      host.log('info', 'connected', { peer });
      foreigners.forget(peer);
      topicPeers.onConnected(peer);
      privateTopics.onConnected(peer);
      emit({ event: 'connected', peer });
    },
    onDisconnected(peer) {
      const parts = [topicPeers, privateTopics, effectRunner, rateLimits, conductReports, pacing];
      for (const part of [...parts, throttles, heldDigests]) part.onDisconnected(peer);
      emit({ event: 'disconnected', peer });
    },
    onUnanswered: (address, reason) => emit({ event: 'unanswered', address, reason }),
  });

  return { peering, foreigners, throttles };
};
