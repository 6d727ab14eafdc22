/**
 * Accepts certificates (decisions with the votes of a quorum of stewards) for the council layer: applies them to the
 * ledger in their order, and each only if this node agrees with it.
 *
 * A certificate shows what the stewards signed. For a checkpoint, which makes entries final, that is not enough: the
 * node computes the checkpoint from the same entries, and compares the Merkle roots. If entries are missing, the
 * certificate waits, and so do all later ones. If the roots differ, the node accepts neither this certificate nor any
 * later one. Then too many stewards are Byzantine, or this program has a bug, and a person has to find out which.
 */
import type { Certified, Council, CouncilView } from '#contracts/certificates.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Ledger, LedgerChange } from '#contracts/ledger.ts';
import type { Merkle } from '#contracts/swarm.ts';
import { examine } from './checkpoint.ts';

export interface AcceptanceOptions {
  readonly chain: Pick<Council, 'certificates'>;
  readonly ledger: Ledger;
  readonly merkle: Pick<Merkle, 'root'>;
}

type Hindrance = NonNullable<CouncilView['hindrance']>;

export interface Acceptance {
  /** Accepts as many certificates as possible. Returns them, each with the change that it caused in the ledger. */
  advance(): readonly { readonly certified: Certified; readonly change: LedgerChange }[];
  readonly accepted: readonly Certified[];
  /** Why the next certificate is not accepted; undefined if there is none. */
  readonly hindrance: Hindrance | undefined;
  /**
   * Sets how many certificates this node accepted in earlier runs. Their checkpoints are not computed again, except by
   * `node verify`.
   */
  resume(count: number): void;
  /**
   * Reports that an entry has entered the ledger. Returns true if it was the last one that the next certificate waited
   * for. The caller should then call `advance`.
   */
  arrived(id: RecordId): boolean;
}

export const createAcceptance = ({ chain, ledger, merkle }: AcceptanceOptions): Acceptance => {
  const accepted: Certified[] = [];
  let hindrance: Hindrance | undefined;
  let trusted = 0;
  /** The heads (the last covered entries) of the next certificate's checkpoint that the ledger lacks. */
  const awaited = new Set<RecordId>();

  const hindranceOf = ({ id, number, decision }: Certified): Hindrance | undefined => {
    if (decision.kind !== 'checkpoint') return undefined;
    const missing = decision.heads.filter((head) => ledger.standing(head) === undefined);
    if (number <= trusted && missing.length === 0) return undefined;
    const found = examine(merkle, ledger, decision);
    switch (found.finding) {
      case 'right':
        return undefined;
      case 'waits': {
        const { missing } = found;
        return { number, id, missing, reason: `waits for ${missing.length} of its heads` };
      }
      case 'wrong':
        return { number, id, missing: [], reason: found.reason };
    }
  };

  return {
    advance() {
      const changes: { certified: Certified; change: LedgerChange }[] = [];
      const refused = hindrance !== undefined && hindrance.missing.length === 0;
      if (refused || awaited.size > 0) return changes;
      for (const { proposal } of chain.certificates(accepted.length)) {
        const { number, decision } = proposal.body;
        const certified = { id: proposal.id, number, decision };
        hindrance = hindranceOf(certified);
        for (const id of hindrance?.missing ?? []) awaited.add(id);
        if (hindrance) break;
        accepted.push(certified);
        changes.push({ certified, change: ledger.certify(certified) });
      }
      return changes;
    },
    accepted,
    get hindrance() {
      return hindrance;
    },
    resume: (count) => void (trusted = count),
    arrived: (id) => awaited.delete(id) && awaited.size === 0,
  };
};
