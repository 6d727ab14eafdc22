/** The guards of a learner's own node for the messages that their gossip or reconciliation layer sends to peers. */
import type { Gossip, GossipOptions } from '#contracts/gossip.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import type { Pull, Reconciliation } from '#contracts/reconciliation.ts';
import { canonicalize } from '#reference/layers/content/canonical.ts';
import { readMessage } from '#reference/layers/frames/message.ts';
import { createResponder } from '#reference/layers/gossip/pull/responder.ts';
import { fragmentsOf } from '#reference/node/peers/fragmentation.ts';
import type { Reporter } from './reporter.ts';

/** Why a peer would refuse a message, if it would. */
export const malformation = (message: TopicMessage): string | undefined =>
  fragmentsOf(message)
    .flatMap((fragment) => [readMessage({ ...fragment }), canonicalize(fragment)])
    .find((outcome) => !outcome.ok)?.reason;

/** The fields that gossip adds to a pull. */
const AROUND_PULL = { type: 'pull-request', maxBytes: 65_536, nonce: 'A'.repeat(22) } as const;

export const guardReconciliation = (own: Reconciliation, reporter: Reporter): Reconciliation => {
  const checked = <Asked extends Pull | undefined>(pull: Asked): Asked => {
    const reason = pull && malformation({ ...pull, ...AROUND_PULL });
    if (reason === undefined) return pull;
    const symbol = pull?.filter ? 'fill' : 'lacking';
    return reporter.fail(['reconciliation', symbol], `makes a pull that peers refuse: ${reason}`);
  };
  return {
    ...own,
    request: (...given) => checked(own.request(...given)),
    next: (...given) => checked(own.next?.(...given)),
  };
};

/**
 * Lets the reference answer a peer that pulls its own records. Such a peer has lost some, and takes its next sequence
 * number from the answer. An incomplete answer would make it sign one number twice. `options` must have the reference's
 * reconciliation.
 */
export const guardRecovery = (gossip: Gossip, options: GossipOptions): Gossip => {
  const responder = createResponder(options, gossip.knowledge);
  return {
    ...gossip,
    receive: (now, peer, message) =>
      message.type === 'pull-request' && message.ranges.some(({ author }) => author === peer)
        ? responder.onPullRequest(peer, message)
        : gossip.receive(now, peer, message),
  };
};
