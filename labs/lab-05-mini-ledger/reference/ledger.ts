/** Wraps the reference node's ledger in the interface of lab 05 (mini-ledger). */
import type { RecordId } from '#contracts/identifiers.ts';
import { netsOf } from '#contracts/records.ts';
import type {
  CreateLedger,
  Decision,
  Entry,
  Ledger,
  Objection,
  Verdict,
} from '#given/lab-05-mini-ledger';
import type { ValidationContext } from '#reference/layers/ledger/validation-context.ts';
import { referenceValidator } from '#reference/layers/ledger/validation.ts';
import { ledgerWith } from '#reference/layers/ledger/ledger.ts';
import { createWaiting } from '#reference/layers/ledger/waiting.ts';
import { NO_GRANTS } from './genesis.ts';
import { createRecordOf, linesOf, TOPIC } from './records.ts';

type Waiting = Entry & { readonly id: RecordId };

/** The reference refuses an entry with one line as `empty`. In the lab, such an entry is `unbalanced`. */
const labVerdictOf = (status: string): Verdict =>
  status === 'empty' ? 'unbalanced' : (status as Verdict);

const createWith = (limitOf: (entry: Entry) => bigint): Ledger => {
  /** The limit of the entry that is being judged. */
  let limit = 0n;
  const judge = (context: ValidationContext) =>
    referenceValidator.judge({ ...context, credit: () => ({ ...context.credit(), limit }) });
  const ledger = ledgerWith({ judge, add: judge })({ genesis: NO_GRANTS });
  const recordOf = createRecordOf();
  const missingOf = ({ links }: Entry) =>
    (links as readonly RecordId[]).find((id) => ledger.standing(id) === undefined);
  const waiting = createWaiting<Waiting>(missingOf);

  const decide = (entry: Waiting): readonly Decision[] => {
    const { id } = entry;
    limit = limitOf(entry);
    const [decided] = ledger.add(recordOf(entry)).verdicts;
    const released = waiting.release(id).flatMap(decide);
    return [{ id, verdict: labVerdictOf(decided!.verdict.status) }, ...released];
  };

  return {
    verdictOf(entry) {
      const id = entry.id as RecordId;
      if (ledger.standing(id) !== undefined) return labVerdictOf(ledger.verdict(id)!.status);
      limit = limitOf(entry);
      return labVerdictOf(ledger.judge(recordOf(entry)).status);
    },
    add(added) {
      const entry = added as Waiting;
      if (ledger.standing(entry.id) !== undefined || waiting.get(entry.id)) return [];
      const missing = missingOf(entry);
      if (missing === undefined) return decide(entry);
      waiting.add(entry, missing);
      return [];
    },
    balances: () => ledger.balances(TOPIC),
  };
};

/** Creates a ledger. It ignores the `past` argument, because the reference stores causal histories itself. */
export const create: CreateLedger = (limitOf) => createWith(limitOf);

/** Judges the entry without parents and with a huge credit limit, so that only its lines can cause a refusal. */
export const objection = (entry: Entry): Objection | undefined => {
  const verdict = createWith(() => 2n ** 200n).verdictOf({ ...entry, links: [] });
  return verdict === 'unbalanced' || verdict === 'unauthorised' ? verdict : undefined;
};

export const balancesOf = (entries: readonly Entry[]): ReadonlyMap<string, bigint> =>
  netsOf(entries.flatMap(({ lines }) => linesOf(lines)));
