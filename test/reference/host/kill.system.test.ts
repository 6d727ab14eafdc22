/** Real processes are killed while they write. kill.long.test.ts has three hundred kills. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openStore } from '#reference/host/level-store.ts';
import { killRounds } from '#test/support/kill-rounds.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { seedFrom } from '#test/support/seed.ts';

afterAll(cleanUp);

const seed = seedFrom('KILL_SEED');

it(`a node that is killed while it writes keeps every promise (seed ${seed})`, async () => {
  const options = { rounds: 3, roundsPerStore: 3, seed, directory: temporary() };
  const report = await killRounds(options);
  expect(report.problems).toEqual([]);
  expect(report.acknowledged).toBeGreaterThan(5);
});

it('a store holds, after kill -9 in the middle of writing, every answered commit and no half one', async () => {
  const directory = join(temporary(), 'store');
  const url = import.meta.resolve('#reference/host/level-store.ts');
  const program = `
      const { openStore } = await import(${JSON.stringify(url)});
      const store = await openStore(${JSON.stringify(directory)});
      let number = 0;
      const next = () => {
        const mine = number++;
        const writes = ['x', 'y', 'z'].map((part) => ({ key: mine + '/' + part, value: 'v'.repeat(300) }));
        store.commit(writes, () => { process.stdout.write(mine + '\\n'); next(); });
      };
      for (let writer = 0; writer < 8; writer++) next();`;
  const child = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', program]);
  const answered: string[] = [];
  let errors = '';
  child.stderr.on('data', (text: Buffer) => (errors += text.toString()));
  await new Promise<void>((resolve) => {
    let rest = '';
    child.stdout.on('data', (text: Buffer) => {
      const lines = (rest + text.toString()).split('\n');
      rest = lines.pop()!;
      answered.push(...lines);
      if (answered.length > 300) child.kill('SIGKILL');
    });
    child.on('close', () => resolve());
  });
  expect(errors).toBe('');
  expect(answered.length).toBeGreaterThan(300);
  const opened = await openStore(directory);
  const found = new Set<string>();
  for await (const [key] of opened.load('')) found.add(key);
  for (const number of answered) expect(found).toContain(`${number}/x`);
  for (const key of found) {
    for (const part of ['x', 'y', 'z']) expect(found).toContain(key.replace(/.$/, part));
  }
  await opened.close();
});
