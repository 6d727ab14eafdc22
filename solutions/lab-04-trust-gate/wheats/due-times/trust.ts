/**
 * Another style: one number for each peer, the time at which its whole burst is there again. Strangers for whom there
 * is no room are dropped.
 */
import {
  RATES,
  TRUST_CLASSES,
  type CreateLimiter,
  type Peer,
  type Rule,
  type TrustClass,
} from '#given/lab-04-trust-gate';

const BEGINS: readonly (readonly [TrustClass, number])[] = [
  ['Federated', 0.7],
  ['Partner', 0.4],
  ['Known', 0.1],
  ['Isolated', 0],
];

export const classOf = (score: number): TrustClass =>
  BEGINS.find(([, least]) => score >= least)![0];

export function mayEnter(rule: Rule | undefined, peer: Peer, trust: TrustClass): boolean {
  switch (rule?.access) {
    case 'Public':
      return true;
    case 'Private':
      return rule.allowed.some((each) => each === peer);
    case 'TrustGated': {
      const open = TRUST_CLASSES.indexOf(rule.minTrust);
      return open >= 0 && TRUST_CLASSES.indexOf(trust) >= open;
    }
    default:
      return false;
  }
}

/** The time of a whole burst, in the class in which it takes longest. */
const BURST_MS_MAX = Math.max(
  ...Object.values(RATES).map(({ burst, perSecond }) => (1000 * burst) / perSecond),
);
/** No peer needs so long for a whole burst. A later time comes from a clock that was set back since then. */
const LONGEST_MS = 1000;

export const createLimiter: CreateLimiter = (peersMax) => {
  const wholeAt = new Map<Peer, number>();
  const friends = new Set<Peer>();

  const forget = (peer: Peer): void => {
    wholeAt.delete(peer);
    friends.delete(peer);
  };

  /**
   * Forgets the strangers that have a whole burst again, and friends a second later. If there is no room after that, a
   * friend takes the place of a friend with a whole burst, or of any stranger.
   */
  const hasRoom = (now: number, isFriend: boolean): boolean => {
    for (const [peer, at] of wholeAt) {
      const untilMs = friends.has(peer) ? at + LONGEST_MS : at;
      if (untilMs <= now || at > now + LONGEST_MS) forget(peer);
    }
    if (wholeAt.size < peersMax) return true;
    if (!isFriend) return false;
    const peers = [...wholeAt.keys()];
    const leaving =
      [...friends].find((peer) => wholeAt.get(peer)! <= now) ??
      peers.find((peer) => !friends.has(peer));
    if (leaving === undefined) return false;
    forget(leaving);
    return true;
  };

  return (now, peer, trust) => {
    const costMs = 1000 / RATES[trust].perSecond;
    const burstMs = RATES[trust].burst * costMs;
    const isFriend = trust !== 'Isolated';
    if (!wholeAt.has(peer) && wholeAt.size >= peersMax && !hasRoom(now, isFriend)) return false;
    const last = wholeAt.get(peer) ?? now;
    // The clock may have been set: nobody waits longer than for a whole burst.
    const from = last > now + BURST_MS_MAX ? now + burstMs : Math.max(last, now);
    const isHeard = from + costMs <= now + burstMs;
    wholeAt.set(peer, isHeard ? from + costMs : from);
    if (isFriend) friends.add(peer);
    else friends.delete(peer);
    return isHeard;
  };
};
