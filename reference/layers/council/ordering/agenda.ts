/**
 * Keeps the council's agenda: the decisions that stewards have proposed and that are not certified, with the stewards
 * who approve them. `contracts/ordering.ts` explains approvals and binding votes.
 *
 * An approval is for the content of a decision, so the approvals of equal proposals count together. A certificate uses
 * up all equal proposals that were made up to its number, and their approvals with them. So no approval counts twice,
 * and no ruling moves money twice. A change of stewards ends all earlier proposals: they _lapse_.
 *
 * A proposer can withdraw a proposal. The approvals of others then count only for another steward's equal proposal. A
 * withdrawal has no effect if more than `faultsMax` other nodes have approved the decision automatically. Otherwise a
 * Byzantine steward could make every round fail, with a checkpoint that it withdraws at the last moment.
 */
import type { Certified, Council, Decision } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import {
  tagOf,
  type AgendaItem,
  type Ordering,
  type Origin,
  type Step,
} from '#contracts/ordering.ts';
import { isProposal, type Proposal, type Vote } from '../chain.ts';
import { noticeIn } from '../notices.ts';

export interface AgendaOptions {
  readonly content: Pick<Content, 'canonicalize' | 'parseCanonical'>;
  readonly chain: Pick<Council, 'office' | 'next' | 'proposal'>;
  /** All certificates that have a quorum of votes, in order. The list grows. */
  readonly certified: readonly Certified[];
  /** How many of the stewards in office may be Byzantine. */
  readonly faultsMax: () => number;
}

export interface Agenda extends Pick<
  Ordering,
  'agenda' | 'lapsed' | 'withdrawn' | 'find' | 'motionsOf'
> {
  add(record: Proposal | Vote): void;
  isEqual(one: Decision, other: Decision): boolean;
  /** Whether so many other nodes have approved a proposal automatically that a withdrawal would have no effect. */
  isAdopted(proposal: Proposal): boolean;
  /** Whether a steward proposed a decision before the stewards changed, never withdrew it, and has not proposed it since. */
  hasLapsed(steward: Did, decision: Decision): boolean;
  /** Whether this proposal or an equal one was ever withdrawn. */
  wasWithdrawn(proposal: RecordId): boolean;
}

/**
 * After this many withdrawals of a decision that others have also proposed, a steward can only vote for their
 * proposals. Otherwise a Byzantine steward could give and withdraw the deciding approval in every round.
 */
const WITHDRAWALS_MAX = 3;

type Lists = { readonly [List in 'open' | 'withdrawn' | 'lapsed']: readonly AgendaItem[] };

/** A proposal that no certificate has used up. */
interface Unused {
  readonly record: Proposal;
  /** The proposal has been compared with the certificates before this number. */
  comparedUntil: number;
  isLapsed: boolean;
}

const stepOf = ({ body }: Proposal | Vote): Step | undefined => tagOf(body.epoch)?.step;
const isApprovalOrMotion = (record: Proposal | Vote): boolean =>
  stepOf(record) === 'by_person' || stepOf(record) === 'by_node';

const oldestFirst = ({ record: a }: AgendaItem, { record: b }: AgendaItem): number =>
  a.body.number - b.body.number || a.timestamp - b.timestamp || (a.id < b.id ? -1 : 1);

export const createAgenda = ({ content, chain, certified, faultsMax }: AgendaOptions): Agenda => {
  const unused = new Map<RecordId, Unused>();
  const approvals = new Map<RecordId, Vote[]>();
  /** The newest withdrawal for each pair of author and proposal. */
  const withdrawals = new Map<string, Vote>();
  const usedBy = new Map<RecordId, Set<RecordId>>();
  const keys = new WeakMap<Decision, string>();
  let listed: Lists | undefined;

  /**
   * Returns a key that is the same for equal decisions. For a notice, only the topic and the fact count, because its
   * other fields depend on the proposer.
   */
  const keyOf = (decision: Decision): string => {
    const known = keys.get(decision);
    if (known !== undefined) return known;
    const isNotice = decision.kind === 'ruling' && noticeIn(content, decision) !== undefined;
    const text = content.canonicalize(isNotice ? [decision.topic, decision.reason] : decision);
    if (!text.ok) throw new Error(`a decision has no canonical form: ${text.reason}`);
    keys.set(decision, text.value);
    return text.value;
  };

  const isEqual: Agenda['isEqual'] = (one, other) => keyOf(one) === keyOf(other);

  const approvalsOf = ({ id }: Proposal): readonly Vote[] => approvals.get(id) ?? [];

  /**
   * Whether a proposal is a motion or has an approval. This excludes a binding proposal that a node has signed only to
   * order an approved decision.
   */
  const isOriginal = (record: Proposal): boolean =>
    isApprovalOrMotion(record) || approvalsOf(record).length > 0;

  /**
   * Whether a proposal stays on the agenda after its number is decided. It does if a person made or approved it. A
   * binding proposal does not show whether a person made it, so any approval keeps it.
   */
  const isStanding = (record: Proposal): boolean =>
    stepOf(record) === 'by_node'
      ? approvalsOf(record).some((each) => stepOf(each) === 'by_person')
      : isOriginal(record);

  /** Compares a proposal with the certificates since it was made. Returns false if it is used up or has expired. */
  const isLeft = (entry: Unused): boolean => {
    const { record } = entry;
    const mayExpire = !isStanding(record);
    for (; entry.comparedUntil <= certified.length; entry.comparedUntil++) {
      const { id, decision } = certified[entry.comparedUntil - 1]!;
      if (id === record.id) return false;
      if (isEqual(decision, record.body.decision)) {
        const motions = usedBy.get(id) ?? new Set<RecordId>();
        if (isOriginal(record)) usedBy.set(id, motions.add(record.id));
        return false;
      }
      if (mayExpire) return false;
      if (decision.kind === 'stewards') entry.isLapsed = true;
    }
    return true;
  };

  const isInOffice = (steward: Did): boolean => chain.office.stewards.includes(steward);

  /** The authors of the approvals that are valid for the next number. */
  const approversOf = (votes: readonly Vote[], origin: Origin): readonly Did[] =>
    votes
      .filter((approval) => stepOf(approval) === origin)
      .filter(({ body }) => origin === 'by_person' || body.number === chain.next.number)
      .map(({ author }) => author);

  /** The stewards who have given a proposal their binding vote for the next number. */
  const votersOf = ({ id, body }: Proposal): readonly Did[] =>
    body.number === chain.next.number ? chain.proposal(id)!.voters : [];

  const groupsOf = (records: readonly Proposal[]): readonly (readonly Proposal[])[] => [
    ...Map.groupBy(records, ({ body }) => keyOf(body.decision)).values(),
  ];

  /** Makes the agenda items for a group of equal proposals. `voters` gave binding votes, which count as approvals. */
  const itemsOf = (
    equal: readonly Proposal[],
    voters: readonly Did[],
    inherited: readonly Vote[] = [],
    counts: (steward: Did) => boolean = isInOffice,
  ): readonly AgendaItem[] => {
    const distinct = (stewards: readonly Did[]): readonly Did[] =>
      [...new Set(stewards)].filter(counts).sort();
    const votes = equal
      .flatMap((record) => approvalsOf(record).concat(withdrawalOf(record) ?? []))
      .concat(inherited);
    const byHand = distinct(approversOf(votes, 'by_person'));
    const approvers = distinct([...byHand, ...approversOf(votes, 'by_node'), ...voters]);
    const lastNumber = [...equal, ...votes].reduce(
      (last, { body }) => Math.max(last, body.number),
      0,
    );
    const hasCopies = approvers.length >= chain.office.quorum && equal.some(isOriginal);
    return (hasCopies ? equal.filter(isOriginal) : equal).map((record) => {
      const hasApproval = approvalsOf(record).length > 0;
      return { record, approvers, byHand, hasApproval, lastNumber };
    });
  };

  const withdrawalOf = ({ author, id }: Proposal): Vote | undefined =>
    withdrawals.get(`${author} ${id}`);

  /** Whether more than `faultsMax` other nodes, so at least one honest one, approved these proposals automatically. */
  const isAdopted = (equal: readonly Proposal[], proposer: Did): boolean => {
    const others = approversOf(equal.flatMap(approvalsOf), 'by_node').filter(
      (each) => each !== proposer,
    );
    return new Set(others.filter(isInOffice)).size > faultsMax();
  };

  /**
   * Divides equal proposals into open and withdrawn ones. A withdrawal ends all that the same steward signed earlier.
   */
  const divide = (equal: readonly Proposal[]): Pick<Lists, 'open' | 'withdrawn'> => {
    const inForce = equal
      .flatMap((record) => withdrawalOf(record) ?? [])
      .filter(({ author }) => !isAdopted(equal, author));
    const proposers = new Set(equal.filter(isOriginal).map(({ author }) => author));
    const ended = equal.filter(({ author, sequence }) => {
      const own = inForce.filter((each) => each.author === author);
      const isBarred = own.length >= WITHDRAWALS_MAX && proposers.size > 1;
      return isBarred || own.some((each) => each.sequence >= sequence);
    });
    const left = equal.filter((record) => !ended.includes(record));
    // The binding proposals that nodes signed only to order a withdrawn proposal end with it.
    const isWanted =
      ended.length === 0 ||
      left.some((record) => isOriginal(record) || votersOf(record).includes(record.author));
    const voters = equal.flatMap(votersOf);
    // The approvals of others pass to another steward's equal proposal. Otherwise a Byzantine steward could copy a
    // proposal, collect the approvals, and cancel them with a withdrawal.
    const inherited = ended
      .filter(({ author }) => left.some((each) => each.author !== author && isOriginal(each)))
      .flatMap((record) => approvalsOf(record).filter(({ author }) => author !== record.author));
    return {
      open: itemsOf(isWanted ? left : [], voters, inherited),
      withdrawn: itemsOf(ended, voters),
    };
  };

  const list = (): Lists => {
    for (const [id, entry] of unused) if (!isLeft(entry)) unused.delete(id);
    const { office, next } = chain;
    // A proposal for a later number waits. If it were approved now, the next certificate would not use it up.
    const made = [...unused.values()].filter(({ record }) => record.body.number <= next.number);
    const open = made
      .filter(({ isLapsed, record }) => !isLapsed && isInOffice(record.author))
      .map(({ record }) => record)
      .filter(
        (record) =>
          isApprovalOrMotion(record) ||
          record.body.number < next.number ||
          (record.body.epoch === office.epoch && record.body.certificate === next.certificate),
      );
    const lapsed = made
      .filter(({ isLapsed, record }) => isLapsed && !withdrawalOf(record))
      .map(({ record }) => record);
    const divided = groupsOf(open).map(divide);
    return {
      open: divided.flatMap((each) => each.open).sort(oldestFirst),
      withdrawn: divided.flatMap((each) => each.withdrawn).sort(oldestFirst),
      lapsed: groupsOf(lapsed)
        .flatMap((equal) => itemsOf(equal, [], [], () => true))
        .sort(oldestFirst),
    };
  };
  const lists = (): Lists => (listed ??= list());

  const note = (record: Proposal): void => {
    if (unused.has(record.id)) return;
    unused.set(record.id, { record, comparedUntil: record.body.number, isLapsed: false });
  };

  return {
    add(record) {
      listed = undefined;
      if (isProposal(record)) {
        if (isApprovalOrMotion(record) || stepOf(record) === undefined) note(record);
      } else if (stepOf(record) === 'withdrawal') {
        const key = `${record.author} ${record.body.proposal}`;
        if (record.sequence > (withdrawals.get(key)?.sequence ?? 0)) withdrawals.set(key, record);
      } else if (isApprovalOrMotion(record)) {
        const { proposal } = record.body;
        approvals.set(proposal, [...(approvals.get(proposal) ?? []), record]);
        // The proposal may have expired, and an approval by a person brings it back.
        const approved = chain.proposal(proposal);
        if (approved) note(approved.record);
      }
    },
    agenda: () => lists().open,
    lapsed: () => lists().lapsed,
    withdrawn: () => lists().withdrawn,
    isEqual,
    find: (decision) => lists().open.find(({ record }) => isEqual(record.body.decision, decision)),
    motionsOf(certificate) {
      lists();
      const motions = [...(usedBy.get(certificate) ?? [])].sort();
      const kept = motions.filter((id) => !withdrawalOf(chain.proposal(id)!.record));
      return kept.length > 0 ? kept : motions;
    },
    isAdopted({ author, body: { decision } }) {
      const records = [...lists().open, ...lists().withdrawn].map(({ record }) => record);
      return isAdopted(
        records.filter(({ body }) => isEqual(body.decision, decision)),
        author,
      );
    },
    hasLapsed(steward, decision) {
      lists();
      const own = [...unused.values()].filter(
        ({ record }) =>
          record.author === steward &&
          isOriginal(record) &&
          isEqual(record.body.decision, decision),
      );
      return (
        own.length > 0 && own.every(({ isLapsed, record }) => isLapsed && !withdrawalOf(record))
      );
    },
    wasWithdrawn(id) {
      const decision = chain.proposal(id)?.record.body.decision;
      return [...withdrawals.values()].some(({ author, body }) => {
        const named = chain.proposal(body.proposal)?.record;
        return !!decision && named?.author === author && isEqual(named.body.decision, decision);
      });
    },
  };
};
