/** Starts and stops the parts of a node in the right order, and runs its periodic checks. */
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { Council } from '#contracts/certificates.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import type { Listener } from '#contracts/transport.ts';
import { isFreeze } from '#reference/layers/shared/freeze.ts';
import type { OwnChain } from './authoring/own-chain.ts';
import type { SigningGuard } from './authoring/signing-guard.ts';
import type { Delivery } from './delivery/delivery.ts';
import type { EffectRunner } from './durable/effect-runner.ts';
import type { ResumePointWriter } from './durable/resume-point-writer.ts';
import type { Snapshotter } from './durable/snapshotter.ts';
import type { Events } from './operator/events.ts';
import type { Clocks } from './peers/clocks.ts';
import type { Peering } from './peers/peering.ts';
import type { Steward } from './steward/steward.ts';
import type { PrivateTopics } from './topics/private/private-topics.ts';
import type { TopicPeers } from './topics/topic-peers.ts';

/** How often the node checks who may read each topic. Trust may have expired since, and no event reports that. */
const REVIEW_MS = 5_000;

export interface LifecycleOptions {
  readonly host: Pick<Host, 'after' | 'transport' | 'store'>;
  readonly notes: HomeNotes | undefined;
  readonly events: Pick<Events, 'watch'>;
  readonly effectRunner: Pick<EffectRunner, 'stop'>;
  readonly resumePointWriter: Pick<ResumePointWriter, 'start' | 'stop'>;
  readonly clocks: Pick<Clocks, 'review'>;
  readonly guard: Pick<SigningGuard, 'start'>;
  readonly ownChain: Pick<OwnChain, 'stop'>;
  readonly steward: Pick<Steward, 'start' | 'stop'>;
  readonly topicPeers: Pick<TopicPeers, 'start' | 'review' | 'repeatRefused'>;
  readonly chain: Pick<Council, 'next'>;
  readonly privateTopics: Pick<PrivateTopics, 'review'>;
  readonly snapshotter: Pick<Snapshotter, 'start' | 'stop'>;
  readonly peering: Pick<Peering, 'accept' | 'add' | 'stop'>;
  readonly peerExchange: { stop(): void };
  readonly delivery: Pick<Delivery, 'stop'>;
}

export interface Lifecycle extends Pick<Node, 'start' | 'stop'> {
  /** The address on which the node listens; undefined before `start`. */
  readonly address: () => string | undefined;
}

export const createLifecycle = (options: LifecycleOptions): Lifecycle => {
  const { host, notes, events, effectRunner, resumePointWriter, clocks, guard, chain } = options;
  const { ownChain, steward, topicPeers, privateTopics, snapshotter, peering, delivery } = options;
  let listener: Listener | undefined;
  let reviewing: Cancel | undefined;
  let nextNumber = chain.next.number;

  const reviewReaders = (): void => {
    privateTopics.review();
    topicPeers.review();
  };

  const review = (): void => {
    reviewReaders();
    reviewing = host.after(REVIEW_MS, () => {
      clocks.review();
      topicPeers.repeatRefused();
      review();
    });
  };

  /** Stops the background work of the node's parts. It is called if the store fails, and when the node stops. */
  const end = (): void => {
    reviewing?.();
    reviewing = undefined;
    resumePointWriter.stop();
    ownChain.stop();
    steward.stop();
    delivery.stop();
    options.peerExchange.stop();
    effectRunner.stop();
    peering.stop();
  };

  /** Whether an event may have changed who is a member: a certificate has got its quorum, or a key is frozen. */
  const changesMembers = (event: NodeEvent): boolean => {
    if (event.event === 'delivered') return isFreeze(event.record);
    if (event.event !== 'heard' || chain.next.number === nextNumber) return false;
    nextNumber = chain.next.number;
    return true;
  };

  events.watch((event) => {
    if (event.event === 'failed') end();
    else if (changesMembers(event) && reviewing) reviewReaders();
  });

  return {
    address: () => listener?.address,
    async start(listen, known) {
      guard.start();
      resumePointWriter.start();
      listener = await host.transport.listen(listen, (link) => peering.accept(link));
      topicPeers.start();
      review();
      snapshotter.start();
      steward.start();
      for (const candidate of known) peering.add(candidate);
      return listener.address;
    },
    async stop() {
      end();
      await snapshotter.stop();
      await listener?.close();
      await host.transport.close();
      await host.store.close();
      await notes?.close();
    },
  };
};
