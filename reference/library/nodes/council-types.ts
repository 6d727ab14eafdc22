/**
 * The parameters and answers of the `council` methods of `murmuration-kit/node`. The council is the stewards: the
 * members who make a network's decisions together. `modules/manual/json.md` explains the fields for rare cases.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Obstacles } from './ledger-types.ts';

/**
 * A decision that a steward can propose.
 *
 * `baseline` is a member's initial credit limit, and `cap` is the most that the limit can grow to. They default to the
 * member's present limits, or else to those of the network's founding. In a new currency, the defaults are `100` and
 * `1000`. With `anyway`, the steward confirms an unusual proposal.
 */
export type Proposal =
  | {
      kind: 'member';
      account: string;
      name: string;
      currency?: string;
      baseline?: string;
      cap?: string;
      anyway?: boolean;
    }
  | {
      kind: 'members';
      members: readonly { account: string; name: string }[];
      currency?: string;
      baseline?: string;
      cap?: string;
      anyway?: boolean;
    }
  | {
      /** Admits keys from `council.waiting`, under the names that they have requested. */
      kind: 'newcomers';
      fingerprints: readonly string[];
      currency?: string;
      baseline?: string;
      cap?: string;
      anyway?: boolean;
    }
  | {
      kind: 'grant';
      accounts: readonly string[];
      currency?: string;
      baseline?: string;
      cap?: string;
      /** The grant is valid up to the record with this number in each account's chain. By default, it has no end. */
      until?: number;
      anyway?: boolean;
    }
  | {
      kind: 'currency';
      name: string;
      shown?: string;
      /** The number of digits after the decimal point. Default: 2. */
      decimals?: number;
      baseline?: string;
      cap?: string;
      anyway?: boolean;
    }
  | {
      /** Makes the entries that this node stores final. */
      kind: 'checkpoint';
      /** A currency that was added after the founding. The founding currencies share one checkpoint. */
      currency?: string;
      /** The ids of entries that decide forks: the branch of each of them will count. */
      deciding?: readonly string[];
      anyway?: boolean;
    }
  | { kind: 'replace'; replaces: string; account: string; anyway?: boolean }
  | { kind: 'stewards'; stewards: readonly string[]; quorum: number; anyway?: boolean }
  | {
      kind: 'ruling';
      dispute: string;
      from: string;
      to: string;
      amount: string;
      reason: string;
      anyway?: boolean;
    };

/** A record of the council that this node has signed. */
export interface CouncilRecord {
  id: RecordId;
  /** The decision in words. */
  gist: string;
  /** The number of open links. */
  peers: number;
  /** Advice for people. */
  notes: string[];
}

/** A proposal that a steward has made. */
export interface ProposalStatus {
  id: RecordId;
  number: number;
  /**
   * The kind of decision: `checkpoint`, `grant`, `ruling` or `stewards`. `subject` is more specific, and `gist` has the
   * decision in words.
   */
  kind: string;
  subject: string;
  gist: string;
  by: string;
  timestamp: number;
  state: string;
  votes: string[];
}

/** A proposal that can still be decided. */
export interface UndecidedProposal extends ProposalStatus {
  /**
   * A warning if the proposal is a list of stewards with a key that is replaced, or proposed for replacement. If
   * `isRefused` is true, the node refuses to vote for that list.
   */
  warning: string | null;
  isRefused: boolean;
}

/** A proposal that will not be decided. */
export interface ClosedProposal extends ProposalStatus {
  reason: string;
  isRecent: boolean;
}

/** The answer of `council.status`. */
export interface CouncilStatus extends Obstacles {
  stewards: string[];
  /** The number of votes that a decision needs. */
  quorum: number;
  /** How often the stewards have changed. */
  epoch: number;
  isSteward: boolean;
  /** The proposals on which the stewards have to vote, each with the reason why this node does not vote by itself. */
  open: (UndecidedProposal & { abstention: { why: string; reason: string } | null })[];
  /** The stewards whose vote is missing for an open proposal. */
  waitsFor: string[];
  /** The newest open proposal that has the vote of this node. */
  voted: RecordId | null;
  /**
   * How many newcomers have asked to join under a name. `council.waiting` also lists linked keys that have not asked.
   */
  requests: number;
  /**
   * The number of certificates that have enough votes. `accepted` counts those that this node has applied, and
   * `hindrance` explains a difference.
   */
  certified: number;
  accepted: number;
  hindrance: { number: number; missing: number; reason: string } | null;
  /** The newest certificate. `id` is the proposal that people voted for. */
  last: { id: RecordId; certificate: RecordId; kind: string; subject: string; gist: string } | null;
  /** The number of the next certificate. */
  next: number;
  onTurn: string | null;
  passedOver: ClosedProposal[];
  withdrawn: ClosedProposal[];
  notChosen: string[];
  covered: number;
  promised: string[];
  unnamed: Did[];
  replacements: {
    name: string;
    replaces: Did;
    account: Did;
    number: number;
    step: string;
    left: string | null;
    movable: string | null;
  }[];
  ordering: {
    mode: string;
    unannounced: string[];
    proposesDirectly: boolean;
    awaited: { stewards: string[]; needed: number } | null;
    tied: { steward: string; proposal: RecordId }[];
    isBlocked: boolean;
    completable: { proposal: RecordId; stewards: string[]; needed: number }[];
    needsReopening: boolean;
    reopenedBy: string[];
    isReopened: boolean;
  };
  councilWait: { stewards: string[]; answersMissing: number; reason: string } | null;
  /** The reason why no proposal can be certified, or null. */
  obstacle: string | null;
  undecidable: boolean;
  broken: { number: number; proposals: RecordId[] } | null;
  evidence: { steward: string; epoch: number; number: number; kind: string; records: RecordId[] }[];
}

/** The answer of `council.waiting`. */
export interface WaitingList {
  waiting: {
    did: Did;
    /** The end of the DID. Ask the newcomer for it before you admit the key, because anybody can request any name. */
    fingerprint: string;
    /** The name that the newcomer has requested, or null. */
    name: string | null;
    /** Reasons to check this request carefully: `same_name`, `name_taken` or `asked_again`. */
    flags: string[];
    /** The member whose name looks like the requested one. */
    namesake?: string;
    /** The key has a balance, which its owner can neither see nor spend until she is admitted. */
    hasBalance?: true;
  }[];
  /** Whether older requests may have been dropped. */
  isFull: boolean;
  isSteward: boolean;
  running: boolean;
}
