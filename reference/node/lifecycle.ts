/** The life of a node: start, what it does from time to time, and stop. */
import type { Cancel } from '#contracts/host.ts';
import type { Node } from '#contracts/node.ts';
import type { Listener } from '#contracts/transport.ts';
import type { NodeOptions } from './options.ts';
import type { Own } from './authoring/authoring.ts';
import type { Peering } from './peers/peering.ts';
import type { Topics } from './topics/topics.ts';
import type { Output } from './output.ts';

/** How often the node checks who may read each topic. Trust may have expired since, and no event says so. */
const REVIEW_MS = 5_000;

export interface Life extends Pick<Node, 'start' | 'stop'> {
  /** The address on which the node listens; undefined before `start`. */
  readonly address: () => string | undefined;
}

export const createLife = (
  { host, notes }: NodeOptions,
  { performer, telling, pointKeeper }: Output,
  { clocks, ownChain, steward }: Own,
  { topicPeers, privateTopics, keeper }: Topics,
  peering: Peering,
): Life => {
  let listener: Listener | undefined;
  let reviewing: Cancel | undefined;

  const review = (): void => {
    privateTopics.review();
    topicPeers.review();
    reviewing = host.after(REVIEW_MS, () => {
      clocks.review();
      review();
    });
  };

  /** Ends everything that runs by itself. Called if the store fails, and when the node stops. */
  const end = (): void => {
    reviewing?.();
    pointKeeper.stop();
    ownChain.stop();
    steward.stop();
    performer.stop();
    peering.stop();
  };

  telling.watch(({ event }) => {
    if (event === 'failed') end();
  });

  return {
    address: () => listener?.address,
    async start(listen, known) {
      listener = await host.transport.listen(listen, (link) => peering.accept(link));
      topicPeers.start();
      review();
      keeper.begin();
      steward.start();
      for (const candidate of known) peering.add(candidate);
      return listener.address;
    },
    async stop() {
      end();
      await keeper.stop();
      await listener?.close();
      await host.transport.close();
      await host.store.close();
      await notes?.close();
    },
  };
};
