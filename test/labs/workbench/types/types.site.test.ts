/** The editor's TypeScript, with only the files that the site ships. */
import { expect, it } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { stubText } from '#labs/harness/class/submissions/sources.ts';
import { readTypesSetup } from '#labs/workbench/build/types.ts';
import { createTypes } from '#labs/workbench/types/answers.ts';
import { solved } from '../bench-page.ts';

const setup = readTypesSetup();
const types = createTypes(setup);

it('finds no error in any stub or solution, and ships no solution', () => {
  const files = allLabs().flatMap((lab) =>
    Object.entries(solved(lab)).flatMap(([file, text]) => [
      [`${lab.number}/solution/${file}`, text],
      [`${lab.number}/stub/${file}`, stubText(lab, file)],
    ]),
  );
  expect(types.problems(Object.fromEntries(files))).toEqual([]);
  expect(Object.keys(setup.texts).filter((path) => /\/(?:solutions|mine)\//.test(path))).toEqual(
    [],
  );
});

it.each([
  ['new Set([1]).map(String)', "Property 'map' does not exist"],
  ['1n + 1', 'a bigint mixed with a number'],
])('explains %s', (code, words) => {
  const files = {
    'a.ts': `\nexport const value = ${code};`,
    'a.test.ts': "import { it } from 'vitest';",
  };
  const problems = types.problems(files);
  expect(problems[0]).toMatchObject({ line: 2, message: expect.stringContaining(words) });
  expect(problems.at(-1)!.file).toBe('a.ts');
});

it.each([
  'new Set([1]).union(new Set([2]))',
  'new Map().keys().map(String)',
  'new Map<number, number>().getOrInsert(1, 2)',
])('accepts %s, which Node.js has', (code) => {
  expect(types.problems({ 'a.ts': `export const value = ${code};` })).toEqual([]);
});
