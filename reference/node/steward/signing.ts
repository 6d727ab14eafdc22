/**
 * Signing: a steward proposes and votes. Each proposal and each vote is checked in the step that signs it.
 *
 * The check reads the records that the node holds in that step, and no note next to them. So a steward never gives two
 * votes for one number, however many people ask at once.
 */
import {
  COUNCIL_TOPIC,
  type Decision,
  type NodeCouncil,
  type ProposalView,
  type ProposeStatus,
  type Ruling,
} from '#contracts/certificates.ts';
import type { AddedDecision, CouncilLayer } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { currencyIn, ledgerTopic } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome, type Refused } from '#contracts/outcome.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Ledgers } from '../currencies/ledgers.ts';
import type { Author } from '../authoring/author.ts';
import type { Publish } from '../authoring/publisher.ts';

export interface SigningOptions {
  readonly council: CouncilLayer;
  readonly genesis: Genesis;
  readonly ledger: Pick<Ledgers, 'disputes' | 'carriedBy' | 'isFollowed'>;
  readonly author: Pick<Author, 'write'>;
  readonly publish: Publish;
  readonly commandLines: CommandLines;
  /** Whether the node knows all records of this steward: a peer has confirmed that, or no peer has to. */
  readonly isWitnessed: () => boolean;
  /** Why this node must not vote for a proposal, even if a person asks for it. */
  readonly veto: (
    proposal: ProposalView,
  ) => Refused<'cut_not_held' | 'checkpoint_wrong'> | undefined;
}

export interface Signing extends Pick<NodeCouncil, 'propose' | 'vote'> {
  /** As `propose`, but `decide` gives the decision in the step that signs it. */
  proposeNow(decide: () => Outcome<Decision, ProposeStatus>): ReturnType<NodeCouncil['propose']>;
}

export const createSigning = (options: SigningOptions): Signing => {
  const { council, author, publish, veto, commandLines } = options;
  const { self, chain } = council;

  const place = () => ({ epoch: chain.office.epoch, ...chain.next });

  /** Why this steward can sign neither a proposal nor a vote now. */
  const objection = () =>
    council.objection() ??
    (options.isWitnessed()
      ? undefined
      : refused(
          'council_unheard',
          'this node must first get the earlier votes of this steward from a peer, so that it never votes twice. ' +
            'Link it with a peer, then try again',
        ));

  const voteGiven = (): Refused<'already_voted'> | undefined => {
    const given = chain.voteOf(self, chain.office.epoch, chain.next.number);
    return given === undefined
      ? undefined
      : refused(
          'already_voted',
          `this steward voted for ${given}, and has only one vote for each certificate number`,
        );
  };

  const invalid = (decision: Decision): Refused<'decision_invalid'> | undefined => {
    const fault = council.faultOf(decision) ?? misfitOf(options, decision);
    return fault === undefined ? undefined : refused('decision_invalid', fault);
  };

  const ownProposal = (): Refused<'already_proposed'> | undefined => {
    const own = council.open().find(({ record }) => record.author === self);
    if (!own) return undefined;
    const proposed = `this steward proposed ${own.record.id} for number ${chain.next.number}`;
    return refused(
      'already_proposed',
      `${proposed}, and the stewards decide that first: see "${commandLines.showCouncil}"`,
    );
  };

  const proposeNow: Signing['proposeNow'] = (decide) =>
    publish<ProposeStatus>(COUNCIL_TOPIC, () => {
      const refusal = objection() ?? ownProposal() ?? voteGiven();
      if (refusal) return refusal;
      const decided = decide();
      if (!decided.ok) return decided;
      const decision = decided.value;
      return (
        invalid(decision) ??
        signed(author.write('icn/proposal/1', COUNCIL_TOPIC, { ...place(), decision }))
      );
    });

  const notOpen = (
    id: string,
    { record }: ProposalView,
  ): Refused<'proposal_not_open'> | undefined => {
    if (council.open().some((each) => each.record.id === id)) return undefined;
    const { epoch, number } = record.body;
    return refused(
      'proposal_not_open',
      `the proposal is for number ${number} of epoch ${epoch}, ` +
        `but the next certificate is number ${chain.next.number} of epoch ${chain.office.epoch}`,
    );
  };

  return {
    proposeNow,
    propose: (decision) => proposeNow(() => accepted(decision)),
    vote: (id) =>
      publish(COUNCIL_TOPIC, () => {
        const nothingNow = objection();
        if (nothingNow) return nothingNow;
        const proposal = chain.proposal(id);
        if (!proposal) return refused('proposal_unknown', `this node has no proposal ${id}`);
        const { epoch, number } = place();
        return (
          notOpen(id, proposal) ??
          voteGiven() ??
          invalid(proposal.record.body.decision) ??
          veto(proposal) ??
          signed(author.write('icn/vote/1', COUNCIL_TOPIC, { epoch, number, proposal: id }))
        );
      }),
  };
};

/** Why a steward's node leaves a decision to others. */
export const notFollowed = (
  { topic }: Pick<AddedDecision, 'topic'>,
  commandLines: CommandLines,
): string => {
  const currency = currencyIn(topic);
  const follow = commandLines.followCurrency(currency);
  return `this node does not follow ${currency}, so other stewards vote. To vote too: ${follow}`;
};

/** Why a ruling ends no dispute; undefined if it does, or need not. */
const misfitOfRuling = (
  { council: { succession }, ledger }: SigningOptions,
  ruling: Ruling,
): string | undefined => {
  if (succession.needsNoDispute(ruling)) return undefined;
  const { topic, dispute } = ruling;
  const found = ledger.disputes(topic).find(({ id }) => id === dispute);
  if (!found) return `there is no dispute ${dispute} in ${topic}`;
  return found.state === 'ruled' ? `dispute ${dispute} already has a ruling` : undefined;
};

/** Why a decision does not fit this network; undefined if it does. */
const misfitOf = (options: SigningOptions, decision: Decision): string | undefined => {
  const { genesis, ledger } = options;
  const { succession } = options.council;
  const namesIn = ({ currencies }: Pick<Genesis, 'currencies'>) =>
    currencies.map(({ name }) => name);
  switch (decision.kind) {
    case 'grant': {
      const names = namesIn(succession.genesis());
      const stray = decision.grants.find(({ currency }) => !names.includes(currency));
      return stray && `no currency ${stray.currency}: expected one of ${names.join(', ')}`;
    }
    case 'ruling': {
      const { topic } = decision;
      if (!namesIn(genesis).some((name) => topic === ledgerTopic(name))) {
        return `${topic} is not the topic of a currency`;
      }
      const fault = succession.noticeIn(decision)?.fault;
      if (fault !== undefined) return fault;
      const carried = ledger.carriedBy(decision);
      if (carried && !ledger.isFollowed(carried.topic))
        return notFollowed(carried, options.commandLines);
      const ruled = carried?.decision.kind === 'ruling' ? [decision, carried.decision] : [decision];
      return ruled
        .map((each) => misfitOfRuling(options, each))
        .find((misfit) => misfit !== undefined);
    }
    default:
      return undefined;
  }
};

/** A refusal is a bug here: `objection` has checked that the topic is open and that this steward may publish in it. */
const signed = <Value>(outcome: Outcome<Value, 'topic_unknown' | 'not_permitted'>) => {
  if (!outcome.ok) throw new Error(`council: ${outcome.status}: ${outcome.reason}`);
  return outcome;
};
