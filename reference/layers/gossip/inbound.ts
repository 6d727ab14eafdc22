/**
 * Passes the records that gossip receives to admission.ts, and turns the results into effects. A record that enters the
 * log is stored and delivered. The missing ancestors of a record that has to wait go on the want list, the list of ids
 * to request.
 */
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { createAdmission, type Admission } from './admission.ts';
import { claimedId } from './claim.ts';
import type { Outbound } from './outbound.ts';
import type { GossipState } from './state.ts';

/**
 * The refusals of a correctly signed record that would apply to any copy of it. Such a record leaves the want list,
 * unless another record waits for it.
 */
const FINAL: ReadonlySet<GossipEvent> = new Set([
  'record_not_permitted',
  'record_links_malformed',
  'record_surplus_child',
  'record_behind',
]);

type Taken = Extract<Admission, { readonly status: 'taken' }>;

/** The result of a batch of incoming records. */
export interface Received {
  readonly effects: Effect[];
  /** The records that have entered the log, in causal order. */
  readonly taken: SignedRecord[];
}

/** Makes the functions that admit records to one topic, and return the effects that store and deliver them. */
export const createInbound = (options: GossipOptions, state: GossipState, outbound: Outbound) => {
  const { self, topic, records, trust, isNamed = () => false, isCertified = () => true } = options;
  const { log, waiting, wantList, window } = state;
  const admission = createAdmission(records, trust, { log, waiting, window, isNamed, isCertified });

  /** Takes unverified records from a peer or a file. */
  const take = (claims: readonly Json[], source: Did): Received => {
    const received: Received = { effects: [], taken: [] };
    withSignaturesAhead(claims, () => {
      for (const claim of claims) {
        const outcome = admission.open(claim);
        collect(received, outcome, source, claim);
        if (outcome.status !== 'refused' || !FINAL.has(outcome.event)) continue;
        const id = claimedId(claim);
        if (id === undefined) continue;
        // A record that is older than the retention window never enters the log, so no record may wait for it.
        if (outcome.event === 'record_behind') {
          for (const dependent of admission.admitWaitingFor(id))
            collect(received, dependent, source);
        }
        if (!waiting.awaits(id)) wantList.remove(id);
      }
    });
    return finish(received);
  };

  /** Takes a record that this node has signed. Throws if it does not enter the log. */
  const takeOwn = (record: SignedRecord): Received => {
    const outcome = admission.admitOwn(record);
    if (outcome.status !== 'taken') {
      throw new Error(`gossip: own record ${record.id} was not taken: ${JSON.stringify(outcome)}`);
    }
    return finish({
      effects: storeAndDeliver(outcome, record.author),
      taken: [...outcome.records],
    });
  };

  /**
   * Takes the records that waited only for these ids. Each id is a certificate that has reached its quorum, or a
   * missing record that the retention window has stopped waiting for.
   */
  const takeWaitingFor = (ids: readonly RecordId[]): Received => {
    const received: Received = { effects: [], taken: [] };
    for (const outcome of ids.flatMap(admission.admitWaitingFor)) collect(received, outcome, self);
    return finish(received);
  };

  /** Runs `work`, which opens these claims. Meanwhile other cores may verify the signatures of the new ones. */
  const withSignaturesAhead = (claims: readonly Json[], work: () => void): void => {
    if (!records.expecting) return work();
    const fresh = claims.filter((claim) => !admission.isDuplicate(claim));
    records.expecting(fresh, work);
  };

  /** Adds the effects and the records of one admission to `received`. */
  const collect = (received: Received, outcome: Admission, source: Did, claim?: Json): void => {
    const { effects, taken } = received;
    const about = { peer: source, ...(claim !== undefined && { claim }) };
    if (outcome.status === 'refused') {
      const { event, reason } = outcome;
      effects.push({ effect: 'log', event, detail: reason, ...about });
    } else if (outcome.status === 'waiting') {
      // The record itself has arrived. If it stayed on the want list, it would expire there, and the records that wait
      // for it would be dropped.
      const id = claim === undefined ? undefined : claimedId(claim);
      if (id !== undefined) wantList.remove(id);
      for (const link of outcome.missing) {
        if (!waiting.has(link)) wantList.add(link, source);
      }
      effects.push({ effect: 'log', event: 'ancestors_missing', detail: topic, ...about });
      for (const displaced of outcome.displaced) {
        effects.push({ effect: 'log', event: 'record_given_up', peer: source, detail: displaced });
      }
    } else {
      effects.push(...storeAndDeliver(outcome, source));
      taken.push(...outcome.records);
    }
  };

  const storeAndDeliver = ({ records, evicted, forks }: Taken, source: Did): Effect[] => {
    const effects: Effect[] = [];
    for (const record of records) {
      wantList.remove(record.id);
      effects.push({ effect: 'store', record }, { effect: 'deliver', record, peer: source });
    }
    for (const id of evicted) effects.push({ effect: 'forget', id });
    for (const { author, previous } of forks) {
      effects.push({
        effect: 'log',
        event: 'fork_detected',
        detail: `${author} signed two records after ${previous ?? 'the start'} in ${topic}`,
      });
    }
    return effects;
  };

  /** Ends a batch. New records may push old ones out of the retention window, and make the node send digests sooner. */
  const finish = (received: Received): Received => {
    if (received.taken.length > 0) {
      received.effects.push(...trimWindow(), ...outbound.resetDigestInterval());
    }
    return received;
  };

  /** Removes the records that are too old or too many for the retention window, if the topic has one. */
  const trimWindow = (): Effect[] =>
    (window?.trim() ?? []).map((id): Effect => ({ effect: 'forget', id }));

  return { take, takeOwn, takeWaitingFor, trimWindow };
};
/** The functions through which records enter a topic. */
export type Inbound = ReturnType<typeof createInbound>;
