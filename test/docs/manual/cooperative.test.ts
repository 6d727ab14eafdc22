/** The pages on founding and on payments agree with the code, and their examples are real. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { NAME_LENGTH_MAX } from '#reference/layers/shared/names/names.ts';
import { CLOCKS_DIFFER_MS_MAX } from '#reference/node/peers/clocks.ts';
import { RECENT_HOURS } from '#reference/operations/payments/list/match.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { cleanUp, inProcess, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { codesIn, pageOf, rowsUnder, sectionOf } from './page.ts';

afterAll(cleanUp);

const prose = ['cooperative', 'payments'].map(pageOf).join('').replace(/\s+/g, ' ');

/** A number that its module does not export. */
const constantOf = (path: string, name: string): string | undefined =>
  new RegExp(`^const ${name} = (\\d+);`, 'm').exec(textOf(`reference/${path}`))?.[1];

it.each([
  `at most ${NAME_LENGTH_MAX} characters`,
  `up to ${CLOCKS_DIFFER_MS_MAX / 60_000} minutes`,
  `| up to ${constantOf('node/founding-trust.ts', 'MUTUAL_MEMBERS_MAX')} |`,
  `a payment of the last ${RECENT_HOURS} hours`,
])('has the number of the code in "%s"', (words) => {
  expect(prose).toContain(words);
});

/** The indented blocks under a heading, each as its lines. */
const blocksUnder = (page: string, heading: string): string[][] =>
  (sectionOf(page, heading).match(/^(?: {4}.*\n)+/gm) ?? []).map((block) =>
    block
      .trimEnd()
      .split('\n')
      .map((line) => line.slice(4)),
  );

describe('in a new cooperative', () => {
  const root = temporary();
  const didOf = (seed: number): string => createSigner(Buffer.alloc(32, seed)).did;

  const type = (line: string, who = 'alice') => {
    const words = line
      .trim()
      .replace(/^npm run node /, '')
      .split(' ');
    const typed = words.map((word) => (word.endsWith('.csv') ? join(root, word) : word));
    return inProcess(...typed, 'data', join(root, who));
  };
  const printing = (lines: readonly string[]) => ({
    code: 0,
    err: '',
    out: `${lines.join('\n')}\n`,
  });

  beforeAll(async () => {
    writeFileSync(join(root, 'members.csv'), `name,did\nbob,${didOf(1)}\nJörg,${didOf(2)}\n`);
    await type(blocksUnder('cooperative', 'The members')[0]![0]!);
  });

  it('the list is paid as shown', async () => {
    const [list = [], [command = '', ...shown] = []] = blocksUnder('payments', 'Pay a list');
    writeFileSync(join(root, 'list.csv'), list.join('\n'));
    expect(await type(command)).toEqual(printing(shown));
  });

  it('the currencies are listed as shown', async () => {
    await type('init network other', 'other');
    await type('council propose currency €', 'other');
    const [command = '', ...shown] = blocksUnder('cooperative', 'Currencies')[0]!;
    expect(await type(command, 'other')).toEqual(printing(shown));
  });

  it('names are found as the page says', async () => {
    for (const name of ['JÖRG', 'Jorg'])
      expect((await type(`pay ${name} 1`)).out).toMatch(/^you paid Jörg/);
    expect((await type('pay b0b 1')).err).toMatch(/^person_unknown: .*Did you mean bob\?/);
  });

  it('every export works, and has the columns of the page', async () => {
    const listed = rowsUnder('payments', 'Export a statement').flatMap(([, typed = '']) =>
      codesIn(typed),
    );
    for (const line of [blocksUnder('payments', 'Export a statement')[0]![0]!, ...listed]) {
      expect([line, await type(line)]).toMatchObject([line, { code: 0 }]);
    }
    for (const [command = '', columns = ''] of rowsUnder('payments', 'Reconcile the accounts')) {
      rmSync(join(root, 'table.csv'), { force: true });
      await type(`${codesIn(command)[0]} file table.csv`);
      const [first = ''] = readFileSync(join(root, 'table.csv'), 'utf8').split('\n');
      expect(first.trim().split(',')).toEqual(columns.split(', '));
    }
  });
});
