/** Every word that writes a file replaces its own earlier output and says so, and replaces nothing else. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { FORMATS } from '#labs/harness/class/formats/formats.ts';
import { student } from '#labs/harness/class/student-command.ts';
import { perform } from '#labs/harness/commands/perform.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { openContext } from '#labs/harness/context/open.ts';
import { sim } from '#reference/commands/sim/sim.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { readWords } from '#reference/terminal/words.ts';
import {
  cleanUp,
  inProcess,
  inProcessOf,
  launch,
  MAIN,
  refusal,
  resultOf,
  temporary,
  type Ran,
} from '#test/support/command.ts';

const folder = temporary();
const at = (name: string): string => join(folder, name);
const home = at('alice');

type Command = (...words: readonly string[]) => Promise<Ran>;
const commandOf = (run: (words: readonly string[]) => Promise<number>): Command =>
  inProcessOf({ node: async (words) => run(words), reportFailure });

const COMMANDS: { readonly [name: string]: Command } = {
  node: (...words) => inProcess(...words, 'data', home),
  sim: commandOf(sim),
  swarm: commandOf(swarm),
  lab: commandOf((words) => perform(readRequest(words), openContext(false))),
  grade: commandOf((words) =>
    student.run(readWords(words, student.words, 1), openContext(words.includes('json'))),
  ),
};

const write = (typed: string, ...rest: readonly string[]): Promise<Ran> => {
  const [name = '', ...words] = typed.split(' ');
  return COMMANDS[name]!(...words, ...rest);
};

/** The sentences about replaced files in an output for people, whose lines may be wrapped. */
const reported = (text: string): readonly string[] =>
  text.replaceAll(/\n {15}/g, ' ').match(/replaced (the|\d+) earlier .*/g) ?? [];
const modeOf = (file: string): number => fs.statSync(file).mode & 0o7777;

/** The commands of one row write the same kind of output. */
const KINDS: readonly (readonly string[])[] = [
  ['node export'],
  ['node council export'],
  ['node backup'],
  ['node balances file', 'node balances semicolon file'],
  ['node history file'],
  ['sim seed 1 entries 3 html to', 'lab 07 case html to'],
  ['swarm 10 seed 1 svg', 'swarm 10 seed 1 world regions svg', 'swarm 4 seed 1 compare svg'],
  ['swarm 10 seed 1 metrics', 'swarm 4 seed 1 algorithm raft metrics'],
  ['swarm 10 seed 1 otlp', 'swarm 4 seed 1 algorithm raft otlp'],
  ['swarm 10 seed 1 page', 'swarm 4 seed 1 algorithm raft page'],
  ['swarm 10 seed 1 audit 1 proof'],
  ...Object.keys(FORMATS).map((word) => [`grade 02 ${word}`]),
];
const ROWS = KINDS.flatMap((commands, kind) => commands.map((typed) => ({ typed, kind })));
const outputOf = (kind: number): string => at(`output-${kind}`);

const OTHERS = {
  'notes.md': '# Notes\n',
  'list.csv': 'account,amount\nbob,2\n',
  'page.html': '<!doctype html>\n<html lang="en">\n<title>Mine</title>\n',
  'logo.svg': '<svg xmlns="http://www.w3.org/2000/svg">\n<title>Logo</title>\n</svg>\n',
};

beforeAll(async () => {
  vi.stubEnv('MURMURATION_LABS', at('mine'));
  vi.stubEnv('MURMURATION_STATE', at('state'));
  const { did } = resultOf<{ did: string }>(await inProcess('init', 'json', 'data', at('bob')));
  await COMMANDS['node']!('init', 'network', 'corner', 'name', 'alice', 'members', `bob=${did}`);
  await COMMANDS['node']!('pay', 'bob', '2');
  for (const [name, text] of Object.entries(OTHERS)) fs.writeFileSync(at(name), text);
  for (const [kind, [typed]] of KINDS.entries()) {
    // The output begins as an empty file, as `mktemp` makes it.
    fs.writeFileSync(outputOf(kind), '');
    await write(typed!, outputOf(kind));
  }
});
afterAll(() => vi.unstubAllEnvs());
afterAll(cleanUp);

describe.each(ROWS)('$typed FILE', ({ typed, kind }) => {
  it('replaces an earlier output of its kind in one step', async () => {
    expect(fs.statSync(outputOf(kind)).size).toBeGreaterThan(0);
    // The lab that is graded is not begun.
    const code = typed.startsWith('grade') ? 3 : 0;
    // A second name keeps the number of the inode from being used again.
    const kept = at(`kept ${typed}`);
    fs.linkSync(outputOf(kind), kept);
    expect(await write(typed, outputOf(kind))).toMatchObject({ code, err: '' });
    expect(fs.statSync(outputOf(kind)).ino).not.toBe(fs.statSync(kept).ino);
  });

  it('reports once that it has replaced a file, and not for a new or an empty one', async () => {
    const file = join(temporary(), 'out');
    expect((await write(typed, file)).out).not.toContain('replaced');
    expect(reported((await write(typed, file)).out)).toEqual([`replaced the earlier file ${file}`]);
    fs.truncateSync(file);
    expect((await write(typed, file)).out).not.toContain('replaced');
  });

  it('refuses every other file before it prints anything', async () => {
    const files = [
      ...['key.json', 'network.json'].map((name) => join(home, name)),
      ...Object.keys(OTHERS).map(at),
      ...[...KINDS.keys()].filter((other) => other !== kind).map(outputOf),
    ];
    for (const file of files) {
      const before = fs.readFileSync(file);
      const ran = await write(typed, file);
      expect(ran).toEqual(refusal(64, 'usage', /exists and is not .*: choose another name/));
      expect(ran.err).toContain(file);
      expect(fs.readFileSync(file).equals(before)).toBe(true);
    }
    expect(await write(typed, folder)).toMatchObject({
      out: '',
      err: expect.stringContaining('is a folder'),
    });
  });
});

it.each([
  ['account,balance,may owe,currency,DID\nbob,2,100,hours,did\n', 0],
  ['"account";"balance";"may owe";"currency";"DID"\r\n', 0],
  ['account,balance,may owe,currency,DID,reminded\n', 64],
  ['account,balance,may owe,currency,DID,\nbob,2,100,hours,did,call him\n', 64],
])('answers a table that a spreadsheet saved as %j with exit code %i', async (text, code) => {
  fs.writeFileSync(at('saved.csv'), text);
  expect(await write('node balances file', at('saved.csv'))).toMatchObject({ code });
});

it.each([
  'node export',
  'node council export',
  'node backup',
  'swarm 10 seed 1 svg',
  'swarm 10 seed 1 world regions svg',
  'swarm 4 seed 1 compare svg',
  'swarm 10 seed 1 page',
  'swarm 4 seed 1 algorithm raft otlp',
  'swarm 10 seed 1 audit 1 proof',
])('%s FILE json has the field "replaced", and prints nothing else', async (typed) => {
  const file = join(temporary(), 'out');
  for (const replaced of [false, true]) {
    const { out, err } = await write(typed, file, 'json');
    const answer = JSON.parse(out) as { readonly result?: object };
    expect(answer.result ?? answer).toMatchObject({ replaced });
    expect(err).toBe('');
  }
});

it('grade json prints the same document as the report, and the replaced file on standard error', async () => {
  const file = join(temporary(), 'out');
  await write('grade 02 result', file);
  const { out, err } = await write('grade 02 json result', file);
  expect(JSON.parse(out)).toEqual(JSON.parse(fs.readFileSync(file, 'utf8')));
  expect(reported(err)).toEqual([`replaced the earlier file ${file}`]);
});

it('several replaced files take one line', async () => {
  const [reports, svg, page] = [at('reports'), at('a.svg'), at('a.html')];
  const count = Object.keys(FORMATS).length;
  expect(reported((await write('grade 02 to', reports)).out)).toEqual([]);
  expect(reported((await write('grade 02 to', reports)).out)).toEqual([
    `replaced ${count} earlier files in ${reports}`,
  ]);
  await write('swarm 10 seed 1 svg', svg, 'page', page);
  const { out } = await write('swarm 10 seed 1 svg', svg, 'page', page, 'otlp', at('a.json'));
  expect(reported(out)).toEqual([`replaced the earlier files ${page}, ${svg}`]);
});

describe.skipIf(process.platform === 'win32')('a replaced file', () => {
  const withUmask = (umask: string, ...words: readonly string[]): Promise<Ran> =>
    launch('sh', [
      '-c',
      'umask "$0"; exec "$@"',
      umask,
      process.execPath,
      ...MAIN,
      'node',
      ...words,
      'data',
      home,
    ]).ended;

  it.each([
    ['022', '666'],
    ['077', '664'],
    ['000', '600'],
  ])('keeps its mode under the umask %s: %s', async (umask, mode) => {
    const file = join(temporary(), 'out');
    await withUmask(umask, 'export', file);
    expect(modeOf(file)).toBe(0o666 & ~Number.parseInt(umask, 8));
    fs.chmodSync(file, mode);
    expect((await withUmask(umask, 'export', file)).out).toContain('replaced');
    expect(modeOf(file).toString(8)).toBe(mode);
  });

  it.skipIf(process.getuid?.() !== 0)('keeps its owner and group if root writes', async () => {
    const file = join(temporary(), 'out');
    fs.writeFileSync(file, '');
    fs.chownSync(file, 1234, 5678);
    await write('node export', file);
    expect(fs.statSync(file)).toMatchObject({
      uid: 1234,
      gid: 5678,
      size: fs.statSync(outputOf(0)).size,
    });
  });

  it('is readable only by its owner if it is a backup', async () => {
    const file = join(temporary(), 'out');
    await write('node backup', file);
    fs.chmodSync(file, 0o644);
    await write('node backup', file);
    expect(modeOf(file)).toBe(0o600);
  });
});

describe.skipIf(process.platform === 'win32')('what is no regular file', () => {
  it('a device is not replaced', async () => {
    expect(resultOf(await write('node export /dev/null json'))).toMatchObject({ replaced: false });
  });

  it('a link is followed, also to a file that is not there yet', async () => {
    fs.symlinkSync('target', at('link'));
    await write('node export', at('link'));
    expect(fs.readFileSync(at('target'))).toEqual(fs.readFileSync(outputOf(0)));
    expect(await write('node balances file', at('link'))).toMatchObject({ code: 64 });
  });

  it('a pipe gets one report, the last', async () => {
    execFileSync('mkfifo', [at('pipe')]);
    const reader = launch('cat', [at('pipe')]);
    expect((await write('grade 02 result', at('pipe'))).out).not.toContain('replaced');
    expect(JSON.parse((await reader.ended).out)).toMatchObject({ complete: true });
  });

  it('/dev/stdout adds to the file that the shell has opened', async () => {
    fs.writeFileSync(at('log'), 'earlier\n');
    const words = [process.execPath, ...MAIN, 'node', 'export', '/dev/stdout', 'data', home];
    await launch('sh', ['-c', '"$@" >> "$0"', at('log'), ...words]).ended;
    expect(fs.readFileSync(at('log'), 'utf8')).toMatch(/^earlier\n\{"author":/);
  });
});
