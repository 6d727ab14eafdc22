/** The sandbox: what a child of the grader cannot reach, on a computer that offers it. */
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { commandIn, findSandbox } from '#labs/harness/grading/node/sandbox.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { createRunner } from '#labs/harness/grading/runner.ts';
import { makeEmptyFolder, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

const sandbox = await findSandbox();

/** A script in place of the kit's, which tells what it can reach. */
const REACHES = `
const fs = require('node:fs');
const canRead = (file) => { try { fs.readFileSync(file); return true; } catch { return false; } };
let nonce;
process.stdin.on('data', (data) => {
  const say = (line) => fs.writeSync(3, nonce + ' ' + JSON.stringify(line) + '\\n');
  if (nonce) {
    const reached = {
      itself: canRead(__filename),
      files: canRead(process.execPath),
      network: Object.keys(require('node:os').networkInterfaces()).length > 0,
    };
    say({ kind: 'threw', name: '', message: JSON.stringify(reached), stack: '' });
  } else {
    nonce = String(data).split('\\n')[0];
    say({ kind: 'ready' });
  }
});`;

it('lets a script of the npm package read the packages that it imports', () => {
  const packages = path.join(makeEmptyFolder(), 'node_modules');
  const folder = path.join(packages, 'murmuration-kit/dist');
  mkdirSync(folder, { recursive: true });
  const command = commandIn({ permission: '--permission' }, [], path.join(folder, 'kit.mjs'));
  expect(command).toContain(`--allow-fs-read=${realpathSync(packages)}`);
});

it('keeps a child from what its words say', async () => {
  const kit = path.join(makeEmptyFolder(), 'kit.cjs');
  writeFileSync(kit, REACHES);
  const runner = createRunner(nodeHost, { kit, sandbox });
  try {
    const reply = await runner.load({ script: '', filename: '' });
    expect(JSON.parse((reply as { message: string }).message)).toEqual({
      itself: true,
      files: !sandbox.words.includes('files'),
      network: !sandbox.words.includes('network'),
    });
  } finally {
    runner.close();
  }
});

it('changes no result', async () => {
  const target = targetOf(makeFolder({ 'sum.ts': 'export const add = () => 3;\n' }));
  const [outside, inside] = [
    await grade({ ...target, ...TERMS }),
    await grade({ ...target, ...TERMS, sandbox }),
  ];
  expect(outside.points).toBe(8);
  expect(inside).toEqual(outside);
});
