/** Files that have moved keep their old import paths: package.json lists them, for clones and for course folders. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '#start/bundle.mjs';
import { movedTo } from '#start/old-paths.mjs';
import { CLONE_FILES } from '#test/support/clone-files.ts';
import { textOf } from '#test/support/text.ts';

const { imports, exports } = JSON.parse(textOf('package.json'));
const oldIn = (paths: object, prefix: RegExp) =>
  Object.entries(paths)
    .filter(([name]) => prefix.test(name))
    .map(([name, file]) => [name.replace(prefix, ''), file as string] as const);
const OLD = oldIn(imports, /^#(?=(?:labs|reference)\/[^*])/);

it('lists the same old paths for a clone and for a course folder', () => {
  expect(OLD.length).toBeGreaterThan(40);
  expect(oldIn(exports, /^\.\/lab\/(?=(?:labs|reference)\/[^*])/)).toEqual(OLD);
});

it('leads from each old path to a file or folder, and hides none that exists', () => {
  const isThere = (path: string): boolean => existsSync(join(ROOT, path.replace(/\*$/, '')));
  expect(OLD.filter(([, now]) => !isThere(now))).toEqual([]);
  // Prometheus loads its rules from reference/telemetry/. No module is there.
  expect(OLD.map(([old]) => old).filter(isThere)).toEqual(['reference/telemetry/*']);
});

it('finds every module that the labs and chapter programs of a release imported', () => {
  const { resolve } = createRequire(join(ROOT, 'package.json'));
  const names = Object.keys(JSON.parse(textOf('test/released/ca7307d/imports.json')));
  expect(names.length).toBeGreaterThan(50);
  for (const name of names) expect(() => resolve(name)).not.toThrow();
});

it('says where a file has moved, and nothing of other files', () => {
  const now = (path: string) => movedTo(ROOT, join(ROOT, path));
  expect(now('labs/world/answering.ts')).toBe(join(ROOT, 'labs/harness/checks/answering.ts'));
  expect(['labs/catalog.ts', 'labs/world/nobody.ts', '../x.ts'].map(now)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it('uses no old path itself', () => {
  const isOld = (name: string): boolean =>
    OLD.some(([old]) => (old.endsWith('*') ? name.startsWith(old.slice(0, -1)) : name === old));
  const uses = CLONE_FILES.filter((file) => /\.tsx?$/.test(file)).flatMap((file) =>
    [...textOf(file).matchAll(/(?:from |import\()'#([^']+)'/g)]
      .filter(([, name]) => isOld(name!))
      .map(([, name]) => `${file}: ${name}`),
  );
  expect(uses).toEqual([]);
});
