/**
 * Runs one ledger design for `npm run sim ledgers`, and reports the measurements. Each of the three designs gets the
 * same "story": a schedule of payments and one partition.
 *
 *   ledger.ts                       what the designs have in common;  designs.ts   the guarantees of each
 *   gossip.ts, quorum.ts, raft.ts   one design each;  datagrams.ts   the network of the last two
 *   village.ts                      the members, who pay and record the answers
 *   story.ts                        the schedule;  laws.ts   the properties that must hold
 */
import { guarded } from '../guard.ts';
import type { Linearizability } from '../linearizability/check.ts';
import type { SimulationVerdict } from '../simulation.ts';
import { toleranceOf, type Design, type Tolerance } from './designs.ts';
import { checkEnd, checkHistory, checkSides, type Violation } from './laws.ts';
import { CHEAT, NAMES, nodesOf } from './ledger.ts';
import { drawStory, type StoryOptions } from './story.ts';
import { createVillage, type Attempt, type Village } from './village.ts';

/** After the story, the run waits at most this long for answers and for convergence. */
export const DEADLINE_MS = 300_000;
const STEP_MS = 100;

/** Times are in whole virtual milliseconds since the story began. */
export interface PaymentReport extends Omit<Attempt, 'node' | 'submittedAtMs'> {
  /** The owner of the node at which it was submitted. */
  readonly node: string;
  /** It was asked for during the partition, and had no answer when the partition ended. */
  readonly waited: boolean;
  /** The votes that `node` has collected for the payment. Only the quorum ledger has votes. */
  readonly votes?: number;
}

export interface LedgerReport {
  readonly design: Design['name'];
  /** How many nodes a payment needs. This and `tolerates` follow from the design, and are not measured. */
  readonly quorum: number;
  readonly tolerates: Tolerance;
  /** `stalled`: only `answered` or `converged` is violated. */
  readonly verdict: Exclude<SimulationVerdict, 'unknown'>;
  readonly violations: readonly Violation[];
  readonly payments: readonly PaymentReport[];
  /**
   * The number of messages from the beginning of the story to its end, so that all designs count over the same time.
   */
  readonly messages: number;
  readonly converged: boolean;
  /** The balances in hours, by the owner of a node and then by account. */
  readonly balances: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** `culprit`: the id of the first payment whose answer no order explains. */
  readonly history: {
    readonly verdict: Linearizability<unknown, unknown>['verdict'];
    readonly culprit?: number;
  };
}

const verdictOf = (violations: readonly Violation[]): LedgerReport['verdict'] => {
  if (violations.length === 0) return 'held';
  return violations.every(({ law }) => law === 'answered' || law === 'converged')
    ? 'stalled'
    : 'broken';
};

const reportOn = ({ ledger }: Village, attempt: Attempt, waited: boolean): PaymentReport => {
  const { id, from, to, amount, node, outcome, askedAtMs, answeredAtMs, takenBackAtMs } = attempt;
  return {
    id,
    from,
    to,
    amount,
    node: NAMES[node]!,
    outcome,
    askedAtMs: Math.round(askedAtMs),
    ...(answeredAtMs !== undefined && { answeredAtMs: Math.round(answeredAtMs) }),
    ...(takenBackAtMs !== undefined && { takenBackAtMs: Math.round(takenBackAtMs) }),
    waited,
    ...(ledger.votes && { votes: ledger.votes(attempt) }),
  };
};

const balancesOf = ({ ledger }: Village, options: StoryOptions): LedgerReport['balances'] => {
  const accounts = [...NAMES.slice(0, options.nodes), CHEAT];
  return Object.fromEntries(
    nodesOf(options).map((node) => [
      NAMES[node]!,
      Object.fromEntries(accounts.map((name) => [name, ledger.balances(node)?.get(name) ?? 0])),
    ]),
  );
};

const run = async (design: Design, options: StoryOptions): Promise<LedgerReport> => {
  const { acts, cutAtMs, endAtMs } = drawStory(options);
  const village = await createVillage(design, options);
  const { ledger, attempts } = village;
  const unanswered = () => attempts.filter(({ outcome }) => outcome === 'unanswered');
  const passUntil = async (atMs: number, isOver = (): boolean => false): Promise<void> => {
    while (village.nowMs() < atMs && !isOver()) await village.pass(STEP_MS);
  };

  const messagesBefore = ledger.messages();
  const violations: Violation[] = [];
  let waiting: readonly Attempt[] = [];
  for (const act of acts) {
    await passUntil(act.atMs);
    if (act.act === 'heal') {
      violations.push(...checkSides(design, village, cutAtMs).slice(0, 1));
      waiting = unanswered().filter(({ askedAtMs }) => askedAtMs >= cutAtMs);
    }
    await village.act(act);
  }
  await passUntil(endAtMs);
  const messages = ledger.messages() - messagesBefore;
  await passUntil(endAtMs + DEADLINE_MS, () => unanswered().length === 0 && village.hasConverged());

  violations.push(...checkEnd(design, village));
  const history = checkHistory(attempts);
  return {
    design: design.name,
    quorum: design.quorum(options.nodes),
    tolerates: toleranceOf(design, options.nodes),
    verdict: verdictOf(violations),
    violations,
    payments: attempts.map((attempt) => reportOn(village, attempt, waiting.includes(attempt))),
    messages,
    converged: village.hasConverged(),
    balances: balancesOf(village, options),
    history: {
      verdict: history.verdict,
      ...('culprit' in history && { culprit: history.culprit.input.id }),
    },
  };
};

/** The same design and options give the same report. Rejects with what the code of a node throws. */
export const runStory = (design: Design, options: StoryOptions): Promise<LedgerReport> =>
  guarded(() => run(design, options));
