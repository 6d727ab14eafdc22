/** What the running node of a member prints about the council. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { cleanUp, inProcess, resultOf, start, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

it('a member reads decisions, votes only with "verbose", and is not told to ask for admission', async () => {
  const root = temporary();
  const type = (name, line) => inProcess(...line.split(' '), 'data', join(root, name));
  const up = (name, ...words) =>
    start(['node', 'start', 'alone', 'host', '127.0.0.1', ...words, 'data', join(root, name)]);
  await type('ann', 'init network lane name ann');
  const ann = up('ann');
  const [, address] = await ann.said(/listening at (\S+)/);
  for (const name of ['ben', 'cleo', 'dan']) {
    const { did } = resultOf(await type(name, `join ${join(root, 'ann', 'network.json')} json`));
    if (name !== 'dan') await type('ann', `council propose member ${did} name ${name}`);
  }
  expect((await type('ben', 'pay ann 1')).err).toMatch(
    /unless you are a member already: then "npm run node sync data \S+" fetches/,
  );
  const ben = up('ben', 'peers', address);
  const cleo = up('cleo', 'peers', address, 'verbose');
  await Promise.all([ben, cleo].map((node) => node.said(/cleo may owe/)));

  // dan starts last, so the others have had the time to print the same.
  await up('dan', 'peers', address).said(/not a member yet.*fingerprint: \w+/);
  expect(ben.out()).not.toMatch(/proposal|fingerprint/);
  expect(cleo.out()).toMatch(/ann.* (made|voted for) a proposal/);
  expect(cleo.out()).not.toMatch(/fingerprint/);
  expect(ann.out()).toMatch(/made a proposal/);
});
