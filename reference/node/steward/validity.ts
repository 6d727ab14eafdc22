/**
 * Checks, on the node of a steward (a voter on final decisions), whether a decision may be the next certificate.
 *
 * The node checks a decision when its steward proposes or votes, and again when the decision is about to get its
 * certificate number. A certificate in between may have made it invalid, and a wrong checkpoint would block all later
 * certificates.
 */
import type { Decision, Ruling } from '#contracts/certificates.ts';
import type { AddedDecision, CouncilLayer, Finding, Validity } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { currencyIn, ledgerTopic, type RecordId } from '#contracts/identifiers.ts';
import { isObjection } from '#contracts/objections.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { DisputeBody, SignedRecord } from '#contracts/records.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Ledgers } from '../currencies/ledgers.ts';
import type { Eligibility } from './eligibility.ts';

export interface ChecksOptions {
  readonly council: Pick<
    CouncilLayer,
    'accepted' | 'hindrance' | 'succession' | 'faultOf' | 'examine'
  >;
  readonly genesis: Genesis;
  readonly eligibility: Eligibility;
  readonly ledger: Pick<Ledgers, 'disputes' | 'carriedBy' | 'isFollowed' | 'decided'>;
  readonly read: (id: RecordId) => SignedRecord | undefined;
  readonly commandLines: CommandLines;
}

export interface Checks extends Validity {
  /** Why this steward neither proposes nor approves a decision at the moment. Undefined if it has no objection. */
  misfit(decision: Decision): Refused<'decision_invalid'> | undefined;
  /** Why this node does not confirm a checkpoint: it is wrong, or some of its heads are missing here. */
  veto(decision: Decision): Refused<'cut_not_held' | 'checkpoint_wrong'> | undefined;
}

interface Misfit {
  readonly reason: string;
  /** True if the decision may be valid, and this node merely lacks the records that would show it. */
  readonly isUncertain?: true;
}

/** The message that explains why this node does not vote on a decision: it does not follow the currency. */
export const notFollowed = (
  { topic }: Pick<AddedDecision, 'topic'>,
  commandLines: CommandLines,
): string => {
  const currency = currencyIn(topic);
  const follow = commandLines.followCurrency(currency);
  return `this node does not follow ${currency}, so other stewards vote. To vote too: ${follow}`;
};

const namesIn = ({ currencies }: Pick<Genesis, 'currencies'>): readonly string[] =>
  currencies.map(({ name }) => name);

export const createChecks = (options: ChecksOptions): Checks => {
  const { council, genesis, eligibility, ledger, read, commandLines } = options;
  const { succession } = council;
  /**
   * A cache of the findings about checkpoints. A correct checkpoint is computed again after each certificate, and a
   * wrong one stays wrong.
   */
  const folds = new WeakMap<Decision, { readonly accepted: number; readonly finding: Finding }>();

  /** Why a ruling cannot end its dispute. Undefined if it can, or if it needs no dispute. */
  const misfitOfDispute = (ruling: Ruling): Misfit | undefined => {
    if (succession.needsNoDispute(ruling)) return undefined;
    if (succession.isOutdated(ruling)) {
      return { reason: 'this move of a balance is not the next step of the replacement' };
    }
    const { topic, dispute } = ruling;
    const found = ledger.disputes(topic).find(({ id }) => id === dispute);
    if (!found) return { reason: `there is no dispute ${dispute} in ${topic}`, isUncertain: true };
    if (found.state === 'ruled') return { reason: `dispute ${dispute} already has a ruling` };
    // A notice (a ruling that only states a fact) must not end a real objection, because its approvals count for every
    // ruling with the same fact, whichever dispute that ruling names.
    return succession.noticeIn(ruling) && isObjection(read(dispute)!.body as DisputeBody)
      ? { reason: `a notice cannot end dispute ${dispute}` }
      : undefined;
  };

  const misfitOfRuling = (ruling: Ruling): Misfit | undefined => {
    const { topic } = ruling;
    if (!namesIn(genesis).some((name) => topic === ledgerTopic(name))) {
      return { reason: `${topic} is not the topic of a currency` };
    }
    const fault = succession.noticeIn(ruling)?.fault;
    if (fault !== undefined) return { reason: fault };
    const carried = ledger.carriedBy(ruling);
    if (carried && !ledger.isFollowed(carried.topic)) {
      return { reason: notFollowed(carried, commandLines), isUncertain: true };
    }
    if (carried && ledger.decided(carried.topic) === undefined) {
      const reason = `this node has not accepted an earlier decision about ${currencyIn(carried.topic)}`;
      return { reason, isUncertain: true };
    }
    const inner = carried?.decision.kind === 'ruling' ? carried.decision : undefined;
    return misfitOfDispute(ruling) ?? (inner && misfitOfDispute(inner));
  };

  const misfitOf = (decision: Decision): Misfit | undefined => {
    const fault = council.faultOf(decision) ?? eligibility.replacedIn(decision);
    if (fault !== undefined) return { reason: fault };
    if (decision.kind === 'ruling') return misfitOfRuling(decision);
    if (decision.kind !== 'grant') return undefined;
    const names = namesIn(succession.genesis());
    const stray = decision.grants.find(({ currency }) => !names.includes(currency));
    return (
      stray && { reason: `no currency ${stray.currency}: expected one of ${names.join(', ')}` }
    );
  };

  const findingOf = (decision: Decision): Finding | undefined => {
    const carried = ledger.carriedBy(decision);
    if (carried && ledger.decided(carried.topic) === undefined) return undefined;
    const accepted = council.accepted.length;
    const known = folds.get(decision);
    if (known?.accepted === accepted || known?.finding.finding === 'wrong') return known.finding;
    const finding = council.examine(decision);
    const isFinal = finding && finding.finding !== 'waits' && !council.hindrance;
    if (isFinal) folds.set(decision, { accepted, finding });
    return finding;
  };

  const veto: Checks['veto'] = (decision) => {
    const found = findingOf(decision);
    if (found?.finding === 'wrong') return refused('checkpoint_wrong', found.reason);
    return found?.finding === 'waits'
      ? refused('cut_not_held', `this node has not received ${found.missing.length} of its heads`)
      : undefined;
  };

  const faultOf: Checks['faultOf'] = (decision) => {
    // A node that has not applied a certificate cannot judge the decisions after it.
    if (council.hindrance) return undefined;
    const misfit = misfitOf(decision);
    if (misfit) return misfit.isUncertain ? undefined : misfit.reason;
    return findingOf(decision)?.finding === 'wrong'
      ? 'this checkpoint does not fit the certificates before it'
      : undefined;
  };

  return {
    misfit(decision) {
      const reason = misfitOf(decision)?.reason ?? eligibility.objectionTo(decision);
      return reason === undefined ? undefined : refused('decision_invalid', reason);
    },
    veto,
    isValid: (decision) =>
      !misfitOf(decision) && !veto(decision) && !eligibility.isOnHold(decision),
    faultOf,
    objectionTo: (decision) => faultOf(decision) ?? eligibility.objectionTo(decision),
  };
};
