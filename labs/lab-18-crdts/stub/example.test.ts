/**
 * An example of your own tests. In a terminal, `npm run lab 18 test`
 * runs every file NAME.test.ts of this folder.
 *
 * It calls `explore`, as you can for a protocol of your own. It has
 * losses and crashes, so it fails until you have done step 3.
 */
import { explore } from 'murmuration-kit/sim';
import { assert, test } from 'vitest';
import { replica } from './set.ts';

test('the replicas of the set converge', { timeout: 60_000 }, () => {
  const failure = explore(
    {
      roles: {
        replica: {
          code: replica,
          names: ['ann', 'ben', 'cleo', 'dora'],
          request: (draw) => ({
            kind: draw.pick(['add', 'remove']),
            item: draw.pick(['milk', 'eggs']),
          }),
          lastRequests: () => [{ kind: 'read' } as const],
        },
      },
      faults: ['reorder', 'lose', 'duplicate', 'crash'],
      eventually: {
        'all read the same'({ history }) {
          const answers = history
            .filter(({ last }) => last)
            .map(({ response }) => new Set(response?.output))
            .map((items) => [...items].sort().join());
          return new Set(answers).size === 1;
        },
      },
    },
    // More runs, or another seed, find rarer mistakes.
    { seed: 1, runs: 300 },
  );
  assert(!failure, failure?.text);
});
