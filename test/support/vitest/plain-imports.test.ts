/** Imported names become constants where that changes nothing but the speed. */
import module from 'node:module';
import { expect, it } from 'vitest';
import { replace } from '../other-system.ts';
import { plainImports, withConstants } from './plain-imports.ts';

it('makes constants on the line of the import', () => {
  const code = '/** A; b. */\nimport { a, b as c } from "./d.ts";\nc(a);\n';
  expect(withConstants(code, () => true)).toBe(
    '/** A; b. */\nimport { a as $a, b as $c } from "./d.ts"; const a = $a, c = $c;\nc(a);\n',
  );
});

it.each([
  ['from a package', 'import { a } from "node:fs";\n'],
  ['from a module with a variable', 'import { a } from "./variable.ts";\n'],
  ['in a text', 'const program = `\nimport { a } from "./d.ts";\n`;\n'],
])('does not change an import %s', (_, code) => {
  expect(withConstants(code, (from) => from !== './variable.ts')).toBe(code);
});

it('resolves #imports where a path with forward slashes finds no package.json, as on Windows', () => {
  const { createRequire } = module;
  replace(module, 'createRequire', (from: string | URL) =>
    createRequire(from instanceof URL ? from : process.execPath),
  );
  const transform = plainImports.transform as (code: string, file: string) => { code: string };
  const source = 'import { Fault } from "#contracts/faults.ts";';
  expect(transform(source, `${import.meta.dirname}/a.ts`).code).toContain('const Fault = $Fault');
});
