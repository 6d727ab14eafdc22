/** A pass stays a pass: every program that a release shipped as correct passes all checks. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { stop } from '#labs/harness/grading/grade.ts';
import { createSharedChild, gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { temporary } from '#test/support/cleanups.ts';
import { codeOf, distinctPrograms } from './programs.ts';

const programs = distinctPrograms();
const child = createSharedChild();
afterAll(async () => {
  child.close();
  await stop();
});

it('an import path makes a program distinct, but comments, types and layout do not', () => {
  const code = codeOf("import { a } from '#given'; export const b = a;");
  expect(codeOf("// B.\nimport { a } from '#given';\nexport const b: number = a;")).toBe(code);
  expect(codeOf("import { a } from './given.ts'; export const b = a;")).not.toBe(code);
  expect(programs).not.toEqual([]);
});

it.each(programs)('$version, $lab: $subject passes', async ({ lab: name, subject, files }) => {
  const [lab, folder] = [findLab(name)!, temporary()];
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  const { checks } = await lab.checkpoint();
  const terms = { checks, seeds: ['1'], untilFirst: false, child };
  const [result] = await gradeSeeds({ lab, subject, folder }, terms);
  expect(result!.checks).toHaveLength(checks.length);
  expect(result!.checks.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
});
