/**
 * The plain ledger: the ledger of lab 05 (ledger and causal history), with all rules of the node. Read it before the
 * incremental one.
 *
 *     entries.ts      reads single entries: `balancesOf` and `objection`
 *     past.ts         finds the causal history of an entry, and which entries count
 *     fork-rule.ts    has `standing`, the fork choice rule of lab 09 (merge and quarantine)
 *
 * On a first reading, you can skip grants.ts, checkpoints.ts, disputes.ts and queries.ts.
 *
 * This ledger keeps entries with their verdicts, and computes everything else again after each change. So it is easy to
 * check, but each entry costs more than the one before. A node runs the incremental ledger in the folder above. Tests
 * give both the same entries and compare the answers, which is why the two must not import each other's code.
 */
import type { Decision } from '#contracts/certificates.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import {
  PENDING_MAX,
  type CreateLedger,
  type LedgerChange,
  type LedgerStatus,
  type Verdict,
} from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { isDispute, mayFile } from './disputes.ts';
import { balanceOf, continuesChain, linksOf, objection, type Decided } from './entries.ts';
import { createGrants } from './grants.ts';
import { balanceBefore, balancesIn, fold, pastOf } from './past.ts';
import { changesBetween, createQueries } from './queries.ts';

const withReason = ({ sequence, author }: SignedRecord, status: LedgerStatus): Verdict => ({
  status,
  reason: `record ${sequence} of ${author} is ${status}`,
});

/** Makes an empty plain ledger. It uses the default fork choice rule, and ignores `standing` in its options. */
export const create: CreateLedger = ({ genesis }) => {
  const decided = new Map<RecordId, Decided>();
  /** The entries that wait for an ancestor or a certificate, oldest first. */
  const waiting = new Map<RecordId, SignedRecord>();
  /** The credit limits, from the founding document (`genesis`) and from certificates. */
  const grants = createGrants(genesis);
  /** The decisions of the stewards (the members who make final decisions), by the id of their certificate. */
  const councilDecisions = new Map<RecordId, Decision>();
  let state = fold(new Map());

  const isReady = (entry: SignedRecord): boolean =>
    linksOf(entry).every((id) => decided.has(id)) && !grants.lacksCertificate(entry);

  /** The first status that applies. Once an entry is ready, this depends only on the entry and its causal history. */
  const verdictOf = (entry: SignedRecord): LedgerStatus => {
    const refusal = objection(entry);
    if (refusal) return refusal;
    if (!isReady(entry)) return 'pending';

    const past = fold(pastOf(linksOf(entry), decided));
    // Only the author of an entry, or an account that it names, may dispute it.
    if (isDispute(entry) && !mayFile(entry, past)) return 'unauthorised';
    if (!continuesChain(entry, decided)) return 'sequence_conflict';
    const previous = entry.previous && decided.get(entry.previous);
    if (previous && entry.timestamp < previous.timestamp) return 'timestamp_conflict';

    // A limit can fall below an author's debt. So only an entry that lowers the author's balance can be `over_limit`.
    const change = balanceOf([entry], entry.author);
    const after = balanceBefore(entry, past) + change;
    return change < 0n && after < -grants.limitOf(entry, past) ? 'over_limit' : 'accepted';
  };

  /**
   * Returns the verdict that an entry would get, with a reason, and changes nothing. A known entry is a `duplicate`.
   */
  const judge = (entry: SignedRecord): Verdict => {
    const isKnown = decided.has(entry.id) || waiting.has(entry.id);
    return withReason(entry, isKnown ? 'duplicate' : verdictOf(entry));
  };

  const ready = (): SignedRecord | undefined => [...waiting.values()].find(isReady);

  /** Gives a verdict to each waiting entry that is ready, computes the state again, and returns what has changed. */
  const update = (): LedgerChange => {
    const verdicts: { id: RecordId; verdict: Verdict }[] = [];
    for (let next = ready(); next; next = ready()) {
      const { id } = next;
      const status = verdictOf(next);
      decided.set(id, { ...next, status, isLinked: continuesChain(next, decided) });
      waiting.delete(id);
      verdicts.push({ id, verdict: withReason(next, status) });
    }
    const before = state;
    state = fold(new Map(decided), [...councilDecisions.values()]);
    return { verdicts, ...changesBetween(before, state) };
  };

  const add = (entry: SignedRecord): LedgerChange => {
    const { id } = entry;
    const verdict = judge(entry);
    const unchanged = { verdicts: [{ id, verdict }], displaced: [], balances: [] };
    if (verdict.status === 'duplicate') return unchanged;
    waiting.set(id, entry);
    if (isReady(entry)) return update();
    // A missing ancestor may never arrive, so the number of waiting entries needs a limit.
    const [oldest] = waiting.keys();
    if (waiting.size > PENDING_MAX) waiting.delete(oldest!);
    return unchanged;
  };

  /** Removes an entry, and the entries after it in its author's chain. */
  const remove = (id: RecordId): void => {
    waiting.delete(id);
    decided.delete(id);
    for (const entry of decided.values()) if (entry.previous === id) remove(entry.id);
  };

  return {
    add,
    judge,
    verdict(id) {
      const entry = decided.get(id);
      if (entry) return withReason(entry, entry.status);
      const pending = waiting.get(id);
      return pending && withReason(pending, verdictOf(pending));
    },
    balances: (topic) => balancesIn(state, topic),

    // The remaining methods are not part of lab 05. The node calls `forget` when a fork has more conflicting entries
    // than gossip keeps.
    forget(id) {
      remove(id);
      update();
    },
    learn(certificate) {
      grants.learn(certificate);
      return update();
    },
    certify({ id, decision }) {
      councilDecisions.set(id, decision);
      return update();
    },
    ...createQueries(() => state, grants),
  };
};
