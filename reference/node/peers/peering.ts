/**
 * Peering: which links a node keeps.
 *
 * This node dials peers without a link (`dialling.ts`), and peers dial it. If two nodes dial each other at once, they
 * have two links. Both keep the one that the smaller DID has dialled, and need no message to agree. A peer that was
 * *cut* is neither dialled nor kept. Demonstrations and tests break a network in this way.
 *
 * The number of links is limited, and anybody can make new keys. So strangers get at most three places of four, and the
 * rest is for peers that somebody trusts. If all places are taken, the oldest link without a proven peer is closed for
 * the next one.
 */
import type { Candidate, Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { PeerView } from '#contracts/node.ts';
import type { DialView } from '#contracts/surroundings.ts';
import type { PeeringSettings } from '#contracts/settings.ts';
import type { CloseReason, Link } from '#contracts/transport.ts';
import { createDialling, type Dialling } from './dialling.ts';
import type { Session } from './session.ts';

/**
 * Two links that open within this time were dialled at once. It is longer than a round trip with a Hello, and shorter
 * than any restart of a process.
 */
const SIMULTANEOUS_MS = 500;

/** Places for strangers with a proven DID: three of four, and at least one. */
const strangersMaxOf = (linksMax: number): number => Math.max(1, Math.floor((linksMax * 3) / 4));
/** How many links without a place may still be closing. */
export const leaversMaxOf = (linksMax: number): number => Math.ceil(linksMax / 4);

export interface PeeringOptions {
  readonly self: Did;
  /** Peering keeps the session of each proven peer here. Messages are sent by it. */
  readonly sessions: Map<Did, Session>;
  /** Whether nobody here trusts a peer. By default no peer is a stranger. */
  readonly isStranger?: (peer: Did) => boolean;
  /** Whether another node has the same key. By default none has. */
  readonly hasDuplicateKey?: () => boolean;
  readonly host: Host;
  readonly settings: PeeringSettings;
  /** Makes a session of a link. The session calls `onEstablished` and `onEnded` below. */
  readonly openSession: (link: Link, expected: Did | undefined) => Session;
  readonly onConnected: (peer: Did) => void;
  readonly onDisconnected: (peer: Did) => void;
  /** Nobody answers at an address that a person gave. Reported once. */
  readonly onUnanswered?: (address: string, reason: string) => void;
}

export interface Peering extends Pick<Dialling, 'dialOnce'> {
  /** A peer to dial, from now on. */
  add(candidate: Candidate): void;
  /**
   * Discovery lost an address of a peer, by default all. An open link stays, but these addresses are not dialled again.
   */
  drop(peer: Did | undefined, address?: string): void;
  /** A link came in from outside. */
  accept(link: Link): void;
  onEstablished(session: Session, peer: Did): void;
  onEnded(session: Session, reason: CloseReason, peer: Did | undefined): void;
  /** Ends the links with these peers and keeps them ended until `heal`. */
  cut(peers: readonly Did[]): void;
  heal(): void;
  readonly cutPeers: readonly Did[];
  peers(): readonly PeerView[];
  /** Every address that a person gave, and the result so far. */
  dials(): readonly DialView[];
  stop(): void;
}

export const createPeering = (options: PeeringOptions): Peering => {
  const { self, sessions, host, settings } = options;
  const {
    isStranger = () => false,
    hasDuplicateKey = () => false,
    onUnanswered = () => {},
  } = options;
  const strangersMax = strangersMaxOf(settings.linksMax);
  const leaversMax = leaversMaxOf(settings.linksMax);
  /** Every link, proven or not. */
  const all = new Set<Session>();
  /** Links of `all` that were closed to make room. */
  const leavers = new Set<Session>();
  const cut = new Set<Did>();
  let stopped = false;

  const isFull = (): boolean => all.size - leavers.size >= settings.linksMax;

  const strangersAreMany = (): boolean => {
    let strangers = 0;
    for (const peer of sessions.keys()) if (isStranger(peer)) strangers += 1;
    return strangers >= strangersMax;
  };

  /** Ends the link that came in first and has proven nothing yet. False if there is none. */
  const makeRoom = (): boolean => {
    if (leavers.size >= leaversMax) return false;
    for (const session of all) {
      if (session.peer !== undefined || session.link.side !== 'listener' || leavers.has(session))
        continue;
      leavers.add(session);
      session.close();
      return true;
    }
    return false;
  };

  const openSession = (link: Link, expected: Did | undefined): Session => {
    const session = options.openSession(link, expected);
    if (!session.ended) all.add(session);
    return session;
  };

  const dialling = createDialling({
    self,
    host,
    settings,
    hasDuplicateKey,
    isWanted: (peer) => !sessions.has(peer) && !cut.has(peer),
    hasRoom: (peer) => !isFull() && !(peer !== undefined && isStranger(peer) && strangersAreMany()),
    openSession,
    onUnanswered,
  });

  return {
    add: dialling.add,
    dialOnce: dialling.dialOnce,
    drop: dialling.drop,

    accept(link) {
      if (stopped || (isFull() && !makeRoom())) {
        host.log('warn', 'link_refused', { address: link.remoteAddress, links: all.size });
        link.close();
        return;
      }
      openSession(link, undefined);
    },

    onEstablished(session, peer) {
      dialling.onEstablished(session, peer);
      if (cut.has(peer) || stopped) {
        session.close();
        return;
      }
      const older = sessions.get(peer);
      if (!older && isStranger(peer) && strangersAreMany()) {
        host.log('warn', 'stranger_refused', { peer, links: all.size });
        session.close();
        return;
      }
      if (older && better(self, peer, { older, newer: session }) === older) {
        session.close();
        return;
      }
      sessions.set(peer, session);
      if (older) {
        // The peer may have restarted without its memory. So it counts as a new one, and gets everything again.
        options.onDisconnected(peer);
        older.close();
      }
      options.onConnected(peer);
    },

    onEnded(session, reason, peer) {
      all.delete(session);
      leavers.delete(session);
      dialling.onEnded(session);
      if (peer === undefined) return;
      host.log('info', 'link_ended', { peer, reason });
      if (sessions.get(peer) !== session) return;
      sessions.delete(peer);
      options.onDisconnected(peer);
      // If a link ends soon after it began, the peer may have cut this node. Then the next dial is not early.
      const livedMs = host.monotonic() - (session.establishedAt ?? session.openedAt);
      dialling.redial(peer, livedMs >= settings.redialMsMax);
    },

    cut(peers) {
      for (const peer of peers) {
        cut.add(peer);
        for (const session of all) if (session.peer === peer) session.close();
      }
    },
    heal() {
      cut.clear();
      dialling.redialAll();
    },
    get cutPeers() {
      return [...cut].sort();
    },

    peers: () =>
      [...sessions]
        .map(([did, { link, roundTripMs, traffic }]) => ({
          did,
          address: link.remoteAddress,
          side: link.side,
          roundTripMs,
          traffic,
        }))
        .sort((left, right) => (left.did < right.did ? -1 : 1)),

    dials: () =>
      dialling.given().map(({ address, did, failure, foreigner }) => {
        const isLinked = did !== undefined && sessions.has(did);
        const [peer, reason] = isLinked ? [did, undefined] : [undefined, failure];
        return { address, peer, reason, foreigner };
      }),

    stop() {
      stopped = true;
      dialling.stop();
      for (const session of all) session.close();
    },
  };
};

/**
 * Which of two links with one peer stays.
 *
 * - Both were dialled at once: the one that the smaller DID has dialled. If one side dialled both, because it knows two
 *   addresses, the one with the smaller binding. Both ends compare the same values, so both keep the same link.
 * - Else the newer one. No node dials a peer that it has a link with, so the peer has lost the older link.
 */
const better = (
  self: Did,
  peer: Did,
  { older, newer }: { readonly older: Session; readonly newer: Session },
): Session => {
  const apartMs = newer.openedAt - (older.establishedAt ?? older.openedAt);
  if (apartMs > SIMULTANEOUS_MS) return newer;
  const rank = ({ link }: Session): string =>
    `${link.side === 'dialler' ? self : peer} ${link.binding}`;
  return rank(older) < rank(newer) ? older : newer;
};
