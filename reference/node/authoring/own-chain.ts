/**
 * Delays the first signature after a start until peers have reported how long this node's own chain is. A node must not
 * sign two records with the same sequence number, and its store alone cannot guarantee that.
 *
 * A disk that was restored from a backup lacks the node's last records, but peers have them. So before its first record
 * after a start, a node waits for the digests of its connected peers. A digest shows how many records of each author
 * the peer has. If a peer claims more records of this key than this node has, the node waits until they arrive, but not
 * longer than `CATCHING_UP_MS_MAX`. So a Byzantine peer can delay a node, but cannot stop it.
 *
 * If no peer is connected or being dialled, a payment is signed at once. A vote is not, if there are other stewards:
 * one vote decides nothing, and a second vote for the same certificate number does harm. So in the council's topic, at
 * least one member must have answered, unless the owner has overruled the wait with the command `claim` since the
 * start.
 */
import { Fault } from '#contracts/faults.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Digest } from '#contracts/messages.ts';

/** How long a node waits for the digests of connected peers before its first record. */
export const DIGEST_WAIT_MS_MAX = 2_000;
/** How long a node waits in total if a peer claims more records of this key than the node has. */
export const CATCHING_UP_MS_MAX = 10_000;
/** How often the node checks whether it still has to wait. */
const CHECK_MS = 100;

export interface OwnChainOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'after' | 'monotonic' | 'log'>;
  /** The connected peers whose answers this node waits for. */
  readonly awaitedPeers: (topic: Topic) => readonly Did[];
  /** Whether this node also waits for a peer that it is dialling. */
  readonly awaitsDial: (topic: Topic) => boolean;
  /** The length of this node's own chain in a topic. */
  readonly lengthOf: (topic: Topic) => number;
  /** Whether a peer may read a topic. The digest of any other peer can make this node wait, but is no witness. */
  readonly mayRead: (topic: Topic, peer: Did) => boolean;
  /** Whether at least one reader must have sent its digest. */
  readonly needsWitness: (topic: Topic) => boolean;
  /** Whether the signing guard still waits for responses of peers (`signing-guard.ts`). */
  readonly isRecovering: (topic: Topic) => boolean;
  /** Whether the owner has decided since the start that this node signs without the answer of a peer. */
  readonly isClaimed: () => boolean;
}

export interface OwnChain {
  /** Takes note of a peer's digest. */
  onDigest(peer: Did, digest: Digest): void;
  /** Whether a reader has sent its digest of the topic, or no digest is needed. */
  isWitnessed(topic: Topic): boolean;
  /**
   * Calls `run` when there is nothing more to wait for. Usually that is at once if an earlier wait has succeeded, or if
   * no peer is connected and no digest is needed. If a digest is needed and none arrives within `DIGEST_WAIT_MS_MAX`,
   * `run` is called too, and `isWitnessed` stays false. If the node stops first, `lost` is called instead.
   */
  whenKnown(topic: Topic, run: () => void, lost: (error: Error) => void): void;
  stop(): void;
}

/** The information that the digests of peers give about this node's chain in one topic. */
interface Digests {
  readonly peers: Set<Did>;
  /** The highest sequence number of this node's key that a peer claims to have. */
  longest: number;
  /** Whether a wait has succeeded. The node then does not wait for digests again until it restarts. */
  isKnown: boolean;
}

export const createOwnChain = (options: OwnChainOptions): OwnChain => {
  const { self, host, awaitedPeers, lengthOf, mayRead, needsWitness, isRecovering, isClaimed } =
    options;
  const digests = new Map<Topic, Digests>();
  /** The `lost` callback of each waiting call, keyed by the function that cancels its timer. */
  const waiting = new Map<Cancel, (error: Error) => void>();

  const digestsIn = (topic: Topic): Digests =>
    digests.getOrInsertComputed(topic, () => ({
      peers: new Set<Did>(),
      longest: 0,
      isKnown: false,
    }));

  /** Whether there is nothing more to wait for. */
  const isOver = (topic: Topic, elapsedMs: number): boolean => {
    const { peers: answered, longest: claimed } = digestsIn(topic);
    if (claimed > lengthOf(topic)) {
      if (elapsedMs < CATCHING_UP_MS_MAX) return false;
      host.log('warn', 'own_chain_behind', { topic, claimed, held: lengthOf(topic) });
      return true;
    }
    if (elapsedMs >= DIGEST_WAIT_MS_MAX) return true;
    if (options.awaitsDial(topic)) return false;
    return isWitnessed(topic) && awaitedPeers(topic).every((peer) => answered.has(peer));
  };

  const isWitnessed = (topic: Topic): boolean =>
    !needsWitness(topic) ||
    isClaimed() ||
    digestsIn(topic)
      .peers.values()
      .some((peer) => mayRead(topic, peer));

  return {
    onDigest(peer, { topic, clock }) {
      const found = digestsIn(topic);
      // The peer is added even if `isKnown` is true. A sole steward needs no digest, but it needs one as soon as a
      // second steward is elected.
      found.peers.add(peer);
      found.longest = Math.max(found.longest, clock[self] ?? 0);
    },
    isWitnessed,
    whenKnown(topic, run, lost) {
      const found = digestsIn(topic);
      const beganAt = host.monotonic();
      const check = (): void => {
        const elapsedMs = host.monotonic() - beganAt;
        if (isRecovering(topic)) {
          // The signing guard then refuses the signature, with advice for the operator.
          if (awaitedPeers(topic).length === 0 || elapsedMs >= CATCHING_UP_MS_MAX) return run();
        } else if (found.isKnown) {
          return run();
        } else if (isOver(topic, elapsedMs)) {
          found.isKnown = isWitnessed(topic);
          return run();
        }
        const cancel = host.after(CHECK_MS, () => {
          waiting.delete(cancel);
          check();
        });
        waiting.set(cancel, lost);
      };
      check();
    },
    stop() {
      const stopped = new Fault('node_not_running', 'the node has stopped');
      for (const [cancel, lost] of waiting) {
        cancel();
        lost(stopped);
      }
      waiting.clear();
    },
  };
};
