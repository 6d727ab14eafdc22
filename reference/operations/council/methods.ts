/**
 * The node's `council` methods, with which the stewards make decisions: status, proposals, votes, withdrawals,
 * reopening, and the export of the certificates.
 */
import * as z from 'zod';
import type { CertificateFile } from '#contracts/certificates.ts';
import type { Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { obstacleLines } from '../credit/advice.ts';
import { obstaclesIn } from '../credit/shortfalls.ts';
import { waitingList } from '../joining/waiting.ts';
import { idPrefix, onlyOne } from '../shared/entries.ts';
import { change, method, none, notRunning, ok, type MethodAnswer } from '../shared/method.ts';
import { linkedMembers } from '../shared/people.ts';
import { addCurrency } from './currencies.ts';
import { decisionOf, wish } from './decisions.ts';
import { gist, withNamesIn } from './gist.ts';
import { grantLimitLines } from './grants.ts';
import { admitNewcomers, nameMembers } from './members.ts';
import { reopen, reopenWish } from './reopen.ts';
import { replace, unconfirmedList } from './replacements.ts';
import { status } from './status.ts';
import { afterWithdrawal, callToVote, certificateOf, outcomeOf, ownEqualTo } from './votes.ts';

/**
 * With several stewards, a steward's node must be running: a new signature must not contradict its earlier records,
 * which the others may store.
 */
const needsOthers = (node: Node) => {
  const { isSteward, office } = node.council.view();
  return isSteward && office.stewards.length > 1 ? notRunning(node) : undefined;
};

const propose = async (node: Node, asked: z.infer<typeof wish>) => {
  const objection = needsOthers(node);
  if (objection) return objection;
  if (asked.kind === 'replace') return replace(node, asked);
  if (asked.kind === 'member' || asked.kind === 'members') return nameMembers(node, asked);
  if (asked.kind === 'newcomers') return admitNewcomers(node, asked);
  if (asked.kind === 'currency') return addCurrency(node, asked);
  const decision = decisionOf(node, asked);
  if (!decision.ok) return decision;
  const unconfirmed = asked.anyway ? undefined : unconfirmedList(node, decision.value);
  if (unconfirmed) return unconfirmed;
  const words = gist(node, decision.value);
  const limits = decision.value.kind === 'grant' ? grantLimitLines(node, decision.value) : [];
  const isChoice = asked.kind === 'checkpoint' && (asked.deciding ?? []).length > 0;
  const proposed = await node.council.propose(decision.value);
  if (!proposed.ok) return withNames(node, proposed);
  // A running node votes for a checkpoint that decides no fork by itself. Any other proposal gets the
  // proposer's vote at once.
  const byHand = asked.kind !== 'checkpoint' || isChoice || node.address === undefined;
  const voted = byHand ? await node.council.vote(proposed.value) : undefined;
  const movedBalances =
    (isChoice || asked.kind === 'ruling') && certificateOf(node, proposed.value);
  return ok({
    id: proposed.value,
    gist: words,
    voted: voted?.ok ?? false,
    refused: voted && !voted.ok ? `${voted.status}: ${voted.reason}` : null,
    peers: linkedMembers(node).length,
    limits,
    notes: [
      ...(byHand ? callToVote(node, proposed.value) : []),
      ...(movedBalances ? obstacleLines(obstaclesIn(node), true) : []),
    ],
  });
};

/** The refusal for a proposal that is already certified. The last steward to vote often gets it. */
const decidedAlready = (node: Node, prefix: string) => {
  const decided = certificateOf(node, prefix);
  return (
    decided &&
    refused(
      'proposal_not_open',
      `${prefix} has enough votes already: it is certificate ${decided.proposal.body.number}`,
    )
  );
};

const notOpen = (node: Node, prefix: string) => {
  const { dropped, withdrawn } = node.council.view();
  const passedOver = [...withdrawn, ...dropped].find(({ record }) => record.id.startsWith(prefix));
  return (
    passedOver && refused('proposal_not_open', `${prefix} was passed over: ${passedOver.reason}`)
  );
};

/** The open proposal whose id has this prefix, or a refusal that explains what has become of it. */
const findOpen = (node: Node, prefix: string) => {
  const { open, covered } = node.council.view();
  const found = onlyOne(
    [...open, ...covered].map(({ record }) => record).filter(({ id }) => id.startsWith(prefix)),
    {
      what: `open proposal ${prefix}`,
      unknown: 'proposal_unknown',
      ambiguous: 'proposal_ambiguous',
      signedBy: prefix,
    },
    ({ id }) => id,
  );
  return found.ok ? found : (decidedAlready(node, prefix) ?? notOpen(node, prefix) ?? found);
};

const voteWish = z.strictObject({ id: idPrefix, anyway: z.boolean().optional() });

const vote = async (node: Node, asked: z.infer<typeof voteWish>) => {
  const found = needsOthers(node) ?? findOpen(node, asked.id);
  if (!found.ok) return found;
  const { id } = found.value;
  const { decision } = found.value.body;
  const objection = asked.anyway ? undefined : unconfirmedList(node, decision);
  if (objection) return objection;
  const words = gist(node, decision);
  const voted = await node.council.vote(id);
  if (!voted.ok) return voted;
  const notes = [...outcomeOf(node, id), ...ownEqualTo(node, id)];
  return ok({
    id: voted.value,
    proposal: id,
    gist: words,
    peers: linkedMembers(node).length,
    notes,
  });
};

const withdraw = async (node: Node, asked: { readonly id: string }) => {
  const found = needsOthers(node) ?? findOpen(node, asked.id);
  if (!found.ok) return found;
  const { id, body } = found.value;
  const signed = await node.council.withdraw(id);
  if (!signed.ok) return signed;
  return ok({
    id: signed.value,
    proposal: id,
    gist: gist(node, body.decision),
    peers: linkedMembers(node).length,
    notes: afterWithdrawal(node, body.decision),
  });
};

const certificates = (node: Node) => {
  const file: CertificateFile = {
    kind: 'icn/certificates/1',
    network: node.network.id,
    certificates: node.council.certificates(),
  };
  return ok({ ...file, certificates: file.certificates as unknown as readonly Json[] });
};

/** Replaces the DIDs in a refusal with names, which people know better. */
const withNames = <Value = never, Status extends string = string>(
  node: Node,
  answer: MethodAnswer<Value, Status>,
): MethodAnswer<Value, Status> =>
  answer.ok ? answer : refused(answer.status, withNamesIn(node, answer.reason));

export const councilMethods = {
  'council.status': method(
    'shows stewards, certificates, open proposals and evidence',
    none,
    status,
  ),
  'council.waiting': method('lists the newcomers who wait for admission', none, (node) =>
    ok(waitingList(node)),
  ),
  'council.propose': change('proposes the next certificate', wish, async (node, asked) => {
    // Only the refusal `not_a_steward` gets names, because the others repeat a DID that was typed.
    const answer = await propose(node, asked);
    return !answer.ok && answer.status === 'not_a_steward' ? withNames(node, answer) : answer;
  }),
  'council.vote': change('votes for an open proposal', voteWish, async (node, asked) =>
    withNames(node, await vote(node, asked)),
  ),
  'council.withdraw': change(
    'takes back an own proposal',
    z.strictObject({ id: idPrefix }),
    async (node, asked) => withNames(node, await withdraw(node, asked)),
  ),
  'council.reopen': change(
    'agrees to vote again on a certificate whose votes are split',
    reopenWish,
    async (node, asked) => withNames(node, needsOthers(node) ?? (await reopen(node, asked))),
  ),
  'council.export': method(
    'lists all certificates, in the format of their file',
    none,
    certificates,
  ),
};
