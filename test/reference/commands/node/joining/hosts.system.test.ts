/** Four hosts without mDNS go from nothing to a first payment, restart, and agree. */
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { cleanUp, MAIN, until } from '#test/support/command.ts';
import { laySwitch, whyNoCable } from '#test/support/namespaces.ts';
import { personAt } from '#test/support/people-on-hosts.ts';
import { releasedWords, VERSIONS } from '#test/support/released.ts';
import { itSampled } from '#test/support/variants.ts';

const absent = whyNoCable();
if (absent !== undefined) process.stdout.write(`joining on four hosts, skipped: ${absent}\n`);
afterAll(cleanUp);

const NAMES = ['ann', 'ben', 'cleo', 'dan'];

type Person = ReturnType<typeof personAt>;

/** dan runs this program. A released one joins by the file, and is told at each start whom to dial. */
const play = async (ofDan: readonly string[]) => {
  const all = laySwitch(4).map((machine, at) =>
    personAt(machine, NAMES[at]!, at === 3 ? ofDan : MAIN),
  );
  const [ann, ben, cleo, dan] = all as [Person, Person, Person, Person];
  const invited = ofDan === MAIN ? [ben, cleo, dan] : [ben, cleo];

  await ann.type('init network lane name ann');
  const invitation = await ann.type('invite');
  await ann.start();
  const [, address] = await ann.node().said(/listening at (10\.\S+)/);
  const start = (person: Person) =>
    person.start(...(person === dan && ofDan !== MAIN ? ['peers', address!] : []));

  const fingerprints = await Promise.all(
    invited.map(async (person) => {
      await person.type(`join ${invitation} name ${person.name}`);
      await start(person);
      const [, fingerprint] = await person.node().said(/fingerprint: (\w+)/);
      await ann.node().said(new RegExp(`${fingerprint} asks to join as "${person.name}"`));
      return fingerprint;
    }),
  );
  await ann.type(`council propose member ${fingerprints.join(',')}`);
  for (const person of invited) await person.node().said(/may owe/);
  if (ofDan !== MAIN) {
    const end = /did:key:\w+/
      .exec(await dan.type('join', join(ann.home, 'network.json')))![0]
      .slice(-8);
    await start(dan);
    await ann.node().said(new RegExp(`linked with ...${end}`));
    expect(await ann.type('council waiting')).toContain(`${end}  (none)`);
    await ann.type(`council propose member ${end} name dan`);
    await until(
      'the credit of dan',
      async () =>
        JSON.parse(await dan.type('consensus status json')).result.accepted === 4 || undefined,
    );
  }

  const allPay = () =>
    Promise.all(all.map((person, at) => person.type(`pay ${NAMES[(at + 1) % 4]} ${2 ** at}`)));
  await cleo.node().said(/dan may owe/);
  await allPay();
  await Promise.all([ann, ben].map((person) => person.type('stop')));
  for (const person of [cleo, dan]) person.node().child.kill('SIGKILL');
  expect(await Promise.all(all.map(async (each) => (await each.node().ended).code))).toEqual([
    0, 0, 137, 137,
  ]);

  await Promise.all(all.map(start));
  await allPay();
  for (const person of all) {
    await expect.poll(person.balances).toEqual(new Set([14, -2, -4, -8]));
  }
  for (const person of all) person.node().child.kill('SIGKILL');
  return [ann, ...invited].map((person) => person.node().err());
};

describe.skipIf(absent !== undefined)('four hosts without mDNS', () => {
  it('join by one invitation, pay, restart and agree', async () => {
    expect((await play(MAIN)).join('')).toBe('');
  });

  itSampled(VERSIONS.toReversed())('do so beside a node of %s', async (version) => {
    expect((await play(await releasedWords(version))).join('')).toBe('');
  });
});
