/** Code for Node.js, bundled for a browser's Worker. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { workerScript } from '#labs/workbench/build/worker-script.ts';
import { samples } from './samples.ts';
import { messagesOf } from '#test/docs/playground/worker.ts';

const folder = mkdtempSync(join(tmpdir(), 'worker-script-'));
afterAll(() => rmSync(folder, { recursive: true }));

const scriptOf = (source: string): Promise<string> => {
  writeFileSync(join(folder, 'entry.ts'), source);
  return workerScript(join(folder, 'entry.ts'), {
    samples: join(import.meta.dirname, 'samples.ts'),
  });
};

describe('a script for a worker', () => {
  it('gives the traces, signatures and bytes that Node.js gives', async () => {
    const script = await scriptOf(
      "import { samples } from 'samples'; postMessage(await samples())",
    );
    expect(await messagesOf(script)).toEqual([await samples()]);
  });

  it('has the licences of its packages', async () => {
    expect(await scriptOf("postMessage(Buffer.from('a'))")).toMatch(/With buffer:\s+The MIT/);
  });

  it.each([
    ["import { connect } from 'node:net'; connect(1)", 'node:net'],
    ["import { scryptSync } from 'node:crypto'; scryptSync()", 'scryptSync'],
    ['export const one = 1', 'has exports'],
  ])('is not made of: %s', async (source, reason) => {
    await expect(scriptOf(source)).rejects.toThrow(reason);
  });

  it.each([
    ["import { hash } from 'node:crypto'; hash('md5', '')", 'md5 is not supported'],
    ["import assert from 'node:assert/strict'; assert(false, 'it is wrong')", 'it is wrong'],
    ["import assert from 'node:assert/strict'; assert.deepEqual(1, 2)", 'not a function'],
  ])('reports an error for: %s', async (source, reason) => {
    await expect(messagesOf(await scriptOf(source))).rejects.toThrow(reason);
  });
});
