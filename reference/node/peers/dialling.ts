/**
 * Keeps the addresses that a node knows, and schedules the next dial of each.
 *
 * An address is either given by a person or announced by discovery. It is dialled again and again until its peer is
 * connected, with exponential backoff and jitter.
 */
import type { Cancel, Candidate, Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import type { PeeringSettings } from '#contracts/settings.ts';
import type { DialResult, Link } from '#contracts/transport.ts';
import { OWN_ADDRESS } from './handshake.ts';
import type { Session } from './session.ts';

/**
 * The pause between dials that are unlikely to lead to a lasting connection. There are three such cases:
 *
 * - Another machine has the same key. A peer keeps only one connection for each key, so the two machines keep replacing
 *   each other.
 * - The address was announced by a node of another network. If that node joins this network, it will dial this node. An
 *   address that a person gave keeps the normal backoff, because the two nodes may have no other way to meet.
 * - A host name resolves to this node itself. It may resolve to another node later.
 */
const HOPELESS_REDIAL_MS = 60_000;

/** If an address that a person gave has led to no connection for this long, `onUnanswered` reports it. */
const UNANSWERED_MS = 2_000;

/** The maximum number of announced addresses of one peer. Anybody can announce more, so the oldest one is evicted. */
const ANNOUNCED_MAX = 4;

/** The parts of the node that `createDialling` needs to decide whom to dial, and to open a session. */
export interface DiallingOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'after' | 'monotonic' | 'random' | 'log' | 'transport'>;
  readonly settings: PeeringSettings;
  /** Whether another node with the same key was detected. */
  readonly hasDuplicateKey: () => boolean;
  /** Whether this peer is not connected, and is allowed to connect. */
  readonly isWanted: (peer: Did) => boolean;
  /** Whether there is room for one more connection. `peer` is the peer at the address, if it is known. */
  readonly hasRoom: (peer?: Did) => boolean;
  /** Opens a session on a connection that this node has dialled. */
  readonly openSession: (link: Link, expected: Did | undefined) => Session;
  /** Called once for each address that a person gave, if no dial leads to a connection. */
  readonly onUnanswered: (address: string, reason: string) => void;
}

/** The addresses that one node dials. The caller must report its sessions with `onEstablished` and `onEnded`. */
export interface Dialling {
  /** Adds an address to dial. It counts as announced if it has a DID, and otherwise as given by a person. */
  add(candidate: Candidate): void;
  /**
   * Dials a peer once, without retries. Returns false if no dial was made, because the address is dialled anyway or the
   * connection would not be kept.
   */
  dialOnce(address: string, peer: Did): boolean;
  /**
   * Forgets an address that `peer` has announced, by default all of them. If `peer` is undefined, it forgets addresses
   * that a person gave instead.
   */
  drop(peer: Did | undefined, address?: string): void;
  /** Reports a successful handshake. If this node dialled the session, the address is recorded as this peer's. */
  onEstablished(session: Session, peer: Did): void;
  /**
   * Reports the end of a session. If this node dialled it and the handshake did not succeed, another dial is scheduled.
   */
  onEnded(session: Session): void;
  /** Schedules new dials of a peer's addresses. If the last connection `wasGood`, the backoff is reset first. */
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
  /** Why the last dial led to no connection. Undefined if it succeeded, and before the first result. */
  readonly failure: string | undefined;
  readonly foreigner: Foreigner | undefined;
}

interface Target {
  readonly address: string;
  /** Whether the address came from discovery, with a DID. */
  announced: boolean;
  did: Did | undefined;
  failure: string | undefined;
  /** The node at this address, if it belongs to another network. */
  foreigner: Foreigner | undefined;
  /** The time from which a failed dial is reported with `onUnanswered`. Undefined if no report is needed any more. */
  unansweredAt: number | undefined;
  attempts: number;
  /** True from the start of a dial until the handshake has succeeded or the attempt has failed. */
  dialling: boolean;
  retry: Cancel | undefined;
  /** Whether the address was forgotten, so that it is not dialled again. */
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

/** Makes the address list of one node. It is empty at first, and `add` schedules the first dial. */
export const createDialling = (options: DiallingOptions): Dialling => {
  const { self, host, settings, hasDuplicateKey, isWanted, hasRoom, openSession, onUnanswered } =
    options;
  const targets = new Map<string, Target>();
  /** The sessions that this node has dialled and whose handshake is still in progress. */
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
      // The peer has dialled this node meanwhile, so this connection is not needed. If the other one ends, the peer is
      // dialled again.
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

  /** Handles a dial that did not lead to an authenticated connection. */
  const onDialFailed = (target: Target, reason: string, session?: Session): void => {
    target.failure = reason;
    target.foreigner = session?.foreigner;
    retryLater(target);
    const { address, announced, foreigner, gone, unansweredAt = Infinity } = target;
    // A node of another network is not reported here, because it has an event of its own.
    if (stopped || gone || announced || foreigner || host.monotonic() < unansweredAt) return;
    target.unansweredAt = undefined;
    onUnanswered(address, reason);
  };

  /**
   * Opens the session for the result of a dial. Returns undefined if the dial failed or the connection cannot be kept.
   */
  const sessionOf = (target: Target, result: DialResult): Session | undefined => {
    if (result.status !== 'open') {
      host.log('debug', 'dial_failed', { address: target.address, reason: result.reason });
      // A person gave the address without a DID, so the next dial accepts any peer there.
      if (result.status === 'wrong_identity' && !target.announced) target.did = undefined;
      return undefined;
    }
    // Several dials may have been in progress for the last free slot.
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

  /** Marks the dial that led to this session as finished, successful or not, and returns its target. */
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

  /**
   * Handles a known address that a person gives. It is dialled at once, because the person wants to know if it answers.
   */
  const give = (target: Target): void => {
    // The announced DID was unverified, and the person wants whichever node is at the address.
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
      // When both sides discover each other at the same time, the one with the larger DID waits a moment. Each further
      // address of a peer waits longer than those before it, so that a peer in two networks is not connected twice.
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
