/**
 * The clients of one ledger in `npm run sim ledgers`: the members of a "village", who submit payments and record each
 * answer. Virtual time passes only in `pass`.
 */
import type { Design } from './designs.ts';
import {
  CHEAT,
  CREDIT_LIMIT,
  NAMES,
  nodesOf,
  type Ledger,
  type Payment,
  type Setup,
} from './ledger.ts';

/** Before the first act, the nodes have this time to link and to elect a leader. */
const WARM_UP_MS = 3_000;
/** The number of microtasks to wait for. No chain of promises in a node needs as many. */
const PROMISE_TURNS = 20;

export type Act =
  | { readonly act: 'pay'; readonly from: string; readonly to: string; readonly amount: number }
  /** The cheat pays all her credit to the first member and to the last, each at the payee's node. */
  | { readonly act: 'spend twice' }
  /** The last `hill` nodes are cut off from the others. */
  | { readonly act: 'cut'; readonly hill: number }
  | { readonly act: 'heal' }
  | { readonly act: 'stop' | 'restart'; readonly node: number };

export type Outcome = 'unanswered' | 'confirmed' | 'refused' | 'taken back';

/** A payment and what became of it. Times count from the end of the warm-up. */
export interface Attempt extends Payment {
  readonly askedAtMs: number;
  /** This is later than `askedAtMs` if its node was stopped, or if an earlier payment of the payer had no answer. */
  submittedAtMs?: number;
  answeredAtMs?: number;
  /** The end of the `pass` in which its node stopped counting it. */
  takenBackAtMs?: number;
  outcome: Outcome;
}

export interface Village {
  readonly ledger: Ledger;
  /** The payments, in the order in which they were asked for. */
  readonly attempts: readonly Readonly<Attempt>[];
  readonly stopped: ReadonlySet<number>;
  /** The groups of nodes that can reach each other. */
  sides(): readonly (readonly number[])[];
  nowMs(): number;
  act(act: Act): Promise<void>;
  pass(durationMs: number): Promise<void>;
  /** Whether all running nodes count the same payments, and have the same balances. */
  hasConverged(): boolean;
}

export const createVillage = async (design: Design, setup: Setup): Promise<Village> => {
  const ledger = await design.create(setup);
  const { scheduler } = ledger;
  const nodes = nodesOf(setup);
  const originMs = scheduler.now() + WARM_UP_MS;
  const attempts: Attempt[] = [];
  const unanswered = new Set<Attempt>();
  const stopped = new Set<number>();
  let sides = [nodes];

  const nowMs = (): number => scheduler.now() - originMs;

  const submit = (attempt: Attempt): void => {
    const { id, from, to, amount, node } = attempt;
    attempt.submittedAtMs = nowMs();
    ledger.submit({ id, from, to, amount, node }, (isConfirmed) => {
      attempt.answeredAtMs = nowMs();
      attempt.outcome = isConfirmed ? 'confirmed' : 'refused';
      unanswered.delete(attempt);
      scheduler.after(0, submitDue);
    });
  };

  /** At each node, a payer submits one payment after the other. */
  const submitDue = (): void => {
    const queues = new Set<string>();
    for (const attempt of new Set(unanswered)) {
      const queue = `${attempt.from} ${attempt.node}`;
      const isDue = !queues.has(queue) && !stopped.has(attempt.node);
      queues.add(queue);
      if (isDue && attempt.submittedAtMs === undefined) submit(attempt);
    }
  };

  const ask = (payment: Omit<Payment, 'id'>): void => {
    const id = attempts.length + 1;
    const attempt: Attempt = { id, ...payment, askedAtMs: nowMs(), outcome: 'unanswered' };
    attempts.push(attempt);
    unanswered.add(attempt);
  };

  const perform = async (act: Act): Promise<void> => {
    switch (act.act) {
      case 'pay':
        return ask({
          from: act.from,
          to: act.to,
          amount: act.amount,
          node: NAMES.indexOf(act.from),
        });
      case 'spend twice':
        for (const node of [0, setup.nodes - 1])
          ask({ from: CHEAT, to: NAMES[node]!, amount: CREDIT_LIMIT, node });
        return;
      case 'cut':
      case 'heal':
        sides = act.act === 'cut' ? [nodes.slice(0, -act.hill), nodes.slice(-act.hill)] : [nodes];
        return ledger.partition(sides);
      case 'stop':
        stopped.add(act.node);
        return ledger.stop(act.node);
      case 'restart':
        if (stopped.delete(act.node)) await ledger.restart(act.node);
    }
  };

  /** A real node answers by a promise. So that the answer gets its exact time, promises run after each event. */
  const pass: Village['pass'] = async (durationMs) => {
    const untilMs = scheduler.now() + durationMs;
    do {
      for (let turn = 0; turn < PROMISE_TURNS; turn++) await Promise.resolve();
      scheduler.runUntil(untilMs, () => unanswered.size > 0);
    } while (scheduler.now() < untilMs);
    for (const attempt of attempts) {
      if (attempt.outcome !== 'confirmed' || ledger.counts(attempt.node, attempt) !== false)
        continue;
      attempt.outcome = 'taken back';
      attempt.takenBackAtMs = nowMs();
    }
  };

  const stateOf = (node: number): string | undefined => {
    const balances = ledger.balances(node);
    const hours = [...NAMES, CHEAT].map((name) => balances?.get(name) ?? 0);
    const counted = attempts.filter((attempt) => ledger.counts(node, attempt)).map(({ id }) => id);
    return balances && JSON.stringify([hours, counted]);
  };

  await pass(WARM_UP_MS);
  return {
    ledger,
    attempts,
    stopped,
    sides: () => sides,
    nowMs,
    pass,
    async act(act) {
      await perform(act);
      submitDue();
    },
    hasConverged() {
      const states = nodes.filter((node) => !stopped.has(node)).map(stateOf);
      return states.every((state) => state !== undefined && state === states[0]);
    },
  };
};
