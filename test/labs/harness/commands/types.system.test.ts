/** A type error is shown if it can explain what failed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { createTypeCheck } from '#labs/harness/commands/verdict/types.ts';
import type { CheckResult, Result } from '#labs/harness/grading/result.ts';

const folder = mkdtempSync(join(tmpdir(), 'murmuration-types-'));
afterAll(() => rmSync(folder, { recursive: true }));

const failedIn = (file: string) => ({ verdict: 'fail', where: { file, line: 1 } }) as CheckResult;

/** The checks fail in this order, and the verdict shows the last of them. */
const problemAfter = (...files: string[]) => {
  const types = createTypeCheck(findLab('07')!, folder);
  const checks = files.map(failedIn);
  for (const check of checks) types.onCheck(check);
  const result = { checks: checks.toReversed() } as unknown as Result;
  return types.problemOf(result).finally(() => types.stop());
};

it('is shown for the file of the shown failure, whichever check failed first', async () => {
  writeFileSync(join(folder, 'clock.ts'), "export const count: number = 'three';\n");
  writeFileSync(join(folder, 'log.ts'), 'export const size = Buffer.alloc(3).length;\n');
  expect(await problemAfter('log.ts', 'clock.ts')).toEqual({
    file: 'clock.ts',
    line: 1,
    text: "Type 'string' is not assignable to type 'number'.",
  });
  expect(await problemAfter('clock.ts', 'log.ts')).toBeUndefined();
});

it('is none that only the encoding of the file makes', async () => {
  writeFileSync(
    join(folder, 'clock.ts'),
    '\uFEFF// größe\nexport const count: 1 = 2;\n',
    'utf16le',
  );
  expect(await problemAfter('clock.ts')).toMatchObject({
    line: 2,
    text: "Type '2' is not assignable to type '1'.",
  });
});

it('is a missing return in another file, if the shown file has no error', async () => {
  writeFileSync(
    join(folder, 'clock.ts'),
    'export const count = (): number => {\n  Math.abs(3);\n};\n',
  );
  writeFileSync(join(folder, 'log.ts'), 'export const size = 3;\n');
  expect(await problemAfter('log.ts')).toEqual({
    file: 'clock.ts',
    line: 2,
    text: 'missing return: count ends here without one',
  });
});

it('is none for syntax that the grader accepts', async () => {
  const lines = [
    "import { Did } from '#contracts/identifiers.ts';",
    'export class Peer { constructor(readonly did: Did) {} }',
  ];
  writeFileSync(join(folder, 'clock.ts'), lines.join('\n'));
  expect(await problemAfter('clock.ts')).toBeUndefined();
});

it('is not said to be absent if the compiler crashes', async () => {
  writeFileSync(join(folder, 'clock.ts'), "export const count: number = 'three';\n");
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=8');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await problemAfter('clock.ts')).toMatchObject({
    reason: expect.stringMatching(/crashed/),
  });
});

it('is no crash if the compiler was stopped', async () => {
  writeFileSync(join(folder, 'clock.ts'), "export const count: number = 'three';\n");
  const types = createTypeCheck(findLab('07')!, folder);
  const finding = types.problemOf({ checks: [failedIn('clock.ts')] } as unknown as Result);
  types.stop();
  expect(await finding).toBeUndefined();
});
