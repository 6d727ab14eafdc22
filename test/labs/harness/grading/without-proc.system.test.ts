/** The grader where there is no /proc, as on macOS and Windows. */
import fs from 'node:fs';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { grade } from '#labs/harness/grading/grade.ts';
import { findSandbox } from '#labs/harness/grading/node/sandbox.ts';
import { hasProc, usageFromReports } from '#labs/harness/grading/node/usage.ts';
import { replace } from '#test/support/other-system.ts';
import { checkOf, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

const sandbox = await findSandbox();

beforeEach(() => {
  const { readFileSync } = fs;
  replace(fs, 'readFileSync', (file: string | URL, encoding: 'utf8') =>
    readFileSync(String(file).startsWith('/proc/') ? '/no/proc' : file, encoding),
  );
});

describe.each([
  ['for a learner', {}],
  ['in the sandbox', { sandbox }],
])('%s', (_, options) => {
  const firstCheck = async (statement: string, replyMs = 60_000) => {
    expect(hasProc()).toBe(false);
    const sum = `const kept: Uint8Array[] = [];
      export const add = (left: number, right: number) => { ${statement} return left + right; };`;
    const target = targetOf(makeFolder({ 'sum.ts': sum }));
    return checkOf(await grade({ ...target, ...TERMS, ...options, limits: { replyMs } }), '01.1');
  };
  const fill = (megabytes: number) =>
    `while (kept.length < ${megabytes}) kept.push(new Uint8Array(2 ** 20).fill(1));`;

  it('stops typed arrays above the limit', async () => {
    const { reason } = await firstCheck(`${fill(900)} for (;;);`);
    expect(reason).toBe('the code used more than 256 MB');
  });

  it('passes typed arrays below it', async () => {
    expect(await firstCheck(fill(100))).toMatchObject({ verdict: 'pass' });
  });

  it('stops an endless loop, and names its function', async () => {
    const { reason } = await firstCheck('for (;;);', 1_000);
    expect(reason).toBe('add was still running after 1 s');
  });
});

it('counts processor time, and a tenth of the time in which a process gets none', async () => {
  const reports = new PassThrough();
  const spentMs = usageFromReports(reports).startStopwatch();
  const spent: number[] = [];
  for (const processorMs of [5_000, 5_000, 5_000, 5_080]) {
    reports.write(`60 ${processorMs}\n`);
    await setImmediate();
    spent.push(spentMs());
  }
  expect(spent).toEqual([10, 20, 30, 80]);
});
