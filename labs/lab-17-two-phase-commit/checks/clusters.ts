/**
 * The simulated cluster of lab 17 (two-phase commit): two coordinators, the two shards `valley` and `hill`, and the
 * requests that users send to them.
 */
import type { Cluster } from '#labs/harness/protocol-world/cluster.ts';
import { answered } from '#labs/harness/protocol-world/laws.ts';
import { ACCOUNTS, shardOf, type Payment, type Read } from '../given.ts';
import { commitsIfUndisturbed, hasForm, isOneBank } from './laws.ts';

export const COORDINATORS: readonly string[] = ['c1', 'c2'];
export const SHARDS: readonly string[] = Object.keys(ACCOUNTS);
export const MEMBERS: readonly string[] = Object.values(ACCOUNTS).flat();

const PAYMENTS: readonly Payment[] = [
  { kind: 'pay', from: 'ann', to: 'dora', amount: 7 },
  { kind: 'pay', from: 'dora', to: 'ann', amount: 4 },
  { kind: 'pay', from: 'ben', to: 'eli', amount: 2 },
];

/** Most payments involve ann, and two of the larger ones together exceed her credit limit. */
const PAIRS = ['ann dora', 'ann dora', 'ann eli', 'dora ann', 'ben dora', 'ann ben', 'eli dora'];
const AMOUNTS = [1, 2, 4, 6, 7, 9];

const readOf = (account: string): Read => ({ kind: 'read', account });

export const CLUSTERS: readonly Cluster[] = [
  {
    name: 'two villages',
    file: 'commit.ts',
    roles: {
      coordinator: {
        names: COORDINATORS,
        operations: PAYMENTS,
        takes(operation) {
          const { from, to, amount } = operation as Payment;
          return MEMBERS.includes(from) && MEMBERS.includes(to) && from !== to && amount > 0;
        },
        request(draw) {
          const [from, to] = draw.pick(PAIRS).split(' ');
          return { kind: 'pay', from, to, amount: draw.pick(AMOUNTS) };
        },
        openRequestsMax: 1,
      },
      shard: {
        names: SHARDS,
        operations: MEMBERS.map(readOf),
        takes: (operation, node) => shardOf((operation as Read).account) === node,
        openRequestsMax: 3,
        lastRequests: (node) => ACCOUNTS[node]!.map(readOf),
      },
    },
    faults: ['lose', 'duplicate', 'crash'],
    always: [hasForm, isOneBank, commitsIfUndisturbed],
    eventually: [answered],
    allowsImmediateRetries: true,
    // The valley is read again at the end. If only the hill has applied an unanswered payment, that payment might have
    // taken effect after the valley's first reads.
    lastTurns: ['valley', 'hill', 'valley'],
  },
];
