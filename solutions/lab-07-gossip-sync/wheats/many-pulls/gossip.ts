/** Gossip that sends one pull for each author, and keeps older pulls open until their answer comes. */
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { PullRequest, PullResponse, TopicMessage } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { asJson, claimedId, createPace, few, nonce } from '#given';
import { create as createLog } from '../../log.ts';

const send = (peer: Did, message: TopicMessage): Effect => ({ effect: 'send', peer, message });
const later = (delayMs: number, timer: string): Effect => ({ effect: 'schedule', timer, delayMs });
const note = (event: GossipEvent, peer: Did): Effect => ({ effect: 'log', event, peer });
/** The refusals of a genuine record: another copy would be refused as well. */
const FINAL: readonly GossipEvent[] = ['record_topic_unknown', 'record_not_permitted'];

export const create: CreateGossip = (options) => {
  const { self, topic, records, trust, reconciliation, read, random, settings } = options;
  const log = createLog(topic);
  const listeners = new Set<Did>();
  const pace = createPace(settings, random);
  /** Records whose parents are not all here, oldest first. */
  let waiting: readonly SignedRecord[] = [];
  /** The open pulls, by nonce, each with the size of the log when it was sent. */
  const pulls = new Map<
    string,
    { readonly peer: Did; readonly author: Did; readonly count: number }
  >();
  /** The last digest of each peer. */
  const digests = new Map<Did, Summary>();

  const isHere = (id: RecordId) => log.has(id) || waiting.some((record) => record.id === id);
  const missing = () => [...new Set(waiting.flatMap(log.missing))].filter((id) => !isHere(id));

  // --- 07.5 New entries ---------------------------------------------------------------------------

  /** Stores and delivers the new records, announces them, and requests missing parents. */
  const take = (claims: readonly Json[], from: Did) => {
    const effects: Effect[] = [];
    const asked = missing();
    for (const claim of claims) {
      const opened = open(claim);
      if (typeof opened === 'string') effects.push(note(opened, from));
      else waiting = [...waiting, opened];
      if (FINAL.includes(opened as GossipEvent)) giveUp([claimedId(claim)!]);
    }
    const fresh = settle();
    waiting = waiting.slice(-settings.waitingMax);
    for (const record of fresh) {
      effects.push({ effect: 'store', record }, { effect: 'deliver', record });
    }
    const lacking = missing().filter((id) => !asked.includes(id));
    return { fresh, effects: [...effects, ...announce(fresh, from), ...ask(lacking, from)] };
  };

  /** Verifies a record, or returns the reason for its refusal. */
  const open = (claim: Json): SignedRecord | GossipEvent => {
    const id = claimedId(claim);
    if (id !== undefined && isHere(id)) return 'record_duplicate';
    const opened = records.open(claim);
    if (!opened.ok) return `record_${opened.status}`;
    if (opened.value.topic !== topic) return 'record_topic_unknown';
    return trust.mayPublish(topic, opened.value.author) ? opened.value : 'record_not_permitted';
  };

  /** Moves each record without a missing parent into the log, or drops it if the log refuses it. */
  const settle = (): readonly SignedRecord[] => {
    const entered: SignedRecord[] = [];
    const ready = () => waiting.find((record) => log.missing(record).length === 0);
    for (let record = ready(); record; record = ready()) {
      waiting = waiting.filter((each) => each !== record);
      if (log.add(record)) entered.push(record);
      else giveUp([record.id]);
    }
    return entered;
  };

  /** Pushes new records to a few listeners. The next digest comes sooner, for the other listeners. */
  const announce = (fresh: readonly SignedRecord[], from: Did): Effect[] => {
    const peers = few(
      [...listeners].filter((did) => did !== from),
      random,
    );
    if (fresh.length === 0) return [];
    const delayMs = pace.sooner();
    const soon = delayMs === undefined ? [] : [later(delayMs, 'digest')];
    const message = { type: 'announce', topic, records: fresh.map(asJson), ids: [] } as const;
    return peers.length === 0 ? soon : [{ effect: 'broadcast', peers, message }, ...soon];
  };

  // --- 07.6 What is missing -----------------------------------------------------------------------

  /** Asks for records by id, and looks a little later whether they came. */
  const ask = (ids: readonly RecordId[], peer: Did): Effect[] => {
    if (ids.length === 0) return [];
    const again = later(settings.requestRetryMs, 'ask');
    return peer === self ? [again] : [send(peer, { type: 'request', topic, ids }), again];
  };

  const answer = (peer: Did, ids: readonly RecordId[]) => {
    const held = ids.map(read).filter((record) => record !== undefined);
    const absent = ids.filter((id) => !log.has(id));
    return [send(peer, { type: 'response', topic, records: held.map(asJson), missing: absent })];
  };

  /** Asks one listener for all that is still missing; where nothing is, no timer is set. */
  const askAgain = () => {
    const [peer] = few(listeners, random);
    return peer === undefined ? [] : ask(missing(), peer);
  };

  /** Drops the waiting records that depend on these ids. If a peer has them, a pull brings them again. */
  const giveUp = (absent: readonly RecordId[]): void => {
    const isVain = (record: SignedRecord) => log.missing(record).some((id) => absent.includes(id));
    const leaving = waiting.filter(isVain);
    waiting = waiting.filter((record) => !leaving.includes(record));
    if (leaving.length > 0) giveUp(leaving.map(({ id }) => id));
  };

  // --- 07.7 Anti-entropy --------------------------------------------------------------------------

  const tell = (peer: Did) =>
    send(peer, { type: 'digest', ...reconciliation.summarise(log), nonce: nonce(random) });

  const compare = (peer: Did, claim: Summary): readonly Effect[] => {
    const { behind, ahead, offer } = reconciliation.compare(log, claim);
    digests.set(peer, claim);
    if (behind) return pull(peer);
    const effects = ahead ? [tell(peer)] : [];
    const offered = { type: 'announce', topic, records: [], ids: offer } as const;
    return offer.length > 0 ? [...effects, send(peer, offered)] : effects;
  };

  /** Pulls each range that the peer's last digest shows and the log lacks, except those of the `busy` authors. */
  const pull = (peer: Did, busy: readonly Did[] = []): readonly Effect[] => {
    const claim = digests.get(peer);
    const ranges = claim ? reconciliation.request(log, claim).ranges : [];
    return ranges
      .filter(({ author }) => !busy.includes(author))
      .map((range) => {
        const question = {
          topic,
          ranges: [range],
          maxBytes: settings.pullBytesMax,
          nonce: nonce(random),
        };
        pulls.set(question.nonce, { peer, author: range.author, count: log.count });
        return send(peer, { type: 'pull-request', ...question });
      });
  };

  const serve = (peer: Did, wish: PullRequest) => {
    const served = reconciliation.serve(log, wish, wish.maxBytes, read);
    const answered = { type: 'pull-response', topic, done: true, nonce: wish.nonce } as const;
    return [send(peer, { ...answered, ...served })];
  };

  /** Takes an answer of either kind, and pulls again if the log has grown beyond `count`. */
  const takeAnswer = (claims: readonly Json[], peer: Did, count = log.count) => {
    const { effects } = take(claims, peer);
    const busy = [...pulls.values()].flatMap((each) => (each.peer === peer ? [each.author] : []));
    return log.count > count ? [...effects, ...pull(peer, busy)] : effects;
  };

  const pulled = (peer: Did, response: PullResponse) => {
    const question = pulls.get(response.nonce);
    if (question?.peer !== peer) return [note('response_unsolicited', peer)];
    if (response.done) pulls.delete(response.nonce);
    return takeAnswer(response.records, peer, question.count);
  };

  return {
    knowledge: log,
    waiting: () => ({ records: waiting.length, missing: missing() }),
    restore(record) {
      if (!log.add(record)) throw new Error(`${record.id} names what is gone, or does not fit`);
    },
    start: () => [later(pace.next(), 'digest')],
    publish: (_now, record) => take([asJson(record)], self).effects,
    import: (_now, claims) => take(claims, self).effects,
    joined(_now, peer) {
      listeners.add(peer);
      return [tell(peer)];
    },
    left(_now, peer) {
      listeners.delete(peer);
      digests.delete(peer);
      for (const [key, each] of pulls) if (each.peer === peer) pulls.delete(key);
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
          return takeAnswer(message.records, peer);
        case 'digest':
          return compare(peer, message);
        case 'pull-request':
          return serve(peer, message);
        case 'pull-response':
          return pulled(peer, message);
      }
    },
    elapsed(_now, timer) {
      if (timer === 'ask') return askAgain();
      const told = few(listeners, random).map(tell);
      return [...told, ...askAgain(), later(pace.next(), 'digest')];
    },
  };
};
