/** `.docs/check-types.mjs`, which takes the place of `tsc` for the pages of the site. */
import { expect, it } from 'vitest';
import { write } from '#test/labs/harness/class/clone.ts';
import { launch, temporary } from '#test/support/command.ts';

it('finds an error in a file that a project only imports', async () => {
  const project = temporary();
  const compilerOptions = { lib: ['es5'], types: [] };
  write(project, 'tsconfig.json', JSON.stringify({ compilerOptions, files: ['main.ts'] }));
  write(project, 'main.ts', "export * from './other';");
  write(project, 'other.ts', 'export const one: 1 = 2;');
  const words = ['.docs/check-types.mjs', project];
  const { code, out } = await launch(process.execPath, words).ended;
  expect(out).toMatch(/other\.ts\(1,14\): error TS2322/);
  expect(code).toBe(1);
});
