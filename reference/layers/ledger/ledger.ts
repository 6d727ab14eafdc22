/**
 * The incremental ledger, which a node runs. Read plain/ledger.ts first: it has the same rules in their simplest form.
 *
 * The plain ledger goes through the whole causal history (`past`) of a record to validate it, and through all records
 * to compute balances. This one gives the same answers at a cost that depends on the numbers of authors and parents,
 * not on the length of the history:
 *
 *   1. The records of a chain that _stand_ (no fork excludes them) form a path. So one number for each chain, its
 *      _frontier_, describes a causal history (frontier.ts). A record's history is the join of those of its parents.
 *   2. What a path has paid to an account is a running total (receipts.ts), so a balance is looked up, not summed.
 *
 * `decide` takes a record through these files:
 *
 *     validation-context.ts  collects its lines (form.ts), its causal history, and its author's limit (limits.ts)
 *     validation.ts          finds the first status that applies
 *     waiting.ts             buffers it if an ancestor or its certificate is missing
 *     insert.ts              makes it a row (state.ts, stored-entry.ts) in its author's chain (chain.ts)
 *     settlement.ts          moves the frontier of that chain, but never behind a checkpoint of the stewards
 *     balances.ts            updates the balances by the frontier, or by a rule from the options (fork-choice.ts)
 *     disputes.ts            indexes disputes and refunds
 *
 * packing.ts stores the rows, so that a restart does not validate them again.
 *
 * A verdict depends only on the causal history of its record, so it never changes, not even when a fork is found. Which
 * records stand, and therefore the balances, depend on the set of all stored records.
 */
import type { CreateLedger } from '#contracts/ledger.ts';
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import type { Packing } from '#contracts/packing.ts';
import { accepted } from '#contracts/outcome.ts';
import { netsOf, type SignedRecord } from '#contracts/records.ts';
import {
  balancesIn,
  conflictsIn,
  createChanges,
  cutOf,
  EMPTY_TOPIC,
  openNets,
  rebook as rebookPath,
  applyRuling,
  summarise,
  tipsIn,
  type Changes,
} from './balances.ts';
import { rebookBy } from './fork-choice.ts';
import { createDisputes, disputeOrRefundOf } from './disputes.ts';
import { creditAfter, contextOf, missingOf } from './validation-context.ts';
import { findEntry, netsAt, verdictAt, type StoredEntry } from './stored-entry.ts';
import { referenceValidator, type Validator } from './validation.ts';
import { createLimits } from './limits.ts';
import { packRows, unpackRows } from './packing.ts';
import { insert, remove } from './insert.ts';
import { totalReceived } from './receipts.ts';
import { createSettlement } from './settlement.ts';
import { standsWithin, lastStanding } from './frontier.ts';
import { createState, ROOT, type TopicState, type Row } from './state.ts';
import { createWaiting } from './waiting.ts';

/** Makes ledgers that get their verdicts from this validator. Lab 05 passes one that calls the learner's code. */
export const ledgerWith =
  ({ judge, add }: Validator): CreateLedger =>
  ({ genesis, standing }) => {
    const limits = createLimits(genesis);
    const state = createState(limits);
    const { rows, topics } = state;
    const { ids, timestamps } = rows;
    const waiting = createWaiting((record) => missingOf(state, record));
    const settlement = createSettlement(rows);
    const rebook = standing ? rebookBy(standing) : rebookPath;
    const standsNow = ({ chain, row }: StoredEntry): boolean =>
      chain !== undefined &&
      (chain.standingRows?.has(row) ?? standsWithin(rows, chain.frontier, row));
    const disputes = createDisputes(rows, standsNow);

    // --- Adding and removing records --------------------------------------------------------------

    /** Validates and inserts a record, or lets it wait. Returns the waiting records that are ready now. */
    const decide = (record: SignedRecord, changes: Changes): readonly SignedRecord[] => {
      const { id } = record;
      const context = contextOf(state, record, isKnown(id));
      const isReady = !context.isKnown && context.missing === undefined;
      const verdict = isReady ? add(context) : judge(context);
      changes.verdicts.push({ id, verdict });
      if (context.isKnown) return [];
      if (context.missing !== undefined) {
        waiting.add(record, context.missing);
        return [];
      }
      const row = insert(state, context, verdict);
      const chain = rows.branches[row]?.chain;
      if (chain) {
        // The frontier is the last record of this author that stands. A fork can move it back.
        const frontier = settlement.advance(chain, row, id);
        rebook(rows, chain, frontier, changes);
      }
      const disputeOrRefund = disputeOrRefundOf(record);
      if (disputeOrRefund) disputes.add(id, disputeOrRefund);
      return waiting.release(id);
    };

    /** Calls `decide` for these records, and then for the records that waited for them. */
    const decideAll = (records: readonly SignedRecord[], changes: Changes): void => {
      const queue = [...records];
      for (const record of queue) queue.push(...decide(record, changes));
    };

    const isKnown = (id: RecordId): boolean => ids.has(id) || waiting.get(id) !== undefined;

    const forget = (id: RecordId): void => {
      const entry = findEntry(rows, id);
      if (waiting.remove(id) || !entry) return;
      const { chain, row } = entry;
      for (const removed of remove(rows, row)) disputes.forget(removed);
      if (!chain) return;
      settlement.onRowsRemoved(chain);
      // From a ledger, gossip removes only the surplus branches of a fork, which it does not need as evidence. Under
      // the default rule their records never stand, so no balance changes. Under another rule a balance may change.
      rebook(rows, chain, settlement.frontierOf(chain), createChanges());
    };

    /** Only the reference validator gets packing. Any other validator must see every record again after a restart. */
    const packing: Packing = {
      pack: (packed) => packRows(rows, disputes, packed),
      unpack(packed) {
        for (const chain of unpackRows(state, disputes, packed)) {
          rebook(rows, chain, settlement.frontierOf(chain), createChanges());
        }
      },
    };

    // --- Decisions of the stewards ----------------------------------------------------------------

    /**
     * Settles a chain up to this record, which a checkpoint names: no fork can exclude that part any more. The record
     * itself may arrive later.
     */
    const settle = (id: RecordId, changes: Changes): void => {
      const entry = findEntry(rows, id);
      const frontier = settlement.markCheckpointed(id, entry);
      if (entry?.chain) rebook(rows, entry.chain, frontier, changes);
    };

    // --- The interface of the layer ---------------------------------------------------------------

    const byTime = (left: Row, right: Row): number =>
      timestamps.at(left) - timestamps.at(right) || (ids.at(left) < ids.at(right) ? -1 : 1);

    const stateOf = (topic: Topic): TopicState => topics.get(topic) ?? EMPTY_TOPIC;

    return {
      add(record) {
        const changes = createChanges();
        decideAll([record], changes);
        return summarise(rows, changes);
      },
      judge: (record) => judge(contextOf(state, record, isKnown(record.id))),
      forget,
      ...(add === referenceValidator.add && { packing }),

      learn(certificate) {
        const changes = createChanges();
        limits.learn(certificate);
        decideAll(waiting.release(certificate.id), changes);
        return summarise(rows, changes);
      },
      certificateFor(topic, author, links) {
        const newest = limits.newestFor(topic, author);
        const isInPast = links.some(
          (id) => rows.certificateNumbers.at(ids.rowOf(id) ?? ROOT) >= (newest?.number ?? 0),
        );
        return isInPast ? undefined : newest?.id;
      },
      certify({ decision }) {
        const changes = createChanges();
        if (decision.kind === 'checkpoint') {
          for (const id of decision.heads) settle(id, changes);
        } else if (decision.kind === 'ruling') {
          applyRuling(openNets(state, decision.topic, netsOf(decision.accounts)), changes);
          disputes.markRuled(decision.dispute);
        }
        return summarise(rows, changes);
      },
      isSettled: (id) => settlement.isSettled(findEntry(rows, id)),
      cut(heads) {
        const ends = settlement.endsAt(heads);
        return ends.ok ? accepted(cutOf(state, ends.value)) : ends;
      },

      verdict(id) {
        const waiter = waiting.get(id);
        if (waiter) return judge(contextOf(state, waiter));
        const row = ids.rowOf(id);
        return row === undefined ? undefined : verdictAt(rows, row);
      },
      standing(id) {
        const entry = findEntry(rows, id);
        if (!entry?.chain) return entry && 'unlinked';
        return standsNow(entry) ? 'stands' : 'fork';
      },
      balance: (topic, account) => stateOf(topic).accounts.get(account)?.balance ?? 0n,
      balances: (topic) => balancesIn(stateOf(topic)),
      credit(topic, account) {
        const chain = stateOf(topic).chains.get(account);
        const end = lastStanding(chain?.frontier ?? 0);
        const frontierOf = settlement.frontierWithoutCheckpoints;
        const query = { topic, account, end, certificateNumber: limits.newest, frontierOf };
        const { balance, limit } = creditAfter(state, query);
        return { balance, limit };
      },
      provided: (topic, account) =>
        totalReceived(
          rows,
          stateOf(topic).accounts.get(account),
          settlement.frontierWithoutCheckpoints,
        ),
      tips: (topic, authors) => tipsIn(rows, stateOf(topic), authors),
      conflicts: (topic, authors) => conflictsIn(rows, stateOf(topic), authors),
      disputes: disputes.inTopic,
      history(topic, account, since = -Infinity, count = Infinity) {
        const history = stateOf(topic).accounts.get(account)?.history ?? [];
        return history
          .filter((row) => timestamps.at(row) >= since)
          .sort(byTime)
          .slice(-count)
          .map((row) => ids.at(row));
      },
      search(topic, did, search) {
        const named = stateOf(topic).accounts.get(did);
        const found =
          'prefix' in search
            ? ids.startingWith(search.prefix)
            : [...search.refunding].flatMap(disputes.refundsOf).map((id) => ids.rowOf(id)!);
        return found
          .filter((row) => netsAt(rows, row).some(({ account }) => account === named))
          .sort(byTime)
          .map((row) => ids.at(row));
      },
    };
  };

/** The reference implementation of layer 5. */
export const create: CreateLedger = ledgerWith(referenceValidator);
