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
  type Decision,
  type GrantDecision,
  type NodeCouncil,
  type Replacement,
} from '#contracts/certificates.ts';
import type { CouncilLayerOptions, Members, Succession } from '#contracts/council.ts';
import { ledgerTopic, type Did, type Json } from '#contracts/identifiers.ts';
import { createFacts, type Facts } from './facts.ts';
import { membersAfter } from './members.ts';
import { NO_DISPUTE, NOTICE_HEADS_MAX, noticeIn, noticeOf } from './notices.ts';
import { createCredits, grantsAfter } from './promises.ts';
import {
  nextStepOf,
  isUnsettled,
  keysBehind,
  movesBalance,
  type SettledLedgers,
} from './replacements.ts';

export interface SuccessionOptions extends Omit<CouncilLayerOptions, 'swarm'> {
  /** The certificates that this node has accepted. The list grows. */
  readonly certificates: readonly Certified[];
  /** The certificates that have a quorum of votes, whether or not this node has accepted them. The list grows. */
  readonly certified: readonly Certified[];
  readonly checkpoint: NodeCouncil['checkpoint'];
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

export const createSuccession = (options: SuccessionOptions): Succession => {
  const { certificates, certified, genesis, content, ledger } = options;
  const facts = createFacts(options);

  let factsAhead: Facts | undefined;
  /** The facts of all certificates with a quorum. They differ from `facts` only while a checkpoint waits. */
  const certifiedFacts = (): Facts =>
    certified.length === certificates.length
      ? facts
      : (factsAhead ??= createFacts({ ...options, certificates: certified }));
  let cached: { readonly count: number; readonly members: Members } | undefined;

  const entriesOf: SettledLedgers['entriesOf'] = (topic, account) =>
    options.history(topic, account).map(({ record, change, settled }) => ({
      author: record.author,
      sequence: record.sequence,
      change,
      settled,
    }));

  const ignoredOf: SettledLedgers['ignoredOf'] = (topic, account) => {
    if (ledger.conflicts(topic).length === 0) return 0n;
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

  const promised = (): readonly GrantDecision[] =>
    facts.promises().flatMap((promise) => grantsAfter(credits, promise) ?? []);

  const carried = ({ accounts, replacement, decision }: Step): Decision =>
    accounts.carry(decision, replacement.replaces);

  /** The checkpoint that a step needs first, or its decision. */
  const beginning = (step: Step): Decision => {
    const { accounts, replacement } = step;
    const checkpoint = isUnsettled(accounts, replacement) ? accounts.checkpoint() : undefined;
    return checkpoint?.ok ? accounts.carry(checkpoint.value, replacement.replaces) : carried(step);
  };

  /**
   * The next steps after notices. Added currencies come last, because stewards who do not follow them propose only the
   * other steps.
   */
  const nextSteps = (decisionOf: (step: Step) => Decision): readonly Decision[] => [
    ...[stepIn(founding) ?? []].flat().map(decisionOf),
    ...promised(),
    ...addedSteps().map(decisionOf),
  ];

  /** The text by which decisions are compared. It ignores `dispute`, which does not change what a step does. */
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
    members() {
      const count = certified.length;
      if (cached?.count !== count)
        cached = { count, members: membersAfter(certified, certifiedFacts()) };
      return cached.members;
    },
    successorOf(account) {
      const { replacements, newest } = certifiedFacts();
      return replacements().has(account) ? newest(account) : undefined;
    },
    keysOf: (account) => keysBehind(account, [...facts.replacements().values()]),
    promised,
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
    due: () => nextSteps(beginning)[0],
    isExpected({ record }) {
      const { decision } = record.body;
      const { fact, fault } = facts.noticeIn(decision) ?? {};
      const isCheckpoint = options.added?.carriedBy(decision)?.decision.kind === 'checkpoint';
      const isExpected = fact
        ? fault === undefined && facts.isRespelling(fact)
        : isCheckpoint || nextSteps(carried).some((step) => isSame(step, decision));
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
    needsNoDispute(decision) {
      if (decision.kind !== 'ruling' || decision.dispute !== NO_DISPUTE) return false;
      return noticeIn(content, decision) !== undefined || isNextStep(decision);
    },
    isOutdated: (ruling) => movesBalance(ruling) && !isNextStep(ruling),
  };
};
