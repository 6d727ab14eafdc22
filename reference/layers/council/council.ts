/**
 * The council layer, in which the stewards make the network's final decisions by consensus. It receives their proposals
 * and votes, and passes certificates to the ledger.
 *
 *   chain.ts             builds the chain of certificates from proposals and votes
 *   ordering/            lets the stewards agree on a proposal first, so that their votes do not split
 *   view.ts              describes the state of the council, for people
 *   acceptance.ts        applies a certificate to the ledger if this node's own computation agrees
 *   checkpoint.ts        recomputes a checkpoint from the entries that it covers, and compares the result
 *   heads.ts             chooses the checkpoint that this node would propose
 *   decisions.ts         checks whether a decision can be certified at all
 *   facts.ts             reads names, currencies and replaced keys from notices (certificates that carry a fact)
 *   members.ts           lists the keys that are admitted
 *   succession.ts        computes the decisions that result from notices
 *   added-currencies.ts  handles decisions about a currency that was added after the founding
 *
 * Proposals and votes are records in `COUNCIL_TOPIC`, signed like all others. There is no separate flag for "this
 * steward has voted": the step that signs a vote reads that from these records (`node/steward/`).
 */
import type { Certified, CouncilEvidence, VoteBody } from '#contracts/certificates.ts';
import type {
  CouncilEvent,
  CouncilLayer,
  CouncilStep,
  CreateCouncilLayer,
} from '#contracts/council.ts';
import { ledgerTopic, type RecordId } from '#contracts/identifiers.ts';
import type { LedgerChange } from '#contracts/ledger.ts';
import { refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { createAcceptance } from './acceptance.ts';
import { createAddedCurrencyRules } from './added-currencies.ts';
import { createChain, isProposal, isVote, turnsIn } from './chain.ts';
import { examine } from './checkpoint.ts';
import { faultOf } from './decisions.ts';
import { createHeads } from './heads.ts';
import { createOrdering } from './ordering/ordering.ts';
import { createSuccession } from './succession.ts';
import { openOf, viewOf } from './view.ts';

/** The reference implementation of the council. */
export const create: CreateCouncilLayer = (options) => {
  const { self, genesis, content, ledger, swarm, added } = options;
  const { merkle } = swarm;
  const votesMin = (stewards: number): number => swarm.quorum(stewards).votesMin;
  const chain = createChain({
    first: { epoch: 0, stewards: genesis.stewards, quorum: genesis.quorum },
    votesMin,
  });
  const acceptance = createAcceptance({ chain, ledger, merkle });
  const topics = genesis.currencies.map(({ name }) => ledgerTopic(name));
  const heads = createHeads({ topics, ledger, merkle });
  const { checkpoint } = heads;
  const { accepted } = acceptance;
  /** The certificates that have a quorum of votes, whether or not this node has accepted them. */
  const certificates: Certified[] = [];
  const faultsMax = (): number => swarm.quorum(chain.office.stewards.length).faultsMax;
  const ordering = createOrdering({ self, content, chain, certified: certificates, faultsMax });
  const succession = createSuccession({
    ...options,
    certificates: accepted,
    certified: certificates,
    checkpoint,
  });
  const evidence = (): readonly CouncilEvidence[] =>
    chain.evidence().filter((each) => !ordering.isExcused(each));

  // --- A record arrives -------------------------------------------------------------------------

  /** The ids of the records that a proposed checkpoint or ruling refers to. */
  const named = new Set<RecordId>();
  /** The ids of the certificates that were passed to `ledger.learn`. */
  const learned = new Set<RecordId>();
  const listeners: (() => void)[] = [];
  const changed = (): void => listeners.forEach((listener) => listener());

  const noteNames = (record: SignedRecord): void => {
    if (!isProposal(record)) return;
    const proposed = record.body.decision;
    if (proposed.kind === 'ruling') named.add(proposed.dispute);
    const decision = added?.carriedBy(proposed)?.decision ?? proposed;
    if (decision.kind === 'checkpoint') for (const id of decision.heads) named.add(id);
    if (decision.kind === 'ruling') named.add(decision.dispute);
  };

  /** Gives new certificates to the ledger, because entries may wait for them there. */
  const learn = (): Pick<CouncilStep, 'certified' | 'changes'> => {
    const certified: RecordId[] = [];
    const changes: LedgerChange[] = [];
    for (const { proposal } of chain.certificates(learned.size)) {
      const { number, decision } = proposal.body;
      learned.add(proposal.id);
      certified.push(proposal.id);
      const certificate = { id: proposal.id, number, decision };
      certificates.push(certificate);
      const change = ledger.learn(certificate);
      if (change.verdicts.length > 0) changes.push(change);
      for (const { id } of change.verdicts) acceptance.arrived(id);
    }
    return { certified, changes };
  };

  /** Accepts the next certificates, as far as this node's own computation agrees with them. */
  const accept = (): CouncilStep => {
    const steps = acceptance.advance();
    return {
      accepted: accepted.length,
      certified: [],
      changes: steps.map(({ change }) => change),
      events: steps.map(({ certified }): CouncilEvent => ({ event: 'certified', certified })),
    };
  };

  const nothing = (): CouncilStep => ({
    accepted: accepted.length,
    certified: [],
    changes: [],
    events: [],
  });

  const add: CouncilLayer['add'] = (record) => {
    const status = chain.add(record);
    if (status === 'duplicate') return nothing();
    noteNames(record);
    const { certified, changes } = learn();
    if (isProposal(record) || isVote(record)) ordering.add(record);
    const step = accept();
    changed();
    return {
      accepted: step.accepted,
      certified,
      changes: [...changes, ...step.changes],
      events: [...(status === 'equivocation' ? proofWith(evidence(), record) : []), ...step.events],
    };
  };

  const entryAdded: CouncilLayer['entryAdded'] = (id) => {
    if (named.has(id)) changed();
    return acceptance.arrived(id) ? accept() : nothing();
  };

  // --- Queries of a steward ---------------------------------------------------------------------

  const objection: CouncilLayer['objection'] = () => {
    const { obstacle, broken, office } = chain;
    const { hindrance } = acceptance;
    if (obstacle !== undefined) return refused('council_impossible', obstacle);
    if (!office.stewards.includes(self)) {
      return refused('not_a_steward', `stewards now: ${office.stewards.join(', ')}`);
    }
    if (broken) {
      return refused(
        'council_stopped',
        `certificate ${broken.number} exists twice, so the stewards can decide nothing more. "council status" shows how to go on`,
      );
    }
    if (!hindrance) return undefined;
    const { number, missing, reason } = hindrance;
    const status = missing.length > 0 ? 'council_behind' : 'council_stopped';
    return refused(status, `certificate ${number}: ${reason}`);
  };

  return {
    self,
    chain,
    ordering,
    succession,
    addedCurrencies: createAddedCurrencyRules(options, accepted),
    resume: acceptance.resume,
    add,
    entryAdded,
    onChange: (listener) => void listeners.push(listener),
    isCertified: (id) => learned.has(id),
    isNamed: (id) => named.has(id),
    accepted,
    get hindrance() {
      return acceptance.hindrance;
    },
    evidence,
    objection,
    open: () => openOf(ordering),
    turnOf: (steward) => turnsIn(chain).indexOf(steward),
    faultsMax,
    faultOf: (decision) => faultOf(decision, votesMin),
    examine(decision) {
      if (decision.kind === 'checkpoint') return examine(merkle, ledger, decision);
      const carried = added?.carriedBy(decision);
      return carried?.decision.kind === 'checkpoint' && added?.isFollowed(carried.topic)
        ? added.examine(carried.topic, carried.decision)
        : undefined;
    },
    checkpoint,
    decides(decision) {
      if (decision.kind === 'checkpoint') return heads.decides(decision);
      const carried = added?.carriedBy(decision);
      return carried?.decision.kind === 'checkpoint'
        ? added!.decides(carried.topic, carried.decision)
        : [];
    },
    view: (judge, validity) =>
      viewOf({ self, chain, ordering, acceptance, evidence: evidence(), judge, validity }),
  };
};

/** The events that report the evidence against this record's author for its epoch and number. */
const proofWith = (
  all: readonly CouncilEvidence[],
  { author, body }: SignedRecord,
): CouncilEvent[] => {
  const { epoch, number } = body as VoteBody;
  return all
    .filter((each) => each.steward === author && each.epoch === epoch && each.number === number)
    .map((evidence): CouncilEvent => ({ event: 'equivocated', evidence }));
};
