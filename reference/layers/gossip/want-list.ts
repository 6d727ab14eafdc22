/**
 * The want list of gossip: the ids that this node requests, from one peer after the other, until the records arrive.
 *
 * An id is wanted because a peer has announced it, or has sent a record that links to it. That peer is asked first. In
 * one _round_, each peer is asked once. After each round in which no peer had the record, the pause doubles
 * (exponential backoff). After `ROUNDS_MAX` rounds the id is abandoned, because an invented ancestor must not keep a
 * network busy. If the record does exist, a pull brings it later.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { BATCH_MAX } from '#contracts/messages.ts';

/** The maximum number of ids on the list. A full list ignores new ids. */
export const WANTS_MAX = 10_000;
/** How many peers are remembered as likely holders of one id. */
const SOURCES_MAX = 8;
/** The pause between two rounds grows to at most 16 times the retry time. */
const DOUBLINGS_MAX = 4;
/** With the default retry time, this number of rounds takes about four minutes. */
const ROUNDS_MAX = 16;

interface Want {
  readonly sources: Did[];
  /** Every peer that was ever asked. Its response is accepted, however late. */
  readonly asked: Set<Did>;
  /** The peers that were asked in the current round. */
  readonly round: Set<Did>;
  failedRounds: number;
  /** When the next peer may be asked. */
  nextAt: number;
}

/** The requests to send now, and the ids to give up. */
export interface Due {
  readonly requests: readonly { readonly peer: Did; readonly ids: readonly RecordId[] }[];
  /** The ids that were given up although a record waits for them. */
  readonly abandoned: readonly RecordId[];
}

/** The ids that are missing here, and which peers have been asked for each. */
export interface WantList {
  readonly size: number;
  /** Adds an id, or another source for it. Sources are asked before the other peers. */
  add(id: RecordId, source: Did | undefined): void;
  wasRequestedFrom(id: RecordId, peer: Did): boolean;
  remove(id: RecordId): void;
  /** Notes that the peer does not have the record, so that the next peer may be asked at once. */
  onNotFound(id: RecordId, peer: Did): void;
  /**
   * Returns the requests that are due, and counts them as sent, so the caller must send them. An id gets more than one
   * round only if `isAwaited` reports that a record waits for it.
   */
  due(now: number, peers: readonly Did[], isAwaited: (id: RecordId) => boolean): Due;
}

/** Makes an empty want list. `retryMs` is the time that a peer gets to answer. */
export const createWantList = (retryMs: number): WantList => {
  const wants = new Map<RecordId, Want>();

  const nextPeer = (want: Want, peers: readonly Did[]): Did | undefined =>
    [...want.sources.filter((source) => peers.includes(source)), ...peers].find(
      (peer) => !want.round.has(peer),
    );

  return {
    get size() {
      return wants.size;
    },
    add(id, source) {
      const want = wants.get(id);
      if (!want) {
        if (wants.size >= WANTS_MAX) return;
        wants.set(id, {
          sources: source === undefined ? [] : [source],
          asked: new Set(),
          round: new Set(),
          failedRounds: 0,
          nextAt: -Infinity,
        });
      } else if (source !== undefined && want.sources.length < SOURCES_MAX) {
        if (!want.sources.includes(source)) want.sources.push(source);
      }
    },
    wasRequestedFrom: (id, peer) => wants.get(id)?.asked.has(peer) ?? false,
    remove: (id) => void wants.delete(id),
    onNotFound(id, peer) {
      const want = wants.get(id);
      if (want?.round.has(peer)) want.nextAt = -Infinity;
    },

    due(now, peers, isAwaited) {
      const idsByPeer = new Map<Did, RecordId[]>();
      const abandoned: RecordId[] = [];
      for (const [id, want] of wants) {
        if (now < want.nextAt) continue;
        const peer = nextPeer(want, peers);
        if (peer === undefined) {
          // A round without any peer to ask does not count.
          if (want.round.size > 0) want.failedRounds += 1;
          want.round.clear();
          want.nextAt = now + retryMs * 2 ** Math.min(want.failedRounds, DOUBLINGS_MAX);
          const awaited = isAwaited(id);
          if (awaited && want.failedRounds < ROUNDS_MAX) continue;
          wants.delete(id);
          if (awaited) abandoned.push(id);
          continue;
        }
        const ids = idsByPeer.getOrInsert(peer, []);
        // The ids that do not fit into this request go into the next one.
        if (ids.length >= BATCH_MAX) continue;
        ids.push(id);
        want.asked.add(peer);
        want.round.add(peer);
        want.nextAt = now + retryMs;
      }
      return { requests: [...idsByPeer].map(([peer, ids]) => ({ peer, ids })), abandoned };
    },
  };
};
