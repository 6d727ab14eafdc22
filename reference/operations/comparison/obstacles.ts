/**
 * Part of `network.compare`: finds the obstacles between this node and one peer, first those of the link and then those
 * of a topic. Each function returns the first obstacle for which this node has evidence, or undefined.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { Replica, Throttle } from '#contracts/replicas.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { isLedger } from '#reference/node/topics/policies.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { notServedText } from '../joining/not-served.ts';
import { foreignLine, foreignView } from '../network/link-reports.ts';
import { membersOf } from '../shared/people.ts';
import { currencyIn, nameIn, typedName, type Finding } from './findings.ts';

/**
 * A rate limit that delayed records longer ago than this is not reported. The longest back-off takes half of this time.
 */
const THROTTLED_MS_MAX = 10_000;

/** The linked peers, without those that `fault cut` has cut off, whose links need a moment to close. */
export const linkedPeers = (node: Node): readonly Did[] =>
  node.peers().flatMap(({ did }) => (node.cutPeers.includes(did) ? [] : did));

const trustOf = (node: Node, did: Did): string => `trust of ${typedName(node, did)}`;

const NOT_RUNNING: Finding = {
  cause: 'no_link',
  reason: 'this node is not running, so it sends and receives nothing',
  here: 'start',
};

/** `peers` has advice only if there is no link at all, or if a dial fails. */
const adviceOnLinks = (node: Node): string | undefined =>
  node.peers().length === 0 || node.dials().some(({ peer }) => !peer) ? 'peers' : undefined;

const foreignFinding = (node: Node, foreigner: Foreigner): Finding => {
  const view = foreignView(foreigner, node.network.genesis);
  const [reason, peer] = [foreignLine(view), foreigner.did];
  if (view.network === null) return { cause: 'no_link', reason, peer };
  const remedy = `. ${view.peer} is a member of this network, and can join it with the same key: see "Two networks" in modules/manual/running.md`;
  const isMember = membersOf(node).has(peer);
  return { cause: 'another_network', reason: isMember ? reason + remedy : reason, peer };
};

const cutFinding = (node: Node, peers: readonly Did[]): Finding => ({
  cause: 'no_link',
  reason: `this node has cut itself off from ${someOf(peers.map((did) => nameIn(node, did)))}`,
  peer: peers.length === 1 ? peers[0] : undefined,
  here: 'fault heal',
});

/** The obstacles that concern no particular peer. */
export const obstaclesOfLinks = (node: Node): readonly Finding[] => {
  if (node.address === undefined) return [NOT_RUNNING];
  const foreign = node.foreigners().map((foreigner) => foreignFinding(node, foreigner));
  if (node.cutPeers.length > 0) return [cutFinding(node, node.cutPeers), ...foreign];
  if (linkedPeers(node).length > 0) return foreign;
  const reason = 'this node has no link with any peer';
  return [{ cause: 'no_link', reason, here: 'peers' }, ...foreign];
};

/** `there` is the command with which the peer can look at the same records. */
export const obstacleOfLink = (node: Node, peer: Did, there: string): Finding | undefined => {
  if (node.address === undefined) return NOT_RUNNING;
  if (node.cutPeers.includes(peer)) return cutFinding(node, [peer]);
  const name = nameIn(node, peer);
  if (linkedPeers(node).includes(peer)) {
    if (node.trust(peer).conduct.level !== 'ignored') return undefined;
    const reason = `this node drops all messages of ${name}, whose node has sent too many bad ones. That ends by itself if no more of them come`;
    return { cause: 'rate_limit', reason, peer, here: trustOf(node, peer) };
  }
  const foreigner = node.foreigners().find(({ did }) => did === peer);
  if (foreigner) return foreignFinding(node, foreigner);
  const reason = `this node has no link with ${name}. It cannot know whether that node is off, out of reach, or linked with others who pass records on`;
  return { cause: 'no_link', reason, peer, here: adviceOnLinks(node), there };
};

/** The obstacle if this node's key is no member's. */
export const notServed = (node: Node): Finding | undefined => {
  const reason = notServedText(node);
  return reason === undefined ? undefined : { cause: 'not_permitted', reason };
};

const notMember = (node: Node, peer: Did): Finding => {
  const state = node.membership(peer);
  const [fact, here] =
    state === 'unadmitted'
      ? ['has no admission that this node knows', 'council waiting']
      : [`is ${state}`, undefined];
  const reason = `the key of ${nameIn(node, peer)} ${fact}, and only members get records`;
  return { cause: 'not_permitted', reason, here };
};

export const obstacleOfTopic = (node: Node, replica: Replica, peer: Did): Finding | undefined => {
  const { mayRead, subscription } = replica.at(peer);
  const { ofPeer, ofSelf } = subscription;
  const [name, topic] = [nameIn(node, peer), replica.name];
  if (!mayRead && node.membership(peer) !== 'member') return notMember(node, peer);
  if (!mayRead) {
    return { cause: 'not_permitted', reason: `${name} may not read ${topic}`, here: 'topics' };
  }
  if (ofSelf === 'not_permitted') {
    const reason = `${name} has answered that this node may not read ${topic}`;
    return notServed(node) ?? { cause: 'not_permitted', reason, there: 'compare' };
  }
  if (ofPeer === 'full') {
    const reason = `this node has refused the subscription of ${name} to ${topic}, because the trust class of ${name} allows no more topics`;
    return { cause: 'not_subscribed', reason, here: trustOf(node, peer) };
  }
  if (ofSelf === 'full') {
    const reason = `${name} has refused the subscription to ${topic}, because the trust class of this node there allows no more topics`;
    return { cause: 'not_subscribed', reason, there: trustOf(node, node.did) };
  }
  // A peer that has not answered may not have sent its own subscriptions either.
  if (ofPeer === 'subscribed' || ofSelf === undefined) return undefined;
  const fact = `${name} does not subscribe to ${topic}, and so passes none of it on`;
  return isLedger(topic)
    ? {
        cause: 'not_subscribed',
        reason: `${fact}. This node cannot know whether ${name} has left the currency, or has not learned of it`,
        there: `currencies follow ${currencyIn(topic)}`,
      }
    : { cause: 'not_subscribed', reason: fact, there: 'topics' };
};

/** The limit that has just held up records on their way to the side that is behind. */
export const obstacleOfRate = (
  node: Node,
  replica: Replica,
  peer: Did,
  behind: 'peer' | 'self',
): Finding | undefined => {
  const { throttledMsAgo } = replica.at(peer);
  const isRecent = (throttle: Throttle): boolean =>
    (throttledMsAgo.get(throttle) ?? Infinity) <= THROTTLED_MS_MAX;
  const name = nameIn(node, peer);
  const remedy = 'The records come later, and sooner with a higher trust class';
  if (isRecent(behind === 'peer' ? 'request_held' : 'delivery_dropped')) {
    const what = behind === 'peer' ? 'held back requests of' : 'dropped messages with records from';
    const reason = `this node has just ${what} ${name}, who has reached the limit of the class ${node.trust(peer).trustClass}. ${remedy}`;
    return { cause: 'rate_limit', reason, here: trustOf(node, peer) };
  }
  if (behind === 'peer' || !isRecent('pull_deferred')) return undefined;
  const reason = `${name} has just asked this node to wait, because this node has reached its limit there. ${remedy}`;
  return { cause: 'rate_limit', reason, there: trustOf(node, node.did) };
};
