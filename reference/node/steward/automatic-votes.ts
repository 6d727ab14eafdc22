/**
 * Automatic votes: the node of a steward votes for checkpoints by itself.
 *
 * A checkpoint is arithmetic, so a node can check it, if it follows the currency. People decide about grants, rulings,
 * and which branch of a fork stands.
 *
 * Stewards take turns. If they all proposed at once, the votes could split, and no proposal would ever get a quorum. So
 * one steward proposes first for each number, and a node waits one turn more for each steward after that. It also waits
 * a moment before each vote. If a second proposal by the same steward arrives in that time, the node votes for neither.
 * Turns only save time: one vote for each number is what makes decisions safe.
 *
 * The next steps after a notice are arithmetic too. If its steward voted for the notice, the node also proposes them,
 * in the same turns, and votes for it (`layers/council/succession.ts` of the council).
 */
import type {
  Abstention,
  NodeCouncil,
  OpenProposal,
  ProposalView,
} from '#contracts/certificates.ts';
import type { CouncilLayer, Finding } from '#contracts/council.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { CouncilSettings } from '#contracts/settings.ts';
import type { CommandLines } from '../command-lines.ts';
import type { Ledgers } from '../currencies/ledgers.ts';
import { notFollowed } from './signing.ts';

/** Pause before a vote, in which a second proposal by the same steward may arrive. */
const PAUSE_MS = 1_000;

export interface AutomaticVotesOptions {
  readonly council: CouncilLayer;
  readonly host: Pick<Host, 'after' | 'monotonic' | 'log'>;
  readonly settings: CouncilSettings;
  readonly ledger: Pick<Ledgers, 'carriedBy' | 'isFollowed'>;
  readonly commandLines: CommandLines;
  readonly vote: NodeCouncil['vote'];
  /** Whether this node has something to propose by itself. */
  readonly isDue: () => boolean;
  /** Proposes it. */
  readonly proposeDue: () => Promise<void>;
}

export interface AutomaticVotes {
  /** Why this node does not vote for a proposal by itself now; undefined if it does. */
  abstention(proposal: ProposalView): OpenProposal['abstention'];
  /** Why this node must not vote for a proposal, even if a person asks for it. */
  veto(proposal: ProposalView): Refused<'cut_not_held' | 'checkpoint_wrong'> | undefined;
  start(): void;
  stop(): void;
}

export const createAutomaticVotes = (options: AutomaticVotesOptions): AutomaticVotes => {
  const { council, host, settings } = options;
  const { self, chain, succession } = council;
  /** When each open proposal of the next number was first seen, and what a fold made of it. */
  let seen = new Map<RecordId, { readonly at: number; finding?: Finding }>();
  let looking: Cancel | undefined;
  let isVoting = false;
  let isRunning = false;
  /** The next number, and since when nobody has proposed anything for it. */
  let idle = { number: 0, at: 0 };

  const noteOpen = (): void => {
    const before = seen;
    const at = host.monotonic();
    seen = new Map(
      council.open().map(({ record: { id } }) => [id, before.get(id) ?? { at }] as const),
    );
  };

  /** The result of this node's own fold. It depends on the heads only, so it is final unless heads are missing. */
  const findingOf = ({ record }: ProposalView): Finding | undefined => {
    const note = seen.get(record.id);
    const known = note?.finding;
    if (known && known.finding !== 'waits') return known;
    const finding = council.examine(record.body.decision);
    if (note && finding) note.finding = finding;
    return finding;
  };

  const because = (why: Abstention, reason: string) => ({ why, reason });

  /** When a node votes for this by itself, if nothing speaks against it. */
  const dueAt = ({ record: { id, author } }: ProposalView): number =>
    (seen.get(id)?.at ?? host.monotonic()) +
    PAUSE_MS +
    council.turnOf(author) * settings.councilTurnMs;

  const hasProposedTwice = ({ record: { author } }: ProposalView): boolean =>
    council.open().filter(({ record }) => record.author === author).length > 1;

  const abstention: AutomaticVotes['abstention'] = (proposal) => {
    const { decision } = proposal.record.body;
    const carried = options.ledger.carriedBy(decision);
    if (carried && !options.ledger.isFollowed(carried.topic)) {
      return because('not_followed', notFollowed(carried, options.commandLines));
    }
    if (decision.kind !== 'checkpoint' && !succession.isExpected(proposal)) {
      const others = succession.expectedBy(decision);
      if (others.length > 0) {
        return because('others_vote', `the nodes of ${others.join(' and ')} do this by themselves`);
      }
      return because('needs_a_person', 'people decide this');
    }
    if (hasProposedTwice(proposal)) {
      return because('equivocation', 'its author made another proposal with the same number');
    }
    const finding = findingOf(proposal);
    if (finding?.finding === 'waits') {
      return because(
        'cut_not_held',
        `this node has not received ${finding.missing.length} of its heads`,
      );
    }
    if (finding?.finding === 'wrong') return because('checkpoint_wrong', finding.reason);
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

  const veto: AutomaticVotes['veto'] = (proposal) => {
    const finding = findingOf(proposal);
    switch (finding?.finding) {
      case 'waits':
        return refused(
          'cut_not_held',
          `this node has not received ${finding.missing.length} of its heads`,
        );
      case 'wrong':
        return refused('checkpoint_wrong', finding.reason);
      default:
        return undefined;
    }
  };

  /** Proposes in this steward's turn what this node proposes by itself. Stewards before it may be offline. */
  const proposeInTurn = (): void => {
    const { number } = chain.next;
    if (settings.councilVotes === 0 || !options.isDue()) return;
    if (idle.number !== number) idle = { number, at: host.monotonic() };
    const waitMs = idle.at + council.turnOf(self) * settings.councilTurnMs - host.monotonic();
    if (waitMs > 0) return lookIn(waitMs);
    isVoting = true;
    void options
      .proposeDue()
      .catch(() => undefined)
      .finally(() => {
        isVoting = false;
        lookIn(PAUSE_MS);
      });
  };

  const look = (): void => {
    looking = undefined;
    noteOpen();
    const { office, next } = chain;
    if (!isRunning || isVoting || council.objection()) return;
    if (chain.voteOf(self, office.epoch, next.number) !== undefined) return;
    if (council.open().length === 0) return proposeInTurn();
    const byTurn = council.open().toSorted((a, b) => dueAt(a) - dueAt(b));
    for (const proposal of byTurn) {
      const { id } = proposal.record;
      const held = abstention(proposal);
      if (held?.why === 'waits_for_turn') {
        lookIn(dueAt(proposal) - host.monotonic());
        return;
      }
      if (held) {
        host.log('debug', 'council_abstains', { proposal: id, ...held });
        continue;
      }
      isVoting = true;
      let pauseMs = PAUSE_MS;
      void options
        .vote(id)
        .then((outcome) => {
          if (!outcome.ok) return;
          pauseMs = 0;
          host.log('info', 'council_voted', { proposal: id, number: next.number });
        })
        // The store failed or the node has stopped. Both are reported elsewhere.
        .catch(() => undefined)
        .finally(() => {
          isVoting = false;
          // The same refusal may follow, so the next attempt waits.
          lookIn(pauseMs);
        });
      return;
    }
  };

  const lookIn = (delayMs: number): void => {
    if (!isRunning || looking) return;
    looking = host.after(Math.max(0, delayMs), look);
  };

  return {
    abstention,
    veto,
    start() {
      isRunning = true;
      council.onChange(() => {
        // A new proposal may be due before the one that the timer waits for.
        looking?.();
        looking = undefined;
        lookIn(0);
      });
      lookIn(0);
    },
    stop() {
      isRunning = false;
      looking?.();
      looking = undefined;
    },
  };
};
