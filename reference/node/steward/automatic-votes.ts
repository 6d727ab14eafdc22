/**
 * Makes the node of a steward (a voter on final decisions) vote automatically for the decisions that it can verify,
 * above all for checkpoints, which make ledger entries final.
 *
 * A checkpoint is computed from the ledger, so a node that follows the currency can verify it. People decide about
 * grants, rulings, and which branch of a fork counts. The decisions that result from a notice (a certificate for a new
 * name, currency or key) are computed too, so the node also proposes them and votes for them
 * (`layers/council/succession.ts`).
 *
 * The nodes take turns to propose these decisions, so that usually only one of them does.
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

/** By how much each checkpoint that was certified in a row delays the next, while other decisions wait. */
const BACKOFF_MS = 1_000;
/** The pause before the vote of a sole steward's node, in which the command that has proposed can vote by itself. */
const PAUSE_MS = 1_000;

export interface AutomaticVotesOptions extends TimerOptions {
  readonly council: CouncilLayer;
  readonly host: Pick<Host, 'after' | 'now' | 'monotonic' | 'log' | 'store'>;
  readonly settings: CouncilSettings;
  readonly ledger: Pick<Ledgers, 'carriedBy' | 'isFollowed'>;
  readonly commandLines: CommandLines;
  readonly checks: Checks;
  readonly covering: Covering;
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
   * The delay before the approval of a checkpoint. A Byzantine steward could take every certificate number with a new
   * checkpoint. So while other decisions wait, the approval waits too: one `BACKOFF_MS` for each checkpoint that was
   * certified in a row.
   */
  const backoffMs = (proposal: ProposalView): number => {
    if (!settledBy(proposal.record.body.decision)) return 0;
    const { accepted } = council;
    const inARow =
      accepted.length - 1 - accepted.findLastIndex(({ decision }) => !settledBy(decision));
    return inARow > 0 && hasRival(proposal) ? inARow * BACKOFF_MS : 0;
  };

  /** The monotonic time at which this node votes for a proposal, unless it has a reason to abstain. */
  const dueAt = (proposal: ProposalView): number =>
    ordering.signsDirectly() ? seenAt(proposal) + PAUSE_MS : current.at + backoffMs(proposal);

  const abstention: AutomaticVotes['abstention'] = (proposal) => {
    const { decision } = proposal.record.body;
    const carried = ledger.carriedBy(decision);
    if (carried && !ledger.isFollowed(carried.topic)) {
      return because('not_followed', notFollowed(carried, options.commandLines));
    }
    if (decision.kind !== 'checkpoint' && !succession.isExpected(proposal)) {
      return because('needs_a_person', 'people decide this');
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

  /** Whether this node has approved an equal decision, or has made an automatic proposal for the next number. */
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
   * Proposes the due decision when this steward's turn comes. Every steward has a turn, because those before it may be
   * offline.
   */
  const proposeInTurn: Look = () => {
    const hasOwnOpen = ordering.signsDirectly() && council.open().length > 0;
    const decision = settings.councilVotes === 0 || hasOwnOpen ? undefined : options.due();
    if (!decision || isProposed(decision)) return undefined;
    const waitMs =
      council.turnOf(self) * settings.councilTurnMs - waitedMs(String(chain.next.number));
    return waitMs > 0 ? waitMs : options.proposeDue();
  };

  const look: Look = () => {
    const open = council.open();
    const now = host.monotonic();
    seen = new Map(open.map(({ record: { id } }) => [id, seen.get(id) ?? now]));
    const { next } = chain;
    if (current.number !== next.number) current = { number: next.number, at: now };
    const covered = covering.covered();
    const waiting = open.filter(
      ({ record, voters }) => !voters.includes(self) && !covered.has(record.id),
    );
    let waitMs: number | undefined;
    for (const proposal of waiting.toSorted((a, b) => seenAt(a) - seenAt(b))) {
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
