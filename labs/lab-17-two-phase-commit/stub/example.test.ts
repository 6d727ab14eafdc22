/**
 * An example of your own tests. In a terminal, `npm run lab 17 test`
 * runs every file NAME.test.ts of this folder.
 *
 * It calls `explore`, as you can for a protocol of your own. It has
 * lost messages and crashes, so it fails until you have done step 3.
 */
import { answered, explore, linearizable } from 'murmuration-kit/sim';
import { assert, test } from 'vitest';
import { ACCOUNTS, BANK } from '#given/lab-17-two-phase-commit';
import { coordinator, shard } from './commit.ts';

const read = (account: string) => ({ kind: 'read' as const, account });
const readsAt = (node: string) => ACCOUNTS[node]!.map(read);

test('no random run breaks a law', { timeout: 60_000 }, () => {
  const failure = explore(
    {
      roles: {
        coordinator: {
          code: coordinator,
          names: ['c1', 'c2'],
          openRequestsMax: 1,
          request: (draw) => ({
            kind: 'pay' as const,
            from: draw.pick(['ann', 'dora']),
            to: draw.pick(['ben', 'eli']),
            amount: draw.pick([1, 4, 7]),
          }),
        },
        shard: {
          code: shard,
          names: ['valley', 'hill'],
          openRequestsMax: 3,
          request: (draw, node) => draw.pick(readsAt(node)),
          lastRequests: readsAt,
        },
      },
      faults: ['reorder', 'lose', 'duplicate', 'crash'],
      always: {
        linearizable: linearizable(
          BANK,
          // Any payment may abort, and then it has no effect.
          ({ response }) => response?.output !== 'abort',
        ),
      },
      eventually: { answered },
    },
    // More runs, or another seed, find rarer mistakes.
    { seed: 1, runs: 1_000 },
  );
  assert(!failure, failure?.text);
});
