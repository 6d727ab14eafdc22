/**
 * Adds churn to the plan of a simulation: members who join late, leave for good, or leave and return. Also chooses the
 * peers that each node dials, because a newcomer needs addresses, and because the remaining members must stay
 * connected.
 *
 * Both use random streams of their own, so the other actions of the plan do not change.
 */
import { createRandom, type Random } from '../random.ts';
import { AMOUNT_MAX, between } from './draw.ts';
import { inOrder, type Action, type FaultAction, type Plan } from './plan.ts';

/** The number of addresses that a node gets in a run with churn, by default. */
export const PEERS_DEFAULT = 3;

/** A member who leaves for good pays at most this long before, so that the record may not reach any peer. */
const LAST_PAYMENT_MS_MAX = 1_000;
const AWAY_MS_MIN = 5_000;
const AWAY_MS_MAX = 30_000;

/** Who comes and goes, and who dials whom. */
export interface ChurnOptions {
  /** The share of the nodes that join, leave or return, from 0 to 1. The default is 0. */
  readonly churn?: number | undefined;
  /** The number of addresses that each node gets. The default is `PEERS_DEFAULT` with churn, and all without. */
  readonly peers?: number | undefined;
}

/** The indices of the nodes, by role. Newcomers are the last nodes. The first node is the steward, and never leaves. */
interface Roles {
  readonly founders: readonly number[];
  readonly joining: readonly number[];
  readonly leaving: readonly number[];
  readonly returning: readonly number[];
}

/** The changes take turns: the first member joins, the second leaves for good, the third leaves and returns. */
const drawRoles = (random: Random, nodes: number, share: number): Roles => {
  const changes = share === 0 ? 0 : Math.min(nodes - 1, Math.max(1, Math.round(share * nodes)));
  const [joins, returns] = [Math.ceil(changes / 3), Math.floor(changes / 3)];
  const places = Array.from({ length: nodes }, (_, index) => index);
  const founders = places.slice(0, nodes - joins);
  const moving = random.shuffle(founders.slice(1)).slice(0, changes - joins);
  return {
    founders,
    joining: places.slice(nodes - joins),
    leaving: moving.slice(returns),
    returning: moving.slice(0, returns),
  };
};

const drawActions = (random: Random, roles: Roles, spanMs: number): Action[] => {
  const action = (atMs: number, deed: FaultAction): Action => ({ atMs, nemesis: 'churn', deed });
  const drawMs = (): number => between(random, 0, spanMs * 0.9);
  const paymentOf = (payer: number) => ({
    to: random.pick(roles.founders.filter((other) => other !== payer)),
    amount: 1 + random.integer(AMOUNT_MAX),
  });
  return [
    ...roles.joining.map((node) => action(drawMs(), { do: 'join', node, ...paymentOf(node) })),
    ...roles.leaving.flatMap((node) => {
      const atMs = drawMs();
      const paidMs = Math.max(0, atMs - between(random, 0, LAST_PAYMENT_MS_MAX));
      return [
        action(paidMs, { do: 'pay', from: node, ...paymentOf(node) }),
        action(atMs, { do: 'leave', node, forMs: undefined }),
      ];
    }),
    ...roles.returning.map((node) =>
      action(drawMs(), { do: 'leave', node, forMs: between(random, AWAY_MS_MIN, AWAY_MS_MAX) }),
    ),
  ];
};

/**
 * Every node dials founders. Its first peer has a lower index and never leaves for good. These links form a tree, so
 * the remaining members are connected, whichever actions of the plan are kept.
 */
const drawPeers = (random: Random, roles: Roles, count: number): number[][] => {
  const { founders, joining, leaving } = roles;
  const staying = founders.filter((place) => !leaving.includes(place));
  return [...founders, ...joining].map((node) => {
    const first = node === 0 ? [] : [random.pick(staying.filter((place) => place < node))];
    const others = founders.filter((place) => place !== node && !first.includes(place));
    return [...first, ...random.shuffle(others)].slice(0, count);
  });
};

/** The plan with churn and peers. Without both options, it is the same plan. */
export const withChurn = (plan: Plan, { churn = 0, peers }: ChurnOptions): Plan => {
  if (churn === 0 && peers === undefined) return plan;
  const random = createRandom(plan.seed).fork('churn');
  const roles = drawRoles(random.fork('roles'), plan.nodes, churn);
  const actions = drawActions(random.fork('actions'), roles, plan.spanMs);
  return {
    ...plan,
    newcomers: roles.joining.length,
    peers: drawPeers(random.fork('peers'), roles, peers ?? PEERS_DEFAULT),
    actions: inOrder([...plan.actions, ...actions]),
  };
};
