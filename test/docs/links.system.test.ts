/** Links between pages: readers of the package follow them too, and it has no tests and no tools. */
import { dirname, join } from 'node:path/posix';
import { expect, it } from 'vitest';
import { packedKit } from '#test/support/installed.ts';
import { textOf } from '#test/support/text.ts';

it('every page of the package links to what is in the package', async () => {
  const { names } = await packedKit();
  const isPacked = (path: string): boolean =>
    names.some((name) => name === path || name.startsWith(`${path}/`));
  const pages = names.filter((name) => name.endsWith('.md'));
  const links = pages.flatMap((page) =>
    [...textOf(page).matchAll(/\]\((?!\w+:|#)([^)#]+)/g)].map(([, path = '']) => ({
      page,
      path: join(dirname(page), path).replace(/\/$/, ''),
    })),
  );
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'manual.md', 'labs/README.md']));
  expect(links.length).toBeGreaterThan(pages.length);
  expect(links.filter(({ path }) => !isPacked(path))).toEqual([]);
});
