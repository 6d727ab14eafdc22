/** Files that a node reads, as editors and shells of other systems save them again. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { nextPassphrase } from '#reference/daemon/home/passphrases.ts';
import { createKeyFile } from '#reference/host/key-file.ts';
import { cleanUp, inProcess, resultOf, ROOT, temporary } from '#test/support/command.ts';
import { copyAll } from '#test/support/copy.ts';

let root: string;
const at = (name: string): string => join(root, name);
beforeAll(async () => {
  root = temporary();
  resultOf(await inProcess('init', 'network', 'corner', 'data', at('ann'), 'json'));
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(cleanUp);

const withCrlf = (text: string): string => text.replaceAll('\n', '\r\n');

const SAVED: readonly (readonly [string, (text: string) => Buffer])[] = [
  ['with line ends of Windows', (text) => Buffer.from(withCrlf(text))],
  ['with a byte-order mark and no last line end', (text) => Buffer.from(`\uFEFF${text.trimEnd()}`)],
  ['in UTF-16', (text) => Buffer.from(`\uFEFF${withCrlf(text)}`, 'utf16le')],
  ['in UTF-16 BE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
];

describe.each(SAVED)('a file saved %s', (name, save) => {
  const saveAgain = (from: string, to: string): void =>
    writeFileSync(to, save(readFileSync(from, 'utf8')), { mode: 0o600 });

  it('is a founding document to join, and that of a home', async () => {
    saveAgain(at('ann/network.json'), at('network.json'));
    const home = at(`ben ${name}`);
    const joined = await inProcess('join', at('network.json'), 'data', home, 'json');
    expect(resultOf(joined)).toMatchObject({ name: 'corner' });
    saveAgain(at('ann/network.json'), join(home, 'network.json'));
    resultOf(await inProcess('balances', 'data', home, 'json'));
    resultOf(await inProcess('join', at('network.json'), 'data', home, 'json'));
  });

  it('is a key', async () => {
    const home = at(`copy ${name}`);
    copyAll(at('ann'), home);
    saveAgain(at('ann/key.json'), join(home, 'key.json'));
    const { did } = resultOf<{ did: string }>(await inProcess('init', 'data', at('ann'), 'json'));
    expect(resultOf(await inProcess('init', 'data', home, 'json'))).toMatchObject({ did });
  });

  it('is a contract', async () => {
    const garden = join(ROOT, 'reference/operations/contract-language/examples/shared-garden.json');
    saveAgain(garden, at('garden.json'));
    expect(await inProcess('contract', 'check', at('garden.json'))).toEqual(
      await inProcess('contract', 'check', garden),
    );
  });

  it('is a passphrase, also for a key that a released version sealed with its bytes', async () => {
    const file = at('passphrase');
    writeFileSync(file, save('secret\n'));
    const asReleased = readFileSync(file, 'utf8').replace(/\r?\n$/, '');
    for (const [index, passphrase] of ['secret', asReleased].entries()) {
      const home = at(`sealed ${index} ${name}`);
      copyAll(at('ann'), home, { filter: (path) => !path.endsWith('key.json') });
      await createKeyFile(join(home, 'key.json'), { passphrase, cost: 2 });
      vi.stubEnv('MURMURATION_PASSPHRASE_FILE', file);
      const opened = await inProcess('init', 'data', home, 'json');
      expect(resultOf(opened)).toMatchObject({ created: false });
    }
  });
});

it('a passphrase is found in a file with a blank line more', async () => {
  mkdirSync(at('zoe'));
  await createKeyFile(at('zoe/key.json'), { passphrase: 'Zoë', cost: 2 });
  writeFileSync(at('passphrase'), 'Zoë \n\n');
  vi.stubEnv('MURMURATION_PASSPHRASE_FILE', at('passphrase'));
  expect(resultOf(await inProcess('init', 'data', at('zoe'), 'json'))).toMatchObject({
    created: false,
  });
});

it.each(['latin1', 'utf16le'] as const)(
  'a new passphrase in %s without a mark is refused',
  async (encoding) => {
    writeFileSync(at('new passphrase'), 'Zoë', encoding);
    vi.stubEnv('MURMURATION_NEW_PASSPHRASE_FILE', at('new passphrase'));
    await expect(nextPassphrase(true)).rejects.toThrow('not in UTF-8: save the file again');
    vi.stubEnv('MURMURATION_PASSPHRASE_FILE', at('new passphrase'));
    const { err } = await inProcess('init', 'data', at(`new ${encoding}`));
    expect(err).toContain('not in UTF-8: save the file again');
  },
);

it('a passphrase in Latin-1 that does not open its key is named as the cause', async () => {
  mkdirSync(at('chloe'));
  await createKeyFile(at('chloe/key.json'), { passphrase: 'Chloë', cost: 2 });
  writeFileSync(at('passphrase'), 'Chloë', 'latin1');
  vi.stubEnv('MURMURATION_PASSPHRASE_FILE', at('passphrase'));
  const { err } = await inProcess('init', 'data', at('chloe'));
  expect(err).toMatch(/^passphrase_wrong: .*not in UTF-8/s);
});

const MEMBERS = 'name,did\nZoë,did:key:x\n';

it.each([
  ['Latin-1', Buffer.from(MEMBERS, 'latin1'), 'line 2'],
  ['Latin-1 after the mark of UTF-8', Buffer.from(`\xEF\xBB\xBF${MEMBERS}`, 'latin1'), 'it'],
  ['UTF-16 without a mark', Buffer.from(MEMBERS.replace('ë', 'e'), 'utf16le'), 'it'],
  ['UTF-16 that is cut off', Buffer.from(`\uFEFF${MEMBERS}`, 'utf16le').subarray(0, -1), 'it'],
])(
  'a list of members in %s is refused, and not read with wrong letters',
  async (_, bytes, where) => {
    writeFileSync(at('members.csv'), bytes);
    const words = ['network', 'x', 'members', at('members.csv'), 'data', at('ann')];
    const { err } = await inProcess('init', ...words);
    expect(err).toContain(`${where} is not in UTF-8: save the file again`);
  },
);

it('a text with letters that nobody can tell from others is read with a warning', async () => {
  const garden = join(ROOT, 'reference/operations/contract-language/examples/shared-garden.json');
  const contract = readFileSync(garden, 'utf8').replace('shared garden', 'shared\u00A0garden');
  writeFileSync(at('odd.json'), contract);
  const checked = await inProcess('contract', 'check', at('odd.json'));
  expect(checked).toMatchObject({
    code: 0,
    err: expect.stringMatching(/line \d+: a no-break space/),
  });
  const network = readFileSync(at('ann/network.json'), 'utf8').replace('corner', 'cafe\u0301');
  writeFileSync(at('odd.json'), network);
  const joined = await inProcess('join', at('odd.json'), 'data', at('odd'));
  expect(joined).toMatchObject({
    code: 0,
    err: expect.stringMatching(/line \d+: a letter and its/),
  });
  expect(await inProcess('balances', 'data', at('odd'))).toMatchObject({ code: 0, err: '' });
});

describe('a key', () => {
  /** The answer of a home whose key was saved like this, and that nothing was written there. */
  const openWith = async (name: string, text: string) => {
    const home = at(name);
    copyAll(at('ann'), home);
    writeFileSync(join(home, 'key.json'), text);
    const before = readdirSync(home);
    const answer = await inProcess('init', 'data', home, 'json');
    expect([readdirSync(home), readFileSync(join(home, 'key.json'), 'utf8')]).toEqual([
      before,
      text,
    ]);
    return answer;
  };

  it('is whole, also if a program has put its fields into another order', async () => {
    const key = JSON.parse(readFileSync(at('ann/key.json'), 'utf8')) as object;
    const sorted = Object.fromEntries(Object.entries(key).toReversed());
    const opened = await openWith('sorted', JSON.stringify(sorted, null, 2));
    expect(resultOf(opened)).toMatchObject({ created: false });
  });

  it.each([
    ['a code fence', (text: string) => `\`\`\`json\n${text}\`\`\`\n`],
    ['a comma', (text: string) => text.replace('}', ',}')],
    ['a line break', (text: string) => text.replace(/(?<="seed":".{9})/, '\n')],
  ])('with %s in it is not called damaged, and no message has the seed', async (name, change) => {
    const text = readFileSync(at('ann/key.json'), 'utf8');
    const { code, out, err } = await openWith(name, change(text));
    expect([code, out]).toEqual([1, expect.stringContaining('may still be whole: remove what')]);
    expect(out + err).not.toContain(text.slice(37, 45));
  });
});
