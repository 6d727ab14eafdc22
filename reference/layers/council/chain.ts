/**
 * Builds the council's chain of certificates from proposals and votes, which may arrive in any order.
 *
 * The stewards are the members who make a network's final decisions. An _office_ is a list of stewards with its quorum,
 * and each new office begins a new _epoch_.
 *
 * A certificate is a proposal with the votes of a quorum of the stewards in office. It refers to the certificate before
 * it. Unless too many stewards are Byzantine, two quorums share an honest one, who votes once for each number. Then no
 * number has two certificates (`swarm.quorum` has the arithmetic).
 *
 * If a steward votes twice, both votes count, and both are evidence. If the second vote took the first one back, a
 * certificate could be valid on one node and not on another.
 *
 * A vote may arrive before its proposal, and a later number before an earlier one. The chain keeps both until the rest
 * arrives.
 */
import type {
  Certificate,
  Council,
  CouncilEvidence,
  CouncilOptions,
  CouncilStatus,
  Office,
  ProposalState,
  ProposalView,
} from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { faultOf, faultOfOffice } from './decisions.ts';

export type Proposal = SignedRecord<'icn/proposal/1'>;
export type Vote = SignedRecord<'icn/vote/1'>;

export interface Chain extends Council {
  /** The stewards and the quorum of an epoch. Undefined if the epoch has not begun. */
  officeOf(epoch: number): Office | undefined;
}

export const isProposal = (record: SignedRecord): record is Proposal =>
  record.kind === 'icn/proposal/1';
export const isVote = (record: SignedRecord): record is Vote => record.kind === 'icn/vote/1';

/** The proposal that a record supports: a proposal supports itself. */
const supportedBy = (record: Proposal | Vote): RecordId =>
  isVote(record) ? record.body.proposal : record.id;

const byAuthor = (left: SignedRecord, right: SignedRecord): number =>
  left.author === right.author
    ? left.id < right.id
      ? -1
      : 1
    : left.author < right.author
      ? -1
      : 1;

/** The proposals, or the votes, that one steward signed for one number. An honest steward signs one of each. */
interface Signed {
  readonly steward: Did;
  readonly epoch: number;
  readonly number: number;
  /** One record for each proposal that is supported. Of two records for the same proposal, the smaller id stays. */
  readonly records: Map<RecordId, Proposal | Vote>;
}

export const createChain = ({ first, votesMin }: CouncilOptions): Chain => {
  const seen = new Set<RecordId>();
  const proposals = new Map<RecordId, Proposal>();
  /** The proposals, by epoch and number. */
  const byNumber = new Map<string, Proposal[]>();
  const votesFor = new Map<RecordId, Vote[]>();
  const signed = new Map<string, Signed>();
  /** The office of each epoch. The index is the epoch. */
  const offices: Office[] = [first];
  const chain: Proposal[] = [];
  const stewards = new Set<Did>(first.stewards);
  let broken: Council['broken'];

  const office = (): Office => offices.at(-1)!;
  const next = (): Council['next'] => ({
    number: chain.length + 1,
    certificate: chain.at(-1)?.id ?? null,
  });

  const obstacle = faultOfOffice(first.stewards, first.quorum, votesMin);

  const fits = ({ body: vote }: Vote, { body }: Proposal): boolean =>
    vote.epoch === body.epoch && vote.number === body.number;

  /** The votes for a proposal by the stewards of its epoch, sorted by author and then by id. */
  const votesOf = (proposal: Proposal): readonly Vote[] => {
    const inOffice = offices[proposal.body.epoch]?.stewards ?? [];
    return (votesFor.get(proposal.id) ?? [])
      .filter((vote) => fits(vote, proposal) && inOffice.includes(vote.author))
      .sort(byAuthor);
  };
  const votersOf = (proposal: Proposal): readonly Did[] => [
    ...new Set(votesOf(proposal).map(({ author }) => author)),
  ];

  const keyOf = (epoch: number, number: number): string => `${epoch} ${number}`;
  const proposalsAt = (epoch: number, number: number): readonly Proposal[] =>
    byNumber.get(keyOf(epoch, number)) ?? [];

  /** Whether stewards in this office may certify a proposal, whatever its place in the chain and its votes are. */
  const isProper = ({ author, body: { decision } }: Proposal, { stewards }: Office): boolean =>
    stewards.includes(author) && faultOf(decision, votesMin) === undefined;

  const hasVotes = (proposal: Proposal): boolean => {
    const { epoch } = proposal.body;
    const then = offices[epoch];
    return (
      then !== undefined && isProper(proposal, then) && votersOf(proposal).length >= then.quorum
    );
  };

  const follows = ({ body }: Proposal): boolean =>
    body.epoch === office().epoch &&
    body.number === next().number &&
    body.certificate === next().certificate;

  /** Appends the next certificate if it has its votes, and then all that were waiting for it. */
  const advance = (): void => {
    for (;;) {
      const { epoch } = office();
      const { number } = next();
      const decided = proposalsAt(epoch, number).filter((each) => follows(each) && hasVotes(each));
      const [certified] = decided;
      if (broken || obstacle !== undefined || !certified) return;
      chain.push(certified);
      const { decision } = certified.body;
      if (decision.kind === 'stewards') {
        offices.push({
          epoch: epoch + 1,
          stewards: decision.stewards,
          quorum: decision.quorum,
        });
        for (const did of decision.stewards) stewards.add(did);
      }
      noteBreak(epoch, number);
    }
  };

  /** Sets `broken` if a second proposal has a quorum for a number that is decided already. */
  const noteBreak = (epoch: number, number: number): void => {
    const decided = chain[number - 1];
    if (broken || decided?.body.epoch !== epoch) return;
    const others = proposalsAt(epoch, number).filter(
      (each) => each.body.certificate === decided.body.certificate && hasVotes(each),
    );
    if (others.length > 1) broken = { number, proposals: others.map(({ id }) => id).sort() };
  };

  /**
   * Remembers what a steward signed for a number. Returns true if the record is a new equivocation: the steward's
   * earlier records of its kind for that number support other proposals.
   */
  const noteSigned = (record: Proposal | Vote): boolean => {
    const { author: steward, kind } = record;
    const { epoch, number } = record.body;
    const key = `${kind} ${steward} ${keyOf(epoch, number)}`;
    const { records } = signed.get(key) ?? { records: new Map<RecordId, Proposal | Vote>() };
    signed.set(key, { steward, epoch, number, records });
    const proposal = supportedBy(record);
    const same = records.get(proposal);
    if (!same || record.id < same.id) records.set(proposal, record);
    return records.size > 1 && !same;
  };

  const stateOf = ({ id, body: { epoch, number, certificate } }: Proposal): ProposalState => {
    if (chain[number - 1]?.id === id) return 'certified';
    const ahead = number > next().number || epoch > office().epoch;
    const isNext = epoch === office().epoch && number === next().number;
    return ahead || (isNext && certificate === next().certificate) ? 'open' : 'passed_over';
  };
  const viewOf = (record: Proposal): ProposalView => ({
    record,
    state: stateOf(record),
    voters: votersOf(record),
  });

  return {
    add(record): CouncilStatus {
      if (seen.has(record.id)) return 'duplicate';
      if (!isProposal(record) && !isVote(record)) return 'not_of_the_council';
      seen.add(record.id);
      const { epoch, number } = record.body;
      if (isProposal(record)) {
        proposals.set(record.id, record);
        const key = keyOf(epoch, number);
        byNumber.set(key, [...(byNumber.get(key) ?? []), record]);
      } else {
        const { proposal } = record.body;
        votesFor.set(proposal, [...(votesFor.get(proposal) ?? []), record]);
      }
      const isSecond = noteSigned(record);
      advance();
      noteBreak(epoch, number);
      return isSecond ? 'equivocation' : 'noted';
    },
    certificates: (after = 0) =>
      chain.slice(after).map((proposal): Certificate => ({ proposal, votes: votesOf(proposal) })),
    obstacle,
    get office() {
      return office();
    },
    get next() {
      return next();
    },
    get broken() {
      return broken;
    },
    officeOf: (epoch) => offices[epoch],
    isSteward: (did) => stewards.has(did),
    voteOf: (steward, epoch, number) =>
      [
        ...(signed.get(`icn/vote/1 ${steward} ${keyOf(epoch, number)}`)?.records.keys() ?? []),
      ].sort()[0],
    proposals: (epoch, number) =>
      [...proposalsAt(epoch, number)].sort((a, b) => (a.id < b.id ? -1 : 1)).map(viewOf),
    proposal(id) {
      const found = proposals.get(id);
      return found && viewOf(found);
    },
    evidence: () =>
      [...signed.values()]
        .filter(({ steward, records }) => records.size > 1 && stewards.has(steward))
        .map(({ steward, epoch, number, records }): CouncilEvidence => {
          const [one, other] = [...records.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
          return { steward, epoch, number, records: [one!, other!] };
        })
        .sort(byPlace),
  };
};

/**
 * The binding proposals (see `contracts/ordering.ts`) for the next number, sorted by id. Only these can become the next
 * certificate.
 */
export const openIn = ({ office, next, proposals }: Council): readonly ProposalView[] =>
  proposals(office.epoch, next.number).filter(
    ({ state, record }) => state === 'open' && office.stewards.includes(record.author),
  );

/** The stewards in the order of their turns for the next number. */
export const turnsIn = ({ office: { stewards }, next }: Council): readonly Did[] => {
  const first = next.number % stewards.length;
  return [...stewards.slice(first), ...stewards.slice(0, first)];
};

const byPlace = (left: CouncilEvidence, right: CouncilEvidence): number =>
  left.epoch - right.epoch || left.number - right.number || (left.steward < right.steward ? -1 : 1);
