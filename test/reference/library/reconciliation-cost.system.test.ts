/** What a search costs, counted in ids that the answering side reads from its index. */
import { createHash } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { createIdSet } from '#reference/library/reconciliation.ts';
import type * as IdTree from '#reference/layers/reconciliation/id-tree.ts';

const counted = vi.hoisted(() => ({ ids: 0 }));

// The real index, with a counter at the door.
vi.mock('#reference/layers/reconciliation/id-tree.ts', async (importOriginal) => {
  const original = await importOriginal<typeof IdTree>();
  return {
    ...original,
    createIdTree(...options: Parameters<typeof original.createIdTree>) {
      const index = original.createIdTree(...options);
      const ids: typeof index.ids = (prefix) => {
        const found = index.ids(prefix);
        counted.ids += found.length;
        return found;
      };
      return { ...index, ids };
    },
  };
});

it('reads each id a few times in a first synchronisation, however many answers that takes', async () => {
  const ids = Array.from({ length: 40_000 }, (_, number) =>
    createHash('sha256').update(`entry ${number}`).digest('hex'),
  );
  const server = createIdSet(ids);
  let answers = 0;
  const missing = await createIdSet().missing((question) => {
    answers++;
    return server.answer(question);
  });
  expect(missing).toHaveLength(ids.length);
  expect(answers).toBe(10);
  expect(counted.ids).toBeGreaterThanOrEqual(ids.length);
  expect(counted.ids).toBeLessThan(3 * ids.length);
});
