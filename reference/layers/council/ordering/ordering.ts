/**
 * Ordering, the council's consensus: turns approved decisions into certificates, one number after the other (see
 * `contracts/ordering.ts`).
 *
 *   agenda.ts         keeps what stewards have proposed, and who approves it
 *   tally.ts          collects the ballots (prevotes and precommits) and binding votes for the next number
 *   rounds.ts         runs the consensus algorithm, which decides one value
 *   compatibility.ts  finds out whether a quorum of nodes can order, and recovers from split votes
 *   progress.ts       reports which stewards the next number waits for
 *
 * The value is the id of a binding proposal. A steward has only one of these for each number, because a second one is
 * an equivocation. So a node signs its own only for a decision that is approved and valid, and only if it has no other
 * candidate. A withdrawal ends a candidate, but the rounds still finish one that a quorum has prevoted for.
 */
import type { Decision, ProposalView } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import {
  epochOf,
  type AgendaItem,
  type CouncilDraft,
  type Ordering,
  type OrderingInput,
  type Step,
} from '#contracts/ordering.ts';
import { openIn, type Chain, type Proposal, type Vote } from '../chain.ts';
import { createAgenda, type AgendaOptions } from './agenda.ts';
import { ANNOUNCEMENT_INDEX, createCompatibility, type Compatibility } from './compatibility.ts';
import { viewOfOrdering } from './progress.ts';
import { decisionIn, nextMove } from './rounds.ts';
import { createTally } from './tally.ts';

/** The value of `proposal` in a vote that is not about a proposal: an announcement or a reopening. */
const NO_PROPOSAL = '0'.repeat(64) as RecordId;

export interface OrderingOptions extends AgendaOptions {
  readonly self: Did;
  readonly chain: Chain;
}

export interface OrderingOfRecords extends Ordering, Pick<Compatibility, 'isExcused'> {
  /**
   * Adds a record. The caller must pass every record that the chain has accepted as new, once and after `chain.add`.
   */
  add(record: Proposal | Vote): void;
}

export const createOrdering = ({ self, ...options }: OrderingOptions): OrderingOfRecords => {
  const { chain } = options;
  const agenda = createAgenda(options);
  const compatibility = createCompatibility(self, chain, agenda.wasWithdrawn);
  const tally = createTally(self, chain, compatibility, options.faultsMax);
  const { mode, reopeningOf } = compatibility;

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
    return [...tally.lockable(), ...wanted.map(({ id }) => id)].filter(tally.canWin);
  };

  const bindingFor = (decision: Decision): readonly ProposalView[] =>
    openIn(chain).filter(({ record }) => agenda.isEqual(record.body.decision, decision));

  const isWithdrawn = (decision: Decision): boolean =>
    !agenda.find(decision) &&
    agenda.withdrawn().some(({ record }) => agenda.isEqual(record.body.decision, decision));

  /** The stewards who have prevoted for a decision, or given it their binding vote. */
  const backersOf = (decision: Decision): readonly Did[] =>
    bindingFor(decision).flatMap(({ record, voters }) => [
      ...voters.filter(tally.tieOf),
      ...tally
        .ballotsIn('prevote')
        .flatMap(({ steward, value }) => (value === record.id ? steward : [])),
    ]);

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

  const announcement: Ordering['announcement'] = () =>
    chain.office.stewards.length > 1 && !compatibility.isUpToDate(self)
      ? voteIn(epochOf({ step: 'announcement', index: ANNOUNCEMENT_INDEX }), NO_PROPOSAL)
      : undefined;

  const hasProposed = (): boolean => {
    const reopening = reopeningOf(self);
    const since = reopening?.isInForce ? reopening.sequence : 0;
    return openIn(chain).some(({ record }) => record.author === self && record.sequence > since);
  };

  /**
   * Whether this steward's next proposal is a binding one. In the mode `undetermined`, one binding proposal in the
   * council is enough until a steward is known to run an earlier version. The other stewards keep theirs for ordering.
   */
  const proposesDirectly: Ordering['proposesDirectly'] = () => {
    if (mode() !== 'undetermined') return mode() === 'direct';
    const isFirst = openIn(chain).every(({ record }) => isWithdrawn(record.body.decision));
    return !hasProposed() && (isFirst || compatibility.earlier().length > 0);
  };

  /** Whether this steward may sign a binding proposal: its first, or another one if no other way is left. */
  const mayPropose = (values: readonly RecordId[]): boolean =>
    !hasProposed() ||
    (values.length === 0 &&
      mode() !== 'direct' &&
      compatibility.areProposalsUsedUp(chain.office.epoch, chain.next.number));

  const next: Ordering['nextMove'] = ({ isValid, covered, elapsedMs }) => {
    const { epoch, stewards } = chain.office;
    if (stewards.length <= 1 || announcement() || tally.tieOf(self)) return announcement();

    const values = candidates(isValid);
    const ballots = tally.ballotsFor(values);
    const decided = decisionIn(ballots);
    if (decided !== undefined) {
      const isDue = chain.proposal(decided)?.voters.includes(self) === false;
      return isDue ? voteIn(epoch, decided) : undefined;
    }

    const skipped = covered?.();
    const isWanted = (decision: Decision): boolean =>
      !skipped?.has(agenda.find(decision)!.record.id) && isValid(decision);
    const [oldest] = approved(isWanted);
    const canPropose = oldest !== undefined && tally.canWin() && mayPropose(values);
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
      compatibility.add(record);
      tally.add(record);
    },
    isExcused: compatibility.isExcused,
    mode,
    agenda: agenda.agenda,
    lapsed: agenda.lapsed,
    withdrawn: agenda.withdrawn,
    find: agenda.find,
    motionsOf: agenda.motionsOf,
    isBeingOrdered: (decision) => backersOf(decision).length > 0,
    hiddenFrom(decision) {
      if (bindingFor(decision).length > 0) return [];
      // The version that orders but ignores withdrawals votes directly as soon as one steward does.
      const { earlier, withoutWithdrawals, unannounced } = compatibility;
      return earlier().length > 0 ? withoutWithdrawals() : unannounced();
    },

    announcement,
    proposesDirectly,
    proposal(decision, origin) {
      // A binding proposal of a withdrawn decision would look like one that is left over from ordering.
      const isBinding = mode() === 'direct' || (proposesDirectly() && !isWithdrawn(decision));
      return proposalIn(isBinding ? chain.office.epoch : unusedEpoch(origin), decision);
    },
    renewal: (decision) =>
      mode() !== 'direct' && agenda.hasLapsed(self, decision)
        ? proposalIn(unusedEpoch('by_person'), decision)
        : undefined,
    yes: (proposal, origin) =>
      voteIn(mode() === 'direct' ? chain.office.epoch : unusedEpoch(origin), proposal),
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

    view: (isValid, objectionTo) =>
      viewOfOrdering({
        chain,
        compatibility,
        tally,
        candidates: candidates(isValid),
        proposesDirectly: proposesDirectly(),
        isWaiting: approved(isValid).length > 0,
        isOpen: (decision) =>
          !objectionTo?.(decision) && (mode() === 'direct' || !isWithdrawn(decision)),
      }),
  };
};
