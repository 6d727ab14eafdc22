/**
 * Access control: decides what this node gives to a peer, and what it takes from one.
 *
 * A node gives records and digests only to members, unless a topic is public. Within that rule, the trust layer decides
 * by the policy of each topic. Publishing needs no membership, because a record must count on all nodes or on none, and
 * nodes learn of an admission at different times.
 *
 *   membership.ts      whether a key belongs to a member
 *   held-digests.ts    keeps the digests of a peer until this node learns that it is a member
 *   replaced-keys.ts   gives a replaced key the proof of its replacement
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { Trust } from '#contracts/trust.ts';
import type { Policies } from '../topics/policies.ts';

/**
 * Whether a node pulls a topic from any peer. It cannot know all members before it has the council's topic, and a
 * request to join comes from a newcomer. Other topics are pulled only from their readers, because a pull shows how many
 * records a node holds.
 */
export const isPulledFromAnybody = (topic: Topic): boolean =>
  topic === COUNCIL_TOPIC || topic === WAITING_TOPIC;

/** The parts of a node that the rules of access depend on. */
export interface AccessOptions {
  readonly self: Did;
  /** The ledgers of the founding currencies. */
  readonly foundingLedgers: readonly Topic[];
  readonly council: Pick<CouncilLayer, 'chain'>;
  readonly policies: Pick<Policies, 'of'>;
  readonly trust: Pick<Trust, 'mayRead' | 'mayPublish'>;
  readonly membership: Node['membership'];
}

/** Who may read and publish in each topic: the answers of the trust layer, restricted by membership. */
export interface Access extends Pick<Trust, 'mayRead' | 'mayPublish'> {
  /** Whether this node subscribes to a topic at a peer, and so reveals the name of the topic. */
  subscribesAt(topic: Topic, peer: Did): boolean;
}

/** Makes the access control of one node. It stores nothing, so its answers follow each change of membership. */
export const createAccess = (options: AccessOptions): Access => {
  const { self, foundingLedgers, policies, trust, membership } = options;
  const { chain } = options.council;
  const isMember = (did: Did): boolean => membership(did) === 'member';

  /** Whether the council has no quorum without a frozen or replaced key, which must then see proposals to vote. */
  const isNeededSteward = (did: Did): boolean => {
    const { stewards, quorum } = chain.office;
    return stewards.includes(did) && stewards.filter(isMember).length < quorum;
  };

  const isInAudience = (topic: Topic, peer: Did): boolean => {
    if (policies.of(topic)?.isPublic || isMember(peer)) return true;
    if (topic === COUNCIL_TOPIC) return isNeededSteward(peer);
    // A newcomer knows only the founders, and her inviter may have joined later.
    return topic === WAITING_TOPIC && membership(self) === 'unadmitted';
  };

  const mayRead: Access['mayRead'] = (topic, peer) =>
    topic === ADDRESS_TOPIC
      ? isMember(peer)
      : isInAudience(topic, peer) && trust.mayRead(topic, peer);

  return {
    mayRead,
    mayPublish(topic, author) {
      // In the council's topic, only current and former stewards may publish.
      if (topic === COUNCIL_TOPIC) return chain.isSteward(author);
      return topic === ADDRESS_TOPIC ? isMember(author) : trust.mayPublish(topic, author);
    },
    // Every peer knows the founding currencies, and a peer pushes its payments to its subscribers.
    subscribesAt: (topic, peer) =>
      isPulledFromAnybody(topic) || foundingLedgers.includes(topic) || mayRead(topic, peer),
  };
};
