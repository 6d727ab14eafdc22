/**
 * The contract of ordering: the consensus in which the stewards (the members of the council) agree on the next
 * certificate, before anybody signs a vote that cannot be taken back. A certificate is a decision with the votes of a
 * quorum. Certificates are numbered, and "number" in this file means the number of a certificate.
 *
 * 1. A steward makes a _motion_, and stewards _approve_ it. A steward may make and approve any number of motions.
 * 2. The nodes of the stewards run rounds of _prevotes_ and _precommits_. They choose one proposal for the next number,
 *    among the decisions that a quorum has approved.
 * 3. Each node signs its _binding vote_ for that proposal, so these votes do not split. A quorum of them is a
 *    certificate.
 *
 * The records of the first two stages are proposals and votes whose `epoch` holds a _tag_. A real epoch counts the
 * changes of stewards, and never gets as high as a tag, so these records never become part of a certificate.
 *
 * A sole steward skips the first two stages.
 */
import type { Decision, ProposalBody, VoteBody } from './bodies.ts';
import type { Did, RecordId } from './identifiers.ts';
import type { SignedRecord } from './records.ts';

/** The kinds of tagged records. The position in this list is part of the protocol. */
export const STEPS = [
  /** The author's node supports ordering. It is signed once, because a peer of release 1.2.0 looks for it. */
  'announcement',
  /** A motion (as a proposal) or an approval (as a vote) by a person. It stays valid when the number changes. */
  'by_person',
  /**
   * A motion or an approval by a node, which has checked the decision for one number. It is valid only for that number.
   */
  'by_node',
  /** The first vote of a round. The index is the round. */
  'prevote',
  /** The second vote of a round. The index is the round. */
  'precommit',
  /**
   * The author agrees to reopen this number, as a way out of split binding votes. It gives up its binding proposal and
   * vote for the number as soon as `index` stewards, and at least a quorum, have agreed.
   */
  'reopening',
  /** The author takes back its own proposal, which the vote names. */
  'withdrawal',
] as const;
/** One of `STEPS`. */
export type Step = (typeof STEPS)[number];

/** Whether a person or a node makes a motion or gives an approval. */
export type Origin = Extract<Step, 'by_person' | 'by_node'>;

/** A step and its index. The index distinguishes the records that one steward signs for one number and step. */
export interface Tag {
  readonly step: Step;
  readonly index: number;
}

const EPOCHS_PER_STEP = 1_000_000_000;

/** The `epoch` of a record with this tag. A prevote in round 2 has the epoch 4 000 000 002. */
export const epochOf = ({ step, index }: Tag): number =>
  (STEPS.indexOf(step) + 1) * EPOCHS_PER_STEP + index;

/** The tag in an `epoch`. Undefined for a binding proposal or vote, and for a step that this version does not know. */
export const tagOf = (epoch: number): Tag | undefined => {
  const step = STEPS[Math.floor(epoch / EPOCHS_PER_STEP) - 1];
  return step && { step, index: epoch % EPOCHS_PER_STEP };
};

/** How the stewards vote. Several stewards order their decisions, and a sole steward signs them directly. */
export const VOTING_MODES = ['ordered', 'direct'] as const;
/** One of `VOTING_MODES`. */
export type VotingMode = (typeof VOTING_MODES)[number];

/** A record of the council that this steward should sign. */
export type CouncilDraft =
  | { readonly kind: 'icn/proposal/1'; readonly body: ProposalBody }
  | { readonly kind: 'icn/vote/1'; readonly body: VoteBody };

/** A motion or binding proposal whose decision is not certified. */
export interface AgendaItem {
  readonly record: SignedRecord<'icn/proposal/1'>;
  /** The stewards who have approved this decision or an equal one, sorted. */
  readonly approvers: readonly Did[];
  /** The `approvers` who approved in person, not automatically. Their approvals stay valid at later numbers. */
  readonly byHand: readonly Did[];
  /** Whether an approval refers to this record itself, not only to one with an equal decision. */
  readonly hasApproval: boolean;
  /** The highest certificate number at which somebody proposed, approved or withdrew this decision. */
  readonly lastNumber: number;
}

/** The functions through which ordering gets information from its node. */
export interface OrderingInput {
  /** Whether this node has checked that a decision may be the next certificate. */
  readonly isValid: (decision: Decision) => boolean;
  /**
   * The ids of the checkpoints on the agenda that can be skipped, because another checkpoint covers all their entries.
   */
  readonly covered?: () => ReadonlySet<RecordId>;
  /**
   * Returns the milliseconds since this timer began. There is one timer: a call with another name begins it again. Its
   * time goes on while the node is stopped.
   */
  readonly elapsedMs: (timer: string) => number;
}

/**
 * The record to sign now, or the time until there may be one. Undefined if there is nothing to do until another record
 * arrives.
 */
export type OrderingMove = CouncilDraft | { readonly waitMs: number } | undefined;

/** The stewards that ordering waits for, and how many of them must act. */
export interface Awaited {
  readonly stewards: readonly Did[];
  readonly needed: number;
}

/** The state of ordering for the next number. */
export interface OrderingView {
  readonly mode: VotingMode;
  /** The other stewards of whom this node has no record of ordering. */
  readonly unannounced: readonly Did[];
  /** The stewards who have used their binding vote for this number. */
  readonly tied: readonly { readonly steward: Did; readonly proposal: RecordId }[];
  /**
   * The stewards whose nodes have not taken the next step for an approved decision, and how many of them must.
   * Undefined if no such step is awaited.
   */
  readonly awaited: Awaited | undefined;
  /** Whether binding votes that were signed without ordering may keep this number from being decided. */
  readonly isBlocked: boolean;
  /**
   * The proposals that can still win, each with the stewards whose votes can complete it. The list is empty unless
   * binding votes leave no quorum for a new proposal.
   */
  readonly completable: readonly (Awaited & { readonly proposal: RecordId })[];
  /** Whether no proposal can win unless the stewards reopen this number. */
  readonly needsReopening: boolean;
  /** The stewards who have agreed to reopen this number. */
  readonly reopenedBy: readonly Did[];
  /** Whether enough stewards have agreed to reopen this number. */
  readonly isReopened: boolean;
}

/**
 * The ordering of one node. It has no clock and no key: it returns the records to sign, and `node/steward/` signs them.
 */
export interface Ordering {
  /** Whether there is only one steward, whose proposal and yes are the binding records. */
  signsDirectly(): boolean;
  /** The items that can still be certified, the oldest first. Some of them may be invalid at the next number. */
  agenda(): readonly AgendaItem[];
  /** The items that were not certified before the stewards changed. */
  lapsed(): readonly AgendaItem[];
  /** The items that their proposers have withdrawn. */
  withdrawn(): readonly AgendaItem[];
  /** The item of the agenda that has an equal decision. */
  find(decision: Decision): AgendaItem | undefined;
  /**
   * The ids of the proposals by which people know the decision of a certificate. Empty if they know it only by the
   * certificate's own id.
   */
  motionsOf(certificate: RecordId): readonly RecordId[];
  /** Whether a steward has prevoted for a decision, or given it a binding vote. */
  isBeingOrdered(decision: Decision): boolean;

  /** Drafts a motion, or the binding proposal of a sole steward. */
  proposal(decision: Decision, origin: Origin): CouncilDraft;
  /**
   * The motion that this steward signs before it approves a decision in person, if a change of stewards has ended its
   * own proposal of an equal decision. Without this motion, another steward could propose the decision again, collect
   * the approvals and withdraw the proposal.
   */
  renewal(decision: Decision): CouncilDraft | undefined;
  /** Drafts an approval, or the binding vote of a sole steward. */
  yes(proposal: RecordId, origin: Origin): CouncilDraft;
  /**
   * Drafts the agreement to reopen the next number as soon as `stewardsNeeded` stewards have agreed. Undefined if it
   * would add nothing to this steward's earlier agreement.
   */
  reopening(stewardsNeeded: number): CouncilDraft | undefined;
  /**
   * Drafts the withdrawal of an item of the agenda, which must be this steward's own proposal. Undefined if it is too
   * late to withdraw it.
   */
  withdrawal(item: AgendaItem, isValid: OrderingInput['isValid']): CouncilDraft | undefined;
  /** The next record that this steward's node signs automatically, or how long it waits. */
  nextMove(input: OrderingInput): OrderingMove;

  /**
   * The state of ordering for the next number. `objectionTo` returns the reason why stewards cannot approve a decision,
   * if there is one.
   */
  view(
    isValid: OrderingInput['isValid'],
    objectionTo?: (decision: Decision) => string | undefined,
  ): OrderingView;
}
