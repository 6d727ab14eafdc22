/**
 * Computes the council's decisions that result from notices (certificates that carry a fact).
 *
 * A replaced key leads to rulings and a grant (`replacements.ts`), and promised credit leads to grants (`promises.ts`).
 * Each node computes them from the certificates that it has accepted and the entries that are settled. So a steward who
 * voted for a notice need not vote again: the node compares each proposal with its own result.
 */
import {
  HEADS_MAX,
  type Certified,
  type Council,
  type Decision,
  type GrantDecision,
  type NodeCouncil,
  type Replacement,
} from '#contracts/certificates.ts';
import type { CouncilLayerOptions, Succession } from '#contracts/council.ts';
import { ledgerTopic, type Did, type Json, type Topic } from '#contracts/identifiers.ts';
import { createFacts } from './facts.ts';
import { NO_DISPUTE, NOTICE_HEADS_MAX, noticeIn, noticeOf } from './notices.ts';
import { createCredits, grantsAfter, type CreditPromise } from './promises.ts';
import {
  nextStepOf,
  isUnsettled,
  keysBehind,
  movesBalance,
  type SettledLedgers,
} from './replacements.ts';

export interface SuccessionOptions extends Omit<CouncilLayerOptions, 'swarm'> {
  readonly chain: Pick<Council, 'proposal' | 'office' | 'certificates'>;
  /** The certificates that this node has accepted. The list grows. */
  readonly certificates: readonly Certified[];
  readonly checkpoint: NodeCouncil['checkpoint'];
  /** Whether the stewards order their decisions by consensus, instead of voting directly. */
  readonly isOrdering: () => boolean;
}

/**
 * The ledgers that one checkpoint settles together: those of all founding currencies, or that of one added currency.
 */
interface Accounts extends SettledLedgers {
  readonly checkpoint: () => ReturnType<NodeCouncil['checkpoint']>;
  /** The decision to propose. For an added currency, a checkpoint or ruling is wrapped in a notice about `about`. */
  readonly carry: (decision: Decision, about: Did) => Decision;
}

/** The next decision that a replacement needs. */
interface Step {
  readonly accounts: Accounts;
  readonly replacement: Replacement;
  readonly decision: Decision;
}

/** A decision, and the notice that it results from. */
interface NextStep {
  readonly notice: Certified['id'];
  readonly decision: Decision;
}

export const createSuccession = (options: SuccessionOptions): Succession => {
  const { self, chain, certificates, genesis, content, ledger } = options;
  const facts = createFacts(options);

  const entriesOf: SettledLedgers['entriesOf'] = (topic, account) =>
    options.history(topic, account).map(({ record, change, settled }) => ({
      author: record.author,
      sequence: record.sequence,
      change,
      settled,
    }));

  /**
   * The part of a balance that the credit check ignores because of forks. It is 0 while several stewards vote directly:
   * earlier versions compute a grant without it, and two different grants could split their votes.
   */
  const ignoredOf = (topic: Topic, account: Did): bigint => {
    const maySplit = chain.office.stewards.length > 1 && !options.isOrdering();
    if (maySplit || ledger.conflicts(topic).length === 0) return 0n;
    const booked = entriesOf(topic, account).reduce((sum, { change }) => sum + change, 0n);
    const ignored = booked - ledger.credit(topic, account).balance;
    return ignored > 0n ? ignored : 0n;
  };

  const founding: Accounts = {
    genesis,
    accepted: certificates,
    entriesOf,
    ignoredOf,
    headsMax: HEADS_MAX,
    checkpoint: () => options.checkpoint([]),
    carry: (decision) => decision,
  };

  /** The accounts in each added currency that this node follows. */
  const added = (): readonly Accounts[] =>
    facts.genesis().currencies.flatMap((currency): readonly Accounts[] => {
      const topic = ledgerTopic(currency.name);
      const decided = options.added?.decided(topic);
      if (!decided) return [];
      const grants = certificates.filter(({ decision }) => decision.kind === 'grant');
      return [
        {
          genesis: { currencies: [currency], grants: [] },
          accepted: [...grants, ...decided],
          entriesOf,
          ignoredOf,
          headsMax: NOTICE_HEADS_MAX,
          checkpoint: () => options.added!.checkpoint(topic, []),
          carry: (decision, about) =>
            decision.kind === 'grant'
              ? decision
              : noticeOf(content, ledgerTopic(genesis.currencies[0]!.name), about, {
                  currency: currency.name,
                  decision: decision as unknown as Json,
                }),
        },
      ];
    });

  const credits = createCredits({
    founding: genesis.grants,
    accepted: certificates,
    promises: facts.promises,
    newest: facts.newest,
  });

  /** The first replacement that is not done, and what it needs. Replacements are completed one after the other. */
  const stepIn = (accounts: Accounts): Step | undefined => {
    const byNumber = [...facts.replacements().values()].toSorted((a, b) => a.number - b.number);
    for (const replacement of byNumber) {
      const decision = nextStepOf(accounts, replacement);
      if (decision) return { accounts, replacement, decision };
    }
    return undefined;
  };
  const addedSteps = (): readonly Step[] =>
    facts.replacements().size === 0 ? [] : added().flatMap((each) => stepIn(each) ?? []);

  /** The stewards who voted for a notice and are still in office. */
  const votersOf = (notice: Certified['id']): readonly Did[] =>
    chain.proposal(notice)?.voters.filter((each) => chain.office.stewards.includes(each)) ?? [];

  /**
   * Whether this node takes the steps after a notice automatically. With ordering all nodes do, so that any quorum can
   * finish them. With direct votes only the voters of the notice do, unless a change of stewards has left them without
   * a quorum.
   */
  const isOurs = ({ id }: Pick<Certified, 'id'>): boolean => {
    if (options.isOrdering()) return true;
    const voters = votersOf(id);
    return voters.includes(self) || voters.length < chain.office.quorum;
  };

  const promisedBy = (promises: readonly CreditPromise[]): readonly GrantDecision[] =>
    promises.flatMap((promise) => grantsAfter(credits, promise) ?? []);

  const carried = ({ accounts, replacement, decision }: Step): Decision =>
    accounts.carry(decision, replacement.replaces);

  /** The step as earlier versions compute it. This node approves that too, so a council of mixed versions finishes. */
  const asEarlier = (step: Step): Decision => {
    const decision = nextStepOf({ ...step.accounts, ignoredOf: () => 0n }, step.replacement)!;
    return carried({ ...step, decision });
  };

  /** The checkpoint that a step needs first, or its decision. */
  const beginning = (step: Step): Decision => {
    const { accounts, replacement } = step;
    const checkpoint = isUnsettled(accounts, replacement) ? accounts.checkpoint() : undefined;
    return checkpoint?.ok ? accounts.carry(checkpoint.value, replacement.replaces) : carried(step);
  };

  /**
   * The next steps after notices, by default those that this node takes. Added currencies come last, because stewards
   * who do not follow them propose only the other steps.
   */
  const nextSteps = (
    decisionOf: (step: Step) => Decision,
    isMeant: (notice: Pick<Certified, 'id'>) => boolean = isOurs,
  ): readonly NextStep[] => {
    const decided = (steps: readonly Step[]): readonly NextStep[] =>
      steps
        .filter(({ replacement }) => isMeant(replacement))
        .map((step) => ({ notice: step.replacement.id, decision: decisionOf(step) }));
    return [
      ...decided([stepIn(founding) ?? []].flat()),
      ...facts
        .promises()
        .filter(isMeant)
        .flatMap((promise) =>
          promisedBy([promise]).map((decision) => ({ notice: promise.id, decision })),
        ),
      ...decided(addedSteps()),
    ];
  };

  /** The text by which decisions are compared. It ignores `dispute`, which only nodes of earlier versions need. */
  const textOf = (decision: Decision): string | undefined => {
    const text = content.canonicalize(
      decision.kind === 'ruling' ? { ...decision, dispute: NO_DISPUTE } : decision,
    );
    return text.ok ? text.value : undefined;
  };
  const isSame = (one: Decision, other: Decision): boolean => textOf(one) === textOf(other);
  const isNextStep = (decision: Decision): boolean =>
    [stepIn(founding) ?? [], addedSteps()].flat().some((step) => isSame(step.decision, decision));

  return {
    genesis: facts.genesis,
    noticeIn: facts.noticeIn,
    notice: facts.notice,
    isRespelling: facts.isRespelling,
    successorOf(account) {
      if (facts.replacements().has(account)) return facts.newest(account);
      for (const { proposal } of chain.certificates(certificates.length)) {
        const fact = facts.noticeIn(proposal.body.decision)?.fact;
        if (fact && 'replaces' in fact && fact.replaces === account) return fact.account;
      }
      return undefined;
    },
    keysOf: (account) => keysBehind(account, [...facts.replacements().values()]),
    promised: () => promisedBy(facts.promises()),
    wasLent: (account, currency) => credits.in(currency).has(facts.newest(account)),
    views: () =>
      [...facts.replacements().values()].map((replacement) => {
        const all = [founding, ...added()];
        const accounts = all.find((each) => nextStepOf(each, replacement)) ?? founding;
        const next = nextStepOf(accounts, replacement);
        const step = next?.kind === 'ruling' ? 'moves_balance' : next ? 'grants_credit' : 'done';
        return {
          ...replacement,
          step: next && isUnsettled(accounts, replacement) ? 'settles_entries' : step,
        };
      }),
    due: () => nextSteps(beginning)[0]?.decision,
    isExpected({ record }) {
      const { decision } = record.body;
      const { fact, fault } = facts.noticeIn(decision) ?? {};
      const isCheckpoint = options.added?.carriedBy(decision)?.decision.kind === 'checkpoint';
      const isExpected = fact
        ? fault === undefined && facts.isRespelling(fact)
        : isCheckpoint ||
          [carried, asEarlier].some((way) =>
            nextSteps(way).some((each) => isSame(each.decision, decision)),
          );
      if (!isExpected) return false;
      // A dispute that the ruling refers to must be the proposer's own. Otherwise the ruling could end somebody else's.
      return (
        decision.kind !== 'ruling' ||
        decision.dispute === NO_DISPUTE ||
        ledger
          .disputes(decision.topic)
          .some(({ id, filer }) => id === decision.dispute && filer === record.author)
      );
    },
    expectedBy(decision) {
      const all = nextSteps(carried, () => true);
      const step = all.find((each) => isSame(each.decision, decision));
      return step ? votersOf(step.notice) : [];
    },
    needsNoDispute(decision) {
      if (decision.kind !== 'ruling' || decision.dispute !== NO_DISPUTE) return false;
      return noticeIn(content, decision) !== undefined || isNextStep(decision);
    },
    isOutdated: (ruling) => movesBalance(ruling) && !isNextStep(ruling),
  };
};
