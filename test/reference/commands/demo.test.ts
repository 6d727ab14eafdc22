/** Three real nodes agree over QUIC, after a partition and after a crash. */
import { beforeAll, expect, it } from 'vitest';
import { startable, until, within, type Ran } from '#test/support/command.ts';
import { itOnUnix } from '#test/support/systems.ts';
import { play } from './demo.ts';

let demo: ReturnType<typeof play>;
let ran: Ran;
beforeAll(async () => {
  demo = play(startable(['npm', 'start', '--silent']));
  ran = await within('the end of the demo', demo.ended);
});

it('npm start shows +7 -5 -2 on every node, leads to lab 00, and leaves no file behind', () => {
  expect(ran).toMatchObject({ code: 0, err: '' });
  for (const name of ['alice', 'bob', 'charlie']) {
    expect(ran.out).toMatch(new RegExp(`on ${name} +\\+7\\.00 +-5\\.00 +-2\\.00 +0\\.00\\n`));
  }
  expect(ran.out.match(/all 3 agree on the balances \(after \d+ ms\)/g)).toHaveLength(3);
  expect(ran.out).toContain('QUIC');
  expect(ran.out).toMatch(/ npm run lab 00\n$/);
  expect(demo.files()).toEqual([]);
});

itOnUnix('npm start leaves no process behind', async () => {
  expect(await until('the last process to end', () => !demo.alive() || undefined)).toBe(true);
});
