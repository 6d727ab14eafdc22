/**
 * The gate of a node: how far it trusts a peer, which topics the peer
 * may use, and how many of its messages it admits.
 *
 * The comments say what must be true, not how to get there. Two facts
 * hold for the whole file:
 *
 *   - A peer is a key. Everybody can make as many keys as they like, at
 *     no cost.
 *   - A class above Isolated costs something: a member must have signed
 *     that they trust this key.
 */
import { todo } from '#checkpoint';
import {
  RATES,
  TRUST_CLASSES,
  type CreateLimiter,
  type Peer,
  type Rule,
  type TrustClass,
} from '#given/lab-04-trust-gate';

/**
 * 04.1 The class of a score from 0 to 1. Known begins at 0.1, Partner
 * at 0.4, and Federated at 0.7. A lower score is Isolated.
 */
export const classOf = (score: number): TrustClass => todo('04.1');

/**
 * 04.2 Access control: whether this peer, whose class is `trust`,
 * may use a topic with this rule. `TRUST_CLASSES` lists the classes
 * from the lowest up. There are three kinds of rule, always with
 * these fields:
 *
 *   { access: 'Public' }
 *       everybody
 *   { access: 'Private', allowed: ['ann', 'ben'] }
 *       only these peers, whatever their class is
 *   { access: 'TrustGated', minTrust: 'Partner' }
 *       peers of this class or a higher one
 *
 * A rule can also come from a newer version of the node, with another
 * `access`, and a topic can have no rule at all. Fail closed: refuse
 * everybody who is not known to be allowed.
 */
export const mayEnter = (
  rule: Rule | undefined,
  peer: Peer,
  trust: TrustClass,
): boolean => todo('04.2');

/**
 * Makes a limiter, which is called with each message: `true` admits
 * it, and `false` drops it. `now` is the wall clock in milliseconds.
 * Until 04.7, memory has room for every peer.
 *
 * 04.3 In every interval of t seconds, at most `burst + perSecond * t`
 * messages of a peer are admitted. A message that keeps to this
 * is admitted.
 *
 * 04.4 The messages of one peer take nothing from another peer. A
 * program can have several limiters, which share nothing.
 *
 * 04.5 People set the wall clock, forwards and back. No peer is locked
 * out by a jump, and none gains more than one burst from it. From its
 * next message on, a peer gets its normal rate again.
 *
 * 04.6 The class of a peer can change with every message. A change
 * is no way to get more than the better class allows, and a peer that
 * keeps to the lower class is always admitted. A second after the first
 * message in a new class, only that class counts.
 *
 * 04.7 A stranger is an Isolated peer, and a friend is any other. You
 * decide whom you evict when memory is full, and how many tokens a new
 * stranger gets then. Five rules must hold:
 *
 *   - Memory is bounded: you remember at most `peersMax` peers (2 or
 *     more), strangers and friends together.
 *   - Strangers share a limit: in every interval, they together get at
 *     most `peersMax` times as much as one stranger.
 *   - Idle peers make room: after 2 s without any message, a new peer
 *     gets its burst, even if friends fill the memory.
 *   - Friends get no extra tokens: strangers cannot evict a busy
 *     friend, which would return with a full bucket.
 *   - Friends get through: a friend gets its burst and its rate, also
 *     if it is new and strangers fill the memory.
 */
export const createLimiter: CreateLimiter = (peersMax) => {
  return (now, peer, trust) => todo('04.3');
};
