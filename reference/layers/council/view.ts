/**
 * Builds the `CouncilView`, which describes the state of the council for people: the open proposals, those that will
 * not be certified, and what blocks the next certificate.
 */
import type {
  Council,
  CouncilEvidence,
  CouncilView,
  OpenProposal,
  PassedOver,
  ProposalView,
} from '#contracts/certificates.ts';
import type { Validity } from '#contracts/council.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { AgendaItem, Ordering } from '#contracts/ordering.ts';
import type { Acceptance } from './acceptance.ts';
import { openIn, turnsIn } from './chain.ts';

/** A proposal that was passed over is reported as recent for this many certificate numbers. */
const RECENT_NUMBERS = 10;

export interface ViewOptions {
  readonly self: Did;
  readonly chain: Council;
  readonly ordering: Ordering;
  readonly acceptance: Pick<Acceptance, 'accepted' | 'hindrance'>;
  readonly evidence: readonly CouncilEvidence[];
  readonly judge: (proposal: ProposalView) => OpenProposal['abstention'];
  readonly validity: Validity | undefined;
}

const asOpen = ({ record, approvers }: AgendaItem): ProposalView => ({
  record,
  state: 'open',
  voters: approvers,
});

/** The proposals that a steward can approve, with the stewards who have done so. */
export const openOf = (ordering: Ordering): readonly ProposalView[] =>
  ordering.agenda().map(asOpen);

const asPassedOver = ({ next }: Council, item: AgendaItem, reason: string): PassedOver => ({
  ...asOpen(item),
  state: 'passed_over',
  reason,
  isRecent: next.number - item.lastNumber <= RECENT_NUMBERS,
});

/** Proposals of the agenda that will not be certified, each with the reason. */
const passedOverOf = (
  { chain, ordering, validity }: ViewOptions,
  covered: ReadonlySet<RecordId>,
): readonly PassedOver[] => [
  ...ordering.lapsed().map((item) => asPassedOver(chain, item, 'the stewards have changed')),
  ...ordering.agenda().flatMap((item) => {
    const { id, body } = item.record;
    const fault = body.number < chain.next.number ? validity?.faultOf(body.decision) : undefined;
    if (fault === undefined) return [];
    // Nothing is lost if a newer checkpoint covers this one, so it is not reported as recent.
    return covered.has(id)
      ? { ...asPassedOver(chain, item, 'a newer checkpoint covers it'), isRecent: false }
      : asPassedOver(chain, item, fault);
  }),
];

/** The binding proposals of a steward that lost to another proposal at one of the recent numbers. */
const beatenIn = (chain: Council, steward: Did): readonly ProposalView[] =>
  chain
    .certificates(Math.max(0, chain.next.number - 1 - RECENT_NUMBERS))
    .flatMap(({ proposal: { body } }) => chain.proposals(body.epoch, body.number))
    .filter(({ state, record }) => state === 'passed_over' && record.author === steward);

/** Whether the binding votes are split so that no proposal can get a quorum any more. */
const isSplit = (chain: Council): boolean => {
  const { stewards, quorum } = chain.office;
  const open = openIn(chain);
  const voters = new Set(open.flatMap((each) => each.voters));
  const left = stewards.length - voters.size;
  const best = Math.max(0, ...open.map((each) => each.voters.length));
  return voters.size > 0 && best + left < quorum;
};

export const viewOf = (options: ViewOptions): CouncilView => {
  const { self, chain, ordering, acceptance, evidence, judge, validity } = options;
  const { office, next } = chain;
  const isSteward = office.stewards.includes(self);
  const covered = validity?.covered?.() ?? new Set<RecordId>();
  const dropped = passedOverOf(options, covered);
  const withdrawn = ordering
    .withdrawn()
    .map((item) => asPassedOver(chain, item, 'its proposer has withdrawn it'));
  const isLeft = ({ record }: ProposalView): boolean =>
    !dropped.some((each) => each.record === record);
  const left = openOf(ordering).filter(isLeft);
  const open = left.filter(({ record }) => !covered.has(record.id));
  const mayVote = ({ voters }: ProposalView): boolean => isSteward && !voters.includes(self);
  const progress = ordering.view(
    (decision) => validity?.isValid(decision) ?? true,
    (decision) => validity?.objectionTo?.(decision),
  );
  return {
    office,
    next,
    obstacle: chain.obstacle,
    broken: chain.broken,
    voted: open.findLast(({ voters }) => voters.includes(self))?.record.id,
    isSteward,
    certified: next.number - 1,
    accepted: acceptance.accepted.length,
    hindrance: acceptance.hindrance,
    onTurn: turnsIn(chain)[0],
    open: open.map((each) => ({ ...each, abstention: mayVote(each) ? judge(each) : undefined })),
    passedOver: [
      // A binding proposal without votes was signed only for ordering, and its decision is still on the agenda.
      ...beatenIn(chain, self)
        .filter(({ voters }) => voters.length > 0)
        .filter(({ record }) => withdrawn.every((each) => each.record !== record)),
      ...dropped.filter(({ record, isRecent }) => isRecent && record.author === self),
    ],
    dropped,
    withdrawn,
    covered: left.filter(({ record }) => covered.has(record.id)),
    undecidable: isSplit(chain) && !progress.isReopened,
    ordering: progress,
    evidence,
  };
};
