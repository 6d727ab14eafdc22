/**
 * An example of your own tests. In a terminal, `npm run lab 00 test`
 * runs every file NAME.test.ts of this folder.
 *
 * It calls `explore`, which tries random runs of any protocol, and
 * shrinks the first one that fails.
 */
import { explore } from 'murmuration-kit/sim';
import { assert, test } from 'vitest';
import { node } from './rumor.ts';

test('all nodes end with the same rumor', { timeout: 60_000 }, () => {
  const failure = explore(
    {
      roles: {
        teller: {
          code: node,
          names: ['ann'],
          request: (draw) => ({
            kind: 'spread',
            text: `day ${draw.unique()}`,
          }),
        },
        listener: { code: node, names: ['ben', 'cleo'] },
      },
      faults: ['lose', 'reorder'],
      eventually: {
        agree: ({ views }) => new Set(Object.values(views)).size === 1,
      },
    },
    { seed: 1, runs: 200 },
  );
  assert(!failure, failure?.text);
});
