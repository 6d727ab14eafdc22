/**
 * Steps 2 to 4: the gossip of one node. Read a part of this file when
 * you reach its step on the lab page.
 *
 * A function returns a list of effects, and the node performs them;
 * `[]` does nothing. lookup.md, beside the lab page, has the fields of
 * effects and messages.
 */
import { todo } from '#checkpoint';
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type {
  PullRequest,
  PullResponse,
  TopicMessage,
} from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { asJson, claimedId, createPace, few, nonce } from '#given';
import { create as createLog } from './log.ts';

const send = (peer: Did, message: TopicMessage): Effect => ({
  effect: 'send',
  peer,
  message,
});
/**
 * Sets a timer, which runs out once and then calls `elapsed`. Setting
 * it again replaces its old time.
 */
const later = (delayMs: number, timer: string): Effect => ({
  effect: 'schedule',
  timer,
  delayMs,
});
/**
 * Reports an event, such as a refused entry. The node counts these for
 * its operator.
 */
const note = (event: GossipEvent, peer: Did): Effect => ({
  effect: 'log',
  event,
  peer,
});

/** The result of `take`. */
interface Taken {
  /** The entries that entered the log in this call. */
  readonly fresh: readonly SignedRecord[];
  readonly effects: readonly Effect[];
}

/**
 * Keep all state inside this function, because several nodes run in
 * one process.
 */
export const create: CreateGossip = (options) => {
  // `self` is the DID of this node: the string that identifies it.
  // `topic` names the set of entries that it shares.
  const {
    self,
    topic,
    records,
    trust,
    reconciliation,
    read,
    random,
    settings,
  } = options;
  const log = createLog(topic);

  // --- Step 2: push --------------------------------------------------

  /** The connected peers that want new entries. */
  const listeners = new Set<Did>();
  /** Entries that cannot enter the log, because a parent is missing. */
  let waiting: readonly SignedRecord[] = [];

  /** Whether the entry is in the log, or waits. */
  const isHere = (id: RecordId) =>
    log.has(id) || waiting.some((record) => record.id === id);
  /** The parents of waiting entries that are not here. */
  const missing = () =>
    [...new Set(waiting.flatMap(log.missing))].filter(
      (id) => !isHere(id),
    );

  /**
   * Given: the entry in this unverified JSON, or a string with the
   * reason to refuse it. Step 4 returns here.
   */
  const open = (json: Json): SignedRecord | GossipEvent => {
    const record = json as unknown as SignedRecord;
    return isHere(record.id) ? 'record_duplicate' : record;
  };

  /**
   * 07.5 All entries come in here, in any order. `from` is the peer
   * that sent them, or `self` if this node wrote them or read them from
   * a file. Each is stored and then delivered, once, as soon as its
   * parents are.
   */
  const take = (incoming: readonly Json[], from: Did): Taken =>
    todo('07.5');

  /**
   * 07.5 Adds waiting entries to the log, until the rest all lack a
   * parent. Returns the added ones, parents first.
   */
  const addReady = (): readonly SignedRecord[] => todo('07.5');

  /**
   * 07.5 The push, to at least two listeners other than `from`, as far
   * as there are any. No new entry, no message.
   */
  const announce = (
    fresh: readonly SignedRecord[],
    from: Did,
  ): readonly Effect[] => todo('07.5');

  /**
   * 07.6 Asks a peer for entries by id. The request or its answer can
   * be lost, and `settings.requestRetryMs` is a good time to wait. If
   * `peer` is `self`, there is nobody to ask at once, but the entries
   * are still needed.
   */
  const ask = (
    ids: readonly RecordId[],
    peer: Did,
  ): readonly Effect[] => {
    if (ids.length === 0) return [];
    return todo('07.6');
  };

  /**
   * 07.6 For each id, the peer gets the entry or learns that it is
   * missing. `read(id)` is a stored entry, or undefined.
   */
  const answer = (
    peer: Did,
    ids: readonly RecordId[],
  ): readonly Effect[] => todo('07.6');

  /**
   * 07.6 The timer `ask` has run out. The asking goes on as long as a
   * parent is missing and somebody listens.
   */
  const askAgain = (): readonly Effect[] => todo('07.6');

  // --- Step 3: repair ------------------------------------------------

  const pace = createPace(settings, random);
  /**
   * The open pull to each peer: its nonce, and the digest that led
   * to it.
   */
  const pulls = new Map<
    Did,
    { readonly nonce: string; readonly digest: Summary }
  >();

  /** Given: sends a digest to one peer. */
  const sendDigest = (peer: Did): Effect =>
    send(peer, {
      type: 'digest',
      ...reconciliation.summarise(log),
      nonce: nonce(random),
    });

  /**
   * 07.7 The timer `digest` has run out. Digests never stop, not even
   * after hours without a listener.
   */
  const elapsed = (_now: number, timer: string): readonly Effect[] => {
    if (timer === 'ask') return askAgain();
    return todo('07.7');
  };

  /**
   * 07.7 A digest came. `reconciliation.compare(log, digest)` says
   * whether this node is `behind`, `ahead`, or both. If its `offer` has
   * ids, the peer gets them in an `announce`: they are differences that
   * vectors do not show.
   */
  const compare = (peer: Did, digest: Summary): readonly Effect[] =>
    todo('07.7');

  /**
   * 07.7 Asks for what the digest shows and the log lacks: the `ranges`
   * of `reconciliation.request(log, digest)`, if it has any. One answer
   * may have `settings.pullBytesMax` bytes.
   */
  const pull = (peer: Did, digest: Summary): readonly Effect[] =>
    todo('07.7');

  /**
   * 07.7 Every pull gets one answer with its nonce, even an empty one.
   * `reconciliation.serve(log, request, request.maxBytes, read)` gives
   * its `records` and `truncated`.
   */
  const serve = (peer: Did, request: PullRequest): readonly Effect[] =>
    todo('07.7');

  /**
   * 07.7 An answer came, or a piece of it: the last piece is `done`,
   * and closes the pull.
   *
   * 07.10 If an answer brought only a part, the rest is pulled without
   * a new digest. A second digest can start a pull before the first is
   * answered. The late answer has the old nonce, and must not keep the
   * open pull from going on. Reporting an answer that you drop, with
   * `note('response_unsolicited', peer)`, is good practice
   * without points.
   */
  const pulled = (
    peer: Did,
    response: PullResponse,
  ): readonly Effect[] => todo('07.7');

  /**
   * 07.8 A peer has connected. The two converge without waiting for a
   * timer: add what that takes.
   */
  const joined = (_now: number, peer: Did): readonly Effect[] => {
    listeners.add(peer);
    return [];
  };

  /**
   * 07.9 A peer lacks these ids. What depends on them, also indirectly,
   * stops waiting. The other entries stay.
   */
  const giveUp = (absent: readonly RecordId[]): void => {
    if (absent.length > 0) todo('07.9');
  };

  // --- Step 4: liars -------------------------------------------------
  //
  // 07.11 has no function of its own. The lab page has seven rules for
  // the functions above. Begin with `open`.

  // --- Given: which input calls which function -----------------------

  return {
    // The node calls the log `knowledge`. After a restart, it calls
    // `restore` with each stored entry.
    knowledge: log,
    waiting: () => ({ records: waiting.length, missing: missing() }),
    restore(record) {
      if (!log.add(record))
        throw new Error(`${record.id} lacks a parent, or does not fit`);
    },
    start: () => [later(pace.next(), 'digest')],
    // This node has written an entry (`publish`), or has read entries
    // from a file (`import`).
    publish: (_now, record) => take([asJson(record)], self).effects,
    import: (_now, incoming) => take(incoming, self).effects,
    joined,
    elapsed,
    left(_now, peer) {
      listeners.delete(peer);
      pulls.delete(peer);
      return [];
    },
    receive(_now, peer, message) {
      switch (message.type) {
        case 'announce': {
          const { effects } = take(message.records, peer);
          return [
            ...effects,
            ...ask(
              message.ids.filter((id) => !isHere(id)),
              peer,
            ),
          ];
        }
        case 'request':
          return answer(peer, message.ids);
        case 'response':
          giveUp(message.missing);
          return take(message.records, peer).effects;
        case 'digest':
          return compare(peer, message);
        case 'pull-request':
          return serve(peer, message);
        case 'pull-response':
          return pulled(peer, message);
      }
    },
  };
};
