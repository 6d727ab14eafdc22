/**
 * The types of certificates: the decisions of the stewards, who are the members that decide for a cooperative.
 * Certificates form one numbered chain that starts at the genesis (the founding document).
 *
 * Proposals and votes are signed records. Gossip spreads them like all other records, in one topic that keeps every
 * record.
 *
 * A certificate is not a separate message. It is a proposal together with enough votes of the stewards who were in
 * office. Every node that holds these records therefore has the certificate, and can check it.
 *
 * An honest steward votes once for each number. Unless too many stewards are Byzantine, any two quorums share an honest
 * steward, so no number has two certificates. To keep these votes from splitting, the stewards first agree on one
 * proposal by _ordering_, a consensus protocol (`ordering.ts`).
 */
import type { HomeStatus } from './acknowledged.ts';
import type { Checkpoint, Decision, GrantDecision } from './bodies.ts';
import type {
  Abstention,
  ProposeStatus,
  ReopenStatus,
  VoteStatus,
  WithdrawStatus,
} from './council-statuses.ts';
import type { Currency } from './genesis.ts';
import type { Did, Json, RecordId, Topic } from './identifiers.ts';
import type { OrderingView } from './ordering.ts';
import type { Outcome } from './outcome.ts';
import type { SignedRecord } from './records.ts';

export type {
  Checkpoint,
  Decision,
  GrantDecision,
  ProposalBody,
  Ruling,
  StewardsDecision,
  VoteBody,
} from './bodies.ts';
export * from './council-statuses.ts';

/** The topic of proposals and votes. Members may read it. Only present and former stewards may publish in it. */
export const COUNCIL_TOPIC: Topic = 'stewards:certificates';

/**
 * The stewards who decide. The genesis names those of epoch 0. Each certificate of kind `stewards` starts the next
 * epoch.
 */
export interface Office {
  /** How often the stewards have changed. */
  readonly epoch: number;
  readonly stewards: readonly Did[];
  /** The number of votes that a certificate needs. */
  readonly quorum: number;
}

/** Maximum number of heads in one checkpoint. With this many heads, the record still fits into `RECORD_BYTES_MAX`. */
export const HEADS_MAX = 768;
/** Maximum number of grants in one decision. */
export const COUNCIL_GRANTS_MAX = 128;
/** Maximum number of stewards at one time. */
export const STEWARDS_MAX = 64;

/** A proposal and the votes that made it a certificate. */
export interface Certificate {
  readonly proposal: SignedRecord<'icn/proposal/1'>;
  /** Votes of at least `quorum` different stewards, sorted by author, then by id. */
  readonly votes: readonly SignedRecord<'icn/vote/1'>[];
}

/** The parts of a certificate that the ledger needs. */
export interface Certified {
  readonly id: RecordId;
  readonly number: number;
  readonly decision: Decision;
}

/** A file with all certificates, from the first one on. To check it, a reader needs only `network.json`. */
export interface CertificateFile {
  readonly kind: 'icn/certificates/1';
  readonly network: string;
  readonly certificates: readonly Certificate[];
}

/** The result of `Council.add`, in order of precedence. */
export const COUNCIL_STATUSES = [
  'duplicate',
  /** The record is neither a proposal nor a vote. */
  'not_of_the_council',
  /** The author has already signed a different proposal, or vote, for this number. The record still counts. */
  'equivocation',
  'noted',
] as const;
/** One of `COUNCIL_STATUSES`. */
export type CouncilStatus = (typeof COUNCIL_STATUSES)[number];

/**
 * The state of a proposal. A proposal is `passed_over` if another proposal was certified with its number, or if it does
 * not follow the last certificate.
 */
export const PROPOSAL_STATES = ['open', 'certified', 'passed_over'] as const;
/** One of `PROPOSAL_STATES`. */
export type ProposalState = (typeof PROPOSAL_STATES)[number];

/** A proposal with its state and its voters. */
export interface ProposalView {
  readonly record: SignedRecord<'icn/proposal/1'>;
  readonly state: ProposalState;
  /** The stewards who voted for it, sorted. For an open proposal under ordering, those who approve its decision. */
  readonly voters: readonly Did[];
}

/**
 * The chain of certificates. It only grows. Unless more stewards are Byzantine than the quorum tolerates, the chain
 * depends only on the set of added records.
 */
export interface Council {
  /**
   * Adds a record. The caller must have checked its id and signature. Records may come in any order, and more than
   * once.
   */
  add(record: SignedRecord): CouncilStatus;
  /** The certificates whose number is above `after`. By default, all certificates. */
  certificates(after?: number): readonly Certificate[];
  /** Why this network cannot certify anything: it has no stewards, or its quorum is unsafe. Otherwise undefined. */
  readonly obstacle: string | undefined;
  /** The stewards who decide the next certificate. */
  readonly office: Office;
  /** The number of the next certificate, and the id of the certificate that it must follow. */
  readonly next: { readonly number: number; readonly certificate: RecordId | null };
  /**
   * The number for which two proposals both have a quorum, if there is one. Then too many stewards have voted twice.
   * The certificate that this node had first stays valid, like all earlier ones. No further proposal is certified.
   */
  readonly broken: { readonly number: number; readonly proposals: readonly RecordId[] } | undefined;
  /** Whether a DID is or was a steward. Once true, the answer never changes. */
  isSteward(did: Did): boolean;
  /** The id of the proposal that a steward voted for. If the steward voted for several, the smallest id. */
  voteOf(steward: Did, epoch: number, number: number): RecordId | undefined;
  /** The proposals with this number, sorted by id. */
  proposals(epoch: number, number: number): readonly ProposalView[];
  proposal(id: RecordId): ProposalView | undefined;
  /** The proofs that stewards signed twice, sorted by epoch, number and steward. */
  evidence(): readonly CouncilEvidence[];
}

/** The options of `CreateCouncil`: the stewards of the genesis, and the formula for a quorum. */
export interface CouncilOptions {
  readonly first: Office;
  /** The smallest safe quorum for this many stewards: any two quorums share an honest steward. */
  readonly votesMin: (stewards: number) => number;
}

/** Makes a council without any records. */
export type CreateCouncil = (options: CouncilOptions) => Council;

/** Two votes or two proposals of one steward for one number. The steward signed both, so anybody can check them. */
export interface CouncilEvidence {
  readonly steward: Did;
  readonly epoch: number;
  readonly number: number;
  readonly records: readonly [SignedRecord, SignedRecord];
}

/** The key `account` replaces the key `replaces`. The member's name, balance and credit move to the new key. */
export interface Replaced {
  readonly replaces: Did;
  readonly account: Did;
}

/** A replaced key, with the newest certificate about the replacement. */
export interface Replacement extends Replaced {
  readonly id: RecordId;
  readonly number: number;
}

/** An open proposal to replace a key that is in a proposed list of stewards. */
export interface OpenReplacement extends Replaced {
  /** The id of the proposal. */
  readonly id: RecordId;
  /** The proposer of the replacement, and the stewards who approve it. */
  readonly supporters: readonly Did[];
  /**
   * Whether the list can be approved in spite of this replacement. That needs all three conditions:
   *
   * - The list contains no supporter.
   * - This steward is not a supporter.
   * - The stewards in office who are not supporters are a quorum.
   */
  readonly isOverruled: boolean;
}

/**
 * Credit that a notice (a fact that the stewards decided) promises. A grant follows for each account that the notice is
 * about, unless the account already has credit in this currency.
 */
export interface PromisedCredit {
  readonly currency: string;
  /** `baseline` and `cap` are in minor units, as in a grant. */
  readonly baseline: number;
  readonly cap: number;
}

/**
 * The name of an account. Names that people would confuse have the same `look` (see `lookOf` in
 * `layers/shared/names/names.ts`). Each `look` belongs to one account.
 */
export interface GivenName {
  readonly account: Did;
  readonly name: string;
  readonly look: string;
}

/** Maximum number of names in one notice. */
export const NAMES_MAX = 20;

/** Accounts get names. With `credit`, each of these accounts that has no credit also gets a grant. */
export interface Named {
  readonly names: readonly GivenName[];
  readonly credit?: PromisedCredit;
}

/** A new currency, or a new way to write an existing one. With `credit`, every member gets a grant in it. */
export interface CurrencyAdded {
  readonly currency: Currency;
  readonly credit?: PromisedCredit;
}

/** The content of a notice. */
export type Fact = Replaced | Named | CurrencyAdded;

/** A fact as a person enters it. It has no `look` fields, because the node computes them from the names. */
export type Statement =
  | Replaced
  | CurrencyAdded
  | (Omit<Named, 'names'> & { readonly names: readonly Omit<GivenName, 'look'>[] });

/** A notice: a fact that the stewards decided. It is encoded in the `reason` of a ruling that changes no balance. */
export interface Notice {
  readonly body: { readonly [name: string]: Json };
  /** Undefined for a notice of a kind that this version does not know. */
  readonly fact: Fact | undefined;
  /** Why the notice has no effect, such as a name that looks like the name of another member. Otherwise undefined. */
  readonly fault: string | undefined;
}

/** Spellings that `network.json` cannot contain, because it allows only the letters A to Z in names. */
export interface Spellings {
  /** Names of founding members, such as Jörg (`Jorg` in `network.json`) or 李 (no name in `network.json`). */
  readonly names: readonly Omit<GivenName, 'look'>[];
  /** How people write founding currencies: `{ name: 'eur', decimals: 2, shown: '€' }`. */
  readonly currencies: readonly Currency[];
}

/** The step that the stewards must certify next, after they have replaced a key. */
export const REPLACEMENT_STEPS = [
  /** A checkpoint settles the entries of the old key. */
  'settles_entries',
  'moves_balance',
  'grants_credit',
  'done',
] as const;
/** One of `REPLACEMENT_STEPS`. */
export type ReplacementStep = (typeof REPLACEMENT_STEPS)[number];

/** A replaced key, and the next step in moving its account to the new key. */
export interface ReplacementView extends Replacement {
  readonly step: ReplacementStep;
}

/** An open proposal, and why this node does not vote for it automatically. */
export interface OpenProposal extends ProposalView {
  /** Undefined if this node is not a steward, has voted, or is about to vote for the proposal. */
  readonly abstention: { readonly why: Abstention; readonly reason: string } | undefined;
}

/** A proposal that can no longer be certified, with the reason. */
export interface PassedOver extends ProposalView {
  readonly reason: string;
  /**
   * Whether somebody proposed, approved or withdrew it at one of the last few certificate numbers. False for a
   * checkpoint that a newer one covers.
   */
  readonly isRecent: boolean;
}

/** The state of the council on this node. */
export interface CouncilView {
  readonly office: Office;
  readonly obstacle: string | undefined;
  /** The number of certificates that have a quorum of votes. */
  readonly certified: number;
  /** The number of certificates that this node has checked against its own ledger and accepted. */
  readonly accepted: number;
  /** Why this node has not accepted the certificate after the last accepted one. Undefined if it has accepted all. */
  readonly hindrance:
    | {
        readonly number: number;
        readonly id: RecordId;
        /** The heads that this node lacks. Empty if this node refuses the certificate. */
        readonly missing: readonly RecordId[];
        readonly reason: string;
      }
    | undefined;
  readonly next: Council['next'];
  /** The steward whose node first proposes what results from a notice. Each further one waits a turn longer. */
  readonly onTurn: Did | undefined;
  readonly open: readonly OpenProposal[];
  /** This steward's recent proposals that will not be certified. */
  readonly passedOver: readonly ProposalView[];
  /** The proposals that ordering will not certify, whichever steward made them, the oldest first. */
  readonly dropped: readonly PassedOver[];
  /** The proposals that their proposers have withdrawn, the oldest first. */
  readonly withdrawn: readonly PassedOver[];
  /** Open checkpoints that a newer checkpoint covers. Nodes skip them, but a person can still vote for one. */
  readonly covered: readonly ProposalView[];
  /** The id of the newest open proposal that this steward has voted for. */
  readonly voted: RecordId | undefined;
  /**
   * Whether binding votes are split so that no proposal with the next number can get a quorum, until the stewards
   * reopen that number. See `modules/manual/ordering.md`.
   */
  readonly undecidable: boolean;
  readonly ordering: OrderingView;
  readonly broken: Council['broken'];
  readonly evidence: readonly CouncilEvidence[];
  readonly isSteward: boolean;
}

/** The council functions of a node. Functions that sign a record reject as `Node.pay` does. */
export interface NodeCouncil {
  view(): CouncilView;
  /** All certificates in order, for a `CertificateFile`. Open proposals are not included. */
  certificates(): readonly Certificate[];
  /**
   * The checkpoint that this node would propose. It covers each chain up to its end, or up to its fork. To cover a
   * branch after a fork, pass an entry of that branch in `decided`.
   */
  checkpoint(decided: readonly RecordId[]): Outcome<Checkpoint, ProposeStatus>;
  /**
   * Proposes a decision, and resolves with the id to vote for. With several stewards, that is the id of an equal open
   * proposal if there is one.
   */
  propose(decision: Decision): Promise<Outcome<RecordId, ProposeStatus | HomeStatus>>;
  /**
   * Votes for an open proposal: signs an approval, or the binding vote of a sole steward. If an approval
   * completes the quorum, the call waits a few seconds for the certificate. If a change of stewards has ended an equal
   * proposal of this steward, an approval renews that proposal.
   */
  vote(proposal: RecordId): Promise<Outcome<RecordId, VoteStatus | HomeStatus>>;
  /** Withdraws a proposal of this steward. Only a quorum of nodes that lack the withdrawal can still certify it. */
  withdraw(proposal: RecordId): Promise<Outcome<RecordId, WithdrawStatus | HomeStatus>>;
  /** The open proposals that replace a key in a decision's list of stewards. Empty for other kinds of decision. */
  openReplacements(decision: Decision): readonly OpenReplacement[];
  /**
   * Signs this steward's agreement to vote on the next number a second time. The agreement takes effect when
   * `stewardsNeeded` stewards, and at least a quorum, have agreed.
   */
  reopen(stewardsNeeded: number): Promise<Outcome<RecordId, ReopenStatus | HomeStatus>>;
  /** The ids that `propose` returned for the decision of a certificate, other than the id of the certificate. */
  motionsOf(certificate: RecordId): readonly RecordId[];
  /**
   * Proposes a notice and votes for it. Resolves with the id of the proposal and the fact in it.
   *
   * - The nodes of the stewards propose the further steps.
   * - If one steward decides alone, all steps are done when the promise resolves.
   * - If the names do not fit into one notice, the notice has only the first names.
   */
  announce(
    statement: Statement,
  ): Promise<
    Outcome<{ readonly id: RecordId; readonly fact: Fact }, ProposeStatus | VoteStatus | HomeStatus>
  >;
  /**
   * Sets the spelling of founding names and currencies.
   *
   * - If this steward decides alone, the spellings are certified when the promise resolves.
   * - Otherwise the node stores the spellings, and proposes them while it runs. It leaves out members who have no name
   *   in `network.json`, because people must vote on those names.
   */
  spell(spellings: Spellings): Promise<Outcome<void, ProposeStatus | VoteStatus | HomeStatus>>;
  /** The grants that notices promise and that are not certified: the next decision for each notice. */
  promised(): readonly GrantDecision[];
  /**
   * Whether an account, or a key that it replaces, ever got credit in a currency. If so, it gets no promised credit.
   */
  wasLent(account: Did, currency: string): boolean;
  /** Every replaced key, in the order of the certificates. */
  replacements(): readonly ReplacementView[];
  /**
   * The key that the member uses in place of a replaced key. Undefined for any other key. A replacement counts here
   * even before this node has accepted its certificate.
   */
  successorOf(account: Did): Did | undefined;
  /** An account and the keys that it replaces, the newest first. */
  keysOf(account: Did): readonly Did[];
  /** The notice in a decision. Undefined if the decision is not a notice. */
  noticeIn(decision: Decision): Notice | undefined;
}
