/** `murmuration-kit`, the command of the package, and the folder that `new` makes. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { cleanUp, launch, ROOT, temporary, within, type Ran } from '#test/support/command.ts';

afterAll(cleanUp);

const PROGRAM = [join(ROOT, 'reference/start/start.mjs'), 'labs/harness/course/command.ts'];
const kit = (cwd: string, ...words: readonly string[]): Promise<Ran> =>
  within(words.join(' '), launch(process.execPath, [...PROGRAM, ...words], { cwd }).ended);

const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly version: string;
};

const folder = temporary();

describe('the command', () => {
  it('says what it is and what there is, however it is asked', async () => {
    const { code, out } = await kit(folder);
    expect(code).toBe(0);
    expect(out).toContain(`murmuration-kit ${version}: `);
    expect(out.match(/^ {2}\w+(?= )/gm)).toEqual(
      ['new', 'lab', 'grade', 'demo', 'node', 'sim', 'swarm'].map((name) => `  ${name}`),
    );
    for (const word of ['-h', '--help', 'help']) {
      expect(await kit(folder, word)).toEqual({ code: 0, out, err: '' });
    }
    for (const word of ['-v', '--version']) {
      expect(await kit(folder, word)).toEqual({ code: 0, out: `${version}\n`, err: '' });
    }
  });

  it('refuses a word with the nearest that it has', async () => {
    expect(await kit(folder, 'lba', '07')).toEqual({
      code: 64,
      out: '',
      err: 'usage: no command "lba"; did you mean "lab"?\n',
    });
  });

  it('does what the commands of a clone do', async () => {
    expect((await kit(folder, 'lab', '99')).err).toContain('this kit has no lab "99"');
    const { out } = await kit(folder, 'swarm', '10', 'seed', '1');
    expect(out).toContain('again: npm run swarm 10 ');
    expect((await kit(folder, 'help', 'sim')).out).toMatch(/^npm run sim \[OPTIONS\]/);
  });
});

describe('new', () => {
  it('makes a folder with what a learner owns, and says what to type there', async () => {
    expect(await kit(folder, 'new', 'my course')).toEqual({
      code: 0,
      out: 'my course is your course folder.\nNext, type:\n    cd "my course"\n    npm install\n    npm run lab\n',
      err: '',
    });
    const course = join(folder, 'my course');
    const files = [
      '.devcontainer',
      '.gitignore',
      '.vscode',
      '.yarnrc.yml',
      'README.md',
      'package.json',
      'pnpm-workspace.yaml',
      'tsconfig.json',
    ];
    expect(readdirSync(course).sort()).toEqual(files);
    const { scripts } = JSON.parse(readFileSync(join(course, 'package.json'), 'utf8')) as {
      readonly scripts: { readonly [name: string]: string };
    };
    expect(scripts['lab']).toBe('murmuration-kit lab');
  });

  it('uses an empty folder, also one with a history, and the one in which it is typed', async () => {
    const here = join(folder, 'here');
    mkdirSync(join(here, '.git'), { recursive: true });
    const { code, out } = await kit(here, 'new', '.');
    expect({ code, out }).toEqual({
      code: 0,
      out: 'here is your course folder.\nNext, type:\n    npm install\n    npm run lab\n',
    });
    expect(existsSync(join(here, 'package.json'))).toBe(true);
  });

  it('changes nothing that is there, and says what is in the way', async () => {
    const used = join(folder, 'used');
    mkdirSync(used);
    writeFileSync(join(used, 'README.md'), 'mine');
    const { code, err } = await kit(folder, 'new', 'used');
    expect(code).toBe(64);
    expect(err).toContain('used is not empty, because it has README.md; choose another name');
    expect(readdirSync(used)).toEqual(['README.md']);
    expect(readFileSync(join(used, 'README.md'), 'utf8')).toBe('mine');
  });

  it.each([
    [[], 'type a name for your course folder'],
    [['my', 'course'], 'npx murmuration-kit new "my course"'],
    [['--force'], 'unknown option "--force"'],
    [['-f'], 'a name cannot begin with a dash'],
    [['used/README.md'], 'used/README.md is a file'],
    [['used/README.md/x'], 'used/README.md/x cannot be made'],
  ])('refuses %j', async (words, reason) => {
    const { code, err } = await kit(folder, 'new', ...words);
    expect({ code, err }).toEqual({ code: 64, err: expect.stringContaining(reason) as string });
  });
});
