/** Every status, event and kind that a contract of a release lists is still in that list. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '#test/support/command.ts';
import { releasedFolder, releasedModule, VERSIONS } from '#test/support/released.ts';

/** Labs import this folder, so it is the same in every version. */
const CONTRACTS = 'reference/contracts';

type Contracts = { readonly [name: string]: readonly unknown[] };

it.each(VERSIONS)('the lists of %s have lost nothing', async (version) => {
  const files = readdirSync(join(releasedFolder(version), CONTRACTS)).map(
    (name) => `${CONTRACTS}/${name}`,
  );
  const before = await releasedModule<Contracts>(version, files);
  const now: Contracts = Object.assign(
    {},
    ...(await Promise.all(files.map((file) => import(join(ROOT, file))))),
  );
  const lists = Object.entries(before).filter(([, value]) => Array.isArray(value));
  expect(lists).not.toEqual([]);
  for (const [name, then] of lists) {
    expect({ name, list: now[name] }).toEqual({ name, list: expect.arrayContaining([...then]) });
  }
});
