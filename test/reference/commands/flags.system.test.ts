/** Flags with dashes reach every command. `terminal/words.test.ts` has the rule. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { VERSION } from '#labs/harness/context/manifest.ts';
import { scriptsOf } from '#test/released/answers.ts';
import {
  cleanUp,
  launch,
  resultOf,
  ROOT,
  temporary,
  within,
  type Ran,
} from '#test/support/command.ts';

afterAll(cleanUp);

const SCRIPTS: { readonly [name: string]: string } = {
  ...scriptsOf(ROOT),
  'murmuration-kit': 'node reference/start/murmuration-kit.mjs',
};

/** Runs a script with its arguments, as pnpm does. All that it writes is in `folder`. */
const type = (line: string, folder = temporary()): Promise<Ran> => {
  const [script = '', ...words] = line.split(' ').map((word) => word.replace('FOLDER', folder));
  const program = SCRIPTS[script]!.split(' && ').at(-1)!.split(' ').slice(1);
  const env = {
    MURMURATION_DATA: join(folder, 'home'),
    MURMURATION_LABS: join(folder, 'labs'),
    MURMURATION_STATE: join(folder, 'state'),
  };
  return within(line, launch(process.execPath, [...program, ...words], { env }).ended);
};

it.each([
  ['demo stay -h', 'npm run demo'],
  ['node -- --help', 'npm run node SUBCOMMAND'],
  ['node backup -h', 'npm run node backup FILE'],
  ['node init network garden --help', 'npm run node init'],
  ['node init --version', VERSION],
  ['sim history --nil any --help', 'npm run sim history'],
  ['sim --cut 1 ledgers --help', 'npm run sim ledgers'],
  ['swarm 10 -h', 'Exit codes'],
  ['lab 01 01.1 reset --help', 'npm run lab'],
  ['lab gate --help', 'npm run lab'],
  ['lab 01 --version', VERSION],
  ['grade -- cohort --help', 'npm run grade cohort'],
  ['matrix -h', 'npm run matrix'],
  ['bench merge --version', VERSION],
  ['murmuration-kit --version', VERSION],
  ['murmuration-kit node pay --help', 'npm run node pay'],
  ['murmuration-kit new FOLDER/course --help', 'COMMAND [OPTIONS]'],
])('%s prints "%s", and does nothing else', async (line, text) => {
  const folder = temporary();
  expect(await type(line, folder)).toEqual({
    code: 0,
    out: expect.stringContaining(text),
    err: '',
  });
  expect(readdirSync(folder)).toEqual([]);
});

it.each([
  ['node claim --anyway=false --json', 'takes no value'],
  ['node pya --memo x --json', 'did you mean "pay"'],
  ['sim --nodes=1 --envelope', 'nodes: expected'],
  ['lab 07 --wach --json', 'did you mean "--watch"'],
  ['swarm 10 seed --help --json', 'got --help'],
  ['grade --wrong --json', 'unknown option'],
])('%s is refused as JSON', async (line, reason) => {
  const { code, out } = await type(line);
  expect(code).toBe(64);
  expect(JSON.parse(out)).toEqual({
    ok: false,
    status: 'usage',
    reason: expect.stringContaining(reason),
  });
});

it('a value that looks like a word arrives as it was typed', async () => {
  const folder = temporary();
  expect((await type('node init --network=json', folder)).out).toContain('next: ');
  expect(JSON.stringify(resultOf(await type('node --json status', folder)))).toContain('"json"');
});

it('in a clone, murmuration-kit advises a command whose flags pass npm', async () => {
  expect((await type('murmuration-kit lab 07 --json')).err).toContain('npm run lab -- 07 --json\n');
});
