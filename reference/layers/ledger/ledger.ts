/**
 * The ledger: the fold that the contract defines, one record at a time.
 *
 * The oracle (reference/layers/ledger/plain) folds the whole past of a record to judge it, and all records to compute balances.
 * This one gives the same answers at a cost that does not grow with the history, because of two facts:
 *
 *   1. What stands of a chain is a path, so a past is one number a chain (frontier.ts), and two pasts join
 *      without being looked at. The past of a record is the join of what it cites.
 *   2. What a path gave to somebody is a running total (receipts.ts), so credit is read, not summed.
 *
 * The way of a record is `decide`:
 *
 *     validation-context.ts  what does it say (form.ts), and what had its author seen and been granted (limits.ts)?
 *     validation.ts          the first status that applies
 *     waiting.ts             an ancestor is missing, or the certificate that it names: wait
 *     insert.ts              put it in its place of its author's chain (chain.ts)
 *     balances.ts            move what stands, and the balances with it
 *     fork-choice.ts         what stands of a forked chain, if another rule than the one of this ledger was given
 *     settlement.ts          what stands in every later state, because the council has certified it
 *     disputes.ts            what somebody objects to, and what was given back
 *
 * A record is a row of columns (state.ts, stored-entry.ts). Rows can be stored, and read back without a second judgement
 * (packing.ts). The cost of an `add` follows the numbers of authors and parents only.
 *
 * A verdict is given once and never revised: it depends on the past alone. Standing and balances follow
 * the set of what is held. Nobody else's verdict changes when a fork comes to light (no cascade).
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
  EMPTY_BOOK,
  openNets,
  restand as restandByPath,
  rule,
  summarise,
  tipsIn,
  type Changes,
} from './balances.ts';
import { restandBy } from './fork-choice.ts';
import { createDisputes, remarkOf } from './disputes.ts';
import { creditAfter, evidenceOf, missingOf } from './validation-context.ts';
import { heldOf, verdictAt, type Held } from './stored-entry.ts';
import { referenceJudge, type Judge } from './validation.ts';
import { createLimits } from './limits.ts';
import { packRows, unpackRows } from './packing.ts';
import { takeIn, takeOut } from './insert.ts';
import { createSettlement } from './settlement.ts';
import { showsStanding, standingPlace } from './frontier.ts';
import { createState, ROOT, type Book, type Row } from './state.ts';
import { createWaiting } from './waiting.ts';

/** Makes ledgers that decide as this judge does. Lab 05 puts the code of a learner here. */
export const ledgerWith =
  ({ judge, add }: Judge): CreateLedger =>
  ({ genesis, standing }) => {
    const limits = createLimits(genesis);
    const state = createState(limits);
    const { rows, books } = state;
    const { ids, timestamps } = rows;
    const waiting = createWaiting((record) => missingOf(state, record));
    const settlement = createSettlement(rows);
    const restand = standing ? restandBy(standing) : restandByPath;
    const standsNow = ({ chain, row }: Held): boolean =>
      chain !== undefined && (chain.chosen?.has(row) ?? showsStanding(rows, chain.sighting, row));
    const disputes = createDisputes(rows, standsNow);

    // --- A record comes, and may go ---------------------------------------------------------------

    /** Judges a record and takes it in, or lets it wait. Gives those that had waited for it. */
    const decide = (record: SignedRecord, changes: Changes): readonly SignedRecord[] => {
      const { id } = record;
      const evidence = evidenceOf(state, record, isKnown(id));
      const isReady = !evidence.isKnown && evidence.missing === undefined;
      const verdict = isReady ? add(evidence) : judge(evidence);
      changes.verdicts.push({ id, verdict });
      if (evidence.isKnown) return [];
      if (evidence.missing !== undefined) {
        waiting.add(record, evidence.missing);
        return [];
      }
      const row = takeIn(state, evidence, verdict);
      const chain = rows.branches[row]?.chain;
      if (chain) restand(rows, chain, settlement.seen(chain, row, id), changes);
      const remark = remarkOf(record);
      if (remark) disputes.note(id, remark);
      return waiting.release(id);
    };

    /** Decides records, and then whatever had waited for them. */
    const decideAll = (records: readonly SignedRecord[], changes: Changes): void => {
      const queue = [...records];
      for (const record of queue) queue.push(...decide(record, changes));
    };

    const isKnown = (id: RecordId): boolean => ids.has(id) || waiting.get(id) !== undefined;

    const forget = (id: RecordId): void => {
      const entry = heldOf(rows, id);
      if (waiting.remove(id) || !entry) return;
      const { chain, row } = entry;
      for (const gone of takeOut(rows, row)) disputes.forget(gone);
      if (!chain) return;
      settlement.unsettle(chain);
      // By the rule of this ledger a surplus child never stood, so nothing moves. If one did, the books stay right.
      restand(rows, chain, settlement.sightOf(chain), createChanges());
    };

    /** Only the verdicts of the reference are stored. Another judge has to see every record. */
    const packing: Packing = {
      pack: (packed) => packRows(rows, disputes, packed),
      unpack(packed) {
        for (const chain of unpackRows(state, disputes, packed)) {
          restand(rows, chain, settlement.sightOf(chain), createChanges());
        }
      },
    };

    // --- The council decides ----------------------------------------------------------------------

    /** A checkpoint names this record, held or not. */
    const settle = (id: RecordId, changes: Changes): void => {
      const entry = heldOf(rows, id);
      const sighting = settlement.name(id, entry);
      if (entry?.chain) restand(rows, entry.chain, sighting, changes);
    };

    // --- The interface of the layer ---------------------------------------------------------------

    const byTime = (left: Row, right: Row): number =>
      timestamps.at(left) - timestamps.at(right) || (ids.at(left) < ids.at(right) ? -1 : 1);

    const bookOf = (topic: Topic): Book => books.get(topic) ?? EMPTY_BOOK;

    return {
      add(record) {
        const changes = createChanges();
        decideAll([record], changes);
        return summarise(rows, changes);
      },
      judge: (record) => judge(evidenceOf(state, record, isKnown(record.id))),
      forget,
      ...(add === referenceJudge.add && { packing }),

      learn(certificate) {
        const changes = createChanges();
        limits.learn(certificate);
        decideAll(waiting.release(certificate.id), changes);
        return summarise(rows, changes);
      },
      certificateFor(topic, author, links) {
        const newest = limits.newestFor(topic, author);
        const isSeen = links.some(
          (id) => rows.seen.at(ids.rowOf(id) ?? ROOT) >= (newest?.number ?? 0),
        );
        return isSeen ? undefined : newest?.id;
      },
      certify({ decision }) {
        const changes = createChanges();
        if (decision.kind === 'checkpoint') {
          for (const id of decision.heads) settle(id, changes);
        } else if (decision.kind === 'ruling') {
          rule(openNets(state, decision.topic, netsOf(decision.accounts)), changes);
          disputes.rule(decision.dispute);
        }
        return summarise(rows, changes);
      },
      isSettled: (id) => settlement.isSettled(heldOf(rows, id)),
      cut(heads) {
        const ends = settlement.endsAt(heads);
        return ends.ok ? accepted(cutOf(state, ends.value)) : ends;
      },

      verdict(id) {
        const waiter = waiting.get(id);
        if (waiter) return judge(evidenceOf(state, waiter));
        const row = ids.rowOf(id);
        return row === undefined ? undefined : verdictAt(rows, row);
      },
      standing(id) {
        const entry = heldOf(rows, id);
        if (!entry?.chain) return entry && 'unlinked';
        return standsNow(entry) ? 'stands' : 'fork';
      },
      balance: (topic, account) => bookOf(topic).accounts.get(account)?.balance ?? 0n,
      balances: (topic) => balancesIn(bookOf(topic)),
      credit(topic, account) {
        const chain = bookOf(topic).chains.get(account);
        const end = standingPlace(chain?.sighting ?? 0);
        const sightingOf = settlement.unsettledSightOf;
        const question = { topic, account, end, seen: limits.newest, sightingOf };
        const { balance, limit } = creditAfter(state, question);
        return { balance, limit };
      },
      tips: (topic, authors) => tipsIn(rows, bookOf(topic), authors),
      conflicts: (topic, authors) => conflictsIn(rows, bookOf(topic), authors),
      disputes: disputes.in,
      history(topic, account, since = -Infinity) {
        const named = bookOf(topic).accounts.get(account)?.named ?? [];
        return named
          .filter((row) => timestamps.at(row) >= since)
          .sort(byTime)
          .map((row) => ids.at(row));
      },
    };
  };

/** The reference implementation of layer 5. */
export const create: CreateLedger = ledgerWith(referenceJudge);
