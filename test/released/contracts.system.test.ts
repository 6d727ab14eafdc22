/** Every status, event and kind that a contract of the release lists is still in that list. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { releasedFolder, releasedModule } from '#test/support/released.ts';

/** What was removed on purpose, as the changelog says. */
const REMOVED = {
  ABSTENTIONS: ['others_vote', 'equivocation'],
  VOTING_MODES: ['undetermined'],
};

it('the lists of the release have lost nothing', async () => {
  const names = readdirSync(join(releasedFolder(), 'reference/contracts'))
    .filter((name) => name.endsWith('.ts'))
    .map((name) => name.slice(0, -3));
  const then = await releasedModule<object>(...names.map((name) => `contracts/${name}.ts`));
  const modules = names.map((name) => import(`../../reference/contracts/${name}.ts`));
  const now = Object.assign({}, ...(await Promise.all(modules)));
  const lists = Object.entries(then).filter(([, value]) => Array.isArray(value));
  expect(lists).not.toEqual([]);
  for (const [name, list] of lists) {
    const kept = [...(now[name] ?? []), ...(REMOVED[name] ?? [])];
    expect({ name, list: kept }).toEqual({ name, list: expect.arrayContaining(list) });
  }
});
