/** `npm run swarm audit` and `check`: a proof has what the agent held, and a stranger can check it. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { cleanUp, inProcessOf, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const folder = temporary();
const FILE = join(folder, 'agent.proof');
const type = (words: string, ...more: readonly string[]) =>
  inProcessOf({ node: swarm, reportFailure })(...words.split(' '), ...more);

interface Audited {
  readonly informed: number;
  readonly accepted?: { readonly [id: string]: number };
  readonly audit: { agent: number; version: number; id: string; bytes: number; key: string };
}

const audited = async (words: string): Promise<Audited> =>
  JSON.parse((await type(`${words} json proof`, FILE)).out) as Audited;

/** How many agents have a valid proof for each state above version 0. */
const provedIn = async (agents: number, words: string) => {
  const proved: { [id: string]: number } = {};
  for (let agent = 0; agent < agents; agent++) {
    const { key, bytes, ...report } = (await audited(`${agents} ${words} audit ${agent}`)).audit;
    expect(readFileSync(FILE)).toHaveLength(bytes);
    const checked = await type(`key ${key} json check`, FILE);
    expect([checked.code, JSON.parse(checked.out)]).toEqual([0, { ok: true, ...report, agent }]);
    if (report.version > 0) proved[report.id] = (proved[report.id] ?? 0) + 1;
  }
  return proved;
};

describe('the proofs of all agents', () => {
  it('show both states of a swarm that is split', async () => {
    const words = 'seed 1 lie equivocate liars 4 fanout 3 anyway';
    const { accepted = {} } = await audited(`10 ${words} audit 0`);
    expect(Object.keys(accepted)).toHaveLength(2);
    expect(await provedIn(10, words)).toEqual(accepted);
  });

  it('show version 0 for liars, and for correct agents that were cut off', async () => {
    const words = 'seed 1 groups 4 ambassadors 1 liars 8';
    const { informed } = await audited(`24 ${words} audit 0`);
    expect(informed).toBeLessThan(24 - 8);
    expect(Object.values(await provedIn(24, words))).toEqual([informed]);
  });

  it.each(['engine bulk', 'engine skipping', 'rule committee'])(
    'name the same state with %s as with real messages',
    async (words) => {
      const [id = ''] = Object.keys((await audited('12 seed 1 engine messages audit 0')).accepted!);
      expect(await provedIn(12, `seed 1 liars 1 ${words}`)).toEqual({ [id]: 11 });
    },
  );
});

describe('check', () => {
  // A file that is no proof any more would not be replaced.
  afterEach(() => rmSync(FILE, { force: true }));

  const good = async () => {
    const { key } = (await audited('1000 seed 1 audit 471')).audit;
    return { key, proof: readFileSync(FILE) };
  };

  it('is the command that audit prints', async () => {
    const { out } = await type('1000 seed 1 audit 471 proof', FILE);
    expect(out).toContain('proof: 432 bytes');
    const [, key] = /^check it: npm run swarm check .* key (\w+)$/m.exec(out)!;
    expect((await type(`key ${key} check`, FILE)).out).toMatch(/^valid: .* 471 holds version 1/);
  });

  it.each<[string, (proof: Buffer) => Uint8Array, RegExp]>([
    ['a changed byte', (proof) => proof.with(50, proof[50]! ^ 1), /^signature_invalid: .*changed/],
    ['an empty file', () => new Uint8Array(), /^length_wrong: .* has 0 bytes/],
    ['a cut file', (proof) => proof.subarray(0, -1), /^length_wrong: .* has 431 bytes/],
    ['a huge file', () => new Uint8Array(1 << 20), /^length_wrong: .* more than 1136 bytes/],
  ])('refuses %s', async (_, change, message) => {
    const { key, proof } = await good();
    writeFileSync(FILE, change(proof));
    const { code, out, err } = await type(`key ${key} check`, FILE);
    expect([code, out, err]).toEqual([1, '', expect.stringMatching(message)]);
  });

  it('refuses the key of another run', async () => {
    const { key } = (await audited('1000 seed 2 audit 471')).audit;
    await good();
    const { code, out } = await type(`key ${key} json check`, FILE);
    expect([code, JSON.parse(out)]).toMatchObject([1, { ok: false, status: 'signature_invalid' }]);
  });
});

it.each([
  [`key ${'a'.repeat(64)} check`, 4, 'there is no such file'],
  ['check', 64, 'needs "key HEX"'],
  ['key abc check', 64, 'expected the 64 hex digits'],
  ['10 audit 10 proof', 64, 'from 0 to 9'],
  ['6000000 audit 1 proof', 64, 'at most 5 000 000 agents'],
  ['10 proof', 64, 'without "audit"'],
])('refuses "%s FILE"', async (words, exit, message) => {
  const file = join(folder, 'missing');
  const { code, err } = await type(words, file);
  expect([code, err, existsSync(file)]).toEqual([exit, expect.stringContaining(message), false]);
});
