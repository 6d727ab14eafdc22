/**
 * An example of your own tests. In a terminal, `npm run lab 16 test`
 * runs every file NAME.test.ts of this folder.
 *
 * It calls `explore`, as you can for a protocol of your own. It has
 * every kind of fault, so it fails until you have done step 3.
 */
import { register } from 'murmuration-kit/linearizability';
import { answered, explore, linearizable } from 'murmuration-kit/sim';
import { assert, test } from 'vitest';
import { client, replica } from './register.ts';

test('no random run breaks a law', { timeout: 60_000 }, () => {
  const failure = explore(
    {
      roles: {
        client: {
          code: client,
          names: ['ann', 'ben', 'cleo'],
          openRequestsMax: 1,
          request(draw) {
            if (draw.next() < 0.5) return { kind: 'read' };
            return { kind: 'write', value: draw.unique() };
          },
        },
        replica: {
          code: replica,
          names: ['s1', 's2', 's3'],
          mayDie: 1,
        },
      },
      faults: ['reorder', 'lose', 'duplicate', 'crash', 'skew'],
      always: {
        linearizable: linearizable({ ...register, initial: 0 }),
      },
      eventually: { answered },
    },
    // More runs, or another seed, find rarer mistakes.
    { seed: 1, runs: 1_000 },
  );
  assert(!failure, failure?.text);
});
