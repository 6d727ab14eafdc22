/**
 * The quarantine layer: reports what became of each batch, and keeps refused and displaced records for the operator.
 *
 * The fork choice is not here. It is in the ledger: `standing` in ledger/plain/fork-rule.ts, and its incremental form
 * in ledger/frontier.ts. That rule decides balances and verdicts, so all nodes must get the same answer from the same
 * records. Quarantine differs from node to node: it depends on the batches, on its limits and on the clock. Because it
 * only reports what the ledger has decided, it may drop any item, and a wrong clock changes no balance.
 *
 * A _claim_ is a record as it was received, whose id and signature may be false.
 *
 *     merge.ts          the report on a batch of entries
 *     dispositions.ts   which claims are kept although they never reached the ledger
 *     items.ts          the kept claims: limited in number and size, for each author and each peer, for seven days
 *     stored.ts         the report and the items in the store
 *     proof.ts          two signed records that prove a fork to anybody
 */
import type { Write } from '#contracts/host.ts';
import type { MergeDecision, MergeFacts } from '#contracts/merge.ts';
import {
  QUARANTINE_BYTES_MAX,
  QUARANTINE_ITEMS_MAX,
  QUARANTINE_TTL_MS,
  REASON_OF,
  type CreateQuarantine,
  type Merged,
  type Quarantine,
  type QuarantineLimits,
  type QuarantineOptions,
} from '#contracts/quarantine.ts';
import { RECORD_BYTES_MAX, type RecordStatus } from '#contracts/records.ts';
import { createItems, type Items } from './items.ts';
import { createBatch, refusalOf, type BatchResult } from './merge.ts';
import { DECISION_KEY, decisionWrite, numberIn, readDecision, readItem } from './stored.ts';

const LIMITS: QuarantineLimits = {
  itemsMax: QUARANTINE_ITEMS_MAX,
  bytesMax: QUARANTINE_BYTES_MAX,
  ttlMs: QUARANTINE_TTL_MS,
};

/** Adds the two methods of a `MergeDecision` to the data of a merge report. */
const decisionOf = (facts: MergeFacts): MergeDecision => ({
  hasIssues: () =>
    [facts.quarantined, facts.conflicts, facts.displaced].some(({ length }) => length > 0),
  totalProcessed: () =>
    [facts.accepted, facts.discarded, facts.quarantined, facts.pending].reduce(
      (sum, { length }) => sum + length,
      0,
    ),
  ...facts,
});

/** Whether a batch has accepted, quarantined or displaced any entry. */
const hasChanges = ({ accepted, quarantined, displaced }: MergeFacts): boolean =>
  accepted.length + quarantined.length + displaced.length > 0;

/**
 * The status of a kept claim that fails verification in `review`. `malformed` is possible, because an earlier version
 * of the program may have accepted the claim's shape.
 */
const REFUSED_AS: { readonly [Status in RecordStatus]: 'id_mismatch' | 'signature_invalid' } = {
  malformed: 'signature_invalid',
  network_mismatch: 'signature_invalid',
  id_mismatch: 'id_mismatch',
  signature_invalid: 'signature_invalid',
};

/** Makes a quarantine whose container of items comes from `makeItems`. Lab 09 passes the learner's inbox here. */
export const createWith = (
  makeItems: (limits: QuarantineLimits) => Items,
  options: QuarantineOptions,
): Quarantine => {
  const { ledger, records, limits = LIMITS } = options;
  const items = makeItems(limits);
  let last: MergeDecision | undefined;

  const save = (now: number, { facts, items: found }: BatchResult): Merged => {
    const decision = decisionOf(facts);
    if (!hasChanges(facts)) return { decision, writes: [] };
    last = decision;
    const writes: Write[] = [decisionWrite(facts)];
    const expiresAt = now + limits.ttlMs;
    for (const { item, claim } of found) {
      const record = { ...item, claim, expiresAt };
      if (JSON.stringify(claim).length <= RECORD_BYTES_MAX) writes.push(...items.add(now, record));
    }
    return { decision, writes };
  };
  return {
    begin: () => createBatch(options, save),
    lastDecision: () => last,

    list: items.list,
    get: items.get,
    count: (now) => items.list(now).length,
    drop: items.drop,
    purgeExpired(now) {
      const writes = items.purgeExpired(now);
      return { purged: writes.length, writes };
    },
    get evicted() {
      return items.evicted;
    },

    review(now, key) {
      const item = items.get(now, key);
      if (!item) return { worth: 'unknown' };
      const opened = records.open(item.claim);
      if (!opened.ok) {
        const reason = REASON_OF[REFUSED_AS[opened.status]];
        return { worth: 'refused', reason, detail: opened.reason };
      }
      const record = opened.value;
      const refusal = refusalOf(options, record);
      if (refusal) {
        const { status, detail } = refusal;
        return { worth: 'refused', reason: REASON_OF[status], detail };
      }
      const isAccepted = ledger.verdict(record.id)?.status === 'accepted';
      return { worth: isAccepted ? 'stands' : 'admissible', record };
    },

    restore(entries) {
      const writes: Write[] = [];
      let damaged = 0;
      for (const [key, value] of entries) {
        if (key === DECISION_KEY) {
          const facts = readDecision(value);
          if (facts) last = decisionOf(facts);
          else damaged += 1;
          continue;
        }
        const number = numberIn(key);
        const item = readItem(value);
        if (number !== undefined && item) {
          writes.push(...items.restore(number, item));
          continue;
        }
        damaged += 1;
        writes.push({ key, value: undefined });
      }
      return { damaged, writes };
    },
  };
};

/** The reference implementation of layer 9. */
export const create: CreateQuarantine = (options) => createWith(createItems, options);
