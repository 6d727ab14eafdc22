/**
 * Serves a replaced key the council's topic up to its replacement.
 *
 * The node of that key must stop paying. A refusal alone cannot make it stop, because any peer could then stop any
 * member. So it gets the certificates, which it checks itself. A second instance of gossip holds these records and no
 * later ones, and answers the key's requests.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { PullRequest, Request } from '#contracts/messages.ts';
import type { Node } from '#contracts/node.ts';
import { linksOf } from '#contracts/records.ts';
import type { TopicPolicy } from '#contracts/topics.ts';
import type { Read } from '../authoring/links.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { Sending } from '../peers/sending.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { COUNCIL_POLICY } from '../topics/policies.ts';

export interface ReplacedKeysOptions {
  readonly host: Pick<Host, 'monotonic'>;
  readonly council: Pick<CouncilLayer, 'chain' | 'succession'>;
  readonly membership: Node['membership'];
  readonly gossips: Gossips;
  readonly gossipFor: (policy: TopicPolicy) => Gossip;
  readonly read: Read;
  readonly perform: EffectRunner['perform'];
  readonly sendUnchecked: Sending['sendUnchecked'];
}

export interface ReplacedKeys {
  /** Whether a peer gets a part of this topic, because its key is replaced. */
  serves(topic: Topic, peer: Did): boolean;
  /** Sends a digest of that part. The caller must have checked `serves`. */
  offer(peer: Did): void;
  /** Answers a request from that part. The caller must have checked `serves`, and the peer's budget. */
  answer(peer: Did, request: Request | PullRequest): void;
}

export const createReplacedKeys = (options: ReplacedKeysOptions): ReplacedKeys => {
  const { host, membership, gossips, read } = options;
  const { chain, succession } = options.council;
  const parts = new Map<Did, Gossip>();

  /** The proposals and votes of all certificates up to the first that replaces a key, with their ancestors. */
  const proofFor = (key: Did): ReadonlySet<RecordId> => {
    const certificates = chain.certificates();
    const last = certificates.findIndex(({ proposal }) => {
      const fact = succession.noticeIn(proposal.body.decision)?.fact;
      return fact && 'replaces' in fact && fact.replaces === key;
    });
    const ids = new Set(
      certificates
        .slice(0, last + 1)
        .flatMap(({ proposal, votes }) => [proposal, ...votes].map(({ id }) => id)),
    );
    for (const id of ids) for (const link of linksOf(read(id)!)) ids.add(link);
    return ids;
  };

  const partFor = (key: Did): Gossip =>
    parts.getOrInsertComputed(key, () => {
      const [proof, part] = [proofFor(key), options.gossipFor(COUNCIL_POLICY)];
      for (const id of gossipOf(gossips, COUNCIL_TOPIC).knowledge.ordered()) {
        if (proof.has(id)) part.restore(read(id)!);
      }
      return part;
    });

  /** Sends the messages among the effects, when all records that this node holds now are durable. */
  const send = (effects: readonly Effect[]): void =>
    options.perform(COUNCIL_TOPIC, [], () => {
      for (const each of effects) {
        if (each.effect === 'send') options.sendUnchecked([each.peer], each.message);
      }
    });

  return {
    serves: (topic, peer) => topic === COUNCIL_TOPIC && membership(peer) === 'replaced',
    offer: (peer) => send(partFor(peer).joined(host.monotonic(), peer)),
    answer: (peer, request) => send(partFor(peer).receive(host.monotonic(), peer, request)),
  };
};
