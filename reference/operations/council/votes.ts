/**
 * The rules and messages for the votes that stewards give by hand: which proposals wait for one, and what a steward is
 * told after a proposal, a vote or a withdrawal.
 */
import type {
  Abstention,
  Certificate,
  CouncilView,
  Decision,
  OpenProposal,
} from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import { nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';

/** The reasons for which a node leaves a vote to its steward. */
export const BY_HAND: readonly Abstention[] = ['needs_a_person', 'decides_a_fork', 'votes_by_hand'];

/** A steward cannot vote no, so the reminders of a proposal end after this many certificates. */
export const REMINDED_NUMBERS = 10;

/** The proposals of which this steward is reminded: they lack votes, and its node gives none by itself. */
export const leftToPerson = ({
  office,
  open,
  next,
  broken,
}: CouncilView): readonly OpenProposal[] =>
  open.filter(
    ({ record, voters, abstention }) =>
      !broken &&
      voters.length < office.quorum &&
      abstention &&
      BY_HAND.includes(abstention.why) &&
      next.number - record.body.number < REMINDED_NUMBERS,
  );

/** The certificate that has decided the proposal whose id begins like this. */
export const certificateOf = ({ council }: Node, prefix: string): Certificate | undefined =>
  council
    .certificates()
    .findLast(({ proposal: { id } }) =>
      [id, ...council.motionsOf(id)].some((each) => each.startsWith(prefix)),
    );

const equalAmong = (
  open: readonly OpenProposal[],
  decision: Decision,
): readonly OpenProposal['record'][] =>
  open
    .map(({ record }) => record)
    .filter(({ body }) => JSON.stringify(body.decision) === JSON.stringify(decision));

/** A vote can renew the steward's own proposal. She needs its new id to withdraw it. */
export const ownEqualTo = (node: Node, proposal: RecordId): readonly string[] => {
  const { open } = node.council.view();
  const voted = open.find(({ record }) => record.id === proposal)?.record;
  if (!voted || voted.author === node.did) return [];
  const own = equalAmong(open, voted.body.decision).find(({ author }) => author === node.did);
  return own
    ? [`you proposed the same earlier, so it is also open as your proposal ${short(own.id)}`]
    : [];
};

/** What has become of a proposal that has enough votes; nothing if it lacks some, or one steward decides alone. */
export const outcomeOf = (node: Node, proposal: RecordId): readonly string[] => {
  const { office, open, next, undecidable } = node.council.view();
  const waiting = open.find(({ record }) => record.id === proposal);
  if (waiting) {
    if (waiting.voters.length < office.quorum) return [];
    return undecidable
      ? [
          `it has enough votes, but earlier votes for number ${next.number} are split. "npm run node council status" shows the way out`,
        ]
      : ['it has enough votes. "npm run node council status" shows what it waits for'];
  }
  const certified = certificateOf(node, proposal);
  return certified && certified.votes.length > 1
    ? [`it is certificate ${certified.proposal.body.number}`]
    : [];
};

const listOf = (node: Node, stewards: readonly Did[]): string =>
  stewards.map((did) => nameOf(did, node.network.genesis)).join(', ');

/** What happens next to a new proposal; nothing where one steward decides alone. */
export const callToVote = (node: Node, proposal: RecordId): readonly string[] => {
  const {
    office: { quorum },
    open,
  } = node.council.view();
  const outcome = outcomeOf(node, proposal);
  const decision = open.find(({ record }) => record.id === proposal)?.record.body.decision;
  const unaware = decision ? node.council.hiddenFrom(decision) : [];
  const hidden =
    unaware.length > 0
      ? [
          `earlier versions do not show it, and these stewards may run one: ${listOf(node, unaware)}`,
        ]
      : [];
  return quorum > 1 && outcome.length === 0 && !certificateOf(node, proposal)
    ? [
        `it takes ${quorum} votes: the other stewards type "npm run node council vote ${short(proposal)}"`,
        ...hidden,
        ...ownEqualTo(node, proposal),
      ]
    : outcome;
};

/** How a withdrawn decision can still be certified. */
export const afterWithdrawal = (node: Node, decision: Decision): readonly string[] => {
  const { office, open, ordering } = node.council.view();
  const { stewards, quorum } = office;
  const [equal] = equalAmong(open, decision);
  return [
    ...(equal
      ? [`${listOf(node, [equal.author])} has proposed the same, and ${short(equal.id)} stays open`]
      : []),
    ...(quorum < stewards.length
      ? [
          `it can still be certified if the nodes of ${quorum} other stewards begin to order it before they get the withdrawal`,
        ]
      : []),
    ...((node.decisions.carriedBy(decision) ?? decision).kind === 'checkpoint'
      ? ['a checkpoint also goes on if other nodes have approved it automatically by then']
      : []),
    ...(ordering.withoutWithdrawals.length > 0
      ? [
          `earlier versions ignore a withdrawal. Ask these stewards not to vote for it: ${listOf(node, ordering.withoutWithdrawals)}`,
        ]
      : []),
  ];
};

/**
 * Nobody takes a direct vote back, so a steward is kept from the one that splits the council.
 *
 * Refuses a vote after which no proposal for the next number could reach the quorum, if one still can. Without an id
 * it is the vote for a new proposal. Only votes that this node holds count.
 */
export const splitBy = (node: Node, id?: RecordId): Refused<'votes_split'> | undefined => {
  const { office, open, next, voted, isSteward, ordering } = node.council.view();
  if (!isSteward || voted !== undefined || ordering.mode !== 'direct') return undefined;
  const left = office.stewards.length - new Set(open.flatMap(({ voters }) => voters)).size;
  const votes = open.map(({ voters }) => voters.length);
  const after = open.map(({ record, voters }) => voters.length + (record.id === id ? 1 : 0));
  const canDecide = Math.max(0, ...votes) + left >= office.quorum;
  const canStill = Math.max(id === undefined ? 1 : 0, ...after) + left - 1 >= office.quorum;
  return canDecide && !canStill
    ? refused(
        'votes_split',
        `the votes for number ${next.number} would stay split, because no vote is taken back. Then the stewards could decide nothing until they reopen it. Vote for a proposal that can still get ${office.quorum} votes: "npm run node council status" shows them`,
      )
    : undefined;
};
