/**
 * The steward: how an operator takes part in the council.
 *
 * People propose and vote (`signing.ts`). The node votes for checkpoints by itself (`automatic-votes.ts`). It proposes
 * the next steps after a notice, and how founding names are written (`founding.ts`).
 */
import type { Decision, NodeCouncil } from '#contracts/certificates.ts';
import type { Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { NO_OBJECTION } from '#contracts/objections.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import type { DisputeBody, SignedRecord } from '#contracts/records.ts';
import type { CouncilSettings } from '#contracts/settings.ts';
import type { Contests } from '../authoring/contest.ts';
import { createAutomaticVotes, type AutomaticVotes } from './automatic-votes.ts';
import { createFounding } from './founding.ts';
import { createSigning, type SigningOptions } from './signing.ts';

export interface StewardOptions extends Omit<SigningOptions, 'veto'> {
  readonly host: Pick<Host, 'after' | 'monotonic' | 'log'>;
  readonly settings: CouncilSettings;
  readonly contest: Contests['contest'];
  readonly read: (id: RecordId) => SignedRecord | undefined;
}

export type Steward = NodeCouncil & Pick<AutomaticVotes, 'start' | 'stop'>;

export const createSteward = (options: StewardOptions): Steward => {
  const { host, settings, genesis, council, ledger, read, author, publish, contest } = options;
  const { isWitnessed, commandLines } = options;
  const { chain, succession } = council;
  const signing = createSigning({
    council,
    genesis,
    ledger,
    author,
    publish,
    commandLines,
    isWitnessed,
    veto: (proposal) => automaticVotes.veto(proposal),
  });
  const disputeFor = createDisputeFor({ council, ledger, contest, read });

  const propose: NodeCouncil['propose'] = async (decision) =>
    council.objection() ?? signing.propose((await disputeFor(decision))(decision));

  /** Proposes what somebody asked for, and votes for it. */
  const decide = async (decision: Decision) => {
    const proposed = await propose(decision);
    const voted = proposed.ok ? await signing.vote(proposed.value) : proposed;
    return voted.ok ? proposed : voted;
  };
  const founding = createFounding({ council, genesis, ledger, contest, read, decide });

  /** What this node proposes by itself. */
  const due = (): Decision | undefined => founding.due() ?? succession.due();

  /** Proposes that; a steward who decides alone goes on to the end. */
  const proposeSteps = async (): Promise<void> => {
    for (let next = due(); next; next = due()) {
      const isAlone = chain.office.stewards.length === 1;
      const withDispute = await disputeFor(next);
      // Another certificate may have come in between: what is due is worked out again as it is signed.
      const proposed = await signing.proposeNow(() => {
        const now = due();
        return now ? accepted(withDispute(now)) : refused('nothing_new', 'no step is due any more');
      });
      const voted = proposed.ok && isAlone ? await signing.vote(proposed.value) : undefined;
      if (!voted?.ok || !isAlone) return;
    }
  };
  let proposing: Promise<void> | undefined;
  const proposeDue = (): Promise<void> =>
    (proposing ??= proposeSteps().finally(() => (proposing = undefined)));

  const automaticVotes = createAutomaticVotes({
    council,
    host,
    settings,
    ledger,
    commandLines,
    vote: signing.vote,
    isDue: () => due() !== undefined,
    proposeDue,
  });
  return {
    view: () => council.view(automaticVotes.abstention),
    certificates: () => chain.certificates(),
    checkpoint: council.checkpoint,
    propose,
    vote: signing.vote,
    replacements: succession.views,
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
      if (chain.office.stewards.length === 1) await proposeDue();
      return accepted({ id: decided.value, fact });
    },
    spell: founding.spell,
    start: automaticVotes.start,
    stop: automaticVotes.stop,
  };
};

type DisputeForOptions = Pick<StewardOptions, 'council' | 'ledger' | 'contest' | 'read'>;

/**
 * Gives a function that adds a dispute to a ruling which ends none.
 *
 * Nodes of earlier versions vote only for rulings that end a dispute. So if there are other stewards, this steward
 * files a dispute about nothing. One that it has filed before is used again.
 */
const createDisputeFor =
  ({ council: { self, chain, succession }, ledger, contest, read }: DisputeForOptions) =>
  async (decision: Decision): Promise<(decision: Decision) => Decision> => {
    const needsOne = decision.kind === 'ruling' && succession.needsNoDispute(decision);
    if (!needsOne || chain.office.stewards.length === 1) return (same) => same;
    const { topic } = decision;
    const filed = ledger
      .disputes(topic)
      .filter(({ filer, state }) => filer === self && state !== 'ruled')
      .find(({ id }) => (read(id)?.body as DisputeBody | undefined)?.reason === NO_OBJECTION);
    const dispute = filed ? accepted(filed.id) : await contest(topic, NO_OBJECTION);
    return (ruling) =>
      dispute.ok && ruling.kind === 'ruling' && succession.needsNoDispute(ruling)
        ? { ...ruling, dispute: dispute.value }
        : ruling;
  };
