/**
 * Dialling: the addresses that a node knows, and the next attempt at each.
 *
 * An address is dialled again and again until its peer is linked, with a pause that doubles and is jittered.
 */
import type { Cancel, Candidate, Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import type { PeeringSettings } from '#contracts/settings.ts';
import type { DialResult, Link } from '#contracts/transport.ts';
import { OWN_ADDRESS } from './handshake.ts';
import type { Session } from './session.ts';

/**
 * Pause between dials that can hardly lead to a lasting link:
 *
 * - Another machine has the same key. A peer keeps only one link with a key, so the two machines push each other out.
 * - The address was announced by a node of another network. If that node joins this network, it dials by itself. An
 *   address that a person gave is dialled as often as others, because nobody else may know the two nodes.
 * - A name leads to this node itself. It can lead to another one later.
 */
const HOPELESS_REDIAL_MS = 60_000;

/** If an address that a person gave has led to no link for so long, that is reported. */
const UNANSWERED_MS = 2_000;

/** Announced addresses of one peer. Anybody can announce more, so the oldest one goes. */
const ANNOUNCED_MAX = 4;

/** What dialling needs from the node. */
export interface DiallingOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'after' | 'monotonic' | 'random' | 'log' | 'transport'>;
  readonly settings: PeeringSettings;
  /** Whether another node with the same key was met. */
  readonly hasDuplicateKey: () => boolean;
  /** Whether this peer lacks a link and may have one. */
  readonly isWanted: (peer: Did) => boolean;
  /** Whether one more link has a place: with this peer, if the address belongs to a known one. */
  readonly hasRoom: (peer?: Did) => boolean;
  /** Makes a session of a link that was dialled. */
  readonly openSession: (link: Link, expected: Did | undefined) => Session;
  /** Once for each address that a person gave, if no dial leads to a link. */
  readonly onUnanswered: (address: string, reason: string) => void;
}

/** The addresses of one node. */
export interface Dialling {
  /** An address to dial, from now on. */
  add(candidate: Candidate): void;
  /** Dials a peer once. False if no dial was made: the address is dialled anyway, or the link would not be kept. */
  dialOnce(address: string, peer: Did): boolean;
  /**
   * Forgets an address that this peer has announced, by default all. An address that a person gave is forgotten only
   * without a peer.
   */
  drop(peer: Did | undefined, address?: string): void;
  /** The peer of a session is proven. If the session was dialled, its address is this peer's. */
  onEstablished(session: Session, peer: Did): void;
  /** A session has ended. If it was dialled and its peer never proven, the address is dialled later. */
  onEnded(session: Session): void;
  /** Dials the addresses of a peer again; after the shortest pause if the last link was a good one. */
  redial(peer: Did, wasGood: boolean): void;
  /** Dials every address at once. */
  redialAll(): void;
  /** Addresses that a person gave, with the DID that was last proven there. */
  given(): readonly GivenAddress[];
  stop(): void;
}

/** An address that a person gave, and the last result there. */
export interface GivenAddress {
  readonly address: string;
  readonly did: Did | undefined;
  /** Why the last dial led to no link; undefined if it did, or before the first result. */
  readonly failure: string | undefined;
  readonly foreigner: Foreigner | undefined;
}

interface Target {
  readonly address: string;
  /** It came from discovery, with a DID. */
  announced: boolean;
  did: Did | undefined;
  failure: string | undefined;
  /** The node there belongs to another network. */
  foreigner: Foreigner | undefined;
  /** When it is reported that nobody answers; undefined if it was, or need not be. */
  unansweredAt: number | undefined;
  attempts: number;
  /** Until the Hello is through or the link has ended. */
  dialling: boolean;
  retry: Cancel | undefined;
  /** Forgotten: no more dials. */
  gone: boolean;
}

const targetAt = (address: string, did: Did | undefined): Target => ({
  address,
  announced: did !== undefined,
  did,
  failure: undefined,
  foreigner: undefined,
  unansweredAt: undefined,
  attempts: 0,
  dialling: false,
  retry: undefined,
  gone: false,
});

/** Knows no address at first. */
export const createDialling = (options: DiallingOptions): Dialling => {
  const { self, host, settings, hasDuplicateKey, isWanted, hasRoom, openSession, onUnanswered } =
    options;
  const targets = new Map<string, Target>();
  /** Links we dialled whose Hello is not through yet. */
  const greeting = new Map<Session, Target>();
  let stopped = false;

  const dial = (target: Target): void => {
    target.retry = undefined;
    const { address, did } = target;
    if (stopped || target.gone || target.dialling) return;
    if (did !== undefined && !isWanted(did)) return;
    if (!hasRoom(did)) {
      retryLater(target);
      return;
    }
    target.dialling = true;
    host.transport.dial(address, did, (result) => onDialResult(target, result));
  };

  const onDialResult = (target: Target, result: DialResult): void => {
    if (result.status === 'open' && target.did !== undefined && !isWanted(target.did)) {
      // The peer has dialled this node meanwhile, so this link is late. If it ends, the peer is dialled again.
      target.dialling = false;
      result.link.close();
      return;
    }
    const session = sessionOf(target, result);
    if (session && !session.ended) {
      greeting.set(session, target);
      return;
    }
    target.dialling = false;
    const refusal = session?.refusal ?? 'the link ended at once';
    onDialFailed(target, result.status === 'open' ? refusal : result.reason, session);
  };

  /** A dial has led to no link with a proven peer. */
  const onDialFailed = (target: Target, reason: string, session?: Session): void => {
    target.failure = reason;
    target.foreigner = session?.foreigner;
    retryLater(target);
    const { address, announced, foreigner, gone, unansweredAt = Infinity } = target;
    // That a node belongs to another network is an event of its own.
    if (stopped || gone || announced || foreigner || host.monotonic() < unansweredAt) return;
    target.unansweredAt = undefined;
    onUnanswered(address, reason);
  };

  /** The session that a dial has led to; undefined if it failed, or comes too late. */
  const sessionOf = (target: Target, result: DialResult): Session | undefined => {
    if (result.status !== 'open') {
      host.log('debug', 'dial_failed', { address: target.address, reason: result.reason });
      // A person gave the address without a DID, so any peer there is right.
      if (result.status === 'wrong_identity' && !target.announced) target.did = undefined;
      return undefined;
    }
    // Many dials may have been under way for the last free place.
    if (stopped || !hasRoom()) {
      result.link.close();
      return undefined;
    }
    return openSession(result.link, target.did);
  };

  const retryLater = (target: Target): void => {
    target.retry?.();
    if (stopped || target.gone) return;
    const grownMs = settings.redialMsMin * 2 ** Math.min(target.attempts, 16);
    const isHopeless =
      hasDuplicateKey() ||
      (target.foreigner !== undefined && target.announced) ||
      target.failure === OWN_ADDRESS;
    const pauseMs = isHopeless ? HOPELESS_REDIAL_MS : Math.min(grownMs, settings.redialMsMax);
    const delayMs = pauseMs * (0.75 + host.random() / 2);
    target.attempts += 1;
    target.retry = host.after(delayMs, () => dial(target));
  };

  /** The dial that led to this session is over, one way or the other. */
  const settle = (session: Session): Target | undefined => {
    const target = greeting.get(session);
    greeting.delete(session);
    if (target) target.dialling = false;
    return target;
  };

  const forget = (target: Target): void => {
    target.gone = true;
    target.retry?.();
    targets.delete(target.address);
  };

  /** A person gives an address that is known already, and wants to know at once whether it answers. */
  const give = (target: Target): void => {
    // Whose address it is was only claimed, and a person means whoever is there.
    if (target.announced) target.did = undefined;
    target.announced = false;
    target.failure = undefined;
    target.attempts = 0;
    target.unansweredAt = host.monotonic() + UNANSWERED_MS;
    target.retry?.();
    dial(target);
  };

  const targetsOf = (peer: Did): Target[] =>
    [...targets.values()].filter(({ did }) => did === peer);

  const announcedBy = (peer: Did): Target[] => targetsOf(peer).filter(({ announced }) => announced);

  const givenTargets = (): Target[] => [...targets.values()].filter(({ announced }) => !announced);

  return {
    add({ address, did }) {
      const known = targets.get(address);
      if (known && did === undefined) {
        give(known);
        return;
      }
      if (known && (!known.announced || known.did === did)) return;
      if (known) forget(known);
      const others = did === undefined ? [] : announcedBy(did);
      others.slice(0, 1 - ANNOUNCED_MAX).forEach(forget);
      const target = { ...targetAt(address, did), unansweredAt: host.monotonic() + UNANSWERED_MS };
      targets.set(address, target);
      // When both sides learn of each other at once, the larger DID gives way for a moment. A further address of a peer
      // gives way to those before it, so that a peer in two networks is not linked twice.
      const yields = (did !== undefined && self > did ? 1 : 0) + others.length;
      target.retry = host.after(yields * settings.redialMsMin, () => dial(target));
    },
    dialOnce(address, peer) {
      const known = targets.get(address);
      if (known && (known.did ?? peer) === peer) return false;
      const target = targetAt(address, peer);
      dial(target);
      const isUnderWay = target.dialling;
      target.gone = true;
      target.retry?.();
      return isUnderWay;
    },
    drop(peer, address) {
      const known = peer === undefined ? givenTargets() : announcedBy(peer);
      for (const target of known) {
        if (address === undefined || address === target.address) forget(target);
      }
    },
    onEstablished(session, peer) {
      const target = settle(session);
      if (!target) return;
      target.did = peer;
      target.failure = undefined;
      target.foreigner = undefined;
      target.unansweredAt = undefined;
    },
    onEnded(session) {
      const target = settle(session);
      if (target) onDialFailed(target, session.refusal ?? 'the other side ended the link', session);
    },
    redial(peer, wasGood) {
      for (const target of targetsOf(peer)) {
        if (wasGood) target.attempts = 0;
        retryLater(target);
      }
    },
    redialAll() {
      for (const target of targets.values()) {
        target.attempts = 0;
        target.retry?.();
        dial(target);
      }
    },
    given: () =>
      givenTargets().map(({ address, did, failure, foreigner }) => ({
        address,
        did,
        failure,
        foreigner,
      })),
    stop() {
      stopped = true;
      for (const target of targets.values()) target.retry?.();
    },
  };
};
