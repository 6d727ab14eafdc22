/**
 * Part of `network.compare`: compares the version vectors of this node and a linked peer, to find which side lacks
 * which records, and why.
 */
import type { VectorClock } from '#contracts/clock.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { Node } from '#contracts/node.ts';
import type { Replica } from '#contracts/replicas.ts';
import { nameIn, type Finding } from './findings.ts';
import { obstacleOfRate, obstacleOfTopic } from './obstacles.ts';
import { quarantineFinding, sequenceOf, waitingFinding } from './stuck.ts';

/** One topic between this node and one linked peer. */
export interface Pair {
  readonly node: Node;
  readonly replica: Replica;
  readonly peer: Did;
  /** Whether the peer has answered during this comparison. */
  readonly hasAnswered: boolean;
  /** The command with which the peer can look at the same records. */
  readonly there: string;
}

/**
 * The records that `leader` counts and `follower` does not. An author who is missing in `follower` has the count
 * `absent`.
 */
const gapsBetween = (
  leader: VectorClock,
  follower: VectorClock,
  absent = 0,
): readonly SequenceRange[] =>
  [...leader]
    .map(([author, to]) => ({ author, from: (follower.get(author) ?? absent) + 1, to }))
    .filter(({ from, to }) => from <= to);

export const silence = (node: Node, peer: Did, there: string): Finding => ({
  cause: 'unknown',
  peer,
  reason: `${nameIn(node, peer)} has not answered just now, so this node cannot know what it holds. The link may be dead, or that node may be busy or drop this node's messages`,
  there,
});

const noEvidence = (pair: Pair, behind: 'peer' | 'self'): Finding => {
  const { node, replica, peer, there } = pair;
  const name = nameIn(node, peer);
  if (!replica.at(peer).vector) {
    const reason = `${name} has sent no digest of ${replica.name}, so this node cannot know what it holds`;
    return { cause: 'unknown', reason, there };
  }
  if (!pair.hasAnswered) return silence(node, peer, there);
  const unseen =
    behind === 'peer'
      ? `It cannot see what waits on the node of ${name}, or what that node refuses or drops`
      : `It cannot see whether ${name} really has the records, or holds them back`;
  const forgotten = replica.isDurable
    ? ''
    : '. In this topic, a vector also counts old records that nobody keeps';
  const reason = `this node knows no obstacle, and records may be on their way. ${unseen}${forgotten}`;
  return { cause: 'unknown', reason, there };
};

export const whyPeerLacks = (pair: Pair): Finding => {
  const { node, replica, peer } = pair;
  return (
    obstacleOfTopic(node, replica, peer) ??
    obstacleOfRate(node, replica, peer, 'peer') ??
    noEvidence(pair, 'peer')
  );
};

export const notPermitted = (node: Node, replica: Replica, author: Did): Finding => ({
  cause: 'not_permitted',
  reason: `this node refuses the records of ${nameIn(node, author)}, who may not publish in ${replica.name} as far as it knows`,
  topic: replica.name,
  here: replica.isDurable ? 'council status' : 'topics',
});

/** Only the first record of a gap can explain the gap, because all later ones need it. */
const whyNotEntered = (pair: Pair, gaps: readonly SequenceRange[]): Finding | undefined => {
  const { node, replica, peer } = pair;
  const firsts = new Map(gaps.map(({ author, from }) => [author, from]));
  const barred = gaps.find(({ author }) => !replica.mayPublish(author));
  if (barred) return notPermitted(node, replica, barred.author);
  const waiter = replica.waiting().find(({ author, sequence }) => firsts.get(author) === sequence);
  if (waiter) return waitingFinding(node, replica, waiter);
  const item = node.quarantine
    .list()
    .filter((each) => each.topic === replica.name && (each.proven || each.peer === peer))
    .find((each) => firsts.get(each.author) === sequenceOf(each));
  return item && quarantineFinding(node, item);
};

const whySelfLacks = (pair: Pair, gaps: readonly SequenceRange[]): Finding => {
  const { node, replica, peer } = pair;
  return (
    obstacleOfTopic(node, replica, peer) ??
    whyNotEntered(pair, gaps) ??
    obstacleOfRate(node, replica, peer, 'self') ??
    noEvidence(pair, 'self')
  );
};

const findingsOf = (pair: Pair): readonly Finding[] => {
  const { node, replica, peer } = pair;
  const { vector } = replica.at(peer);
  if (!vector) return [whyPeerLacks(pair)];
  const own = replica.knowledge.clock();
  const here = gapsBetween(vector.clock, own);
  const there = gapsBetween(own, vector.clock, vector.isPartial ? Infinity : 0);
  const findings: Finding[] = [];
  if (here.length > 0) findings.push({ ...whySelfLacks(pair, here), behind: 'self', gaps: here });
  if (there.length > 0) findings.push({ ...whyPeerLacks(pair), behind: 'peer', gaps: there });
  if (findings.length > 0) return findings;
  const name = nameIn(node, peer);
  if (vector.hasOtherBranch) {
    const reason = `${name} has the same counters in ${replica.name}, but claims other records. That happens if an author has signed two records with one number`;
    return [{ cause: 'fork', reason, here: 'ledger conflicts' }];
  }
  const reason = `the digest of ${name} has no room for all authors of ${replica.name}, so this node cannot know the other counters`;
  return vector.isPartial ? [{ cause: 'unknown', reason, there: pair.there }] : [];
};

/** The findings about one pair. There are none if the vectors show the same records. */
export const differencesOf = (pair: Pair): readonly Finding[] =>
  findingsOf(pair).map((each) => ({ ...each, peer: pair.peer, topic: pair.replica.name }));
