/** Three real nodes agree over QUIC, after a partition and after a crash. */
import { expect, it } from 'vitest';
import { within } from '#test/support/command.ts';
import { expectNothingLeft, play } from './demo.ts';

it('npm start shows +7 -5 -2 on every node, leads to lab 01, and leaves nothing behind', async () => {
  const demo = play(['npm', 'start', '--silent']);
  const ran = await within('the end of the demo', demo.ended);
  expect(ran).toMatchObject({ code: 0, err: '' });
  for (const name of ['alice', 'bob', 'charlie']) {
    expect(ran.out).toMatch(new RegExp(`on ${name} +\\+7\\.00 +-5\\.00 +-2\\.00 +0\\.00\\n`));
  }
  expect(ran.out.match(/all 3 agree \(\d+ ms later\)/g)).toHaveLength(3);
  expect(ran.out).toContain('QUIC');
  expect(ran.out).toMatch(/ npm run lab 01\n$/);
  await expectNothingLeft(demo);
});
