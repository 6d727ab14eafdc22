/** Words as PowerShell passes them on, and commands as they are printed for the shells of each system. */
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { NetworkId } from '#contracts/identifiers.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { dialLines, joiningLines } from '#reference/commands/node/network/link-advice.ts';
import { readCurrencies } from '#reference/daemon/founding/currencies.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { parseAmount } from '#reference/operations/shared/amounts.ts';
import { readNumbers } from '#reference/sim/nemesis/plan.ts';
import { fittedMessage } from '#reference/terminal/fitted.ts';
import { listed } from '#reference/terminal/lists.ts';
import { quoted } from '#reference/terminal/text.ts';
import { cleanUp, inProcess, resultOf, temporary } from '#test/support/command.ts';

const playSystem = (platform: NodeJS.Platform) =>
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);

afterEach(() => void vi.restoreAllMocks());
afterAll(cleanUp);

describe('a list whose commas became spaces', () => {
  it('names labs, layers and actions', () => {
    expect(labsNamed('2 7').map(({ number }) => number)).toEqual(['02', '07']);
    const { only } = readRequest(['capstone', 'with', 'gossip 5']);
    expect(only?.map(({ layer }) => layer)).toEqual(['gossip', 'ledger']);
    expect(readNumbers('3 7-9', 9)).toEqual(new Set([3, 7, 8, 9]));
  });

  it.each([
    ['ann bob', ['ann', 'bob']],
    ['bob van der Berg', ['bob', 'van der Berg']],
    ['ann marie', ['ann marie']],
    ['ann marie bob', ['ann marie bob']],
    ['ann marie, bob', ['ann marie', 'bob']],
    ['ann smith', ['ann smith']],
  ])('of names is divided only where there is one way: %s', (text, items) => {
    const names = ['ann', 'marie', 'ann marie', 'bob', 'van der Berg'];
    expect(listed(text, (each) => names.includes(each))).toEqual(items);
  });

  it('founds currencies, unless it may be one value', () => {
    const read = (words: Record<string, string>) => readCurrencies(new Map(Object.entries(words)));
    expect(read({ currency: 'hours €', decimals: '2 0', baseline: '100 50' })).toEqual(
      read({ currency: 'hours,€', decimals: '2,0', baseline: '100,50' }),
    );
    expect(() => read({ currency: 'time credits' })).toThrow('in quotes: "time,credits"');
    expect(() => read({ currency: 'hours €', baseline: '1 500' })).toThrow('in quotes: "1,500"');
  });
});

describe('a cooperative that is founded in PowerShell', () => {
  const dids: string[] = [];
  let home: string;
  const say = (...words: readonly string[]) => inProcess(...words, 'data', home);
  const answer = async (...words: readonly string[]): Promise<string> => {
    const { code, out, err } = await say(...words);
    expect({ code, err }).toMatchObject({ code: 0 });
    return out;
  };
  const found = async (stewards: string): Promise<void> => {
    home = temporary();
    const members = `bob=${dids[0]} Ann Marie=${dids[1]}`;
    await answer(
      'init',
      'network',
      'coop',
      'name',
      'alice',
      'members',
      members,
      'stewards',
      stewards,
    );
  };

  beforeAll(async () => {
    while (dids.length < 6) {
      dids.push(
        resultOf<{ did: string }>(await inProcess('init', 'data', temporary(), 'json')).did,
      );
    }
  });

  it('has its stewards', async () => {
    await found('alice Ann Marie bob');
    // The name keeps its plain spelling until a quorum has voted.
    expect(await answer('council', 'status')).toContain('alice, Ann-Marie, bob');
  });

  it('takes lists of people', async () => {
    await found('alice');
    expect(await answer('council', 'propose', 'grant', 'Ann Marie bob')).toMatch(
      /Ann Marie may owe .*; bob may owe/,
    );
    await answer('council', 'propose', 'grant', dids.join(' '), 'baseline', '5');
    expect(
      await answer('council', 'propose', 'stewards', 'bob Ann Marie', 'quorum', '2'),
    ).toContain('bob, Ann Marie');
  });

  it('pays nothing for 1,50', async () => {
    await found('alice');
    expect((await say('pay', 'bob', '1 50')).err).toContain('amount_malformed');
    expect((await say('pay', 'bob', '1', '50')).err).toContain('currency_unknown');
  });
});

it.each([
  ['linux', '1,5', /: type 1\.5$/],
  ['linux', '1.000,50', /: type 1000\.50$/],
  ['win32', '1,5', /a point before the fraction$/],
] as const)(
  'an amount is advised only where 1,05 cannot arrive as 1,5: %s, %s',
  (platform, text, advice) => {
    playSystem(platform);
    expect(parseAmount(text, 2)).toMatchObject({ reason: expect.stringMatching(advice) });
  },
);

describe('a printed command', () => {
  it.each([
    ['./alice', './alice'],
    ['C:\\Users\\RUNNER~1\\a b', '"C:\\Users\\RUNNER~1\\a b"'],
    ['\\\\server\\c$\\ann', '"\\\\server\\c$\\ann"'],
    ['C:\\a b\\', '"C:\\a b\\\\"'],
    ['01,02', '"01,02"'],
    ['@ann', '"@ann"'],
    ["O'Brien", `"O'Brien"`],
    ['US$', '"US$"'],
    ['50%', '"50%"'],
    ['C:\\a$b c', 'C:\\a"$"b" "c'],
    ['a%OS%', 'a"%"OS"%"'],
    ["$it's", "'$it''s'"],
    ['a`b', "'a`b'"],
  ])('has %s as %s on Windows', (word, typed) => {
    expect(quoted(word, 'win32')).toBe(typed);
  });

  it('hides brackets and a tilde from zsh', () => {
    expect(dialLines(['[fd00::5]:7001'], homeAt('ann')).join()).toContain('dial "[fd00::5]:7001"');
    expect(quoted('~ann', 'darwin')).toBe('"~ann"');
  });

  it.each([
    ['win32', 'copy'],
    ['darwin', 'cp'],
  ] as const)('copies a key on %s with %s', (platform, command) => {
    playSystem(platform);
    const other = { peer: '...Zk2aaaaa', proven: true, address: '', network: '1' as NetworkId };
    const lines = joiningLines([other], { name: 'coop', id: '2' }, homeAt('ann'));
    expect(lines.find((line) => line.includes('key.json'))).toMatch(`    ${command} `);
  });

  it('stays in one line with its quoted path', () => {
    const command = 'npm run node start data "C:\\Users\\Ann Marie\\my course"';
    expect(fittedMessage(`no node runs: start it with "${command}"`, 40)).toContain(command);
  });
});
