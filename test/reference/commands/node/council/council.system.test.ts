/** `npm run node council`: one steward decides, and whoever is handed the file can check it without a node. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readSettings } from '#reference/config.ts';
import { startDaemon, type Daemon } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { cleanUp, inProcess, refusal, resultOf, temporary, until } from '#test/support/command.ts';

interface Status {
  readonly certified: number;
  readonly accepted: number;
}

interface Certificates {
  readonly certificates: { readonly proposal: { body: { number: number } }; votes: unknown[] }[];
}

let directory = '';
let daemon: Daemon | undefined;
const ask = (...words: readonly string[]) => inProcess('council', ...words, 'data', directory);
const file = (name: string): string => join(directory, name);

beforeAll(async () => {
  directory = temporary();
  const bob = temporary();
  const { did } = resultOf<{ readonly did: string }>(await inProcess('init', 'data', bob, 'json'));
  const founding = ['network', 'coop', 'name', 'anna', 'members', `bob=${did}`];
  resultOf(await inProcess('init', ...founding, 'data', directory, 'json'));
});

afterAll(async () => {
  await daemon?.stop();
  cleanUp();
});

describe('node council', () => {
  it.each([
    [[], /expected: npm run node council status \| waiting \| propose/],
    [['ponder'], /expected: npm run node council status/],
    [['propose'], /propose checkpoint/],
    [['propose', 'everything'], /propose checkpoint/],
    [['propose', 'checkpoint', 'now'], /propose checkpoint/],
    [['propose', 'grant'], /council propose grant WHO[^|]*$/],
    [['propose', 'grant', 'anna', 'until', '0'], /propose grant WHO/],
    [['propose', 'grant', 'anna', 'hours', 'more'], /unknown option "more"/],
    [['propose', 'stewards', 'anna'], /quorum N/],
    [['propose', 'stewards', 'anna', 'quorum', 'most'], /quorum N/],
    [['propose', 'ruling', 'abc'], /from WHO to WHO/],
    [['vote'], /vote ID/],
    [['export'], /export FILE/],
    [['verify', '/no/such/file'], /no such file.*Expected a file that "council export" wrote/],
  ] as const)('%j is refused with what is expected', async (words, expected) => {
    expect(await ask(...words)).toEqual(refusal(64, 'usage', expected));
  });

  it.skipIf(process.platform === 'win32')('a device is read to a bound', async () => {
    const words = /zero: it has more than \d+ bytes/;
    expect(await ask('verify', '/dev/zero')).toEqual(refusal(64, 'usage', words));
  });

  it('proposes, decides, settles and exports what others can check', async () => {
    daemon = await startDaemon({
      home: homeAt(directory),
      layers: referenceLayers,
      settings: readSettings(),
      listen: '127.0.0.1:0',
      peers: [],
      multicast: undefined,
      logLevel: 'error',
    });
    expect((await inProcess('pay', 'bob', '2', 'hours', 'data', directory)).code).toBe(0);
    const history = async () => (await inProcess('history', 'data', directory)).out;
    expect(await history()).toContain('provisional');
    expect((await ask('propose', 'checkpoint')).out).toMatch(
      /make payments final \(1 record in total\)/,
    );
    await until('the certificate to be accepted', async () => {
      const { certified, accepted } = resultOf<Status>(await ask('status', 'json'));
      return certified === 1 && accepted === 1 ? true : undefined;
    });
    expect(await history()).toContain('settled');
    expect((await ask('vote', '0'.repeat(64))).code).toBe(1);
    expect((await ask('export', file('chain.json'))).code).toBe(0);
    expect((await ask('verify')).code).toBe(0);
    expect((await ask('export', join(directory, 'no/such/file'))).code).not.toBe(0);
  });

  it('rules on a dispute by the id that "disputes" shows, and says who gains what', async () => {
    const { id } = resultOf<{ id: string }>(
      await inProcess('pay', 'bob', '8', 'data', directory, 'json'),
    );
    const wish = (dispute: string) => [
      'propose',
      'ruling',
      dispute,
      'from',
      'bob',
      'to',
      'anna',
      'amount',
      '3',
      'reason',
      'half done',
    ];
    expect(await ask(...wish(id))).toEqual(
      refusal(1, 'dispute_unknown', /"npm run node disputes data [^"]+" shows/),
    );
    resultOf(await inProcess('dispute', id, 'reason', 'half done', 'data', directory, 'json'));
    const { out } = await inProcess('disputes', 'data', directory);
    const shown = new RegExp(`([0-9a-f]{16}) +open +anna +${id.slice(0, 16)}`).exec(out)?.[1];
    const gist = new RegExp(
      `anna \\+3\\.00, bob -3\\.00 hours, dispute ${shown} \\(the entry was 8\\.00\\): half done`,
    );
    const more = wish(shown!).with(8, '8.01');
    expect(await ask(...more)).toEqual(
      refusal(1, 'ruling_above_entry', /entry was 8\.00 hours.* moves 8\.01.*"anyway"/),
    );
    expect((await ask(...wish(shown!))).out).toMatch(gist);
    expect((await ask('status')).out).toMatch(gist);
  });

  it('checks a file without a node, and believes nothing that was changed in it', async () => {
    await daemon?.stop();
    daemon = undefined;
    expect((await ask('verify', file('chain.json'))).code).toBe(0);
    const read = (): Certificates =>
      JSON.parse(readFileSync(file('chain.json'), 'utf8')) as Certificates;
    const changed = async (change: (chain: Certificates) => void) => {
      const chain = read();
      change(chain);
      writeFileSync(file('changed.json'), JSON.stringify(chain));
      return ask('verify', file('changed.json'));
    };
    const altered = await changed(({ certificates: [first] }) => {
      first!.proposal.body.number = 2;
    });
    expect(altered).toMatchObject({ code: 1, err: expect.stringContaining('id_mismatch') });
    const unvoted = await changed(({ certificates: [first] }) => void first!.votes.pop());
    expect(unvoted).toMatchObject({ code: 1, err: expect.stringContaining('unproven') });
    const other = await changed((chain) => Object.assign(chain, { network: '0'.repeat(64) }));
    expect(other).toMatchObject({ code: 1, err: expect.stringContaining('network_other') });
    writeFileSync(file('changed.json'), '{');
    expect((await ask('verify', file('changed.json'))).err).toContain('file_malformed');
  });
});
