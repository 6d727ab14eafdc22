/** The runner beneath the grades: children that die, and the script that they run. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { kitOf } from '#labs/harness/grading/node/kit.ts';
import { createRunner, type Runner } from '#labs/harness/grading/runner.ts';
import type { Reply } from '#labs/harness/grading/wire.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { CHECKPOINT, makeEmptyFolder } from './fixture/lab.ts';

const partsOf = (add: string) => ({
  script: `(function () { "use strict"; return { sum: { add: ${add} } }; })`,
  filename: 'parts-under-test.js',
});

const collect = async (runner: Runner, inputs: readonly unknown[]): Promise<readonly Reply[]> => {
  const replies: Reply[] = [];
  for await (const reply of runner.observe('01.1', inputs)) replies.push(reply);
  return replies;
};

const SUM = '(left, right) => { if (left > 9) for (;;); return left + right; }';
const observed = (total: number) => ({ kind: 'observed', observation: { total } });

describe('a runner', () => {
  it('starts a child again after one has died', async () => {
    const kit = await kitOf(CHECKPOINT);
    const runner = createRunner(nodeHost, { kit, limits: { replyMs: 500 } });
    try {
      expect(await runner.load(partsOf(SUM))).toBeUndefined();
      const inputs = [1, 2, 10, 3].map((left) => ({ left, right: 1 }));
      const replies = await collect(runner, inputs);
      expect(replies).toMatchObject([
        observed(2),
        observed(3),
        { kind: 'died', how: 'time', reason: 'was still running after 0.5 s' },
      ]);
      expect(await collect(runner, [{ left: 4, right: 1 }])).toMatchObject([observed(5)]);
    } finally {
      runner.close();
    }
  });

  it('does not blame a check for what the one before it left running', async () => {
    const kit = await kitOf(CHECKPOINT);
    const runner = createRunner(nodeHost, { kit, limits: { replyMs: 500 } });
    try {
      await runner.load(partsOf(SUM));
      const inputs = [1, 10].map((left) => ({ left, right: 1 }));
      for await (const reply of runner.observe('01.1', inputs)) {
        expect(reply).toMatchObject(observed(2));
        break;
      }
      expect(await collect(runner, [{ left: 5, right: 1 }])).toMatchObject([observed(6)]);
    } finally {
      runner.close();
    }
  });

  it.each([
    ['has ended', 2],
    ['never ends', 10],
  ])('loads other parts after a request that %s', async (_, left) => {
    const runner = createRunner(nodeHost, {
      kit: await kitOf(CHECKPOINT),
      limits: { replyMs: 500 },
    });
    try {
      await runner.load(partsOf(SUM));
      const inputs = [1, left].map((each) => ({ left: each, right: 1 }));
      expect((await runner.observe('01.1', inputs).next()).value).toMatchObject(observed(2));
      expect(await runner.load(partsOf('(left, right) => left * right'))).toBeUndefined();
      expect(await collect(runner, [{ left: 5, right: 3 }])).toMatchObject([observed(15)]);
    } finally {
      runner.close();
    }
  });

  it('keeps nothing of a child whose answers nobody reads', async () => {
    const kit = await kitOf(CHECKPOINT);
    // If the kit had to be built, esbuild has a listener.
    const others = new Set(process.listeners('exit'));
    const listeners = () => process.listeners('exit').filter((each) => !others.has(each));
    const runner = createRunner(nodeHost, { kit });
    await runner.load(partsOf(SUM));
    const inputs = Array.from({ length: 20_000 }, () => ({ left: 1, right: 1 }));
    for await (const reply of runner.observe('01.1', inputs)) {
      expect(reply).toMatchObject(observed(2));
      break;
    }
    // The pipe fills up meanwhile.
    await setTimeout(300);
    expect(listeners()).not.toEqual([]);
    runner.close();
    await vi.waitFor(() => expect(listeners()).toEqual([]), DEADLINE_MS);
  });

  it('does not blame the parts for what the kit does before them', async () => {
    const runner = createRunner(nodeHost, {
      kit: await kitOf(CHECKPOINT),
      limits: { replyMs: 300 },
    });
    try {
      runner.rehearse();
      expect(await runner.load(partsOf(SUM))).toBeUndefined();
      expect(await collect(runner, [{ left: 1, right: 1 }])).toMatchObject([observed(2)]);
    } finally {
      runner.close();
    }
  });

  it('says when a process ended itself', async () => {
    const kit = path.join(makeEmptyFolder(), 'kit.cjs');
    const answer = 'require(\'fs\').writeSync(3, nonce + \' {"kind":"ready"}\\n\');';
    writeFileSync(
      kit,
      `let nonce; process.stdin.on('data', (data) => {
        nonce ??= String(data).split('\\n')[0]; ${answer} process.exit(0); });`,
    );
    const runner = createRunner(nodeHost, { kit });
    expect(await runner.load(partsOf(SUM))).toEqual({
      kind: 'died',
      how: 'ended',
      reason: 'ended the process',
    });
  });

  it.runIf(process.platform === 'linux')(
    'does not blame the code if the system ends its process',
    async () => {
      const kit = path.join(makeEmptyFolder(), 'kit.cjs');
      writeFileSync(kit, "process.kill(process.pid, 'SIGKILL');");
      const runner = createRunner(nodeHost, { kit });
      await expect(runner.load(partsOf(SUM))).rejects.toMatchObject({
        code: 'environment',
        message: expect.stringMatching(/memory is short: close other programs/) as string,
      });
    },
  );

  it('refuses a kit that does not start', async () => {
    const kit = path.join(makeEmptyFolder(), 'kit.cjs');
    writeFileSync(kit, 'process.exit(0);');
    const runner = createRunner(nodeHost, { kit });
    await expect(runner.load(partsOf(SUM))).rejects.toThrow('did not start: it ended the process');
  });
});

it.each([
  ["a learner's own child writes a compile cache, although it is killed", {}, true],
  ['a child in the sandbox writes none', { sandbox: { wrapper: [] } }, false],
])('%s', async (_, options, isCached) => {
  const cache = makeEmptyFolder();
  vi.stubEnv('NODE_COMPILE_CACHE', cache);
  onTestFinished(() => void vi.unstubAllEnvs());
  const runner = createRunner(nodeHost, { kit: await kitOf(CHECKPOINT), ...options });
  onTestFinished(() => runner.close());
  expect(await runner.load(partsOf(SUM))).toBeUndefined();
  const entries = readdirSync(cache, { recursive: true, withFileTypes: true });
  expect(entries.some((entry) => entry.isFile())).toBe(isCached);
});

describe('the kit', () => {
  it('is kept while what went into it is the same', async () => {
    const folder = makeEmptyFolder();
    const file = await kitOf(CHECKPOINT, folder);
    const { mtimeMs } = statSync(file);
    expect(await kitOf(CHECKPOINT, folder)).toBe(file);
    expect(statSync(file).mtimeMs).toBe(mtimeMs);
  });

  it.each([
    ['one of its files has changed', (text: string) => text.replace(/ [\d.]+"/, ' 1"')],
    [
      'one of its files is gone',
      (text: string) => text.replace('"files":{', '"files":{"no/file":"1 1",'),
    ],
    ['its way to the project has changed', (text: string) => text.replace('"toRoot":"', '$&../')],
    ['its first line is torn', (text: string) => text.slice(0, 40)],
  ])('is built anew if %s', async (_, spoil) => {
    const folder = makeEmptyFolder();
    const file = await kitOf(CHECKPOINT, folder);
    const text = readFileSync(file, 'utf8');
    expect(spoil(text)).not.toBe(text);
    writeFileSync(file, spoil(text));
    expect(readFileSync(await kitOf(CHECKPOINT, folder), 'utf8')).toBe(text);
  });
});
