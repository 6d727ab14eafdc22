/**
 * Gossip: the nodes of a topic converge on the same entries, without a leader and although messages get lost.
 *
 *   push   a new entry is announced to a few peers at once (rumor mongering)
 *   wait   an entry whose parents are missing waits for them (causal delivery)
 *   pull   nodes compare digests, and ask for the difference (anti-entropy)
 *
 * The comments say what must be true, not how to get there. Four rules hold for the whole file:
 *
 *   - A function decides and does nothing else: it returns effects, and the node performs them.
 *   - All state is inside `create`. Several nodes can run in one process, each with its own state.
 *   - A peer can send anything, and nothing throws. Wrong input never keeps a right entry out for good.
 *   - A node sends no entry that it has not stored.
 *
 * The lab page has tables of all effects, messages and helpers. You need no other file to write this one.
 */
import { todo } from '#checkpoint';
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { PullRequest, PullResponse, TopicMessage } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { asJson, claimedId, createPace, few, nonce } from '#given';
import { create as createLog } from './log.ts';

const send = (peer: Did, message: TopicMessage): Effect => ({ effect: 'send', peer, message });
const later = (delayMs: number, timer: string): Effect => ({ effect: 'schedule', timer, delayMs });
const note = (event: GossipEvent, peer: Did): Effect => ({ effect: 'log', event, peer });

/** The result of `take`. */
interface Taken {
  /** The entries that entered the log in this call. */
  readonly fresh: readonly SignedRecord[];
  readonly effects: readonly Effect[];
}

/**
 * Makes the gossip of one node for one topic. The options:
 *
 *   self, topic      the DID of this node; the topic of all its messages and entries
 *   records          `records.open(claim)` returns `{ ok: true, value }` with a verified entry, or
 *                    `{ ok: false, status }`
 *   trust            `trust.mayPublish(topic, author)`: whether entries of this author are accepted
 *   reconciliation   compares the log with a digest; see task 07.7
 *   read             `read(id)` returns a stored entry, or undefined
 *   random           random numbers, for `few`, `nonce` and `createPace`
 *   settings         `requestRetryMs`, `pullBytesMax`, `waitingMax`, and others for `createPace`
 */
export const create: CreateGossip = (options) => {
  const { self, topic, records, trust, reconciliation, read, random, settings } = options;
  const log = createLog(topic);
  /** Connected peers that want new entries of this topic. Other peers can ask too, and get answers. */
  const listeners = new Set<Did>();
  /** Proposes the time until the next digest. */
  const pace = createPace(settings, random);
  /** Entries that are genuine and not in the log, because a parent is missing. */
  let waiting: readonly SignedRecord[] = [];
  /** Open pulls: by peer the nonce of the pull-request, and the digest that was the reason for it. */
  const pulls = new Map<Did, { readonly nonce: string; readonly claim: Summary }>();

  /** Whether an entry is here: in the log, or waiting. */
  const isHere = (id: RecordId) => log.has(id) || waiting.some((record) => record.id === id);
  /** The ids of entries that are not here and that a waiting entry references. */
  const missing = () => [...new Set(waiting.flatMap(log.missing))].filter((id) => !isHere(id));

  // --- 07.5 New entries ---------------------------------------------------------------------------

  /**
   * Every entry comes in here, in any order. `from` is the peer that sent it. For entries of this node, and for entries
   * from a file, `from` is `self`.
   *
   *   - An entry is stored once and delivered once: stored first, and as soon as all its parents are.
   *   - Each record that `open` refuses is counted with its reason (`note`). It costs the other records nothing.
   *   - An entry is announced once: when it enters the log, from any sender. A copy is not announced. What enters
   *     through a pull need not be announced, and for a file a digest is enough.
   *   - A gap is closed as soon as possible, not at the next digest. If a peer answers a request with an entry that
   *     does not enter, the next request for it waits for a timer.
   *   - A genuine entry can be refused for good: it belongs to another topic, its author may not publish, or `log.add`
   *     refuses it. No entry that depends on it can ever enter. If peers keep sending it, the waiting and asking end.
   *   - At most `settings.waitingMax` entries wait, which is 1 or more. Any peer can send many entries whose parents
   *     do not exist. Which ones you drop is your decision.
   */
  const take = (claims: readonly Json[], from: Did): Taken => todo('07.5');

  /**
   * A `claim` is an unverified record: any JSON. Only a genuine entry of this topic, which is not here
   * and whose author may publish, comes out as a record. Everything else comes out as the reason:
   *
   *   record_duplicate       it is here already
   *   record_...             `records.open` refuses it; its `status` takes the place of the dots
   *   record_topic_unknown   it belongs to another topic
   *   record_not_permitted   `trust.mayPublish` refuses its author
   *
   * If two reasons apply, either is right: a forgery that states a known id can count as a duplicate.
   */
  const open = (claim: Json): SignedRecord | GossipEvent => todo('07.5');

  /**
   * Brings `waiting` and the log in order. Afterwards every entry that still waits has a missing parent.
   * Returns the entries that entered the log, parents first.
   */
  const settle = (): readonly SignedRecord[] => todo('07.5');

  /**
   * The push. How many listeners get it is your decision: at least one, and `few` draws a good number. `from` does not
   * get its entries back. A peer that sent a waiting entry earlier may. Without a new entry there is no message.
   *
   * Where one entry was new, another may have been lost. After a quiet time the next digest can be 80 s away,
   * and `pace.sooner()` then proposes an earlier time. `elapsed` says how late a digest may be.
   */
  const announce = (fresh: readonly SignedRecord[], from: Did): readonly Effect[] => todo('07.5');

  // --- 07.6 Missing entries -----------------------------------------------------------------------

  /**
   * Asks for entries by id. The request can be lost, and so can the answer: neither may be the end of it.
   * `settings.requestRetryMs` is a good time to wait for an answer. For entries from a file, `peer` is this
   * node: then there is nobody to ask at once, because a message to `self` goes nowhere. The missing entries are still
   * needed.
   *
   * Only what `missing()` lists must be asked for again. An id that was just announced may be left to the next digest.
   */
  const ask = (ids: readonly RecordId[], peer: Did): readonly Effect[] => {
    if (ids.length === 0) return [];
    return todo('07.6');
  };

  /** A peer asks for entries by id. For each id it gets the entry, or learns that this log lacks it. */
  const answer = (peer: Did, ids: readonly RecordId[]): readonly Effect[] => todo('07.6');

  /**
   * The timer `ask` has run out. As long as a waiting entry lacks a parent, a listener is asked again. Whom, and
   * when, is your decision. The peer that was asked before may be gone, or lack it too. When nothing is missing,
   * the asking ends. It may also end while nobody listens: the digests of the next listener close the gap.
   */
  const askAgain = (): readonly Effect[] => todo('07.6');

  /**
   * 07.9 A peer answered that it lacks these. This node cannot know which of two cases it is:
   *
   *   - The id is invented, and no peer ever has the entry. Nothing may wait for it, or ask for it, without end.
   *   - The entry exists, and this peer lacks it too. It must still get here in the end, with all that depends on it.
   *
   * An entry that leaves `waiting` is not lost. If any peer stores it, a later digest shows that, and a pull
   * brings it with its ancestors. So you may drop what depends on these ids at once, even if nobody asked this peer or
   * the entry is here by now. An entry that depends on none of them keeps waiting.
   */
  const giveUp = (absent: readonly RecordId[]): void => {
    if (absent.length > 0) todo('07.9');
  };

  // --- 07.7 Comparing -----------------------------------------------------------------------------
  //
  // It begins with `elapsed`, at the end of this file, which sends digests.
  //
  // `reconciliation` finds differences and changes nothing. `claim` is a digest that came.
  //
  //   compare(log, claim)   behind: whether the digest shows entries that this node lacks
  //                         ahead: whether the peer lacks entries that this node stores; both can be true
  //                         offer: ids to announce to the peer, because its vector does not show whether it
  //                         has them (forks); often empty
  //   request(log, claim)   the topic and the ranges for a pull-request; no ranges if nothing is new
  //   serve(log, wish, maxBytes, read)   `records` (already JSON) and `truncated` for a pull-response; it
  //                         sends a first entry even if that is longer than `maxBytes`

  /** Given: sends a digest to one peer. */
  const tell = (peer: Did): Effect =>
    send(peer, { type: 'digest', ...reconciliation.summarise(log), nonce: nonce(random) });

  /**
   * A digest came. It is unverified: it can be a reason to ask, and changes nothing that is stored.
   *
   *   - A node that is behind pulls. Vectors do not show a fork: the ids of `offer` let the peer find it.
   *   - Whether a peer that is behind gets a digest at once, or only the next regular one, is your decision.
   *   - Every exchange ends, also if each node lacks something. Two nodes that store the same send nothing.
   */
  const compare = (peer: Did, claim: Summary): readonly Effect[] => todo('07.7');

  /**
   * Asks a peer for the entries that its digest shows and that are missing here. One answer has at most
   * `settings.pullBytesMax` bytes (07.10). A new nonce lets you match the answer to the pull. How many pulls you send,
   * and how many you keep open, is your decision.
   */
  const pull = (peer: Did, claim: Summary): readonly Effect[] => todo('07.7');

  /** A peer pulls. It gets one answer, even an empty one, with its nonce and served for its `maxBytes`. */
  const serve = (peer: Did, wish: PullRequest): readonly Effect[] => todo('07.7');

  /**
   * An answer to a pull came, or a piece of one. The last piece is `done`. It is good practice, without points, to
   * drop an answer to no open pull, and to count it as `response_unsolicited`.
   *
   * One answer need not bring all that the digest showed. If all its records entered the log, and the last piece had
   * at least one, the rest is pulled without a new digest. Otherwise the rest may be left to the next digest. A peer
   * that shows more than it sends is not asked for ever.
   */
  const pulled = (peer: Did, response: PullResponse): readonly Effect[] => todo('07.7');

  return {
    knowledge: log,
    waiting: () => ({ records: waiting.length, missing: missing() }),
    restore(record) {
      if (!log.add(record)) throw new Error(`${record.id} names what is gone, or does not fit`);
    },
    start: () => [later(pace.next(), 'digest')],
    publish: (_now, record) => take([asJson(record)], self).effects,
    import: (_now, claims) => take(claims, self).effects,

    /**
     * 07.8 A peer is connected and wants this topic. Both may have written while they were apart, and they
     * converge without waiting for a timer. No `todo` here, because earlier checks call this function.
     */
    joined(_now, peer) {
      listeners.add(peer);
      return [];
    },
    /** Given: a connection has ended, perhaps to a peer that never joined. Waiting entries and other peers stay. */
    left(_now, peer) {
      listeners.delete(peer);
      pulls.delete(peer);
      return [];
    },

    /** Given: a message from any peer, listener or not. An entry that is announced only by id is requested. */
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

    /**
     * 07.7 A timer has run out. A loss that nobody noticed is repaired: between two nodes within four minutes, even
     * if the next digest is lost too. So this node sends a digest to some listener at least every two minutes, whatever
     * else happens, and also after hours without a listener. Within these limits, whom to tell, and when again, is your
     * decision: `few` and `pace.next()` propose it.
     */
    elapsed(_now, timer) {
      if (timer === 'ask') return askAgain();
      return todo('07.7');
    },
  };
};
