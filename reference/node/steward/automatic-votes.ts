/**
 * Makes the node of a steward (a voter on final decisions) vote automatically for the decisions that it can verify,
 * above all for checkpoints, which make ledger entries final.
 *
 * A checkpoint is computed from the ledger, so a node that follows the currency can verify it. People decide about
 * grants, rulings, and which branch of a fork counts. The decisions that result from a notice (a certificate for a new
 * name, currency or key) are computed too, so the node also proposes them and votes for them
 * (`layers/council/succession.ts`).
 *
 * With ordering (a consensus that gives approved decisions their certificate numbers), a yes is only an approval, which
 * the node usually gives at once. If the stewards vote directly, a yes is the steward's only vote for that certificate
 * number. Then they take turns, so that these votes rarely split: a node waits one turn for each steward before the
 * proposer, and a moment more. If a second proposal by the same proposer arrives, the node votes for neither.
 */
import type { Abstention, Decision, OpenProposal, ProposalView } from '#contracts/certificates.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { tagOf } from '#contracts/ordering.ts';
import type { CouncilSettings } from '#contracts/settings.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Ledgers } from '../currencies/ledgers.ts';
import type { Covering } from './covering.ts';
import { createLoop, type Look, type Loop } from './loop.ts';
import type { Signing } from './signing.ts';
import { createTimer, type TimerOptions } from './timer.ts';
import { notFollowed, type Checks } from './validity.ts';

/** The pause before a direct vote, in which a second proposal by the same steward may arrive. */
const PAUSE_MS = 1_000;
/** The longest turn with ordering, where turns serve only to avoid duplicate proposals. */
const ORDERED_TURN_MS = 500;

export interface AutomaticVotesOptions extends TimerOptions {
  readonly council: CouncilLayer;
  readonly host: Pick<Host, 'after' | 'now' | 'monotonic' | 'log' | 'store'>;
  readonly settings: CouncilSettings;
  readonly ledger: Pick<Ledgers, 'carriedBy' | 'isFollowed'>;
  readonly commandLines: CommandLines;
  readonly checks: Checks;
  readonly covering: Covering;
  /** Whether proposing a decision again would show it to stewards whose version cannot see the existing proposal. */
  readonly wouldReveal: (decision: Decision) => boolean;
  readonly vote: Signing['vote'];
  /** The decision that this node has to propose automatically, if any. */
  readonly due: () => Decision | undefined;
  /** Proposes the decision that `due` returns. */
  readonly proposeDue: () => Promise<{ readonly ok: boolean }>;
}

export interface AutomaticVotes extends Loop {
  /** Why this node does not vote for a proposal automatically at the moment. Undefined if it does. */
  abstention(proposal: ProposalView): OpenProposal['abstention'];
}

const because = (why: Abstention, reason: string): OpenProposal['abstention'] => ({ why, reason });

export const createAutomaticVotes = (options: AutomaticVotesOptions): AutomaticVotes => {
  const { council, host, settings, ledger, checks, covering } = options;
  const { self, chain, ordering, succession } = council;
  /** When each open proposal was first seen. */
  let seen = new Map<RecordId, number>();
  /** The next certificate number, and the time since which it has been the next one. */
  let current = { number: 0, at: 0 };
  /** How long this node has had something to propose for a certificate number. */
  const waitedMs = createTimer('council/turn', options);

  const isDirect = (): boolean => ordering.mode() === 'direct';

  const seenAt = ({ record }: ProposalView): number => seen.get(record.id) ?? host.monotonic();

  /**
   * The ledger that a checkpoint settles: the topic of an added currency, or `founding` for the founding currencies.
   * Undefined for any other decision.
   */
  const settledBy = (decision: Decision): string | undefined => {
    const { topic = 'founding', decision: inner = decision } = ledger.carriedBy(decision) ?? {};
    return inner.kind === 'checkpoint' ? topic : undefined;
  };

  /** Whether another decision is waiting that should be certified before this checkpoint. */
  const hasRival = (checkpoint: ProposalView): boolean => {
    const own = checkpoint.record.body.decision;
    const due = options.due();
    if (due && settledBy(due) !== settledBy(own)) return true;
    return council.open().some((other) => {
      const { decision } = other.record.body;
      const isAhead = settledBy(decision)
        ? other.voters.includes(self) &&
          seenAt(other) < seenAt(checkpoint) &&
          !covering.covers(own, decision)
        : other.voters.length >= chain.office.quorum;
      return isAhead && checks.isValid(decision);
    });
  };

  /**
   * The delay before the approval of a checkpoint. With ordering, a Byzantine steward could take every certificate
   * number with a new checkpoint. So while other decisions wait, the approval waits too: one `PAUSE_MS` for each
   * checkpoint that was certified in a row.
   */
  const backoffMs = (proposal: ProposalView): number => {
    if (!settledBy(proposal.record.body.decision)) return 0;
    const { accepted } = council;
    const inARow =
      accepted.length - 1 - accepted.findLastIndex(({ decision }) => !settledBy(decision));
    return inARow > 0 && hasRival(proposal) ? inARow * PAUSE_MS : 0;
  };

  /** The monotonic time at which this node votes for a proposal, unless it has a reason to abstain. */
  const dueAt = (proposal: ProposalView): number =>
    isDirect()
      ? seenAt(proposal) +
        PAUSE_MS +
        council.turnOf(proposal.record.author) * settings.councilTurnMs
      : current.at + backoffMs(proposal);

  const hasProposedTwice = ({ record: { author } }: ProposalView): boolean =>
    council.open().filter(({ record }) => record.author === author).length > 1;

  const abstention: AutomaticVotes['abstention'] = (proposal) => {
    const { decision } = proposal.record.body;
    const carried = ledger.carriedBy(decision);
    if (carried && !ledger.isFollowed(carried.topic)) {
      return because('not_followed', notFollowed(carried, options.commandLines));
    }
    if (decision.kind !== 'checkpoint' && !succession.isExpected(proposal)) {
      const others = succession.expectedBy(decision);
      if (others.length > 0) {
        return because('others_vote', `the nodes of ${others.join(' and ')} do this by themselves`);
      }
      return because('needs_a_person', 'people decide this');
    }
    if (isDirect() && hasProposedTwice(proposal)) {
      return because('equivocation', 'its author made another proposal with the same number');
    }
    const veto = checks.veto(decision);
    if (veto?.status === 'cut_not_held') return because('cut_not_held', veto.reason);
    if (veto) return because('checkpoint_wrong', veto.reason);
    const decided = council.decides(decision);
    if (decided.length > 0) {
      return because('decides_a_fork', `it settles ${decided.join(', ')} against another branch`);
    }
    if (settings.councilVotes === 0) return because('votes_by_hand', 'councilVotes is 0');
    const waitMs = dueAt(proposal) - host.monotonic();
    return waitMs > 0
      ? because('waits_for_turn', `votes in ${Math.ceil(waitMs / 1_000)} s`)
      : undefined;
  };

  /**
   * Whether this node has approved an equal decision, or has made an automatic proposal for the next number. With
   * ordering, a further proposal is then needed only if `wouldReveal` is true.
   */
  const isProposed = (decision: Decision): boolean =>
    ordering.find(decision)?.approvers.includes(self) ||
    ordering
      .agenda()
      .some(
        ({ record: { author, body } }) =>
          author === self &&
          body.number === chain.next.number &&
          tagOf(body.epoch)?.step === 'by_node',
      );

  /**
   * Whether this node has approved a valid proposal of this ruling, whichever dispute it names. Each proposer adds its
   * own dispute to a ruling, because earlier versions need one. One such proposal is enough.
   */
  const isOpenWithDispute = (due: Decision): boolean =>
    due.kind === 'ruling' &&
    ordering.agenda().some(({ record, approvers }) => {
      const { decision } = record.body;
      const isSame =
        decision.kind === 'ruling' &&
        decision.topic === due.topic &&
        decision.reason === due.reason;
      return (
        isSame &&
        approvers.includes(self) &&
        checks.isValid(decision) &&
        !options.wouldReveal(decision)
      );
    });

  /**
   * Proposes the due decision when this steward's turn comes. Every steward has a turn, because those before it may be
   * offline.
   */
  const proposeInTurn: Look = () => {
    if (settings.councilVotes === 0 || (isDirect() && council.open().length > 0)) return undefined;
    const decision = options.due();
    if (!decision || isOpenWithDispute(decision)) return undefined;
    if (!isDirect() && isProposed(decision) && !options.wouldReveal(decision)) return undefined;
    const turnMs = Math.min(settings.councilTurnMs, isDirect() ? Infinity : ORDERED_TURN_MS);
    const waitMs = council.turnOf(self) * turnMs - waitedMs(String(chain.next.number));
    return waitMs > 0 ? waitMs : options.proposeDue();
  };

  const look: Look = () => {
    const open = council.open();
    const now = host.monotonic();
    seen = new Map(open.map(({ record: { id } }) => [id, seen.get(id) ?? now]));
    const { office, next } = chain;
    if (current.number !== next.number) current = { number: next.number, at: now };
    if (isDirect() && chain.voteOf(self, office.epoch, next.number) !== undefined) return undefined;
    const rankOf = isDirect() ? dueAt : seenAt;
    const covered = covering.covered();
    const waiting = open.filter(
      ({ record, voters }) => !voters.includes(self) && !covered.has(record.id),
    );
    let waitMs: number | undefined;
    for (const proposal of waiting.toSorted((a, b) => rankOf(a) - rankOf(b))) {
      const { id, body } = proposal.record;
      const held = abstention(proposal);
      if (held?.why === 'waits_for_turn') waitMs ??= dueAt(proposal) - now;
      else if (held) host.log('debug', 'council_abstains', { proposal: id, ...held });
      if (held || checks.misfit(body.decision)) continue;
      return options.vote(id, 'by_node').then((voted) => {
        if (voted.ok) host.log('info', 'council_voted', { proposal: id, number: next.number });
        return voted;
      });
    }
    return proposeInTurn() ?? waitMs;
  };

  return { abstention, ...createLoop(host, council, look) };
};
