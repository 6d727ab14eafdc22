/** Every status, event and kind that a contract of a release lists is still in that list. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '#start/bundle.mjs';
import { storedJson, VERSIONS } from '#test/support/released.ts';

type Lists = { readonly [name: string]: readonly unknown[] };

const CONTRACTS = join(ROOT, 'reference/contracts');
const files = readdirSync(CONTRACTS).filter((name) => name.endsWith('.ts'));
const modules = await Promise.all(
  files.map((name) => import(`../../reference/contracts/${name.slice(0, -3)}.ts`)),
);
const now: Lists = Object.assign({}, ...modules);

it.each(VERSIONS)('the lists of %s have lost nothing', (version) => {
  const lists = Object.entries(storedJson<Lists>(version, 'lists.json'));
  expect(lists).not.toEqual([]);
  for (const [name, then] of lists) {
    expect({ name, list: now[name] }).toEqual({ name, list: expect.arrayContaining([...then]) });
  }
});
