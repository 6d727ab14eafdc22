/** Four hosts without mDNS go from nothing to a first payment, restart, and agree. */
import { afterAll, describe, expect, it } from 'vitest';
import { cleanUp, MAIN } from '#test/support/command.ts';
import { laySwitch, whyNoCable } from '#test/support/namespaces.ts';
import { personAt } from '#test/support/people-on-hosts.ts';
import { releasedWords } from '#test/support/released.ts';
import { VARIANT } from '#test/support/variants.ts';

const absent = whyNoCable();
if (absent !== undefined) process.stdout.write(`joining on four hosts, skipped: ${absent}\n`);
afterAll(cleanUp);

const NAMES = ['ann', 'ben', 'cleo', 'dan'];

type Person = ReturnType<typeof personAt>;

/** dan runs the program `ofDan`. */
const play = async (ofDan: readonly string[]) => {
  const all = laySwitch(4).map((machine, at) =>
    personAt(machine, NAMES[at]!, at === 3 ? ofDan : MAIN),
  );
  const [ann, ben, cleo, dan] = all as [Person, Person, Person, Person];
  const invited = [ben, cleo, dan];

  await ann.type('init network lane name ann');
  const invitation = await ann.type('invite');
  await ann.start();
  await ann.node().said(/listening at 10\./);

  const fingerprints = await Promise.all(
    invited.map(async (person) => {
      await person.type(`join ${invitation} name ${person.name}`);
      await person.start();
      const [, fingerprint] = await person.node().said(/fingerprint: (\w+)/);
      await ann.node().said(new RegExp(`${fingerprint} asks to join as "${person.name}"`));
      return fingerprint;
    }),
  );
  await ann.type(`council propose member ${fingerprints.join(',')}`);
  for (const person of invited) await person.node().said(/may owe/);

  const allPay = () =>
    Promise.all(all.map((person, at) => person.type(`pay ${NAMES[(at + 1) % 4]} ${2 ** at}`)));
  await cleo.node().said(/dan may owe/);
  await allPay();
  await Promise.all([ann, ben].map((person) => person.type('stop')));
  for (const person of [cleo, dan]) person.node().child.kill('SIGKILL');
  expect(await Promise.all(all.map(async (each) => (await each.node().ended).code))).toEqual([
    0, 0, 137, 137,
  ]);

  await Promise.all(all.map((person) => person.start()));
  await allPay();
  for (const person of all) {
    await expect.poll(person.balances).toEqual(new Set([14, -2, -4, -8]));
  }
  for (const person of all) person.node().child.kill('SIGKILL');
  return all.map((person) => person.node().err());
};

describe.skipIf(absent !== undefined)('four hosts without mDNS', () => {
  it('join by one invitation, pay, restart and agree', async () => {
    expect((await play(MAIN)).join('')).toBe('');
  });

  it('do so beside a released node', VARIANT, async () => {
    expect((await play(await releasedWords())).join('')).toBe('');
  });
});
