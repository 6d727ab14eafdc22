/** The lists that decide what the package has. `test/package/install.system.test.ts` packs and installs it. */
import { expect, it } from 'vitest';
import { CLONE_FILES, PACKAGE_FILES } from '#test/support/clone-files.ts';
import { textOf } from '#test/support/text.ts';
import { PROGRAMS } from '../../.package/programs.ts';

const ALLOWED = [
  /^(?:LICENSE|README\.md|manual\.md|package\.json|tsconfig\.json)$/,
  /^modules\/pictures\/[\w-]+\.(?:svg|webp)$/,
  /^(?:labs|modules|reference)\/.+\.(?:cjs|css|html|js|json|md|mjs|ts|tsx|yaml)$/,
  /^solutions\/lab-\d\d-[\w-]+\/[\w-]+\.ts$/,
  // Programs of the chapters compare these with the solution.
  /^solutions\/lab-(?:05|10)-[\w-]+\/wheats\/[\w-]+\/[\w-]+\.ts$/,
];
const UNWANTED =
  /^labs\/(?:harness\/(?:class|commands|context|grading|matrix)|mine|workbench)\/|(?:^|\/)(?:\.|key\.json)|(?<!\/stub\/example)\.test\.ts$|\.backup/;

it('the package has only allowed files', () => {
  expect(PACKAGE_FILES).toContain('reference/main.ts');
  const strange = PACKAGE_FILES.filter(
    (name) => UNWANTED.test(name) || !ALLOWED.some((kind) => kind.test(name)),
  );
  expect(strange, 'Move these files, or add their kind to ALLOWED').toEqual([]);
});

it('the package has a script for each program that the code starts', () => {
  const started = CLONE_FILES.filter((file) => /^(?:labs|reference)\/.+\.ts$/.test(file))
    .map(textOf)
    .filter((text) => /\bwordsToRun\(|\bimportProgram\b|\bcreateActor\(/.test(text))
    .flatMap((text) => text.match(/(?<=')(?:labs|reference)\/[^'*]+\.ts(?=')/g) ?? []);
  expect(started.length).toBeGreaterThan(0);
  expect([...new Set(started)].sort()).toEqual([...PROGRAMS].sort());
});
