/** What the methods of the council take and answer. `modules/manual/json.md` explains the fields for rare cases. */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Obstacles } from './ledger-types.ts';

/**
 * What stewards can decide. `baseline` is what a member may owe at first, `cap` what it may owe at most. By default,
 * they are the present limits of a member, else those of the founding, and `100` and `1000` in a new currency. With `anyway`, the steward confirms an unusual proposal.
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
      /** Admits keys from `council.waiting`, under the names that they wish. */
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
      /** The grant is valid up to this record of each account. By default, it has no end. */
      until?: number;
      anyway?: boolean;
    }
  | {
      kind: 'currency';
      name: string;
      shown?: string;
      /** Default: 2. */
      decimals?: number;
      baseline?: string;
      cap?: string;
      anyway?: boolean;
    }
  | {
      /** Makes the entries that this node holds final. */
      kind: 'checkpoint';
      /** An added currency. The founding ones have one checkpoint together. */
      currency?: string;
      /** Entries after a fork that shall count. */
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
  /** Open links. */
  peers: number;
  /** Advice for people. */
  notes: string[];
}

/** A proposal that a steward has made. */
export interface ProposalStatus {
  id: RecordId;
  number: number;
  /** `checkpoint`, `grant`, `ruling` or `stewards`. `subject` is more exact, and `gist` has the decision in words. */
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
  /** The stewards who may have to upgrade to see it. */
  hiddenFrom: string[];
  /** Set if it is a list of stewards with an old key. With `isRefused`, that list gets no vote. */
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
  /** Votes that decide. */
  quorum: number;
  /** How often the stewards have changed. */
  epoch: number;
  isSteward: boolean;
  /** The proposals on which the stewards have to vote, each with the reason why this node does not vote by itself. */
  open: (UndecidedProposal & { abstention: { why: string; reason: string } | null })[];
  /** The stewards whose vote an open proposal lacks. */
  waitsFor: string[];
  /** The newest open proposal that has the vote of this node. */
  voted: RecordId | null;
  /** How many newcomers have sent a wished name. `council.waiting` also lists linked keys that have not. */
  requests: number;
  /** The certificates that have their votes, and those that this node has accepted. `hindrance` explains a difference. */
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
  suspended: UndecidedProposal[];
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
    earlier: string[];
    withoutWithdrawals: string[];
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
  /** Why nothing can be certified. */
  obstacle: string | null;
  undecidable: boolean;
  broken: { number: number; proposals: RecordId[] } | null;
  evidence: { steward: string; epoch: number; number: number; kind: string; records: RecordId[] }[];
}

/** The answer of `council.waiting`. */
export interface WaitingList {
  waiting: {
    did: Did;
    /** Ask the newcomer for it before you admit the key, because anybody can wish any name. */
    fingerprint: string;
    /** The wished name. */
    name: string | null;
    /** Why to look twice: `same_name`, `name_taken` or `asked_again`. */
    flags: string[];
    /** The member whose name looks like the wished one. */
    namesake?: string;
  }[];
  /** Whether older requests may have been dropped. */
  isFull: boolean;
  isSteward: boolean;
  running: boolean;
}
