/**
 * The contract of the council layer, in which the stewards of a cooperative decide together. The layer receives their
 * proposals and votes as records, and passes certificates to the ledger.
 *
 * A _notice_ is a ruling that changes no balance and carries a fact, such as the name of a new member. _Ordering_ is
 * the consensus protocol in which the stewards agree on the next certificate (`ordering.ts`).
 *
 * The layer has no lab, but labs 05 (ledger) and 12 (quorums) teach its parts. It has no clock and no key: the timers
 * and the signing of a steward are in `node/steward/`.
 */
import type {
  Certified,
  Fact,
  Checkpoint,
  Council,
  CouncilEvidence,
  CouncilView,
  Decision,
  NodeCouncil,
  OpenProposal,
  ProposalView,
  ReplacementView,
  Ruling,
  Statement,
} from './certificates.ts';
import type { Content } from './content.ts';
import type { Genesis } from './genesis.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { HistoryRow, Ledger, LedgerChange } from './ledger.ts';
import type { Ordering } from './ordering.ts';
import type { Outcome, Refused } from './outcome.ts';
import type { SignedRecord } from './records.ts';
import type { Swarm } from './swarm.ts';

/** An event of the council. */
export type CouncilEvent =
  /** This node checked a certificate against its own ledger and accepted it. */
  | { readonly event: 'certified'; readonly certified: Certified }
  /** A steward signed two proposals or two votes for one number. */
  | { readonly event: 'equivocated'; readonly evidence: CouncilEvidence };

/** The changes that one delivered record caused. */
export interface CouncilStep {
  /** How many certificates this node has accepted. */
  readonly accepted: number;
  /** The certificates that reached their quorum in this step. Entries may be waiting for them. */
  readonly certified: readonly RecordId[];
  readonly changes: readonly LedgerChange[];
  readonly events: readonly CouncilEvent[];
}

/** The result of recomputing a checkpoint on this node. */
export type Finding =
  | { readonly finding: 'right' }
  /** The node cannot check the checkpoint, because it lacks some heads. */
  | { readonly finding: 'waits'; readonly missing: readonly RecordId[] }
  | { readonly finding: 'wrong'; readonly reason: string };

/** A decision about the entries of one added currency. A notice carries it. */
export interface AddedDecision {
  readonly topic: Topic;
  readonly decision: Checkpoint | Ruling;
}

/** The currencies that the stewards added. This node has a separate ledger for each of them that it follows. */
export interface AddedCurrencies {
  /** The decision that a notice carries; undefined for any other decision. */
  carriedBy(decision: Decision): AddedDecision | undefined;
  isFollowed(topic: Topic): boolean;
  /**
   * The decisions that the ledger of a currency has accepted. Undefined while a decision waits for entries, or if this
   * node has no ledger for the currency.
   */
  decided(topic: Topic): readonly Certified[] | undefined;
  /** Recomputes a checkpoint from the chains that it covers, and compares the result with the checkpoint. */
  examine(topic: Topic, checkpoint: Checkpoint): Finding;
  /** Like `CouncilLayer.decides`, for a checkpoint of an added currency. */
  decides(topic: Topic, checkpoint: Checkpoint): readonly RecordId[];
  /** The checkpoint that this node would propose: the `chosen` heads, and as many other heads as fit into a notice. */
  checkpoint(topic: Topic, chosen: readonly RecordId[]): ReturnType<NodeCouncil['checkpoint']>;
}

/**
 * The rules of the council for added currencies. The node owns the ledgers of these currencies, so it passes in the
 * ledger to which a rule is applied.
 */
export interface AddedCurrencyRules extends Pick<AddedCurrencies, 'carriedBy'> {
  /** The notice that carries a decision. Refuses a decision that does not fit into one. */
  noticeOf(added: AddedDecision): Outcome<Ruling, 'decision_invalid'>;
  /** The methods of `AddedCurrencies` about checkpoints, for one currency and its ledger. */
  checkpointsIn(
    topic: Topic,
    ledger: Ledger,
  ): {
    examine(checkpoint: Checkpoint): Finding;
    decides(checkpoint: Checkpoint): readonly RecordId[];
    checkpoint(chosen: readonly RecordId[]): ReturnType<NodeCouncil['checkpoint']>;
  };
  /** The number of the certificate that added each currency, by the name of the currency. */
  since(): ReadonlyMap<string, number>;
}

/** Why a node may neither propose nor vote now. */
export type CouncilObjection =
  'council_impossible' | 'not_a_steward' | 'council_stopped' | 'council_behind';

/** Each member's key, with the member's name if there is one. */
export type Members = ReadonlyMap<Did, string | undefined>;

/** The facts that the stewards decided in notices, and the further decisions that these facts require. */
export interface Succession {
  /**
   * The genesis with the current names and currencies, including added currencies that this node does not follow.
   * Returns the same object until the next certificate is accepted.
   */
  genesis(): Genesis;
  /**
   * The keys that the genesis or a certificate admits, without the replaced keys. A certificate counts as soon as it
   * has its quorum: an earlier checkpoint may wait for entries that only the new member has.
   */
  members(): Members;
  views(): readonly ReplacementView[];
  successorOf: NodeCouncil['successorOf'];
  keysOf: NodeCouncil['keysOf'];
  noticeIn: NodeCouncil['noticeIn'];
  promised: NodeCouncil['promised'];
  wasLent: NodeCouncil['wasLent'];
  /**
   * Makes the ruling that carries a fact. Refuses a fact that is not new or would have no effect. If the names do not
   * fit into one notice, the notice has only the first names.
   */
  notice(statement: Statement): Outcome<Ruling, 'decision_invalid'>;
  /** The next decision that results from a notice. */
  due(): Decision | undefined;
  /**
   * Whether this node may vote for a proposal automatically. That is true in three cases:
   *
   * - The proposal results from a notice.
   * - The proposal only sets the spelling of founding names or currencies.
   * - The proposal is a checkpoint of an added currency, and `examine` finds it right.
   */
  isExpected(proposal: ProposalView): boolean;
  /** Whether a fact only sets the spelling of founding names or currencies, and no earlier fact has set it. */
  isRespelling(fact: Fact): boolean;
  /** Whether a ruling is valid without a dispute. That is true for a notice, and for a ruling that results from one. */
  needsNoDispute(decision: Decision): boolean;
  /** Whether a ruling moves the balance of a replaced key, and is not the step that is due now. */
  isOutdated(ruling: Ruling): boolean;
}

/** A node's checks of whether a decision can be the next certificate. */
export interface Validity {
  /** Whether a decision may be the next certificate. False also if this node lacks what it needs for the check. */
  isValid(decision: Decision): boolean;
  /** Why a decision cannot be the next certificate, whatever records arrive. Otherwise undefined. */
  faultOf(decision: Decision): string | undefined;
  /** The result of `faultOf`, or else why stewards cannot approve a decision until another decision is made. */
  objectionTo?(decision: Decision): string | undefined;
  /** The ids of the open checkpoints that a newer checkpoint covers. The newer one may be open or certified. */
  covered?(): ReadonlySet<RecordId>;
}

/** The interface through which the node uses the council layer. */
export interface CouncilLayer {
  readonly self: Did;
  /** Proposals, votes, and the certificates that they make. */
  readonly chain: Council;
  readonly ordering: Ordering;
  readonly succession: Succession;
  readonly addedCurrencies: AddedCurrencyRules;

  /**
   * Sets how many certificates this node accepted in earlier runs. The caller must call it at start, before it adds any
   * record.
   */
  resume(count: number): void;
  /** Adds a proposal or a vote that gossip has delivered. */
  add(record: SignedRecord): CouncilStep;
  /** Reports that a record was added to the ledger. A certificate may be waiting for it. */
  entryAdded(id: RecordId): CouncilStep;
  /** Calls the listener after every change to which the node of a steward may have to react. */
  onChange(listener: () => void): void;

  /** Whether this node holds a quorum of votes for the proposal with this id. */
  isCertified(id: RecordId): boolean;
  /** Whether a proposed checkpoint or ruling refers to this record. */
  isNamed(id: RecordId): boolean;
  /** The certificates that this node has checked against its own ledger and accepted, in order. */
  readonly accepted: readonly Certified[];
  /** Why the next certificate is not accepted. */
  readonly hindrance: CouncilView['hindrance'];
  /** The result of `chain.evidence`, without the pairs of records that ordering allows an honest steward to sign. */
  evidence(): readonly CouncilEvidence[];

  /** Why this node may neither propose nor vote now; undefined if it may. */
  objection(): Refused<CouncilObjection> | undefined;
  /** The proposals that a steward can vote for: the agenda of ordering. */
  open(): readonly ProposalView[];
  /**
   * How many turns a steward waits for the next number: 0 for the steward who proposes first, 1 for the next, and so
   * on.
   */
  turnOf(steward: Did): number;
  /** The number of Byzantine stewards that the council in office tolerates. */
  faultsMax(): number;
  /** Why a decision can never be certified; undefined if it can. */
  faultOf(decision: Decision): string | undefined;
  /**
   * Recomputes a checkpoint from the chains that it covers, and compares the result with the checkpoint. Also checks a
   * checkpoint inside a notice, if this node follows the currency. Returns undefined for any other decision.
   */
  examine(decision: Decision): Finding | undefined;
  /** The checkpoint that this node would propose. */
  checkpoint: NodeCouncil['checkpoint'];
  /** The branches that a checkpoint would choose in undecided forks, each by the id of its first record. */
  decides(decision: Decision): readonly RecordId[];

  /** The state of the council, for people. `judge` returns why this node does not vote for a proposal automatically. */
  view(
    judge: (proposal: ProposalView) => OpenProposal['abstention'],
    validity?: Validity,
  ): CouncilView;
}

/** The dependencies of the council layer. */
export interface CouncilLayerOptions {
  readonly self: Did;
  readonly genesis: Genesis;
  readonly content: Content;
  readonly ledger: Ledger;
  readonly swarm: Swarm;
  /** Whether a text is a valid DID. */
  readonly isDid: (text: string) => boolean;
  /** The entries that involve an account, oldest first. */
  readonly history: (topic: Topic, account: Did) => readonly HistoryRow[];
  /**
   * The currencies that the stewards added. Without this option, notices about their entries are certified but not
   * applied.
   */
  readonly added?: AddedCurrencies;
}

/** Makes the council layer of a cooperative. It starts with the genesis and no records. */
export type CreateCouncilLayer = (options: CouncilLayerOptions) => CouncilLayer;
