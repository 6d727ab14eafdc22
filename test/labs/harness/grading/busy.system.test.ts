/** The time that an answer takes, on a computer with much other work. */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { LOOK_MS, startStopwatch } from '#labs/harness/grading/node/usage.ts';

/**
 * A busy loop with one thread. Node.js would not do: it sleeps at its start while its other threads wait for a core,
 * and sleep counts.
 */
const LOOP = ['sh', '-c', 'while :; do :; done'] as const;
const start = (...[program, ...words]: readonly string[]) =>
  spawn(program!, words, { stdio: 'ignore' });

it.runIf(process.platform === 'linux')(
  'does not count while a process waits for a core',
  async () => {
    const others = Array.from({ length: 4 * availableParallelism() }, () => start(...LOOP));
    const waiting = start('nice', '-n', '19', ...LOOP);
    try {
      await setTimeout(1_000);
      const spentMs = startStopwatch(waiting.pid!);
      const spent: number[] = [];
      for (let look = 0; look < 20; look++) {
        await setTimeout(LOOK_MS);
        spent.push(spentMs());
      }
      // Among equals it would get a fifth of two seconds. With the lowest priority, it gets much less.
      expect(Math.max(...spent)).toBeLessThan(200);
    } finally {
      for (const each of [waiting, ...others]) each.kill('SIGKILL');
    }
  },
);
