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
import type { RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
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

/** What happens next to a new proposal; nothing where one steward decides alone. */
export const callToVote = (node: Node, proposal: RecordId): readonly string[] => {
  const { quorum } = node.council.view().office;
  const outcome = outcomeOf(node, proposal);
  return quorum > 1 && outcome.length === 0 && !certificateOf(node, proposal)
    ? [
        `it takes ${quorum} votes: the other stewards type "npm run node council vote ${short(proposal)}"`,
        ...ownEqualTo(node, proposal),
      ]
    : outcome;
};

/** How a withdrawn decision can still be certified. */
export const afterWithdrawal = (node: Node, decision: Decision): readonly string[] => {
  const { office, open } = node.council.view();
  const { stewards, quorum } = office;
  const [equal] = equalAmong(open, decision);
  return [
    ...(equal
      ? [
          `${nameOf(equal.author, node.network.genesis)} has proposed the same, and ${short(equal.id)} stays open`,
        ]
      : []),
    ...(quorum < stewards.length
      ? [
          `it can still be certified if the nodes of ${quorum} other stewards begin to order it before they get the withdrawal`,
        ]
      : []),
    ...((node.decisions.carriedBy(decision) ?? decision).kind === 'checkpoint'
      ? ['a checkpoint also goes on if other nodes have approved it automatically by then']
      : []),
  ];
};
