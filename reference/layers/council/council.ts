/**
 * The council: the stewards decide together. Their records come in, and certificates enter the ledger.
 *
 *   chain.ts             proposals and votes become a chain of certificates
 *   acceptance.ts        a certificate enters the ledger if this node's own fold agrees
 *   checkpoint.ts        folds the entries that a checkpoint covers, and compares the result
 *   heads.ts             the checkpoint that this node would propose
 *   decisions.ts         which decisions can be certified at all
 *   facts.ts             what notices say: names, currencies, replaced keys
 *   succession.ts        the decisions that result from notices
 *   added-currencies.ts  decisions about a currency that was added after the founding
 *
 * Proposals and votes are records in COUNCIL_TOPIC, signed like all others. Whether this steward has voted is read from
 * them in the step that signs, and not from a note next to them (`node/steward/`).
 */
import type { Council, CouncilView, ProposalView, VoteBody } from '#contracts/certificates.ts';
import type {
  CouncilEvent,
  CouncilLayer,
  CouncilStep,
  CreateCouncilLayer,
} from '#contracts/council.ts';
import { ledgerTopic, type Did, type RecordId } from '#contracts/identifiers.ts';
import type { LedgerChange } from '#contracts/ledger.ts';
import { refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { createAcceptance } from './acceptance.ts';
import { createAddedCurrencyRules } from './added-currencies.ts';
import { createChain } from './chain.ts';
import { examine } from './checkpoint.ts';
import { faultOf } from './decisions.ts';
import { createHeads } from './heads.ts';
import { createSuccession } from './succession.ts';

/** For so many of the last numbers, `view` has the own proposals that were not chosen. */
const PASSED_OVER_NUMBERS = 10;

/** The reference implementation of the council. */
export const create: CreateCouncilLayer = (options) => {
  const { self, genesis, ledger, swarm, added } = options;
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
  const succession = createSuccession({ ...options, chain, certificates: accepted, checkpoint });

  // --- A record comes ---------------------------------------------------------------------------

  /** Records that a checkpoint or a ruling names. */
  const named = new Set<RecordId>();
  /** Certificates that the ledger has learned. */
  const learned = new Set<RecordId>();
  let changed = (): void => undefined;

  const noteNames = (record: SignedRecord): void => {
    if (record.kind !== 'icn/proposal/1') return;
    const proposed = (record.body as SignedRecord<'icn/proposal/1'>['body']).decision;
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
      const change = ledger.learn({ id: proposal.id, number, decision });
      if (change.verdicts.length > 0) changes.push(change);
      for (const { id } of change.verdicts) acceptance.arrived(id);
    }
    return { certified, changes };
  };

  /** Accepts the certificates that this node's fold agrees with now. */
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
    const step = accept();
    changed();
    return {
      accepted: step.accepted,
      certified,
      changes: [...changes, ...step.changes],
      events: [...(status === 'equivocation' ? proofWith(chain, record) : []), ...step.events],
    };
  };

  const entryAdded: CouncilLayer['entryAdded'] = (id) => {
    if (named.has(id)) changed();
    return acceptance.arrived(id) ? accept() : nothing();
  };

  // --- A steward asks ---------------------------------------------------------------------------

  const objection: CouncilLayer['objection'] = () => {
    const { obstacle, broken, office } = chain;
    const { hindrance } = acceptance;
    if (obstacle !== undefined) return refused('council_impossible', obstacle);
    if (!office.stewards.includes(self)) {
      return refused('not_a_steward', `stewards now: ${office.stewards.join(', ')}`);
    }
    if (broken) {
      return refused('council_stopped', `certificate ${broken.number} exists twice: more stewards lie than a quorum allows for`); // prettier-ignore
    }
    if (!hindrance) return undefined;
    const { number, missing, reason } = hindrance;
    const status = missing.length > 0 ? 'council_behind' : 'council_stopped';
    return refused(status, `certificate ${number}: ${reason}`);
  };

  const view: CouncilLayer['view'] = (judge) => {
    const { office, next } = chain;
    const open = openIn(chain);
    const voted = chain.voteOf(self, office.epoch, next.number);
    const isSteward = office.stewards.includes(self);
    return {
      office,
      next,
      obstacle: chain.obstacle,
      broken: chain.broken,
      voted,
      isSteward,
      certified: next.number - 1,
      accepted: accepted.length,
      hindrance: acceptance.hindrance,
      onTurn: office.stewards[next.number % Math.max(1, office.stewards.length)],
      open: open.map((each) => ({
        ...each,
        abstention: isSteward && voted === undefined ? judge(each) : undefined,
      })),
      passedOver: passedOverIn(chain, self),
      undecidable: isUndecidable(office, open),
      evidence: chain.evidence(),
    };
  };

  return {
    self,
    chain,
    succession,
    addedCurrencies: createAddedCurrencyRules(options, accepted),
    resume: acceptance.resume,
    add,
    entryAdded,
    onChange: (listener) => void (changed = listener),
    isCertified: (id) => learned.has(id),
    isNamed: (id) => named.has(id),
    accepted,
    get hindrance() {
      return acceptance.hindrance;
    },
    objection,
    open: () => openIn(chain),
    turnOf: (steward) => turnIn(chain, steward),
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
    view,
  };
};

/** The proof that a steward signed this record and another one for the same number. */
const proofWith = (chain: Council, { author, body }: SignedRecord): CouncilEvent[] => {
  const { epoch, number } = body as VoteBody;
  return chain
    .evidence()
    .filter((each) => each.steward === author && each.epoch === epoch && each.number === number)
    .map((evidence): CouncilEvent => ({ event: 'equivocated', evidence }));
};

const openIn = ({ office, next, proposals }: Council): readonly ProposalView[] =>
  proposals(office.epoch, next.number).filter(
    ({ state, record }) => state === 'open' && office.stewards.includes(record.author),
  );

const passedOverIn = (chain: Council, steward: Did): readonly ProposalView[] =>
  chain
    .certificates(Math.max(0, chain.next.number - 1 - PASSED_OVER_NUMBERS))
    .flatMap(({ proposal: { body } }) => chain.proposals(body.epoch, body.number))
    .filter(({ state, record }) => state === 'passed_over' && record.author === steward);

const turnIn = ({ office: { stewards }, next }: Council, steward: Did): number => {
  const first = next.number % stewards.length;
  return (stewards.indexOf(steward) - first + stewards.length) % stewards.length;
};

/** Whether the votes are split so that no open proposal can get a quorum any more. */
const isUndecidable = (
  { stewards, quorum }: CouncilView['office'],
  open: readonly ProposalView[],
): boolean => {
  const voters = new Set(open.flatMap((each) => each.voters));
  const left = stewards.length - voters.size;
  const best = Math.max(0, ...open.map((each) => each.voters.length));
  return voters.size > 0 && best + left < quorum;
};
