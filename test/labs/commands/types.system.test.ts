/** A type error is shown if it can explain what failed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { startTypes } from '#labs/harness/commands/verdict/types.ts';
import type { Result } from '#labs/harness/grading/result.ts';

const folder = mkdtempSync(join(tmpdir(), 'murmuration-types-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('is shown for the file in which the failure lies, and for no other one', async () => {
  writeFileSync(join(folder, 'clock.ts'), "export const count: number = 'three';\n");
  writeFileSync(join(folder, 'log.ts'), 'export const size = 3;\n');
  const problemFor = (file: string) => {
    const checks = [{ verdict: 'fail', where: { file, line: 1 } }];
    return startTypes(findLab('07')!, folder, { checks } as unknown as Result).problem;
  };
  expect(await Promise.all(['clock.ts', 'log.ts'].map(problemFor))).toEqual([
    { file: 'clock.ts', line: 1, text: "Type 'string' is not assignable to type 'number'." },
    undefined,
  ]);
});

it('is none that only the encoding of the file makes', async () => {
  writeFileSync(join(folder, 'clock.ts'), '// größe\nexport const count = /a/;\n', 'utf16le');
  const checks = [{ verdict: 'fail', where: { file: 'clock.ts', line: 1 } }];
  const { problem } = startTypes(findLab('07')!, folder, { checks } as unknown as Result);
  expect(await problem).toBeUndefined();
});
