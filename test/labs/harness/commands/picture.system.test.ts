/** Own schedules and pictures of runs, as a learner has them: from a fault in `gossip.ts` to a page. */
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Illustration } from '#reference/picture/drawing.ts';
import { allLabs } from '#labs/catalog.ts';
import { DRAWN_LABS } from '#labs/harness/commands/grammar.ts';
import { drawnChecks } from '#labs/harness/commands/scene.ts';
import { ROOT, cleanUp, launch, temporary, within, type Ran } from '#test/support/command.ts';

const LAB = 'lab-07-gossip-sync';
const SCHEDULE = 'ann, ben: lose ann ben, write ann, write ann';

let home: string;
const at = (file: string): string => join(home, LAB, file);

const run = (words: string): Promise<Ran> => {
  const script = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', ...words.split(' ')];
  const env = {
    MURMURATION_STATE: join(home, 'state'),
    MURMURATION_LABS: home,
    COLUMNS: '100',
  };
  return within(`the end of ${words}`, launch(process.execPath, script, { env, cwd: home }).ended);
};

/** Entries that lack nothing any more enter, but not those that wait for them. */
const HASTY = [
  'for (let record = ready(); record; record = ready()) {',
  'for (const record of waiting.filter((each) => log.missing(each).length === 0)) {',
] as const;

const edit = ([from, to]: readonly [string, string]): void => {
  const text = readFileSync(at('gossip.ts'), 'utf8');
  expect(text).toContain(from);
  writeFileSync(
    at('gossip.ts'),
    text.replace(from, () => to),
  );
};

beforeAll(() => {
  home = temporary();
  cpSync(join(ROOT, 'solutions', LAB), join(home, LAB), { recursive: true });
});
afterAll(cleanUp);

describe('a schedule of the learner', () => {
  let token = '';

  it('is asked for where there is none', async () => {
    const { code, err } = await run('07.15');
    expect(code).toBe(64);
    expect(err).toContain('schedules.txt');
  });

  it('is red with a fault, and the failure has a token that holds it', async () => {
    writeFileSync(at('schedules.txt'), `\uFEFF# the second one first\r\n\r\n${SCHEDULE}\r\n`);
    edit(HASTY);
    const { code, out } = await run('07.15');
    expect(code).toBe(1);
    expect(out).toContain('ben keeps ann#2 waiting, although no parent is missing');
    token = /replay (?<token>07\.15-\S+)/.exec(out)?.groups?.['token'] ?? '';
    writeFileSync(at('schedules.txt'), '');
    const again = await run(`replay ${token}`);
    expect(again.code).toBe(1);
    expect(again.out).toContain('ben keeps ann#2 waiting, although no parent is missing');
  });

  it('is a page, lines of text, and a diagram', async () => {
    const page = await run(`replay ${token} html to run.html`);
    expect(page.code).toBe(1);
    expect(page.out).toContain(join(home, 'run.html'));
    expect(readFileSync(join(home, 'run.html'), 'utf8')).toContain(
      '<title>ben keeps ann#2 waiting, although no parent is missing</title>',
    );
    const text = await run(`replay ${token} text`);
    expect(text.out).toMatch(/^> .*ben takes ann#1\./m);
    const diagram = await run(`replay ${token} mermaid`);
    expect(diagram.out).toMatch(/^sequenceDiagram\n/);
  });

  it('is green once the fault is mended', async () => {
    edit([HASTY[1], HASTY[0]]);
    writeFileSync(at('schedules.txt'), SCHEDULE);
    const { code, out } = await run('07.15');
    expect(out).toContain('2 runs of schedules.txt');
    expect(code).toBe(0);
  });

  it('names the line that is no schedule', async () => {
    writeFileSync(at('schedules.txt'), `${SCHEDULE}\nann, ben: los ann ben\n`);
    const { code, out } = await run('07.15');
    expect(code).toBe(1);
    expect(out).toContain('schedules.txt:2 "los ann ben" is no step');
  });

  it('stays where it is when the code is reset', async () => {
    await run('07 reset');
    expect(existsSync(at('schedules.txt'))).toBe(true);
    await run('07 undo');
    expect(readFileSync(at('schedules.txt'), 'utf8')).toContain(SCHEDULE);
  });
});

describe('a lab with timelines and graphs', () => {
  const name = 'lab-12-swarm-consensus';
  /** The solution, with another body for one function of its quorums. */
  const write = (symbol: string, body: string): void => {
    cpSync(join(ROOT, 'solutions', name), join(home, name), { recursive: true });
    const file = join(home, name, 'quorum.ts');
    const rest = readFileSync(file, 'utf8').replace(`const ${symbol} `, 'const replaced ');
    writeFileSync(file, `${rest}\nexport const ${symbol} = (count: number): number => ${body};\n`);
  };
  const drawn = async (words: string) => {
    const ran = await run(`${words} html to drawn.html`);
    const packed = /id="takes">([^<]*)/.exec(readFileSync(join(home, 'drawn.html'), 'utf8'))![1]!;
    const json = inflateRawSync(Buffer.from(packed, 'base64')).toString();
    return { ...ran, page: JSON.parse(json) as Illustration[] };
  };

  it('says that a stub has nothing to draw', async () => {
    const { code, page } = await drawn('12');
    expect(code).toBe(3);
    expect(page[0]!.problem).toContain('is not written yet');
  });

  it('offers the picture of a failure, and draws it beside the reference', async () => {
    write('votesMin', 'Math.floor(count / 2) + 1');
    expect((await run('12')).out).toContain('picture   npm run lab 12.1 html\n');
    const { code, page } = await drawn('12.1');
    expect(code).toBe(1);
    expect(page.map(({ label, finding }) => [label, finding?.saw])).toEqual([
      ['Your code', 'a quorum of 6'],
      ['The reference', undefined],
    ]);
    const { token } = JSON.parse((await run('12.1 json')).out).checks[0];
    expect(await drawn(`replay ${token}`)).toMatchObject({ code, page });
  });

  it('names the error of code that throws', async () => {
    write('votesMin', 'new Array(-count).length');
    const { page } = await drawn('12.1');
    expect(page[0]!.finding!.headline).toContain('RangeError');
    expect(page.map(({ drawings }) => drawings.length)).toEqual([0, 2]);
  });

  it('offers no picture of a failure that has none, and says what the page shows instead', async () => {
    write('committee', 'count');
    expect((await run('12.7')).out).not.toContain('html');
    expect((await drawn('12')).out).toContain(
      'the failure of 12.7 has no picture; the page shows 12.6',
    );
  });

  it('draws an answer without the reference', async () => {
    expect((await drawn('12.9')).page.map(({ label }) => label)).toEqual(['Your code']);
  });
});

describe('the help', () => {
  it.each([
    ['01', []],
    ['12', ['html', 'to']],
    ['07', ['play', 'html', 'to', 'text', 'mermaid']],
  ])('of lab %s offers %j', async (lab, words) => {
    const { out } = await run(`${lab} help`);
    expect(out.match(/(?<=^ {0,4})(?:play|html|to|text|mermaid)\b/gm) ?? []).toEqual(words);
  });

  it('names the labs that have a picture', async () => {
    const drawn = await Promise.all(allLabs().map((lab) => drawnChecks(lab, 'html')));
    const named = [...DRAWN_LABS.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, from, to = from]) =>
      allLabs().filter(({ number }) => from! <= number && number <= to!),
    );
    expect(named).toEqual(allLabs().filter((_, index) => drawn[index]!.length > 0));
  });
});

describe('words that do not go together', () => {
  it.each([
    ['07 html text', 'use "html" or "text", not both'],
    ['07 to x.html', '"to" names the file of a page: type html to FILE'],
    ['01 html', 'lab 01 has no picture'],
    ['12.7 html', 'check 12.7 has no picture; these checks have one: 12.1,'],
    ['12 text', 'For the picture: npm run lab 12 html'],
    ['12 questions html', 'no question of lab 12 has one'],
    ['12.9 html of reference', '12.9 draws your own answer'],
    ['03 play', 'lab 03 cannot be played by hand'],
  ])('%s', async (words, reason) => {
    const { code, err } = await run(words);
    expect(err.replaceAll(/\s+/g, ' ')).toContain(reason);
    expect(code).toBe(64);
  });
});
