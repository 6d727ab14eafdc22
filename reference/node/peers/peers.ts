/**
 * Peers: links begin and end, and messages go to the gossip of their topic.
 *
 *   peering.ts                  which peers to dial, and which links to keep
 *   open-session.ts session.ts  a link becomes a session with a peer that has proven its DID
 *   deltas.ts                   a digest carries only the changes of its clock
 *   foreigners.ts               nodes of other networks that were met
 *   rates.ts                    how many messages of a peer the node takes
 *   topics/receiving.ts         the way of a message to the gossip of its topic
 */
import type { Memory } from '../startup.ts';
import type { NodeOptions } from '../options.ts';
import type { Own } from '../authoring/authoring.ts';
import type { Stack } from '../stack.ts';
import { createReceiving } from '../topics/receiving.ts';
import type { Topics } from '../topics/topics.ts';
import type { Output } from '../output.ts';
import { createForeigners, type Foreigners } from './foreigners.ts';
import { createMeeting } from './open-session.ts';
import { createPeering, type Peering } from './peering.ts';
import { createRateLimits } from './rates.ts';

export interface Peers {
  readonly peering: Peering;
  readonly foreigners: Foreigners;
}

export const createPeers = (
  { host, network, signer, settings }: NodeOptions,
  stack: Stack,
  { gossips }: Memory,
  { sessions, home, metering, deeds, telling, allowances, sending, performer }: Output,
  { guard, ownChain, clocks }: Own,
  { topicPeers, privateTopics, bring }: Topics,
): Peers => {
  const { trust } = stack;
  const { tell, count } = telling;
  const rateLimits = createRateLimits({ trust, monotonic: host.monotonic, count });
  const received = createReceiving({
    gossips,
    topicPeers,
    trust,
    host,
    allowances,
    count,
    send: sending.send,
    perform: bring,
    isWithinLimits: rateLimits.isWithinLimits,
    takeInvitations: privateTopics.takeInvitations,
    claimed(peer, digest) {
      ownChain.heard(peer, digest);
      guard.heard(peer, digest);
    },
    answered: guard.answered,
    brought(peer, effects) {
      deeds.brought(peer, effects);
      guard.brought();
    },
  });

  const foreigners = createForeigners({
    self: signer.did,
    monotonic: host.monotonic,
    met: (foreigner) => tell({ event: 'foreign', foreigner }),
  });
  const peering: Peering = createPeering({
    self: signer.did,
    sessions,
    host,
    isStranger: (peer) => trust.classOf(peer) === 'Isolated',
    isDoubled: () => home.twin === 'met',
    settings: settings.peering,
    begin: createMeeting({
      ...stack,
      host,
      metering,
      signer,
      received,
      heardNonce: clocks.heard,
      count,
      network: network.id,
      settings: settings.session,
      established: (session, peer) => peering.established(session, peer),
      ended(session, reason, peer) {
        if (session.foreigner) foreigners.meet(session.foreigner);
        peering.ended(session, reason, peer);
      },
      doubled: guard.met,
    }),
    connected(peer) {
      host.log('info', 'connected', { peer });
      foreigners.forget(peer);
      topicPeers.connected(peer);
      privateTopics.connected(peer);
      tell({ event: 'connected', peer });
    },
    disconnected(peer) {
      for (const each of [topicPeers, privateTopics, performer, rateLimits, deeds]) {
        each.disconnected(peer);
      }
      tell({ event: 'disconnected', peer });
    },
    unanswered: (address, reason) => tell({ event: 'unanswered', address, reason }),
  });
  return { peering, foreigners };
};
