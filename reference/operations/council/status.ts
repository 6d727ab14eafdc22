/** The answer to `council.status`: stewards, certificates, open proposals, and whose votes are missing. */
import type {
  Certificate,
  CouncilEvidence,
  CouncilView,
  OpenProposal,
  PassedOver,
  ProposalView,
} from '#contracts/certificates.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { obstaclesIn } from '../credit/shortfalls.ts';
import { openRequestCount } from '../joining/requests.ts';
import { ok } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { gist, named, subjectOf, withNamesIn } from './gist.ts';
import { oldKeyIn, replacementView } from './replacements.ts';

/** The most proofs, and the most proposals that were passed over, in one answer. */
const SHOWN_MAX = 100;

const proposalView = (node: Node, { record, state, voters }: ProposalView) => ({
  id: record.id,
  number: record.body.number,
  kind: record.body.decision.kind,
  subject: subjectOf(node, record.body.decision),
  by: nameOf(record.author, node.network.genesis),
  timestamp: record.timestamp,
  gist: gist(node, record.body.decision),
  state,
  votes: named(node, voters),
});

const passedOverViews = (node: Node, all: readonly PassedOver[]) =>
  all.slice(-SHOWN_MAX).map((each) => ({
    ...proposalView(node, each),
    reason: withNamesIn(node, each.reason),
    isRecent: each.isRecent,
  }));

const openView = (node: Node, { abstention, ...proposal }: OpenProposal) => ({
  ...proposalView(node, proposal),
  warning: oldKeyIn(node, proposal.record.body.decision) ?? null,
  isRefused: node.council
    .openReplacements(proposal.record.body.decision)
    .some(({ isOverruled }) => !isOverruled),
  abstention: abstention
    ? {
        ...abstention,
        reason: withNamesIn(node, abstention.reason),
        ...(abstention.why === 'waits_for_turn' &&
          node.address === undefined && { reason: 'votes when it runs: npm run node start' }),
      }
    : null,
});

const evidenceView = (node: Node, { steward, epoch, number, records }: CouncilEvidence) => ({
  steward: nameOf(steward, node.network.genesis),
  epoch,
  number,
  kind: records[0].kind,
  records: records.map(({ id }) => id),
});

const unnamedIn = ({ grants, names }: Genesis): readonly Did[] => {
  const named = new Set(Object.values(names));
  return [...new Set(grants.map(({ account }) => account))].filter((did) => !named.has(did));
};

/** The stewards whose vote is missing for an open proposal. */
const missingVotes = (node: Node, { office, open }: CouncilView): readonly string[] =>
  named(
    node,
    office.stewards.filter((steward) =>
      open.some(({ voters }) => voters.length < office.quorum && !voters.includes(steward)),
    ),
  );

/** `id` is the one that people have voted for. With ordering, the record of the certificate has another id. */
const certificateView = (node: Node, { proposal: { id, body } }: Certificate) => ({
  id: node.council.motionsOf(id)[0] ?? id,
  certificate: id,
  kind: body.decision.kind,
  subject: subjectOf(node, body.decision),
  gist: gist(node, body.decision, body.number),
});

const orderingView = (node: Node, { ordering }: CouncilView) => ({
  ...ordering,
  unannounced: named(node, ordering.unannounced),
  proposesDirectly: ordering.mode === 'direct',
  tied: ordering.tied.map((each) => ({
    ...each,
    steward: nameOf(each.steward, node.network.genesis),
  })),
  completable: ordering.completable.map((each) => ({
    ...each,
    stewards: named(node, each.stewards),
  })),
  awaited: ordering.awaited
    ? { ...ordering.awaited, stewards: named(node, ordering.awaited.stewards) }
    : null,
  reopenedBy: named(node, ordering.reopenedBy),
});

/**
 * This steward's recent proposals that were passed over, and that nobody has decided or proposed again. The steward is
 * advised to repeat them. Checkpoints are left out: they may come from a daily job, or from the node itself when a key
 * is replaced.
 */
const notChosen = (node: Node, { passedOver, open }: CouncilView): readonly string[] => {
  const own = passedOver
    .map(({ record }) => record.body.decision)
    .filter((decision) => subjectOf(node, decision) !== 'checkpoint');
  if (own.length === 0) return [];
  const others = [
    ...node.council.certificates().map(({ proposal }) => proposal),
    ...open.map(({ record }) => record),
  ];
  const decided = new Set(
    others
      .filter(({ body }) => subjectOf(node, body.decision) !== 'checkpoint')
      .map(({ body }) => gist(node, body.decision)),
  );
  return [...new Set(own.map((decision) => gist(node, decision)))].filter(
    (each) => !decided.has(each),
  );
};

export const status = (node: Node) => {
  const { council } = node;
  const view = council.view();
  const last = council.certificates().at(-1);
  const { genesis } = node.network;
  const { councilWait } = node.home();
  return ok({
    stewards: named(node, view.office.stewards),
    epoch: view.office.epoch,
    quorum: view.office.quorum,
    isSteward: view.isSteward,
    councilWait: councilWait
      ? { ...councilWait, stewards: named(node, councilWait.stewards) }
      : null,
    obstacle: view.obstacle ?? null,
    certified: view.certified,
    accepted: view.accepted,
    hindrance: view.hindrance
      ? {
          number: view.hindrance.number,
          missing: view.hindrance.missing.length,
          reason: view.hindrance.reason,
        }
      : null,
    last: last ? certificateView(node, last) : null,
    next: view.next.number,
    onTurn: view.onTurn === undefined ? null : nameOf(view.onTurn, genesis),
    open: view.open.map((each) => openView(node, each)),
    voted: view.voted ?? null,
    waitsFor: missingVotes(node, view),
    notChosen: notChosen(node, view),
    passedOver: passedOverViews(node, view.dropped),
    withdrawn: passedOverViews(node, view.withdrawn),
    covered: view.covered.length,
    ordering: orderingView(node, view),
    replacements: council.replacements().map((each) => replacementView(node, each)),
    /**
     * The grants that a notice (a decision about a new name, currency or key) has promised, and that are not certified.
     */
    promised: council.promised().map((decision) => gist(node, decision)),
    /** Founding members without a name. */
    unnamed: unnamedIn(genesis),
    /** How many newcomers ask to join. */
    requests: openRequestCount(node),
    ...obstaclesIn(node),
    undecidable: view.undecidable,
    broken: view.broken ? { ...view.broken } : null,
    evidence: view.evidence.slice(0, SHOWN_MAX).map((each) => evidenceView(node, each)),
  });
};
