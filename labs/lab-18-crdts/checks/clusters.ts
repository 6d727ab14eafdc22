/**
 * The simulated clusters of lab 18 (CRDTs): three replicas of a set, three replicas of a counter, and the requests that
 * users send to them.
 */
import type { Draw } from '#contracts/protocol.ts';
import type { Cluster, Law, Role } from '#labs/harness/protocol-world/cluster.ts';
import { addWins, answeredAtOnce, converged, hasFormOf, isSum } from './laws.ts';

export const REPLICAS: readonly string[] = ['ann', 'ben', 'cleo'];

const READ = { kind: 'read' };
const AMOUNTS = [1, 2, 5, 9, -1, -3, -7];
/** Most requests are about the same item. */
const ITEMS = ['milk', 'milk', 'milk', 'eggs'];

/** The most updates that a `calm` of 10 s has to spread. After so many, a random run makes only reads. */
export const UPDATES_MAX = 16;

const readsNext = (draw: Draw): boolean => draw.next() < 0.25 || draw.unique() > UPDATES_MAX;

const clusterOf = (name: string, role: Omit<Role, 'names'>, always: readonly Law[]): Cluster => ({
  name,
  file: `${name}.ts`,
  roles: { replica: { names: REPLICAS, lastRequests: () => [READ], ...role } },
  faults: ['lose', 'duplicate', 'crash'],
  always,
  invariants: [answeredAtOnce],
  eventually: [converged],
  gossips: true,
});

export const CLUSTERS: readonly Cluster[] = [
  clusterOf(
    'set',
    {
      operations: [{ kind: 'add', item: 'milk' }, { kind: 'remove', item: 'milk' }, READ],
      // A request with a number is meant for the counter.
      takes: ({ item = 'milk' }) => /^\p{L}/u.test(String(item)),
      request: (draw) =>
        readsNext(draw) ? READ : { kind: draw.pick(['add', 'remove']), item: draw.pick(ITEMS) },
    },
    [
      hasFormOf(
        'a list of items, at first []',
        (answer) => Array.isArray(answer) && answer.every((item) => typeof item === 'string'),
      ),
      addWins,
    ],
  ),
  clusterOf(
    'counter',
    {
      operations: [{ kind: 'add', amount: 5 }, { kind: 'add', amount: -3 }, READ],
      request: (draw) => (readsNext(draw) ? READ : { kind: 'add', amount: draw.pick(AMOUNTS) }),
    },
    [hasFormOf('a number, at first 0', (answer) => typeof answer === 'number'), isSum],
  ),
];
