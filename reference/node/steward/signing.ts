/**
 * Signs the records of a steward (a voter on final decisions) in the council's topic: proposals, votes, withdrawals and
 * agreements to reopen a certificate number. Each record is checked in the same atomic step that signs it.
 *
 * The check reads the records that the node has in that step, and no separate state. So a steward never votes twice for
 * one number or round, however many people and timers ask at once.
 */
import type { CouncilWait, HomeStatus } from '#contracts/acknowledged.ts';
import {
  COUNCIL_TOPIC,
  type Decision,
  type NodeCouncil,
  type ProposalView,
  type ProposeStatus,
  type ReopenStatus,
  type VoteStatus,
  type WithdrawStatus,
} from '#contracts/certificates.ts';
import type { CouncilLayer, CouncilObjection } from '#contracts/council.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { CouncilDraft, Origin } from '#contracts/ordering.ts';
import { accepted, refused, type Outcome, type Refused } from '#contracts/outcome.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Author } from '../authoring/author.ts';
import type { Publish } from '../authoring/publisher.ts';
import type { Checks } from './validity.ts';

export interface SigningOptions {
  readonly council: CouncilLayer;
  readonly checks: Checks;
  readonly author: Pick<Author, 'write'>;
  readonly publish: Publish;
  readonly commandLines: CommandLines;
  /**
   * Whether the node has all earlier records of this steward: a peer has confirmed that, or no confirmation is needed.
   */
  readonly isWitnessed: () => boolean;
  /** The answers from other stewards that this steward still needs after a restore from a backup. */
  readonly councilWait: () => CouncilWait | undefined;
}

/** The reasons why a steward can sign nothing at the moment. */
type Objection = CouncilObjection | 'council_unheard' | HomeStatus;

export interface Signing extends Pick<NodeCouncil, 'withdraw' | 'reopen'> {
  /** Calls `draft` and signs its result, both in one step. Resolves with the id when the record is durable. */
  sign<Status extends string>(
    draft: () => Outcome<CouncilDraft, Status>,
  ): Promise<Outcome<RecordId, Status | Objection>>;
  /** Signs a proposal. `decide` is called in the step that signs, and returns the decision. */
  propose(
    decide: () => Outcome<Decision, ProposeStatus>,
    origin: Origin,
  ): ReturnType<NodeCouncil['propose']>;
  vote(proposal: RecordId, origin: Origin): ReturnType<NodeCouncil['vote']>;
}

export const createSigning = (options: SigningOptions): Signing => {
  const { council, checks, author, publish, commandLines } = options;
  const { self, chain, ordering } = council;

  const objection = (): Refused<Objection> | undefined => {
    const wait = options.councilWait();
    return (
      council.objection() ??
      (wait && refused('council_unheard', wait.reason)) ??
      (options.isWitnessed()
        ? undefined
        : refused(
            'council_unheard',
            'this node must first get the earlier votes of this steward from a peer, so that it never votes twice. ' +
              `Link it with a member, then try again. If no peer is left: "${commandLines.claimHome}"`,
          ))
    );
  };

  const sign: Signing['sign'] = <Status extends string>(
    draft: () => Outcome<CouncilDraft, Status>,
  ) =>
    publish<Status | Objection>(COUNCIL_TOPIC, () => {
      const drafted = objection() ?? draft();
      if (!drafted.ok) return drafted;
      const written = author.write(drafted.value.kind, COUNCIL_TOPIC, drafted.value.body);
      // `objection` has checked that the topic is open, and that this steward may publish in it.
      if (!written.ok) throw new Error(`council: ${written.status}: ${written.reason}`);
      return written;
    });

  const voteGiven = (): Refused<'already_voted'> | undefined => {
    const given = chain.voteOf(self, chain.office.epoch, chain.next.number);
    return given === undefined
      ? undefined
      : refused(
          'already_voted',
          `this steward voted for ${given}, and has only one vote for each certificate number`,
        );
  };

  const approvalGiven = (
    { record, voters }: ProposalView,
    origin: Origin,
  ): Refused<'already_voted'> | undefined => {
    const { byHand, hasApproval } = ordering.agenda().find((each) => each.record === record)!;
    // A steward who proposes a decision again after a withdrawal also approves it again.
    if (record.author === self && !hasApproval) return undefined;
    // A person may approve what the node has approved automatically, because an automatic approval is valid for one
    // certificate number only.
    return (origin === 'by_person' ? byHand : voters).includes(self)
      ? refused(
          'already_voted',
          `this steward has approved that: see "${commandLines.showCouncil}"`,
        )
      : undefined;
  };

  const ownProposal = (): Refused<'already_proposed'> | undefined => {
    const own = chain
      .proposals(chain.office.epoch, chain.next.number)
      .find(({ record }) => record.author === self);
    if (!own) return undefined;
    const proposed = `this steward proposed ${own.record.id} for number ${chain.next.number}`;
    return refused(
      'already_proposed',
      `${proposed}, and must vote on that first: see "${commandLines.showCouncil}"`,
    );
  };

  const findOpen = (id: RecordId): ProposalView | undefined =>
    council.open().find(({ record }) => record.id === id);

  const notOpen = (id: RecordId): Refused<'proposal_unknown' | 'proposal_not_open'> => {
    if (ordering.withdrawn().some(({ record }) => record.id === id)) {
      return refused('proposal_not_open', 'its proposer has withdrawn the proposal');
    }
    const known = chain.proposal(id);
    return known
      ? refused(
          'proposal_not_open',
          `the proposal was made for number ${known.record.body.number}, and is not open for number ${chain.next.number}`,
        )
      : refused('proposal_unknown', `this node has no proposal ${id}`);
  };

  /**
   * Signs a yes for a proposal. If a change of stewards has ended this steward's own equal proposal, the node first
   * signs its renewal, and then calls itself with that id as `renewed`. The yes goes to `renewed` if the other proposal
   * was withdrawn between the two signatures.
   */
  const vote = async (
    id: RecordId,
    origin: Origin,
    renewed?: RecordId,
  ): ReturnType<Signing['vote']> => {
    let renewal: CouncilDraft | undefined;
    const signed = await sign<VoteStatus>(() => {
      const proposal = findOpen(id) ?? (renewed && findOpen(renewed));
      if (!proposal) return notOpen(id);
      const { decision } = proposal.record.body;
      const refusal =
        (ordering.signsDirectly() ? voteGiven() : approvalGiven(proposal, origin)) ??
        checks.misfit(decision) ??
        checks.veto(decision);
      if (refusal) return refusal;
      renewal = origin === 'by_person' ? ordering.renewal(decision) : undefined;
      return accepted(renewal ?? ordering.yes(proposal.record.id, origin));
    });
    return signed.ok && renewal ? vote(id, origin, signed.value) : signed;
  };

  return {
    sign,
    propose: (decide, origin) =>
      sign<ProposeStatus>(() => {
        const decided =
          (ordering.signsDirectly() ? (ownProposal() ?? voteGiven()) : undefined) ?? decide();
        if (!decided.ok) return decided;
        return checks.misfit(decided.value) ?? accepted(ordering.proposal(decided.value, origin));
      }),
    vote,
    withdraw: (id) =>
      sign<WithdrawStatus>(() => {
        const item = ordering.agenda().find(({ record }) => record.id === id);
        if (!item) return notOpen(id);
        if (item.record.author !== self) {
          return refused(
            'not_the_proposer',
            `only ${item.record.author} can withdraw this proposal`,
          );
        }
        // A single steward cannot withdraw, because nobody else could propose something for this number.
        if (ordering.signsDirectly()) {
          return refused(
            'proposal_not_open',
            'a single steward has one proposal for each number, and cannot withdraw it',
          );
        }
        const withdrawal = ordering.withdrawal(item, checks.isValid);
        if (withdrawal) return accepted(withdrawal);
        const votes = chain.proposal(id)!.voters.includes(self)
          ? 'your binding vote, which nobody can take back'
          : 'so many votes that the nodes finish it by themselves';
        return refused(
          'proposal_not_open',
          `it is too late to withdraw the proposal: it has ${votes}`,
        );
      }),
    reopen: (stewardsNeeded) =>
      sign<ReopenStatus>(() => {
        const { number } = chain.next;
        const { isBlocked, reopenedBy } = ordering.view(checks.isValid, checks.objectionTo);
        if (!isBlocked && reopenedBy.length === 0) {
          return refused(
            'council_not_blocked',
            `no vote keeps number ${number} from being decided: see "${commandLines.showCouncil}"`,
          );
        }
        const reopening = ordering.reopening(stewardsNeeded);
        return reopening
          ? accepted(reopening)
          : refused(
              'already_reopened',
              `this steward has already agreed to reopen number ${number}: see "${commandLines.showCouncil}"`,
            );
      }),
  };
};
