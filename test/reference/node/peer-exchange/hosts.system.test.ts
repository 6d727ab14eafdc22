/** Five hosts without mDNS: the inviter stops for good, another member moves, and all payments arrive. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { cleanUp, MAIN } from '#test/support/command.ts';
import { laySwitch, whyNoCable } from '#test/support/namespaces.ts';
import { personAt } from '#test/support/people-on-hosts.ts';
import { releasedWords } from '#test/support/released.ts';

const absent = whyNoCable();
if (absent !== undefined) process.stdout.write(`five hosts, skipped: ${absent}\n`);
afterAll(cleanUp);

describe.skipIf(absent !== undefined)('five hosts without mDNS', () => {
  it('need no inviter, find a member who has moved, and keep a released node', async () => {
    const released = await releasedWords();
    const hosts = laySwitch(5);
    const all = ['ann', 'ben', 'cleo', 'dan', 'eve'].map((name, at) =>
      personAt(hosts[at], name, name === 'eve' ? released : MAIN),
    );
    const [ann, ...others] = all;
    const [ben, cleo, dan, eve] = others;
    const members = await Promise.all(
      others.map(async ({ name, type }) => `${name}=${/did:key:\w+/.exec(await type('init'))[0]}`),
    );
    await ann.type(`init network lane name ann members ${members.join(',')}`);
    const invitation = await ann.type('invite');
    await Promise.all(others.map((person) => person.type(`join ${invitation}`)));
    await Promise.all(all.map((person) => person.start()));
    const [, addressOfBen] = await ben.node().said(/listening at (\S+)/);
    await eve.type(`dial ${addressOfBen}`);
    // A node dials three of the four others, chosen at random, so no particular link is certain.
    await dan.node().said(/(linked with (ben|cleo|eve).*){2}/s);
    await cleo.node().said(/linked with (ben|eve)/);

    await Promise.all([ann, dan].map((person) => person.type('stop')));
    await dan.node().ended;
    hosts[3].ip(`address del 10.77.0.4/24 dev ${hosts[3].device}`);
    hosts[3].ip(`address add 10.77.0.44/24 dev ${hosts[3].device}`);
    await dan.start();
    await Promise.all(others.map((person, at) => person.type(`pay ann ${2 ** at}`)));
    for (const person of others) {
      await expect.poll(person.balances).toEqual(new Set([15, -1, -2, -4, -8]));
    }

    expect(dan.node().err()).toMatch(
      /^warning: this node had another address before, 10\.77\.0\.4\./,
    );
    expect([ben, cleo, eve].map((person) => person.node().err())).toEqual(['', '', '']);
    const { peers } = JSON.parse(readFileSync(join(dan.home, 'start.json'), 'utf8'));
    expect(peers).toEqual([expect.stringMatching(/^10\.77\.0\.1:/)]);
    for (const person of others) person.node().child.kill('SIGKILL');
  });
});
