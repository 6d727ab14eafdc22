/** How a command starts from its sources, and how the script of the grader's child is built and kept. */
import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { built } from '#start/built.mjs';
import { cleanUp, launch, MAIN, ROOT, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const run = (...words: readonly string[]) => launch(process.execPath, words).ended;

/** A source file outside of the kit, which was saved long ago. */
const sourceWith = (text: string, file = join(temporary(), 'source.ts'), savedAtSeconds = 1) => {
  writeFileSync(file, text);
  utimesSync(file, savedAtSeconds, savedAtSeconds);
  return file;
};

describe('a file of the project', () => {
  it('runs as it is written, so an error names its line', async () => {
    const file = 'test/support/throwing.ts';
    expect(await run(MAIN[0], file, 'one', 'two')).toEqual({
      code: 1,
      out: `one two ${pathToFileURL(join(ROOT, file)).href}\n`,
      err: expect.stringMatching(/TypeError: as planned\n.*test\/support\/throwing\.ts:8:7/s),
    });
  });

  it.each(['enum Colour { red }', "import './nowhere.ts';"])(
    'with %s does not end like a failed verdict',
    async (text) => {
      const ran = await run(MAIN[0], sourceWith(text));
      expect(ran).toEqual({ code: 5, out: '', err: expect.stringContaining('source.ts') });
    },
  );

  it("passes the kit's compile cache on to its children", async () => {
    const file = sourceWith("console.log(process.env['NODE_COMPILE_CACHE']);");
    const env = { NODE_COMPILE_CACHE: '' };
    const { out } = await launch(process.execPath, [MAIN[0], file], { env }).ended;
    expect(out).toBe(`${join(ROOT, '.state/compiled')}\n`);
  });
});

describe('a script', () => {
  const build = (source: string, folder: string) =>
    built('one', `import ${JSON.stringify(source)};`, folder);

  it('is kept until a source changes', async () => {
    const [source, folder] = [sourceWith('console.log(1);'), temporary()];
    const script = await build(source, folder);
    const { ino } = statSync(script);
    expect(statSync(await build(source, folder)).ino).toBe(ino);
    sourceWith('console.log(2);', source, 2);
    expect((await run(await build(source, folder))).out).toBe('2\n');
  });

  it('is built by two at once, and nothing else is left', async () => {
    const [source, folder] = [sourceWith('console.log(1);'), temporary()];
    const [script] = await Promise.all([build(source, folder), build(source, folder)]);
    expect((await run(script)).out).toBe('1\n');
    expect(readdirSync(dirname(script))).toEqual(['program.mjs']);
  });

  it('loses the parts of an earlier build', async () => {
    const [part, folder] = [sourceWith('console.log(1);'), temporary()];
    const source = sourceWith(`await import(${JSON.stringify(part)});`);
    const place = dirname(await build(source, folder));
    const names = readdirSync(place);
    for (const name of names) utimesSync(join(place, name), 1, 1);
    sourceWith('console.log(2);', part, 2);
    expect((await run(await build(source, folder))).out).toBe('2\n');
    expect([names.length, readdirSync(place).length]).toEqual([2, 2]);
  });
});

it.each([
  ['win32', 4, expect.stringMatching(/need Linux[^]*npm test/)],
  ['darwin', 4, expect.stringMatching(/need Linux[^]*npm test/)],
  ['linux', 0, ''],
])('on %s, the check before the system tests ends with %i', async (platform, code, err) => {
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const [, ...check] = scripts['test:system'].split(' && ')[0].split(' ');
  const pretend = `data:text/javascript,Object.defineProperty(process,'platform',{value:'${platform}'})`;
  const { ended } = launch(process.execPath, ['--import', pretend, ...check]);
  expect(await ended).toEqual({ code, out: '', err });
});
