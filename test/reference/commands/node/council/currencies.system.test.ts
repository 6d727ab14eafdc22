/** Everything that a person does in a founding currency works in one that the stewards added. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { eventLine, eventView } from '#reference/operations/events.ts';
import { cleanUp, inProcess, resultOf, temporary } from '#test/support/command.ts';
import { decideAlone, eurFor } from '#test/support/currencies.ts';
import { runIn, today } from '#test/support/released-commands.ts';

afterAll(cleanUp);

/** Anna is the only steward. Her network has Ben, and eur since its second certificate. */
const village = async () => {
  const folder = temporary();
  const [anna, ben] = ['anna', 'ben'].map((name) => join(folder, name)) as [string, string];
  const { did } = resultOf<{ readonly did: string }>(await inProcess('init', 'json', 'data', ben));
  resultOf(
    await inProcess(
      'init',
      'network',
      'village',
      'name',
      'Anna',
      'members',
      `Ben=${did}`,
      'json',
      'data',
      anna,
    ),
  );
  resultOf(await inProcess('join', join(anna, 'network.json'), 'json', 'data', ben));
  const { node, stop } = await runIn(today, anna);
  for (const decision of eurFor([node.did, did as typeof node.did])) {
    await decideAlone(node, decision);
  }
  await stop();
  return { folder, anna, ben };
};

test('pay, balances, history, export, import, verify and a backup', async () => {
  const { folder, anna, ben } = await village();
  const ask = async <Result>(home: string, ...words: readonly string[]): Promise<Result> =>
    resultOf(await inProcess(...words, 'json', 'data', home));
  const say = async (...words: readonly string[]): Promise<string> =>
    (await inProcess(...words, 'data', anna)).out;

  expect(await say('currencies')).toMatch(/eur \(€\) +2 +1 +yes/);
  const { id } = await ask<{ readonly id: string }>(anna, 'pay', 'Ben', '12.50', 'eur');
  expect(await say('balances', 'eur')).toContain('-12.50');
  expect(await say('history', 'currency', 'eur')).toContain('-12.50');
  await ask(anna, 'dispute', id, 'reason', 'it was less');
  expect(await say('disputes')).toMatch(/open .* 12\.50 +0\.00 +€ +it was less/);
  expect(await say('disputes', 'currency', 'eur')).toContain('12.50');
  expect(await say('disputes', 'currency', 'hours')).toBe('nobody disputes anything in hours\n');
  expect(await ask(anna, 'verify')).toMatchObject({ problems: [] });

  const file = join(folder, 'all.jsonl');
  await ask(anna, 'export', file);
  expect(readFileSync(file, 'utf8')).toContain('"topic":"ledger:eur"');
  const { node, stop } = await runIn(today, ben);
  const lines: (string | undefined)[] = [];
  node.watch((event) => lines.push(eventLine(eventView(node, event))));
  await ask(ben, 'import', file);
  await stop();
  const entry = id.slice(0, 8);
  expect(lines).toContain(
    `Anna disputes ${entry} (12.50 €): it was less; to give it back: npm run node refund ${entry}`,
  );
  expect((await inProcess('history', 'currency', '€', 'data', ben)).out).toMatch(/ disputed\n/);
  expect(await ask(ben, 'balances', 'eur')).toMatchObject({ currency: 'eur' });
  expect((await inProcess('balances', 'eur', 'data', ben)).out).toContain('+12.50');

  await ask(ben, 'currencies', 'leave', 'eur');
  expect((await inProcess('import', file, 'data', ben)).out).toContain('currency_not_followed');
  await ask(ben, 'currencies', 'follow', 'eur');

  const backup = join(folder, 'backup');
  await ask(ben, 'backup', backup);
  const restored = join(folder, 'restored');
  await ask(restored, 'restore', backup);
  expect((await inProcess('balances', 'eur', 'data', restored)).out).toContain('+12.50');

  expect(await say('currencies', 'leave', '€')).toContain('does not follow eur (€)');
  expect((await inProcess('balances', 'eur', 'data', anna)).err).toContain('currencies follow eur');
  expect((await inProcess('currencies', 'leave', 'hours', 'data', anna)).err).toContain(
    'only currency',
  );
  expect(await ask(anna, 'currencies', 'follow', 'EUR')).toMatchObject({ name: 'eur', since: 1 });
  expect(await say('balances', 'eur')).toContain('-12.50');
});

test('a steward decides a fork in eur by the same command as in hours', async () => {
  const { anna } = await village();
  const ask = async <Result>(...words: readonly string[]): Promise<Result> =>
    resultOf(await inProcess(...words, 'json', 'data', anna));
  await ask('freeze', 'account');
  const [fork] = await ask<readonly { readonly records: readonly { readonly id: string }[] }[]>(
    'ledger',
    'conflicts',
    'currency',
    'eur',
  );
  await ask('council', 'propose', 'checkpoint', 'deciding', fork!.records[1]!.id);
  expect((await inProcess('council', 'status', 'data', anna)).out).toContain(
    'only in eur: make payments final',
  );
  await ask('pay', 'Ben', '1', 'eur', 'anyway');
});

test('freeze names the currencies in which the account goes on', async () => {
  const { anna } = await village();
  const say = (...words: readonly string[]) => inProcess(...words, 'data', anna);
  await say('currencies', 'leave', 'eur');
  expect((await say('freeze', 'account')).out).toContain('except in eur');
  await say('currencies', 'follow', 'eur');
  expect((await say('pay', 'Ben', '1', 'eur')).code).toBe(0);
  expect((await say('freeze', 'account')).out).not.toContain('except');
  expect((await say('pay', 'Ben', '1', 'eur')).err).toContain('sequence_conflict');
});
