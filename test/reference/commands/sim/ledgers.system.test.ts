/** `npm run sim ledgers` as people type it, also with a learner's Raft. */
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import stringWidth from 'string-width';
import { afterAll, describe, expect, it } from 'vitest';
import { comparisonLines } from '#reference/commands/sim/ledgers/table.ts';
import { edited, LAB, mutant } from '#test/labs/lab-15-replicated-log/cluster.ts';
import { cleanUp, ROOT, run, temporary } from '#test/support/command.ts';
import { itSampled, VARIANT } from '#test/support/variants.ts';

afterAll(cleanUp);

const sim = (words: string, env = {}) => run(['sim', ...words.split(' ')], { env });

describe('sim ledgers', () => {
  it('prints a command that repeats the run', async () => {
    const first = await sim('ledgers nodes 5 loss 0.1 faults crash');
    expect(first).toMatchObject({ code: 0, err: '' });
    expect(await sim(first.out.split('\n')[0]!.replace('npm run sim ', ''))).toEqual(first);
  });

  it('has the same result in JSON and in the envelope, wherever the word stands', async () => {
    const result = JSON.parse((await sim('ledgers seed 1 cut 1 json')).out);
    expect(result).toMatchObject({ ok: true, cut: 1, cutAtMs: 5_000, healAtMs: 15_000 });
    expect(result.ledgers.map(({ design }) => design)).toEqual(['gossip', 'quorum', 'raft']);
    expect(JSON.parse((await sim('seed 1 cut 1 ledgers envelope')).out)).toEqual({
      ok: true,
      result,
    });
  });

  it('fits a terminal with its longest texts', async () => {
    const result = JSON.parse((await sim('ledgers seed 1 nodes 9 seconds 120 json')).out);
    for (const columns of [40, 60, 80]) {
      const lines = comparisonLines(result, result.ledgers, columns);
      expect(lines.length).toBeGreaterThan(20);
      expect(lines.filter((line) => stringWidth(line) > columns)).toEqual([]);
    }
  });

  it('speaks of no heal without a partition', async () => {
    const { out } = await sim('ledgers seed 1 cut 0');
    expect(out).toContain('taken back');
    expect(out).not.toMatch(/heal|waited|cut:/);
  });

  it('leaves "ledgers" a possible seed', async () => {
    const { out } = await sim('seed ledgers nodes 2 entries 3 json');
    expect(JSON.parse(out)).toMatchObject({ seed: 'ledgers', entries: 3 });
  });

  it.each([
    ['ledgers cut 5', 'cut: expected a whole number from 0 to 4, got 5'],
    ['ledgers nodes 10', 'nodes: expected a whole number from 3 to 9, got 10'],
    ['ledgers loss 0.6', 'loss: expected a share from 0 to 0.5'],
    ['ledgers with raft', 'with: expected mine, got "raft"'],
    ['ledgers faults 1', 'faults: expected crash or byzantine, got "1"'],
    ['ledgers mine', 'did you mean "with mine"?'],
    ['ledger', 'did you mean "ledgers"?'],
  ])('refuses %s', async (words, message) => {
    expect(await sim(words)).toEqual({ code: 64, out: '', err: expect.stringContaining(message) });
  });
});

describe('with mine', () => {
  /** Runs with the files of these folders as the learner's. */
  const withMine = (folders: readonly string[], words = '') => {
    const labs = temporary();
    for (const folder of folders) cpSync(folder, join(labs, LAB.name), { recursive: true });
    const env = { MURMURATION_LABS: labs, MURMURATION_STATE: temporary() };
    return sim(`ledgers seed 1 with mine ${words}`.trim(), env);
  };
  const SOLUTION = join(ROOT, 'solutions', LAB.name);
  const inRequest = (code: string) =>
    edited([{ file: 'service.ts', find: '=> raft.propose(command);', replace: `=> { ${code} };` }]);

  itSampled(readdirSync(join(SOLUTION, 'wheats')))(
    'passes the correct variant %s',
    async (name) => {
      const { code, out } = await withMine(
        [edited([]), join(SOLUTION, 'wheats', name)],
        'loss 0.2 json',
      );
      expect(code).toBe(0);
      expect(JSON.parse(out).ledgers[2]).toMatchObject({
        verdict: 'held',
        history: { verdict: 'linearizable' },
      });
    },
  );

  it('names the law that a wrong Raft breaks', async () => {
    const { code, out } = await withMine([mutant('pays-on-arrival')]);
    expect(out).toMatch(/^kept its own promises +yes +yes +NO$/m);
    expect(out).toContain('npm run lab 15');
    expect(code).toBe(1);
    const { out: envelope } = await withMine([mutant('pays-on-arrival')], 'envelope');
    expect(JSON.parse(envelope)).toMatchObject({
      status: 'law_broken',
      reason: expect.stringMatching(/^quorum under Raft/),
    });
  });

  it('passes a service that also reads a balance after a refusal', async () => {
    const find = 'sessions.set(client, { serial, result });';
    const replace = `${find} execute({ type: 'read', account: 'ann' });`;
    expect(await withMine([edited([{ file: 'service.ts', find, replace }])])).toMatchObject({
      code: 0,
    });
  });

  it('ends if the service never answers', VARIANT, async () => {
    const edits = ['result', 'session.result'].map((result) => ({
      file: 'service.ts',
      find: `[answer(command, ${result})]`,
      replace: '[]',
    }));
    expect(await withMine([edited(edits)])).toMatchObject({
      code: 6,
      out: expect.stringContaining('"answered"'),
    });
  });

  it('keeps what the code prints out of the JSON', async () => {
    const { out, err } = await withMine(
      [inRequest("console.log('asked'); return raft.propose(command);")],
      'json',
    );
    expect(JSON.parse(out)).toMatchObject({ ok: true, mine: true });
    expect(err).toContain('asked');
  });

  it.each([
    ['no files', () => [], 3, /^layer_unfinished: lab 15 is not begun/],
    [
      'the stub',
      () => [join(ROOT, 'labs', LAB.name, 'stub')],
      3,
      /15\.\d+ is not written yet: .*raft\.ts:\d+/,
    ],
    ['an error', () => [inRequest("throw new Error('oops');")], 1, /service\.ts:15 .*oops/],
    ['a clock', () => [inRequest('Date.now(); return [];')], 1, /service\.ts:15 .*Date\.now/],
    ['a wrong result', () => [inRequest('')], 1, /request\(\) is undefined; expected a list/],
    [
      'an endless loop',
      () => [inRequest('for (;;);')],
      undefined,
      /request\(\) was still running after 2 s/,
    ],
  ])('explains %s', async (_, folders, code, message) => {
    const ran = await withMine(folders());
    expect(ran.err).toMatch(message);
    expect(ran.err).toContain('npm run lab 15');
    if (code !== undefined) expect(ran.code).toBe(code);
  });
});
