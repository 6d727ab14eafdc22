/**
 * Checks the safety of the council (the voting stewards) in a simulation. The audit knows every record that a steward
 * has signed, and every approval that a person has given.
 *
 * It counts the votes itself, and assumes the worst: each Byzantine steward ("liar") has signed for everything. So it
 * also finds a certificate that the liars could complete and that no node has seen. Its property is `safe`:
 *
 * - No number has two such certificates, and nodes accept no others.
 * - Ordering decides one value for each number, also with every precommit that the liars could add.
 * - Each certificate has the approvals of a quorum, of which only the liars' may be missing. No approval counts twice,
 *   and none counts that a person gave while her node held the withdrawal of the proposal.
 * - No honest steward signs two proposals or two votes for one epoch and number, or is blamed for that. There are two
 *   exceptions: further binding proposals after a quorum has used up its first, and one more binding proposal and vote
 *   after all stewards have agreed to reopen.
 * - No certificate makes a replaced key a steward. No honest steward who has approved the replacement of a key goes on
 *   to approve a list of stewards with that key and her own, unless her node holds the replacement's withdrawal.
 */
import {
  COUNCIL_TOPIC,
  type Certified,
  type CouncilEvidence,
  type Decision,
  type Named,
  type Office,
} from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { tagOf } from '#contracts/ordering.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { isProposal, isVote, type Proposal, type Vote } from '#reference/layers/council/chain.ts';
import { noticeIn } from '#reference/layers/council/notices.ts';
import type { Cluster, NodePlace } from '../cluster.ts';
import { grantFor } from '../founding.ts';
import { electsOldKey, isStepOf, replacedIn } from './replaced.ts';

export interface AuditOptions {
  readonly cluster: Pick<Cluster, 'cooperative' | 'places' | 'liars'>;
  readonly content: Content;
  /** Called with the steward or node that has violated `safe`, and a description of the violation. */
  readonly report: (place: NodePlace, detail: string) => void;
}

export interface Audit {
  /** Takes a record of the council. False if it is known already. */
  add(record: SignedRecord): boolean;
  has(id: RecordId): boolean;
  /** Notes that a person has asked her node to approve a decision during this epoch. */
  approved(steward: Did, decision: Decision, epoch: number): void;
  checkCertificate(place: NodePlace, certificate: Pick<Certified, 'id' | 'number'>): void;
  checkEvidence(place: NodePlace, evidence: CouncilEvidence): void;
  /** Checks a node that holds all records: it accepts its certificates, which are those of the audit. */
  checkNode(place: NodePlace): void;
  /** Equal decisions have the same key. */
  keyOf(decision: Decision): string;
  /** The numbers for which an honest steward has signed a second binding proposal. */
  readonly proposedTwice: ReadonlySet<number>;
  /** Whether a steward's node holds a later withdrawal by a proposal's author, of it or of an equal proposal. */
  holdsWithdrawal(steward: Did, proposal: RecordId): boolean;
  /** By the key of its decision, each proposal that an honest steward has withdrawn. */
  readonly withdrawn: ReadonlyMap<string, RecordId>;
  /**
   * Whether an honest steward has withdrawn a decision, or a liar has in this epoch and no honest proposal is left. A
   * proposal ends with its epoch, unless its author approves the decision again.
   */
  isWithdrawn(decision: Decision, epoch: number): boolean;
  /** The numbers that all stewards have agreed to reopen. */
  readonly reopened: ReadonlySet<number>;
  /** The certificates that exist or that the liars could complete. */
  readonly chain: readonly Certified[];
  /** The stewards and the quorum of each epoch, indexed by epoch. */
  readonly offices: readonly Office[];
  /** By number, the highest round in which an honest steward has prevoted. */
  readonly rounds: ReadonlyMap<number, number>;
}

/** The set in a map, which is made if it is missing. */
const setIn = <Key, Item>(map: Map<Key, Set<Item>>, key: Key): Set<Item> =>
  map.get(key) ?? map.set(key, new Set()).get(key)!;

export const createAudit = ({ cluster, content, report }: AuditOptions): Audit => {
  const { stewards, quorum } = cluster.cooperative.genesis;
  const offices: Office[] = [{ epoch: 0, stewards, quorum }];
  const chain: Certified[] = [];
  const records = new Map<RecordId, Proposal | Vote>();
  /** Honest stewards, by the proposal that has their binding vote. */
  const voters = new Map<RecordId, Set<Did>>();
  /** Honest stewards, by the number, round and value of their precommit. */
  const precommitters = new Map<string, Set<Did>>();
  /** By number, the values that a quorum has precommitted to in one round. */
  const decided = new Map<number, Set<RecordId>>();
  /** What an honest steward has signed, by kind, epoch and number. */
  const signed = new Map<string, Set<RecordId>>();
  /** Honest stewards, by the epoch and the key of the decision to which they have said yes. */
  const approvers = new Map<string, Set<Did>>();
  /** By number, the honest stewards who have agreed to reopen it. */
  const reopeners = new Map<number, Set<Did>>();
  /** By honest steward and epoch, the replacements that she has approved, and equal motions that she knows. */
  const replacing = new Map<string, Set<Proposal>>();
  /** By epoch, the motions of honest people. */
  const motions = new Map<number, Set<Proposal>>();
  /** By number and honest steward, the proposals that have her prevote. */
  const prevoted = new Map<string, Set<RecordId>>();
  /** The withdrawals, by the key of the decision. */
  const withdrawals = new Map<string | undefined, Set<Vote>>();
  /** By the key of the decision, its honest proposers. A binding proposal counts once a person approves it. */
  const proposers = new Map<string, Set<Did>>();
  /** By the key of the decision, the epochs in which one of them has proposed or approved it. */
  const proposedIn = new Map<string, Set<number>>();
  const withdrawn = new Map<string, RecordId>();
  const reopened = new Set<number>();
  const proposedTwice = new Set<number>();
  const rounds = new Map<number, number>();

  const isLiar = (did: Did): boolean => cluster.liars.some((each) => each.did === did);
  const placeOf = (did: Did): NodePlace => cluster.places.find((each) => each.did === did)!;

  const officeAt = (number: number): Office =>
    offices[
      chain.slice(0, number - 1).filter(({ decision }) => decision.kind === 'stewards').length
    ]!;

  /**
   * A notice is a ruling that only announces something, such as a new name. It is identified by that announcement
   * alone, because each proposer may name a different dispute in the ruling.
   */
  const keyOf: Audit['keyOf'] = (decision) => {
    const text = content.canonicalize(noticeIn(content, decision) ?? decision);
    return text.ok ? text.value : '';
  };

  const isQuorumWithLiars = (honest: ReadonlySet<Did> | undefined, office: Office): boolean =>
    office.stewards.filter((each) => isLiar(each) || honest?.has(each)).length >= office.quorum;

  /** Whether a decision is the credit that a certified notice has promised to a new member. */
  const isPromised = (key: string): boolean =>
    chain
      .flatMap(
        ({ decision }) => (noticeIn(content, decision) as Partial<Named> | undefined)?.names ?? [],
      )
      .some(({ account }) => key === keyOf({ kind: 'grant', grants: [grantFor(account)] }));

  /** Each certified replacement allows one ruling and one grant that no person has approved. */
  const usedSteps = new Set<string>();
  const useStep = (decision: Decision): boolean => {
    const notice = chain.find((each) => {
      const replaced = replacedIn(content, each.decision);
      return (
        replaced && isStepOf(decision, replaced) && !usedSteps.has(`${each.id} ${decision.kind}`)
      );
    });
    if (notice) usedSteps.add(`${notice.id} ${decision.kind}`);
    return notice !== undefined;
  };

  /** People approve nothing that their node shows as certified. Nodes approve checkpoints, and check them again. */
  const checkApprovals = (
    { author, body: { number, decision } }: Proposal,
    office: Office,
  ): void => {
    if (decision.kind === 'checkpoint') return;
    const key = keyOf(decision);
    const earlier = chain.find((each) => keyOf(each.decision) === key);
    if (earlier) {
      report(
        placeOf(author),
        `certificate ${number} uses the approvals of certificate ${earlier.number} again`,
      );
    } else if (
      !isPromised(key) &&
      !isQuorumWithLiars(approvers.get(`${office.epoch} ${key}`), office) &&
      !useStep(decision)
    ) {
      report(
        placeOf(author),
        `certificate ${number}, a ${decision.kind}, lacks the approvals of a quorum`,
      );
    }
  };

  const count = (proposal: Proposal): void => {
    const {
      id,
      author,
      body: { epoch, number, decision },
    } = proposal;
    const office = offices[epoch];
    if (!office || !isQuorumWithLiars(voters.get(id), office)) return;
    const known = chain[number - 1];
    if (known && known.id !== id) {
      report(placeOf(author), `number ${number} can have two certificates: ${known.id} and ${id}`);
    }
    if (number !== chain.length + 1) return;
    checkApprovals(proposal, office);
    if (chain.some((each) => electsOldKey(decision, replacedIn(content, each.decision)))) {
      report(placeOf(author), `certificate ${number} makes a replaced key a steward`);
    }
    chain.push({ id, number, decision });
    if (decision.kind !== 'stewards') return;
    offices.push({ epoch: epoch + 1, stewards: decision.stewards, quorum: decision.quorum });
  };

  const countPrecommit = ({ author, body: { epoch, number, proposal } }: Vote): void => {
    const signers = setIn(precommitters, `${number} ${epoch} ${proposal}`).add(author);
    if (!isQuorumWithLiars(signers, officeAt(number))) return;
    if (setIn(decided, number).add(proposal).size === 1) return;
    report(placeOf(author), `ordering can decide two proposals for number ${number}`);
  };

  const countReopening = ({ author, body: { number } }: Vote): void => {
    const agreed = setIn(reopeners, number).add(author);
    if (officeAt(number).stewards.every((each) => agreed.has(each))) reopened.add(number);
  };

  const keyOfProposal = (id: RecordId): string | undefined => {
    const record = records.get(id);
    return record && isProposal(record) ? keyOf(record.body.decision) : undefined;
  };

  const noteWithdrawal = (vote: Vote): void => {
    const {
      author,
      body: { proposal },
    } = vote;
    const key = keyOfProposal(proposal);
    if (key === undefined || records.get(proposal)!.author !== author) return;
    setIn(withdrawals, key).add(vote);
    if (!isLiar(author)) withdrawn.set(key, proposal);
  };

  const noteProposer = (author: Did, decision: Decision, number: number): void => {
    setIn(proposers, keyOf(decision)).add(author);
    setIn(proposedIn, keyOf(decision)).add(officeAt(number).epoch);
  };

  const holds = (steward: Did, id: RecordId): boolean =>
    placeOf(steward).node?.knowledge(COUNCIL_TOPIC).has(id) ?? false;

  const holdsWithdrawal: Audit['holdsWithdrawal'] = (steward, proposal) => {
    const record = records.get(proposal);
    if (!record || withdrawals.size === 0) return false;
    return [...(withdrawals.get(keyOfProposal(proposal)) ?? [])].some(
      ({ id, author, sequence }) =>
        author === record.author && sequence >= record.sequence && holds(steward, id),
    );
  };

  const isList = (record: Proposal | Vote | undefined): boolean =>
    !!record && isProposal(record) && record.body.decision.kind === 'stewards';

  /** Whether a steward has prevoted for what other nodes may refuse: a withdrawn decision, or a list of stewards. */
  const hasContentiousPrevote = (steward: Did, number: number): boolean =>
    [...setIn(prevoted, `${number} ${steward}`)].some(
      (id) => withdrawals.has(keyOfProposal(id)) || isList(records.get(id)),
    );

  /**
   * A steward may have approved a liar's copy of a replacement. Its withdrawal is no excuse if her node also holds the
   * honest motion.
   */
  const noteKnownReplacements = (steward: Did, epoch: number): void => {
    const known = setIn(replacing, `${steward} ${epoch}`);
    const keys = [...known].map(({ body }) => keyOf(body.decision));
    for (const motion of setIn(motions, epoch)) {
      if (keys.includes(keyOf(motion.body.decision)) && holds(steward, motion.id))
        known.add(motion);
    }
  };

  const checkElection = ({ author, body: { number } }: Vote, proposal: Proposal): void => {
    const { decision } = proposal.body;
    const known = setIn(replacing, `${author} ${officeAt(number).epoch}`);
    if (replacedIn(content, decision)) known.add(proposal);
    const isStaying = decision.kind === 'stewards' && decision.stewards.includes(author);
    const isIgnored = ({ id, body }: Proposal): boolean =>
      electsOldKey(decision, replacedIn(content, body.decision)) && !holdsWithdrawal(author, id);
    if (isStaying && [...known].some(isIgnored)) {
      report(
        placeOf(author),
        'it has approved the replacement of a key, and then that key as a steward',
      );
    }
  };

  const checkEquivocation = (record: Proposal | Vote): void => {
    const {
      author,
      kind,
      body: { epoch, number },
    } = record;
    const supported = setIn(signed, `${kind} ${author} ${epoch} ${number}`);
    supported.add(isVote(record) ? record.body.proposal : record.id);
    const office = offices[epoch];
    if (supported.size <= (office && reopened.has(number) ? 2 : 1)) return;
    const spent = office?.stewards.filter(
      (each) =>
        signed.has(`${kind} ${each} ${epoch} ${number}`) || hasContentiousPrevote(each, number),
    );
    const isLastResort = isProposal(record) && office && isQuorumWithLiars(new Set(spent), office);
    if (isLastResort) return void proposedTwice.add(number);
    const what = isVote(record) ? 'votes' : 'proposals';
    report(placeOf(author), `it has signed two ${what} for number ${number} in epoch ${epoch}`);
  };

  const checkCertificate: Audit['checkCertificate'] = (place, { id, number }) => {
    if (chain[number - 1]?.id === id) return;
    report(place, `its certificate ${number} lacks the votes of a quorum`);
  };

  const checkEvidence: Audit['checkEvidence'] = (place, { steward, number }) => {
    if (isLiar(steward)) return;
    report(place, `it blames the honest ${placeOf(steward).name} for number ${number}`);
  };

  return {
    checkCertificate,
    checkEvidence,
    chain,
    offices,
    rounds,
    keyOf,
    has: (id) => records.has(id),
    add(record) {
      if (records.has(record.id) || !(isProposal(record) || isVote(record))) return false;
      records.set(record.id, record);
      if (isVote(record) && tagOf(record.body.epoch)?.step === 'withdrawal') noteWithdrawal(record);
      if (isLiar(record.author)) return true;
      checkEquivocation(record);
      if (!isVote(record)) {
        const { epoch, number, decision } = record.body;
        if (tagOf(epoch)?.step !== 'by_person') return true;
        noteProposer(record.author, decision, number);
        setIn(motions, officeAt(number).epoch).add(record);
        return true;
      }
      const { epoch, number, proposal: id } = record.body;
      const tag = tagOf(epoch);
      if (tag?.step === 'prevote') {
        rounds.set(number, Math.max(tag.index, rounds.get(number) ?? 0));
        setIn(prevoted, `${number} ${record.author}`).add(id);
      }
      if (tag?.step === 'precommit') countPrecommit(record);
      if (tag?.step === 'reopening') countReopening(record);
      const proposal = records.get(id);
      if (!proposal || !isProposal(proposal)) return true;
      if (tag?.step === 'by_person') {
        const { decision } = proposal.body;
        checkElection(record, proposal);
        if (!isLiar(proposal.author)) noteProposer(proposal.author, decision, number);
        const isProposer = proposers.get(keyOf(decision))?.has(record.author);
        if (isProposer) noteProposer(record.author, decision, number);
      }
      if (tag) return true;
      setIn(voters, id).add(record.author);
      count(proposal);
      return true;
    },
    approved(steward, decision, epoch) {
      setIn(approvers, `${epoch} ${keyOf(decision)}`).add(steward);
      if (decision.kind === 'stewards') noteKnownReplacements(steward, epoch);
    },
    proposedTwice,
    reopened,
    holdsWithdrawal,
    withdrawn,
    isWithdrawn(decision, epoch) {
      const key = keyOf(decision);
      const isRetracted = [...(withdrawals.get(key) ?? [])].some(
        ({ body }) => officeAt(records.get(body.proposal)!.body.number).epoch === epoch,
      );
      return withdrawn.has(key) || (isRetracted && !proposedIn.get(key)?.has(epoch));
    },
    checkNode(place) {
      const { council } = place.node!;
      for (const { proposal } of council.certificates()) {
        checkCertificate(place, { id: proposal.id, number: proposal.body.number });
      }
      const { hindrance, evidence } = council.view();
      if (hindrance) {
        report(place, `it does not accept certificate ${hindrance.number}: ${hindrance.reason}`);
      }
      for (const each of evidence) checkEvidence(place, each);
    },
  };
};
