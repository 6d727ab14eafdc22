/** `npm run workbench` does not install the packages of `.docs`, so it must not import them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { ROOT } from '#test/support/command.ts';

const read = (file: string) => JSON.parse(readFileSync(join(ROOT, file), 'utf8'));

it('builds the workbench without the tools for diagrams and the API', async () => {
  const { metafile } = await build({
    entryPoints: [join(ROOT, '.docs/open-workbench.ts')],
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
  });
  const imported = Object.values(metafile.outputs).flatMap(({ imports }) =>
    imports.map(({ path }) => path),
  );
  const omitted = Object.keys(read('.docs/package.json').devDependencies).filter(
    (name) => !(name in read('package.json').devDependencies),
  );
  expect(imported).toContain('esbuild');
  expect(imported.filter((path) => omitted.includes(path))).toEqual([]);
  const { packages } = read('labs/workbench/package-lock.json');
  expect(Object.keys(packages).length).toBeLessThan(40);
});
