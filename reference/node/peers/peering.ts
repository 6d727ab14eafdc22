/**
 * Decides which links (connections to peers) a node keeps.
 *
 * This node dials peers to which it has no link (`dialling.ts`), and peers dial it. If two nodes dial each other at
 * once, they have two links. Both keep the one that the node with the smaller DID has dialled, so they need no message
 * to agree. A peer that was *cut* is not dialled, and its links are closed. Demonstrations and tests partition a
 * network in this way.
 *
 * The number of links is limited, and anybody can make new keys. So strangers (peers of the lowest trust class) get at
 * most three quarters of the slots, and the rest is reserved for trusted peers. If all slots are in use, the oldest
 * incoming link whose peer has not proven its DID is closed to make room for the next one.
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
 * Two links that open within this time count as dialled at once. The time is longer than a round trip with a Hello, and
 * shorter than any restart of a process.
 */
const SIMULTANEOUS_MS = 500;

/** The number of slots for strangers with a proven DID: three quarters of all, and at least one. */
const strangersMaxOf = (linksMax: number): number => Math.max(1, Math.floor((linksMax * 3) / 4));
/** How many links that have lost their slot may still be closing. */
export const leaversMaxOf = (linksMax: number): number => Math.ceil(linksMax / 4);

/** Whether a given address has neither a link nor a failed dial, so that a peer may still answer there. */
export const isPending = ({ peer, reason }: DialView): boolean =>
  peer === undefined && reason === undefined;

export interface PeeringOptions {
  readonly self: Did;
  /**
   * The session of each authenticated peer. Peering updates this map, and the node sends messages through these
   * sessions.
   */
  readonly sessions: Map<Did, Session>;
  /** Whether a peer has the lowest trust class. By default no peer is a stranger. */
  readonly isStranger?: (peer: Did) => boolean;
  /** Whether another node has this node's key. The default is false. */
  readonly hasDuplicateKey?: () => boolean;
  readonly host: Host;
  readonly settings: PeeringSettings;
  /** Opens a session on a link. The session must call `onEstablished` and `onEnded` of `Peering`. */
  readonly openSession: (link: Link, expected: Did | undefined) => Session;
  readonly onConnected: (peer: Did) => void;
  readonly onDisconnected: (peer: Did) => void;
  /** Called once for each address that the operator gave, if dialling it leads to no link. */
  readonly onUnanswered?: (address: string, reason: string) => void;
}

export interface Peering extends Pick<Dialling, 'dialOnce'> {
  /** Adds an address to dial. */
  add(candidate: Candidate): void;
  /**
   * Forgets an address that discovery found for a peer, or by default all of them. Without a peer, it forgets addresses
   * that the operator gave. An open link stays, but these addresses are not dialled again.
   */
  drop(peer: Did | undefined, address?: string): void;
  /** Opens a session on an incoming link, or closes the link if there is no room for it. */
  accept(link: Link): void;
  onEstablished(session: Session, peer: Did): void;
  onEnded(session: Session, reason: CloseReason, peer: Did | undefined): void;
  /** Closes the links to these peers, and refuses new ones until `heal` is called. */
  cut(peers: readonly Did[]): void;
  heal(): void;
  readonly cutPeers: readonly Did[];
  peers(): readonly PeerView[];
  /** Every address that the operator gave, with the latest result of dialling it. */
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
  /** The sessions of all links, whether their peer is authenticated or not. */
  const all = new Set<Session>();
  /** The sessions in `all` that were closed to make room, and have not ended. */
  const leavers = new Set<Session>();
  const cut = new Set<Did>();
  let stopped = false;

  const isFull = (): boolean => all.size - leavers.size >= settings.linksMax;

  const strangersAreMany = (): boolean => {
    let strangers = 0;
    for (const peer of sessions.keys()) if (isStranger(peer)) strangers += 1;
    return strangers >= strangersMax;
  };

  /**
   * Closes the oldest incoming link whose peer is not authenticated. Returns false if there is none, or if too many
   * links are closing already.
   */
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
        // The peer may have restarted and lost its state. So it counts as a new peer, and is sent everything again.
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
      // If a link ends soon after it began, the peer may have cut this node. Then the dial back-off is not reset.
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
 * Chooses which of two links to the same peer stays.
 *
 * - If both were dialled at once, it is the one that the node with the smaller DID has dialled. If one side dialled
 *   both, because it knows two addresses, it is the one with the smaller channel binding. Both ends compare the same
 *   values, so both keep the same link.
 * - Otherwise it is the newer one. No node dials a peer to which it has a link, so the peer has lost the older link.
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
