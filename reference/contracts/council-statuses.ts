/**
 * The statuses of the council: the reasons why a steward's node refuses to propose, vote, reopen or withdraw, and why
 * it does not vote automatically. Stewards are the members who decide for a cooperative.
 */

/** Why a proposal was not signed. The first five are checked first, in this order. */
export const PROPOSE_STATUSES = [
  /** This network cannot certify anything: it has no stewards, or its quorum is unsafe. */
  'council_impossible',
  'not_a_steward',
  /** Two certificates have one number, or a certificate contradicts this node's ledger. A person must investigate. */
  'council_stopped',
  /** This node has not accepted the newest certificates, because it lacks some of their entries. */
  'council_behind',
  /**
   * Since the start, no peer has reported which records of this steward it stores, or some of those records are still
   * missing here. Without this check, a node that was restored from a backup could vote twice.
   */
  'council_unheard',
  'already_proposed',
  /** A sole steward has already voted for another proposal with this number. */
  'already_voted',
  'decision_invalid',
  /** All entries that this node holds are already settled. */
  'nothing_new',
] as const;
/** One of `PROPOSE_STATUSES`. */
export type ProposeStatus = (typeof PROPOSE_STATUSES)[number];

/** Why a vote was not signed. The first five are checked first, in this order. */
export const VOTE_STATUSES = [
  'council_impossible',
  'not_a_steward',
  'council_stopped',
  'council_behind',
  'council_unheard',
  'proposal_unknown',
  /** The number of the proposal is already decided, or is not the next number. */
  'proposal_not_open',
  'already_voted',
  /** This node lacks some heads of the checkpoint. */
  'cut_not_held',
  /** The checkpoint differs from the one that this node computes for the same heads. */
  'checkpoint_wrong',
  'decision_invalid',
] as const;
/** One of `VOTE_STATUSES`. */
export type VoteStatus = (typeof VOTE_STATUSES)[number];

/** Why a certificate number was not reopened for a second vote. The first five are checked first, in this order. */
export const REOPEN_STATUSES = [
  'council_impossible',
  'not_a_steward',
  'council_stopped',
  'council_behind',
  'council_unheard',
  /** No binding vote (a steward's one vote for a number) blocks a decision. */
  'council_not_blocked',
  'already_reopened',
] as const;
/** One of `REOPEN_STATUSES`. */
export type ReopenStatus = (typeof REOPEN_STATUSES)[number];

/** Why a proposal was not withdrawn. The first five are checked first, in this order. */
export const WITHDRAW_STATUSES = [
  'council_impossible',
  'not_a_steward',
  'council_stopped',
  'council_behind',
  'council_unheard',
  'proposal_unknown',
  /** The proposal is certified or can no longer be certified, or it has votes that nobody can take back. */
  'proposal_not_open',
  'not_the_proposer',
] as const;
/** One of `WITHDRAW_STATUSES`. */
export type WithdrawStatus = (typeof WITHDRAW_STATUSES)[number];

/** Why this node does not vote for an open proposal automatically. */
export const ABSTENTIONS = [
  'waits_for_turn',
  'cut_not_held',
  'checkpoint_wrong',
  /** The proposal is about an added currency that this node does not follow. Other stewards vote on it. */
  'not_followed',
  /** The checkpoint chooses a branch of a fork. A person must decide that. */
  'decides_a_fork',
  /** The proposal is a grant, a ruling or a change of stewards. A person must decide it. */
  'needs_a_person',
  /** Automatic votes are turned off. */
  'votes_by_hand',
] as const;
/** One of `ABSTENTIONS`. */
export type Abstention = (typeof ABSTENTIONS)[number];
