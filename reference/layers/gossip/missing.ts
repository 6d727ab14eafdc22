/**
 * The part of gossip that requests missing records by id, and answers such requests from peers. want-list.ts decides
 * which peer to ask, and when.
 */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import { sizeOf, type Request, type Response } from '#contracts/messages.ts';
import { asJson } from '#contracts/records.ts';
import { claimedId } from './claim.ts';
import type { Inbound, Received } from './inbound.ts';
import type { GossipState } from './state.ts';

/** The longest prefix of `records` that has at most `bytesMax` bytes. The first record is included at any size. */
const withinBytes = (records: readonly Json[], bytesMax: number): Json[] => {
  let bytes = 0;
  return records.filter((record, index) => {
    bytes += sizeOf(record);
    return index === 0 || bytes <= bytesMax;
  });
};

/** Handles Request and Response, and sends the requests that are due. */
export const createMissing = (options: GossipOptions, state: GossipState, inbound: Inbound) => {
  const { topic, trust, read, settings } = options;
  const { log, waiting, wantList, peers, activePull, feeders } = state;

  const isKnown = (id: RecordId): boolean => log.isResolved(id) || waiting.has(id);

  /** Puts each id on the want list, unless its record is known. The peer `source` is asked first. */
  const want = (ids: readonly RecordId[], source: Did): void => {
    for (const id of ids) if (!isKnown(id)) wantList.add(id, source);
  };

  /** Sends the requests that are due, and drops the records that wait for an id which no peer has. */
  const requestMissing = (now: number): Effect[] => {
    if (wantList.size === 0) return [];
    const { requests, abandoned } = wantList.due(now, peers.joined(), (id) => waiting.awaits(id));
    const effects: Effect[] = requests.map(({ peer, ids }) => ({
      effect: 'send',
      peer,
      message: { type: 'request', topic, ids } satisfies Request,
    }));
    for (const dropped of abandoned.flatMap((id) => waiting.abandon(id))) {
      effects.push({ effect: 'log', event: 'record_given_up', detail: dropped });
    }
    if (wantList.size > 0) {
      effects.push({ effect: 'schedule', timer: 'wants', delayMs: settings.requestRetryMs });
    }
    return effects;
  };

  /** Puts every missing ancestor on the want list again, because the list may have dropped or refused some. */
  const retryMissing = (now: number): Effect[] => {
    const ids = waiting.missing();
    for (const id of ids) wantList.add(id, undefined);
    return ids.length === 0 || activePull.isOpen ? [] : requestMissing(now);
  };

  /** Answers with the requested records, within the budget of the peer's trust class, and the ids that we lack. */
  const onRequest = (peer: Did, request: Request): Effect[] => {
    const ids = [...new Set(request.ids)];
    const found = ids.map((id) => (log.has(id) ? read(id) : undefined));
    const held = found.filter((record) => record !== undefined).map(asJson);
    const message: Response = {
      type: 'response',
      topic,
      records: withinBytes(held, trust.budget(peer).pullBytesMax),
      missing: ids.filter((_, index) => !found[index]),
    };
    return [{ effect: 'send', peer, message }];
  };

  /** Admits the records that were requested from this peer, and ignores all others. */
  const onResponse = (peer: Did, { records, missing }: Response): Received => {
    const ids = records.map(claimedId);
    const wasRequested = (id: RecordId | undefined): boolean =>
      id !== undefined && wantList.wasRequestedFrom(id, peer);
    const requested = records.filter((_, index) => wasRequested(ids[index]));
    // A known record is not unsolicited: several peers may have been asked, and another one answered first.
    const isUnsolicited = ids.some((id) => !wasRequested(id) && (id === undefined || !isKnown(id)));
    for (const id of missing) wantList.onNotFound(id, peer);
    const ancestor = ids.find((id) => id !== undefined && waiting.awaits(id));
    const { effects, taken } = inbound.take(requested, peer);
    if (ancestor !== undefined && log.has(ancestor)) {
      effects.push(...feeders.onFetched(peer, ancestor));
    }
    if (isUnsolicited) effects.push({ effect: 'log', event: 'response_unsolicited', peer });
    return { effects, taken };
  };

  return { want, requestMissing, retryMissing, onRequest, onResponse };
};
/** The functions that send and answer requests by id. */
export type Missing = ReturnType<typeof createMissing>;
