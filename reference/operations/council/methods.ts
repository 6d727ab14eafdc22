/** The council in a node: its state, proposals, votes, and the chain of certificates for a file. */
import * as z from 'zod';
import type {
  CertificateFile,
  CouncilEvidence,
  CouncilView,
  OpenProposal,
  ProposalView,
} from '#contracts/certificates.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { idPrefix, onlyOne } from '../entries.ts';
import { change, method, none, notRunning, ok, type MethodAnswer } from '../method.ts';
import { nameOf } from '../people.ts';
import { voteWanted } from './calls.ts';
import { addCurrency } from './currencies.ts';
import { decisionOf, gist, named, subjectOf, wish } from './decisions.ts';
import { nameMembers } from './members.ts';
import { replace, replacementView } from './replacements.ts';
import { callToVote, splitBy } from './votes.ts';

/** Proofs in one answer; each convicts its steward alone. */
const EVIDENCE_SHOWN = 100;

const proposalView = (node: Node, { record, state, voters }: ProposalView) => ({
  id: record.id,
  number: record.body.number,
  kind: record.body.decision.kind,
  subject: subjectOf(node, record.body.decision),
  by: nameOf(record.author, node.network.genesis),
  gist: gist(node, record.body.decision),
  state,
  votes: named(node, voters),
});

const openView = (node: Node, { abstention, ...proposal }: OpenProposal) => ({
  ...proposalView(node, proposal),
  abstention: abstention
    ? {
        ...abstention,
        reason: abstention.reason.replaceAll(/did:key:\w+/g, (did) =>
          nameOf(did as Did, node.network.genesis),
        ),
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

/** Stewards who have not voted while there is something to vote for. */
const missingVotes = (node: Node, { office, open }: CouncilView): readonly string[] => {
  const voters = new Set(open.flatMap((each) => each.voters));
  return open.length === 0
    ? []
    : named(
        node,
        office.stewards.filter((did) => !voters.has(did)),
      );
};

/** What this steward proposed, and nobody has decided or proposed again. Checkpoints come by themselves. */
const notChosen = (node: Node, { passedOver, open }: CouncilView): readonly string[] => {
  const own = passedOver
    .map(({ record }) => record.body.decision)
    .filter((decision) => subjectOf(node, decision) !== 'checkpoint');
  if (own.length === 0) return [];
  const others = [...node.council.certificates().map(({ proposal }) => proposal), ...open.map(({ record }) => record)]; // prettier-ignore
  const decided = new Set(others.map(({ body }) => gist(node, body.decision)));
  return [...new Set(own.map((decision) => gist(node, decision)))].filter((each) => !decided.has(each)); // prettier-ignore
};

const status = (node: Node) => {
  const { council } = node;
  const view = council.view();
  const last = council.certificates().at(-1);
  const { genesis } = node.network;
  return ok({
    stewards: named(node, view.office.stewards),
    epoch: view.office.epoch,
    quorum: view.office.quorum,
    isSteward: view.isSteward,
    obstacle: view.obstacle ?? null,
    certified: view.certified,
    accepted: view.accepted,
    hindrance: view.hindrance
      ? { number: view.hindrance.number, missing: view.hindrance.missing.length, reason: view.hindrance.reason } // prettier-ignore
      : null,
    last: last
      ? { id: last.proposal.id, kind: last.proposal.body.decision.kind, subject: subjectOf(node, last.proposal.body.decision), gist: gist(node, last.proposal.body.decision) } // prettier-ignore
      : null,
    next: view.next.number,
    onTurn: view.onTurn === undefined ? null : nameOf(view.onTurn, genesis),
    open: view.open.map((each) => openView(node, each)),
    voted: view.voted ?? null,
    waitsFor: missingVotes(node, view),
    notChosen: notChosen(node, view),
    replacements: council.replacements().map((each) => replacementView(node, each)),
    /** What notices promised and stewards have not certified. */
    promised: council.promised().map((decision) => gist(node, decision)),
    /** Founding members without a name. */
    unnamed: unnamedIn(genesis),
    undecidable: view.undecidable,
    broken: view.broken ? { ...view.broken } : null,
    evidence: view.evidence.slice(0, EVIDENCE_SHOWN).map((each) => evidenceView(node, each)),
  });
};

/** Where several stewards decide, each signs only what fits what the others hold of it. */
const needsOthers = (node: Node) => {
  const { isSteward, office } = node.council.view();
  return isSteward && office.stewards.length > 1 ? notRunning(node) : undefined;
};

const propose = async (node: Node, asked: z.infer<typeof wish>) => {
  // Nobody gives a vote to a checkpoint at once: nodes vote for it in turn.
  const isSure = asked.anyway === true || asked.kind === 'checkpoint';
  const objection = needsOthers(node) ?? (isSure ? undefined : voteWanted(node)) ?? splitBy(node);
  if (objection) return objection;
  if (asked.kind === 'replace') return replace(node, asked);
  if (asked.kind === 'member' || asked.kind === 'members') return nameMembers(node, asked);
  if (asked.kind === 'currency') return addCurrency(node, asked);
  const decision = decisionOf(node, asked);
  if (!decision.ok) return decision;
  const proposed = await node.council.propose(decision.value);
  if (!proposed.ok) return proposed;
  // A running node votes for a plain checkpoint in its turn. All else is a vote of the person who proposes it.
  const byHand =
    asked.kind !== 'checkpoint' || (asked.deciding ?? []).length > 0 || node.address === undefined;
  const voted = byHand ? await node.council.vote(proposed.value) : undefined;
  return ok({
    id: proposed.value,
    gist: gist(node, decision.value),
    voted: voted?.ok ?? false,
    refused: voted && !voted.ok ? `${voted.status}: ${voted.reason}` : null,
    peers: node.peers().length,
    notes: byHand ? callToVote(node, proposed.value) : [],
  });
};

/** The last steward to vote is often late: enough others have. */
const decidedAlready = (node: Node, prefix: string) => {
  const decided = node.council
    .certificates()
    .find(({ proposal }) => proposal.id.startsWith(prefix));
  return decided && refused('proposal_not_open', `${prefix} has enough votes already: it is certificate ${decided.proposal.body.number}`); // prettier-ignore
};

const vote = async (node: Node, asked: { readonly id: string }) => {
  const alone = needsOthers(node);
  if (alone) return alone;
  const open = node.council.view().open;
  const found = onlyOne(
    open.filter(({ record }) => record.id.startsWith(asked.id)),
    {
      what: `open proposal ${asked.id}`,
      unknown: 'proposal_unknown',
      ambiguous: 'proposal_ambiguous',
    },
    ({ record }) => record.id,
  );
  if (!found.ok) return decidedAlready(node, asked.id) ?? found;
  const { id } = found.value.record;
  const split = splitBy(node, id);
  if (split) return split;
  const { decision } = found.value.record.body;
  const words = gist(node, decision);
  const voted = await node.council.vote(id);
  return voted.ok
    ? ok({ id: voted.value, proposal: id, gist: words, peers: node.peers().length })
    : voted;
};

const certificates = (node: Node) => {
  const file: CertificateFile = {
    kind: 'icn/certificates/1',
    network: node.network.id,
    certificates: node.council.certificates(),
  };
  return ok({ ...file, certificates: file.certificates as unknown as readonly Json[] });
};

/** Whom to ask in place of this node: people know names. */
const withNames = <Value, Status extends string>(
  node: Node,
  answer: MethodAnswer<Value, Status>,
): MethodAnswer<Value, Status> =>
  !answer.ok && answer.status === 'not_a_steward'
    ? refused(answer.status, `stewards now: ${named(node, node.council.view().office.stewards).join(', ')}`) // prettier-ignore
    : answer;

export const councilMethods = {
  'council.status': method(
    'shows stewards, certificates, open proposals and evidence',
    none,
    status,
  ),
  'council.propose': change('proposes the next certificate', wish, async (node, asked) =>
    withNames(node, await propose(node, asked)),
  ),
  'council.vote': change(
    'votes for an open proposal',
    z.strictObject({ id: idPrefix }),
    async (node, asked) => withNames(node, await vote(node, asked)),
  ),
  'council.export': method(
    'lists all certificates, in the format of their file',
    none,
    certificates,
  ),
};
