/**
 * The simulated clusters of lab 16 (replicated register): three clients with three to five replicas, and the laws
 * (properties) that every check tests.
 */
import type { Cluster } from '#labs/harness/protocol-world/cluster.ts';
import { answered, linearizable, wellFormed } from '#labs/harness/protocol-world/laws.ts';
import { registerFrom, type RegisterCall } from '#reference/sim/linearizability/register.ts';
import type { Operation } from '../given.ts';

const hasForm = wellFormed<Operation>(({ kind }, answer) => {
  if (kind === 'read') return typeof answer === 'number' ? undefined : 'a number, at first 0';
  return answer === 'ok' ? undefined : "the text 'ok'";
});

const valuesIn = (requests: readonly RegisterCall<number>[]): number[] => [
  0,
  ...requests.flatMap((request) => ('value' in request ? request.value : [])),
];

export const REPLICAS: readonly string[] = ['s1', 's2', 's3', 's4', 's5'];

export const CLUSTERS: readonly Cluster[] = [3, 4, 5].map((size) => ({
  name: `${size} replicas`,
  file: 'register.ts',
  roles: {
    client: {
      names: ['ann', 'ben', 'cleo'],
      operations: [{ kind: 'read' }, { kind: 'write', value: 5 }],
      openRequestsMax: 1,
      lastRequests: (name) => (name === 'cleo' ? [{ kind: 'read' }] : []),
    },
    replica: { names: REPLICAS.slice(0, size), mayDie: Math.ceil(size / 2) - 1 },
  },
  faults: ['lose', 'duplicate', 'crash', 'skew'],
  always: [hasForm, linearizable(registerFrom(0), valuesIn)],
  eventually: [answered],
}));
