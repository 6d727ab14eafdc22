/**
 * Assembles the part of the node that acts for a steward, one of the members who make the network's final decisions
 * together in the council.
 *
 *   signing.ts             signs proposals and votes, and checks each in the same step
 *   validity.ts            checks whether a decision may be the next certificate
 *   eligibility.ts         keeps a replaced key from becoming a steward
 *   covering.ts            skips checkpoints that a newer one includes
 *   automatic-votes.ts     votes for checkpoints, and proposes the decisions that result from a notice
 *   automatic-ordering.ts  takes part in the consensus rounds that choose among approved decisions
 *   loop.ts                decides when the two automatic parts look for work
 *   timer.ts               measures their waits across restarts
 *   outcome.ts             lets the vote that completes a quorum wait a moment for its certificate
 *   founding.ts            proposes the spelling of the founding names, on the founder's node
 */
import type { Decision, NodeCouncil } from '#contracts/certificates.ts';
import type { Host } from '#contracts/host.ts';
import type { AgendaItem } from '#contracts/ordering.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import type { CouncilSettings } from '#contracts/settings.ts';
import type { Contests } from '../authoring/contest.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import { createAutomaticOrdering } from './automatic-ordering.ts';
import { createAutomaticVotes } from './automatic-votes.ts';
import { createCovering, type CoveringOptions } from './covering.ts';
import { createEligibility } from './eligibility.ts';
import { createFounding } from './founding.ts';
import type { Loop } from './loop.ts';
import { createOutcomes } from './outcome.ts';
import { createSigning, type SigningOptions } from './signing.ts';
import { createChecks, type ChecksOptions } from './validity.ts';

export interface StewardOptions
  extends Omit<SigningOptions, 'checks'>, Omit<ChecksOptions, 'council' | 'eligibility'> {
  readonly ledger: ChecksOptions['ledger'] & CoveringOptions['ledger'];
  readonly host: Pick<Host, 'after' | 'now' | 'monotonic' | 'log' | 'store'>;
  readonly settings: CouncilSettings;
  readonly contest: Contests['contest'];
  readonly write: EffectRunner['write'];
}

export type Steward = NodeCouncil & Loop;

export const createSteward = (options: StewardOptions): Steward => {
  const { host, settings, genesis, council, ledger, read, author, publish, contest } = options;
  const { isWitnessed, councilWait, commandLines, write } = options;
  const { self, chain, ordering, succession } = council;
  const eligibility = createEligibility(council);
  const checks = createChecks({ council, genesis, eligibility, ledger, read, commandLines });
  const signing = createSigning({
    council,
    checks,
    author,
    publish,
    commandLines,
    isWitnessed,
    councilWait,
  });
  const { isValid } = checks;
  const covering = createCovering({ council, ledger, read, isValid });
  const { covered } = covering;
  const outcomes = createOutcomes(host, council);

  /**
   * The id of an open proposal of an equal decision, or a refusal if this steward has already voted for it by hand.
   * Undefined if a new proposal is needed.
   */
  const equalTo = (decision: Decision) => {
    const equal = ordering.signsDirectly() ? undefined : ordering.find(decision);
    if (!equal) return undefined;
    // If an equal proposal was withdrawn before, this steward needs its own. Otherwise a proposer who withdraws again
    // and again would also cancel what others have proposed.
    const isEqual = ({ record }: AgendaItem): boolean =>
      ordering.find(record.body.decision) === equal;
    const hasOwn = ordering.agenda().some((each) => each.record.author === self && isEqual(each));
    if (!hasOwn && ordering.withdrawn().some(isEqual)) return undefined;
    const open = equal.record.body.decision;
    if (checks.misfit(open) ?? checks.veto(open)) return undefined;
    return equal.byHand.includes(self)
      ? refused(
          'already_proposed',
          `that is proposal ${equal.record.id}, and this steward has voted for it: see "${commandLines.showCouncil}"`,
        )
      : accepted(equal.record.id);
  };

  const propose: NodeCouncil['propose'] = async (decision) =>
    council.objection() ??
    equalTo(decision) ??
    signing.propose(() => accepted(decision), 'by_person');
  const vote: NodeCouncil['vote'] = async (proposal) => {
    const voted = await signing.vote(proposal, 'by_person');
    if (!voted.ok || ordering.signsDirectly()) return voted;
    await outcomes.whenOrdered(proposal);
    // The certificate is durable when all earlier commits are. If the node has stopped, the vote is still valid.
    await write([]).catch(() => undefined);
    return voted;
  };

  /** Proposes a decision that a person asked for, and votes for it. */
  const decide = async (decision: Decision) => {
    const proposed = await propose(decision);
    const voted = proposed.ok ? await vote(proposed.value) : proposed;
    return voted.ok ? proposed : voted;
  };
  const founding = createFounding({ council, genesis, ledger, contest, read, decide });

  /** The next decision that this node proposes automatically, if any. */
  const due = (): Decision | undefined => founding.due() ?? succession.due();

  /** Proposes the due decision. A single steward also votes for it, and continues until nothing is due. */
  const proposeSteps = async (): Promise<{ readonly ok: boolean }> => {
    while (due()) {
      const isAlone = ordering.signsDirectly();
      // Another certificate may have arrived meanwhile, so the step that signs computes the due decision again.
      const proposed = await signing.propose(() => {
        const now = due();
        return now ? accepted(now) : refused('nothing_new', 'no step is due any more');
      }, 'by_node');
      if (!proposed.ok || !isAlone) return proposed;
      const voted = await signing.vote(proposed.value, 'by_node');
      if (!voted.ok) return voted;
    }
    return { ok: true };
  };
  let proposing: ReturnType<typeof proposeSteps> | undefined;
  const proposeDue: typeof proposeSteps = () =>
    (proposing ??= proposeSteps().finally(() => (proposing = undefined)));

  const automaticVotes = createAutomaticVotes({
    council,
    host,
    settings,
    ledger,
    commandLines,
    checks,
    covering,
    vote: signing.vote,
    due,
    proposeDue,
    write,
  });
  const { sign } = signing;
  const loops = [
    automaticVotes,
    createAutomaticOrdering({ council, host, isValid, covered, sign, write }),
  ];
  return {
    view: () => council.view(automaticVotes.abstention, { ...checks, covered }),
    certificates: () => chain.certificates(),
    checkpoint: council.checkpoint,
    propose,
    vote,
    withdraw: signing.withdraw,
    reopen: signing.reopen,
    openReplacements: eligibility.openFor,
    motionsOf: ordering.motionsOf,
    replacements: succession.views,
    successorOf: succession.successorOf,
    keysOf: succession.keysOf,
    noticeIn: succession.noticeIn,
    promised: succession.promised,
    wasLent: succession.wasLent,
    async announce(statement) {
      const notice = succession.notice(statement);
      if (!notice.ok) return notice;
      const fact = succession.noticeIn(notice.value)!.fact!;
      const decided = await decide(notice.value);
      if (!decided.ok) return decided;
      if (ordering.signsDirectly()) await proposeDue();
      return accepted({ id: decided.value, fact });
    },
    spell: founding.spell,
    start: () => loops.forEach((loop) => loop.start()),
    stop: () => [...loops, outcomes].forEach((each) => each.stop()),
  };
};
