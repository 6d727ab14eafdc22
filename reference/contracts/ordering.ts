/**
 * Ordering: how the stewards agree on the next certificate before anybody signs a vote that cannot be taken back.
 *
 * 1. A steward makes a _motion_, and stewards _approve_ it. A steward may make and approve any number of motions.
 * 2. The nodes of the stewards run rounds of _prevotes_ and _precommits_. They choose one proposal for the next number,
 *    among the decisions that a quorum has approved.
 * 3. Each node signs its _binding vote_ for that proposal, so these votes do not split. A quorum of them is a certificate.
 *
 * The records of the first two stages are proposals and votes whose `epoch` holds a _tag_. No council ever reaches such
 * an epoch. So a node of an earlier version stores these records and relays them, but never counts them.
 */
import type { Decision, ProposalBody, VoteBody } from './bodies.ts';
import type { Did, RecordId } from './identifiers.ts';
import type { SignedRecord } from './records.ts';

/** What a tagged record is. The position in this list is part of the protocol. */
export const STEPS = [
  /** The author's node can order. Every other tagged record shows that too. From index 1 on, it honours withdrawals. */
  'announcement',
  /** A motion (as a proposal) or an approval (as a vote) by a person. It stays valid when the number changes. */
  'by_person',
  /** The same by a node, which has checked the decision for one number. It is valid for that number only. */
  'by_node',
  /** The index is the round. */
  'prevote',
  /** The index is the round. */
  'precommit',
  /** The author gives up its binding records for this number, as soon as `index` stewards have done so. */
  'reopening',
  /** The author takes back its own proposal, which the vote names. */
  'withdrawal',
] as const;
/** One of `STEPS`. */
export type Step = (typeof STEPS)[number];

/** Who makes a motion or gives an approval. */
export type Origin = Extract<Step, 'by_person' | 'by_node'>;

/** A step and its index. The index keeps apart the records that one steward signs for one number and step. */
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

/** How the stewards vote on the next number. */
export const VOTING_MODES = [
  /** Every steward has announced ordering. */
  'ordered',
  /** Some stewards have not announced it. The others order, and make proposals that an earlier version can vote for. */
  'undetermined',
  /** A person's yes is the binding vote: there is only one steward, or no quorum without an earlier version. */
  'direct',
] as const;
/** One of `VOTING_MODES`. */
export type VotingMode = (typeof VOTING_MODES)[number];

/** A record of the council that this steward is to sign. */
export type CouncilDraft =
  | { readonly kind: 'icn/proposal/1'; readonly body: ProposalBody }
  | { readonly kind: 'icn/vote/1'; readonly body: VoteBody };

/** A motion or binding proposal whose decision is not certified. */
export interface AgendaItem {
  readonly record: SignedRecord<'icn/proposal/1'>;
  /** The stewards who have approved this decision or an equal one, sorted. */
  readonly approvers: readonly Did[];
  /** Those of them whose approval is a person's, and so stays valid at later numbers. */
  readonly byHand: readonly Did[];
  /** Whether an approval names this very record. */
  readonly hasApproval: boolean;
  /** The highest certificate number at which somebody proposed, approved or withdrew it. */
  readonly lastNumber: number;
}

/** What ordering has to ask its node. */
export interface OrderingInput {
  /** Whether this node has checked that a decision may be the next certificate. */
  readonly isValid: (decision: Decision) => boolean;
  /** The checkpoints of the agenda for which a newer one stands. */
  readonly covered?: () => ReadonlySet<RecordId>;
  /** Milliseconds since the first call with this name. The time goes on while the node is stopped. */
  readonly elapsedMs: (timer: string) => number;
}

/** The record to sign now, or the time until there may be one. Undefined: only another record changes anything. */
export type OrderingMove = CouncilDraft | { readonly waitMs: number } | undefined;

/** Stewards of whom some must act, and how many. */
export interface Awaited {
  readonly stewards: readonly Did[];
  readonly needed: number;
}

/** The state of ordering for the next number. */
export interface OrderingView {
  readonly mode: VotingMode;
  /** The stewards who have not announced ordering. Empty if there is only one steward. */
  readonly unannounced: readonly Did[];
  /** Those of them who have proposed or voted, as a node of an earlier version does. */
  readonly earlier: readonly Did[];
  /** The stewards who have not announced that their nodes honour withdrawals. */
  readonly withoutWithdrawals: readonly Did[];
  /** Whether earlier versions would see the next proposal of this steward. */
  readonly proposesDirectly: boolean;
  /** The stewards who have used their binding vote for this number. */
  readonly tied: readonly { readonly steward: Did; readonly proposal: RecordId }[];
  /** While an approved decision waits: the stewards whose nodes have not taken the next step, and how many must. */
  readonly awaited: Awaited | undefined;
  /** Whether binding votes that were signed without ordering may keep this number from being decided. */
  readonly isBlocked: boolean;
  /** If such votes leave no quorum for anything else: the proposals that can still win, and by whose votes. */
  readonly completable: readonly (Awaited & { readonly proposal: RecordId })[];
  /** Whether no proposal can win unless the stewards reopen this number. */
  readonly needsReopening: boolean;
  /** The stewards who have agreed to reopen this number. */
  readonly reopenedBy: readonly Did[];
  /** Whether enough stewards have agreed. */
  readonly isReopened: boolean;
}

/** The ordering of one node. It has no clock and no key: it says what to sign, and `node/steward/` signs it. */
export interface Ordering {
  mode(): VotingMode;
  /** What can still be certified, the oldest first. Some of it may be invalid at the next number. */
  agenda(): readonly AgendaItem[];
  /** What was not certified before the stewards changed. */
  lapsed(): readonly AgendaItem[];
  /** What its proposer has taken back. */
  withdrawn(): readonly AgendaItem[];
  /** The item of the agenda that has an equal decision. */
  find(decision: Decision): AgendaItem | undefined;
  /** The ids by which people know the decision of a certificate. Empty if that is only the certificate's own id. */
  motionsOf(certificate: RecordId): readonly RecordId[];
  /** Whether a steward has prevoted for a decision, or given it a binding vote. */
  isBeingOrdered(decision: Decision): boolean;
  /** The stewards whose nodes may not show a decision, because no binding proposal for the next number has it. */
  hiddenFrom(decision: Decision): readonly Did[];

  /** The announcement, if this steward has to sign it before anything else. */
  announcement(): CouncilDraft | undefined;
  /** Whether a proposal of this steward would be a binding one, which earlier versions can vote for. */
  proposesDirectly(): boolean;
  /** A motion, or a binding proposal if `proposesDirectly`. */
  proposal(decision: Decision, origin: Origin): CouncilDraft;
  /**
   * The motion that this steward signs before a person's yes, if a change of stewards has ended its own equal proposal.
   * Without it, whoever proposed the decision again could collect the approvals and withdraw them.
   */
  renewal?(decision: Decision): CouncilDraft | undefined;
  /** An approval, or the binding vote if the mode is `direct`. */
  yes(proposal: RecordId, origin: Origin): CouncilDraft;
  /** The agreement to reopen the next number as soon as so many have agreed. Undefined if it would add nothing. */
  reopening(stewardsNeeded: number): CouncilDraft | undefined;
  /** The withdrawal of an own proposal of the agenda. Undefined if it is too late for that. */
  withdrawal(item: AgendaItem, isValid: OrderingInput['isValid']): CouncilDraft | undefined;
  /** What this steward's node signs by itself. */
  nextMove(input: OrderingInput): OrderingMove;

  /** `objectionTo` says why stewards cannot approve a decision. */
  view(
    isValid: OrderingInput['isValid'],
    objectionTo?: (decision: Decision) => string | undefined,
  ): OrderingView;
}
