/**
 * Ordering, the council's consensus: turns approved decisions into certificates, one number after the other (see
 * `contracts/ordering.ts`). It is a variant of Tendermint, in which a certificate number is a _height_.
 *
 *   agenda.ts        the mempool: what stewards have proposed, and who approves it
 *   tally.ts         the message log: prevotes, precommits and the other records of ordering
 *   rounds.ts        the algorithm: rounds, locks and timeouts, which decide one value
 *   direct-votes.ts  counts binding votes that were signed without ordering, and recovers if they have split
 *   progress.ts      reports which stewards the next number waits for
 *
 * The value is the id of a binding proposal. A steward normally has only one of these for each number, because a second
 * one is an equivocation. So a node signs its own only for a decision that is approved and valid, and only if it has no
 * other candidate. A withdrawal ends a candidate, but the rounds still finish one that a quorum has prevoted for.
 *
 * A sole steward has nobody to agree with, and signs the binding proposal and vote directly.
 */
import type { CouncilEvidence, Decision } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import {
  epochOf,
  type AgendaItem,
  type CouncilDraft,
  type Ordering,
  type OrderingInput,
  type Origin,
  type Step,
} from '#contracts/ordering.ts';
import { isProposal, isVote, openIn, type Chain, type Proposal, type Vote } from '../chain.ts';
import { createAgenda, type AgendaOptions } from './agenda.ts';
import { createDirectVotes } from './direct-votes.ts';
import { describeProgress } from './progress.ts';
import { decisionIn, nextMove } from './rounds.ts';
import { createTally } from './tally.ts';

/** The value of `proposal` in a vote that is not about a proposal: an announcement or a reopening. */
const NO_PROPOSAL = '0'.repeat(64) as RecordId;
/** With this index, the announcement also states that the node supports withdrawals. */
const ANNOUNCEMENT_EPOCH = epochOf({ step: 'announcement', index: 1 });

/** The options of `createOrdering`. `self` is the member whose node this is. */
export interface OrderingOptions extends AgendaOptions {
  readonly self: Did;
  readonly chain: Chain;
}

/** Ordering, with the functions that only the council layer calls. */
export interface OrderingOfRecords extends Ordering {
  /**
   * Adds a record. The caller must pass every record that the chain has accepted as new, once and after `chain.add`.
   */
  add(record: Proposal | Vote): void;
  /** Whether an honest steward may have signed both records: after a reopening, or when the proposals were used up. */
  isExcused(evidence: CouncilEvidence): boolean;
}

/** Makes the ordering of one node. It starts without records. */
export const createOrdering = ({ self, ...options }: OrderingOptions): OrderingOfRecords => {
  const { chain } = options;
  const agenda = createAgenda(options);
  const tally = createTally(chain);
  const directVotes = createDirectVotes(self, chain, tally, options.faultsMax);
  const { tieOf, canWin, reopeningOf } = directVotes;
  const signsDirectly = (): boolean => chain.office.stewards.length === 1;
  let hasAnnounced = false;

  // --- What can be decided ----------------------------------------------------------------------

  const isApproved = (item: AgendaItem | undefined): boolean =>
    item !== undefined && item.approvers.length >= chain.office.quorum;

  /** The decisions that may be certified next, the oldest first. */
  const approved = (isValid: OrderingInput['isValid']): readonly Decision[] =>
    agenda
      .agenda()
      .filter(isApproved)
      .map(({ record }) => record.body.decision)
      .filter(isValid);

  /**
   * The binding proposals of approved and valid decisions. A value on which a steward may be locked comes first, even
   * if it was withdrawn.
   */
  const candidates = (isValid: OrderingInput['isValid']): readonly RecordId[] => {
    const wanted = openIn(chain)
      .map(({ record }) => record)
      .filter(({ body }) => isApproved(agenda.find(body.decision)) && isValid(body.decision));
    return [...directVotes.lockable(), ...wanted.map(({ id }) => id)].filter(canWin);
  };

  const isWithdrawn = (decision: Decision): boolean =>
    !agenda.find(decision) &&
    agenda.withdrawn().some(({ record }) => agenda.isEqual(record.body.decision, decision));

  /** The stewards who have prevoted for a decision, or given it their binding vote. */
  const backersOf = (decision: Decision): readonly Did[] =>
    openIn(chain)
      .filter(({ record }) => agenda.isEqual(record.body.decision, decision))
      .flatMap(({ record, voters }) => [
        ...voters.filter(tieOf),
        ...tally
          .ballots()
          .prevotes.flatMap(({ steward, value }) => (value === record.id ? steward : [])),
      ]);

  // --- Who may sign a binding proposal ----------------------------------------------------------

  /**
   * Whether honest nodes can disagree for a long time about a candidate. Some may lack its withdrawal, and some do not
   * prevote for a list of stewards because one of its keys is being replaced.
   */
  const isContentious = (proposal: RecordId): boolean =>
    agenda.wasWithdrawn(proposal) ||
    chain.proposal(proposal)?.record.body.decision.kind === 'stewards';

  /**
   * Whether a quorum of stewards has used up its binding proposals for a number. The remaining stewards cannot be
   * relied on, because they may be Byzantine or never return.
   */
  const areProposalsUsedUp = (epoch: number, number: number): boolean => {
    const office = chain.officeOf(epoch);
    const spent = new Set([
      ...chain.proposals(epoch, number).map(({ record }) => record.author),
      // A node that has a candidate proposes nothing, so a prevote for a contentious one counts as a used proposal.
      ...tally
        .signedIn('prevote', number)
        .filter((record) => isVote(record) && isContentious(record.body.proposal))
        .map(({ author }) => author),
    ]);
    return !!office && office.stewards.filter((each) => spent.has(each)).length >= office.quorum;
  };

  /**
   * Whether this steward may sign a binding proposal: its first, or another one if no other way is left. A second one
   * is safe, because only votes make a certificate.
   */
  const mayPropose = (values: readonly RecordId[]): boolean => {
    const reopening = reopeningOf(self);
    const since = reopening?.isInForce ? reopening.sequence : 0;
    return (
      !openIn(chain).some(({ record }) => record.author === self && record.sequence > since) ||
      (values.length === 0 && areProposalsUsedUp(chain.office.epoch, chain.next.number))
    );
  };

  // --- What this steward signs ------------------------------------------------------------------

  const proposalIn = (epoch: number, decision: Decision): CouncilDraft => ({
    kind: 'icn/proposal/1',
    body: { epoch, ...chain.next, decision },
  });
  const voteIn = (epoch: number, proposal: RecordId): CouncilDraft => ({
    kind: 'icn/vote/1',
    body: { epoch, number: chain.next.number, proposal },
  });

  /** The epoch for one more record of a step. Two records with one epoch and number would be an equivocation. */
  const unusedEpoch = (step: Step): number =>
    epochOf({ step, index: tally.signedIn(step).filter(({ author }) => author === self).length });

  /** The epoch of a motion or an approval. A sole steward signs the binding record instead. */
  const epochBy = (origin: Origin): number =>
    signsDirectly() ? chain.office.epoch : unusedEpoch(origin);

  const next: Ordering['nextMove'] = ({ isValid, covered, elapsedMs }) => {
    if (signsDirectly()) return undefined;
    if (!hasAnnounced) return voteIn(ANNOUNCEMENT_EPOCH, NO_PROPOSAL);
    if (tieOf(self)) return undefined;

    const { epoch } = chain.office;
    const values = candidates(isValid);
    const ballots = directVotes.ballotsFor(values);
    const decided = decisionIn(ballots);
    if (decided !== undefined) {
      const isDue = chain.proposal(decided)?.voters.includes(self) === false;
      return isDue ? voteIn(epoch, decided) : undefined;
    }

    const skipped = covered?.();
    const isWanted = (decision: Decision): boolean =>
      !skipped?.has(agenda.find(decision)!.record.id) && isValid(decision);
    const [oldest] = approved(isWanted);
    const canPropose = oldest !== undefined && canWin() && mayPropose(values);
    const wanted = candidates(isWanted);
    const move = nextMove(ballots, {
      self,
      // If there is no other choice, a checkpoint that a newer one covers is better than no candidate.
      candidates: canPropose || wanted.length > 0 ? wanted : values,
      canPropose,
      elapsedMs: (timer) => elapsedMs(`${chain.next.number} ${timer}`),
    });
    switch (move?.move) {
      case 'propose':
        return proposalIn(epoch, oldest!);
      case 'prevote':
      case 'precommit':
        return voteIn(epochOf({ step: move.move, index: move.round }), move.value);
      default:
        return move;
    }
  };

  return {
    add(record) {
      agenda.add(record);
      tally.add(record);
      if (record.author === self && record.body.epoch === ANNOUNCEMENT_EPOCH) hasAnnounced = true;
    },
    isExcused: ({ steward, epoch, number, records }) =>
      (isProposal(records[0]) && tally.hasSigned(steward) && areProposalsUsedUp(epoch, number)) ||
      directVotes
        .reopenings(epoch, number)
        .some((each) => each.steward === steward && each.isInForce),
    signsDirectly,
    agenda: agenda.agenda,
    lapsed: agenda.lapsed,
    withdrawn: agenda.withdrawn,
    find: agenda.find,
    motionsOf: agenda.motionsOf,
    isBeingOrdered: (decision) => backersOf(decision).length > 0,

    proposal: (decision, origin) => proposalIn(epochBy(origin), decision),
    renewal: (decision) =>
      !signsDirectly() && agenda.hasLapsed(self, decision)
        ? proposalIn(unusedEpoch('by_person'), decision)
        : undefined,
    yes: (proposal, origin) => voteIn(epochBy(origin), proposal),
    reopening(index) {
      const earlier = reopeningOf(self);
      return earlier && (earlier.isInForce || earlier.stewardsNeeded <= index)
        ? undefined
        : voteIn(epochOf({ step: 'reopening', index }), NO_PROPOSAL);
    },
    withdrawal(item, isValid) {
      const { id, body } = item.record;
      const isLate =
        (isApproved(item) && isValid(body.decision)) ||
        agenda.isAdopted(item.record) ||
        backersOf(body.decision).includes(self);
      return isLate ? undefined : voteIn(unusedEpoch('withdrawal'), id);
    },
    nextMove: next,

    view: (isValid, objectionTo) => ({
      mode: signsDirectly() ? 'direct' : 'ordered',
      unannounced: signsDirectly()
        ? []
        : chain.office.stewards.filter((each) => each !== self && !tally.hasSigned(each)),
      ...describeProgress({
        chain,
        directVotes,
        candidates: candidates(isValid),
        isWaiting: approved(isValid).length > 0,
        isOpen: (decision) => !objectionTo?.(decision) && !isWithdrawn(decision),
      }),
    }),
  };
};
