/** The command `passphrase`, the warnings about a passphrase without effect, and the advice to make a backup. */
import { cpSync, lstatSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { keyFileText, readKeyFile } from '#reference/host/key-file.ts';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  run,
  start,
  temporary,
  type Ran,
} from '#test/support/command.ts';

afterEach(() => vi.unstubAllEnvs());
afterAll(cleanUp);

const root = temporary();
const at = (name: string): string => join(root, name);
const keyOf = (who: string): string => join(root, who, 'key.json');
const say = (who: string, ...words: readonly string[]): Promise<Ran> =>
  inProcess(...words, 'data', at(who));
const ask = async <Result>(who: string, ...words: readonly string[]): Promise<Result> =>
  resultOf<Result>(await say(who, ...words, 'json'));

/** Founds a network. With a passphrase, its key is sealed at a cost that takes no time. */
const found = async (who: string, passphrase?: string): Promise<Uint8Array> => {
  await ask(who, 'init', 'network', 'lane');
  const seed = await readKeyFile(keyOf(who));
  if (passphrase) writeFileSync(keyOf(who), await keyFileText(seed, { passphrase, cost: 2 }));
  return seed;
};

/** Types the `backup` command of an output in the folder `root`. */
const backUpAsAdvised = async ({ out }: Ran): Promise<Ran> => {
  const [, file = '', directory = ''] = /npm run node backup (\S+) data "?(.+?)"?$/m.exec(out)!;
  return inProcess('backup', at(file), 'data', directory);
};

/** What a command gives that succeeds with one warning. */
const warned = (words: RegExp): object => ({
  code: 0,
  err: expect.stringMatching(new RegExp(`^warning: [^\\n]*${words.source}[^\\n]*\\n$`)),
});

describe('passphrase', () => {
  it('seals the key of a running node, which is then backed up and still signs', async () => {
    await found('ann');
    const node = start([
      'node',
      'start',
      'host',
      '127.0.0.1',
      'interface',
      '127.0.0.1',
      'alone',
      'data',
      at('ann'),
    ]);
    await node.said(/Ctrl-C stops it/);
    const env = { MURMURATION_PASSPHRASE: 'first' };
    const sealed = await run(['node', 'passphrase', 'data', at('ann')], { env });
    expect(sealed).toMatchObject({ code: 0, err: '' });
    expect(sealed.out).toMatch(/MURMURATION_PASSPHRASE_FILE[^]*keep the unencrypted key/);
    writeFileSync(`${keyOf('ann')}.0123456789ab.tmp`, '{"kind":');
    expect((await backUpAsAdvised(sealed)).out).toMatch(/is encrypted/);
    await ask('ann', 'stop');
    await node.ended;
    vi.stubEnv('MURMURATION_PASSPHRASE', 'first');
    expect(await ask('ann', 'claim')).toMatchObject({ claimed: false, signs: true });
  });

  it('changes the passphrase behind a link to that of a file, and a copy stays a copy', async () => {
    const seed = await found('ben', 'old');
    cpSync(at('ben'), at('copy'), { recursive: true });
    renameSync(keyOf('copy'), at('linked.json'));
    symlinkSync(at('linked.json'), keyOf('copy'));
    writeFileSync(at('new.txt'), '\uFEFFZoë\r\n\r\n', 'utf16le');
    vi.stubEnv('MURMURATION_PASSPHRASE', 'old');
    vi.stubEnv('MURMURATION_NEW_PASSPHRASE_FILE', at('new.txt'));
    expect(await ask('copy', 'passphrase')).toMatchObject({ wasSealed: true });
    expect(lstatSync(keyOf('copy')).isSymbolicLink()).toBe(true);
    expect(await readKeyFile(at('linked.json'), { passphrase: 'Zoë' })).toEqual(seed);
    vi.stubEnv('MURMURATION_PASSPHRASE', 'Zoë');
    expect(await say('copy', 'claim')).toEqual(refusal(1, 'claim_risky', /claim anyway/));
  });

  it('changes nothing without the right old passphrase and a new one', async () => {
    await found('cleo', 'old');
    const before = readFileSync(keyOf('cleo'));
    const refusals: readonly (readonly [string | undefined, string | undefined, Ran])[] = [
      [undefined, 'new', refusal(1, 'passphrase_wrong', /is sealed: put its passphrase/)],
      ['wrong', 'new', refusal(1, 'passphrase_wrong', /not the passphrase/)],
      ['old', undefined, refusal(64, 'usage', /is missing.*MURMURATION_NEW_PASSPHRASE/)],
      ['old', '', refusal(64, 'usage', /is empty/)],
    ];
    for (const [old, next, wanted] of refusals) {
      vi.stubEnv('MURMURATION_PASSPHRASE', old);
      vi.stubEnv('MURMURATION_NEW_PASSPHRASE', next);
      expect(await say('cleo', 'passphrase')).toEqual(wanted);
    }
    const typed = await say('cleo', 'passphrase', 'hunter2');
    expect(typed).toEqual(refusal(64, 'usage', /asks for the passphrase/));
    expect(typed.err).not.toContain('hunter2');
    expect(readFileSync(keyOf('cleo'))).toEqual(before);
    expect(await say('nobody', 'passphrase')).toEqual(refusal(1, 'key_missing', /no key file/));
  });
});

describe('a passphrase that the key does not have', () => {
  it('is warned of for a sealed key, and the backup is made with its own', async () => {
    await found('dan', 'own');
    const file = at('dan.backup');
    vi.stubEnv('MURMURATION_PASSPHRASE_FILE', at('missing.txt'));
    expect(await say('dan', 'backup', file)).toMatchObject(warned(/there is no such file/));
    vi.stubEnv('MURMURATION_PASSPHRASE', 'other');
    expect(await say('dan', 'backup', file, 'sealed', 'json')).toMatchObject(
      warned(/keeps its present passphrase.*npm run node passphrase data/),
    );
    expect(await say('dan-2', 'restore', file)).toMatchObject(warned(/does not open the key/));
    expect(await say('dan', 'init', 'sealed')).toEqual(refusal(1, 'passphrase_wrong', /not the/));
    vi.stubEnv('MURMURATION_PASSPHRASE', 'own');
    expect(await say('dan', 'backup', file, 'sealed')).toMatchObject({
      out: expect.stringContaining('keeps its present passphrase'),
      err: '',
    });
    await ask('dan-3', 'restore', file);
    await ask('dan-2', 'status');
  });

  it('is warned of for a plain key', async () => {
    await found('eve');
    const [file, network] = [at('eve.backup'), join(at('eve'), 'network.json')];
    vi.stubEnv('MURMURATION_PASSPHRASE', 'unused');
    expect(await say('eve', 'backup', file, 'json')).toMatchObject(warned(/the word "sealed"/));
    const unsealed = warned(/is not sealed. To seal it: npm run node passphrase data/);
    expect(await say('eve-2', 'restore', file)).toMatchObject(unsealed);
    expect(await say('eve', 'init')).toMatchObject(unsealed);
    expect(await say('eve', 'join', network)).toMatchObject(unsealed);
    expect(await say('eve', 'join', network, 'sealed')).toEqual(
      refusal(64, 'usage', /npm run node passphrase data/),
    );
  });
});

it('init advises a backup to the only steward, and to nobody else', async () => {
  const bare = await say('gus', 'init');
  const members = ['members', `gus=${/did:key:\w+/.exec(bare.out)![0]}`];
  const founding = ['init', 'network', 'lane', 'name', 'fay', ...members];
  const alone = await say('.fay', ...founding);
  expect(alone.out).toMatch(/no decision can ever be made again\n.* backup fay\.backup data/);
  expect(await backUpAsAdvised(alone)).toMatchObject({ code: 0, err: '' });
  const shared = await say('shared', ...founding, 'stewards', 'fay,gus');
  const other = await say('other', ...founding, 'stewards', 'gus');
  for (const { code, out } of [bare, shared, other]) {
    expect([code, out.includes('backup')]).toEqual([0, false]);
  }
});
