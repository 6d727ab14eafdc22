/** The kit as a package: what is in it, and that its commands and its library work where npm installs it. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import ts from '@typescript/typescript6';
import { afterAll, beforeAll, describe, expect, inject, it, onTestFinished } from 'vitest';
import { PACKAGE_FILES } from '#test/support/clone-files.ts';
import { browserMissing, openPage } from '#test/support/browser.ts';
import { showing } from '#test/support/live-page.ts';
import { cleanUp, launch, ROOT, temporary, within, type Ran } from '#test/support/command.ts';
import {
  installedCourse,
  installedProject,
  KIT,
  nextVersion,
  npm,
  npmDone,
  packedKit,
  textsIn,
  type Project,
  type Tarball,
} from '#test/support/installed.ts';
import { examples } from '#test/reference/library/examples.ts';

let tarball: Tarball;
let project: Project;
beforeAll(async () => {
  tarball = await packedKit();
  project = await installedProject();
});
afterAll(cleanUp);

/**
 * This limit is far above the real size: it catches a large file that is packed by mistake, and not ordinary growth.
 */
const PACKED_BYTES_MAX = 8_000_000;

describe('the package', () => {
  // `test/package/files.test.ts` has the allowed kinds of sources.
  it('has the listed sources, its programs, and nothing else', () => {
    const BUILT = /^dist\/(?:[\w.-]+\.mjs|types\/(?:labs|reference)\/.+\.d\.m?ts(?:\.map)?)$/;
    const sources = tarball.names.filter((name) => !BUILT.test(name));
    expect(sources.sort()).toEqual(PACKAGE_FILES.toSorted());
    expect(tarball.bytes).toBeLessThan(PACKED_BYTES_MAX);
  });

  it('has what its sources import', () => {
    const isForReading =
      /^(?:labs\/(?:[^/]+\/stub|harness\/(?:book|play)\/page)|modules|reference|solutions)\/.+\.tsx?$|\/given\.ts$/;
    const roots = tarball.names.filter((name) => isForReading.test(name));
    const module = ts.ModuleKind.NodeNext;
    const options = { module, jsx: ts.JsxEmit.Preserve, noLib: true, types: [] };
    const program = ts.createProgram(
      roots.map((name) => join(ROOT, name)),
      options,
    );
    const imported = program
      .getSourceFiles()
      .map(({ fileName }) => relative(ROOT, fileName).replaceAll('\\', '/'))
      .filter((name) => !/^\.\.|^node_modules/.test(name));
    expect(imported).toContain('labs/harness/gates/stage.ts');
    expect(imported.filter((name) => !tarball.names.includes(name))).toEqual([]);
  });

  it('leaves no programs in the clone, where they would grow old', () => {
    expect(existsSync(join(ROOT, 'dist'))).toBe(false);
  });

  it('names no place of the computer that packed it', () => {
    const { kit } = project;
    const texts = tarball.names.filter((name) => readFileSync(join(kit, name)).includes(ROOT));
    expect(texts).toEqual([]);
  });

  it('has maps that lead to its sources', () => {
    const { kit } = project;
    const textOf = (name: string): string => readFileSync(join(kit, name), 'utf8');
    // Some programs hold such a line as text: that of a script is its last.
    const MAP = /\n\/\/# sourceMappingURL=data:application\/json;base64,(.+)\n$/;
    const sourcesOf = (name: string): readonly string[] => {
      const text = textOf(name);
      const inside = MAP.exec(text)?.[1];
      const map = inside === undefined ? text : Buffer.from(inside, 'base64').toString();
      const { sources } = JSON.parse(map) as { readonly sources: readonly string[] };
      return sources.map((source) => resolve(kit, dirname(name), source));
    };
    const isMapped = (name: string): boolean => name.endsWith('.map') || MAP.test(textOf(name));
    const mapped = tarball.names.filter((name) => name.startsWith('dist/')).filter(isMapped);
    expect(mapped.length).toBeGreaterThan(100);
    const reference = join(kit, 'reference');
    const sources = mapped.flatMap(sourcesOf).filter((file) => file.startsWith(reference));
    expect(sources.length).toBeGreaterThan(500);
    expect(sources.filter((file) => !existsSync(file))).toEqual([]);
  });
});

/** Runs a command. What a person has is elsewhere, so the package may not change. */
const typed = async (
  { kit, run }: Project,
  words: string,
): Promise<Ran & { changed: string[] }> => {
  const before = textsIn(kit);
  const ran = await run(...words.split(' '));
  const after = textsIn(kit);
  const names = Object.keys({ ...before, ...after });
  return { ...ran, changed: names.filter((name) => before[name] !== after[name]) };
};

describe('installed from a tarball', () => {
  // What a person types, the exit code, and a part of what is printed.
  it.each([
    ['node help', 0, /SUBCOMMAND/],
    ['sim seed 1', 0, /^held/m],
    ['lab 01', 3, /lab 01/],
    ['lab 07 read', 0, /\.state\/book\/course\/08-network-and-gossip\.html/],
    ['lab 01 test', 4, /npm install --save-dev vitest@5\n$/],
    ['grade 01 of solution', 0, /100 of 100/],
  ] as const)('runs %s', async (words, code, printed) => {
    const out: unknown = expect.stringMatching(printed);
    expect(await typed(project, words)).toMatchObject({ code, out, changed: [] });
  });

  it('checks and draws a history', async () => {
    writeFileSync(join(project.folder, 'history.txt'), '0 :invoke :read nil\n0 :ok :read 1\n');
    const out = expect.stringMatching(/^not linearizable.*^page: /ms);
    const ran = await typed(project, 'sim history history.txt html');
    expect(ran).toMatchObject({ code: 1, out, changed: [] });
  });
});

/** Compiles the examples of the library as a stranger would, with the compiler and the types of Node.js of this clone. */
const compile = (folder: string, options: object): Promise<Ran> => {
  const strict = { strict: true, exactOptionalPropertyTypes: true, noUncheckedIndexedAccess: true };
  const types = { types: ['node'], typeRoots: [join(ROOT, 'node_modules/@types')] };
  // The declarations of the kit are checked, and those of the compiler itself are not.
  const output = { target: 'es2023', outDir: 'out', skipDefaultLibCheck: true };
  const settings = {
    compilerOptions: { ...strict, ...types, ...output, ...options },
    include: ['*.ts'],
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(settings));
  const words = [join(ROOT, 'node_modules/typescript/bin/tsc'), '--project', folder];
  return within('the compiler', launch(process.execPath, words, { cwd: folder }).ended);
};

describe('the library', () => {
  const folder = (): string => join(project.folder, 'library');
  beforeAll(() => {
    mkdirSync(folder());
    for (const { name, code } of examples) writeFileSync(join(folder(), `${name}.ts`), code);
  });

  it('has an example for each path', () => {
    const text = readFileSync(join(ROOT, 'package.json'), 'utf8');
    const { exports } = JSON.parse(text) as {
      readonly exports: { readonly [path: string]: unknown };
    };
    const paths = Object.keys(exports).filter((path) => typeof exports[path] === 'object');
    const shown = new Set(examples.map((example) => `./${example.path}`));
    expect([...shown].sort()).toEqual(paths.sort());
  });

  it.each([{ module: 'esnext', moduleResolution: 'bundler' }, { module: 'nodenext' }])(
    'has types that a strict project accepts: %o',
    async (options) => {
      expect(await compile(folder(), options)).toEqual({ code: 0, out: '', err: '' });
    },
  );

  it.each(examples)('runs the example of $name', async ({ name, output, exitCode }) => {
    const { ended } = launch(process.execPath, [`out/${name}.js`], { cwd: folder() });
    expect(await within(name, ended)).toEqual({ code: exitCode, out: output, err: '' });
  });

  it('names the line that a person wrote where it throws', async () => {
    const program = `import { compare } from '${KIT}/clocks'; compare(undefined, undefined);`;
    const words = ['--enable-source-maps', '--input-type=module', '--eval', program];
    const { err } = await within('it', launch(process.execPath, words, { cwd: folder() }).ended);
    const [, file = '', line = ''] =
      /^ +at .*[/\\]murmuration-kit[/\\](reference.+\.ts):(\d+)/m.exec(err) ?? [];
    expect(file || err).toBe('reference/layers/gossip/vector-clock.ts');
    const lines = readFileSync(join(project.kit, file), 'utf8').split('\n');
    expect(lines[Number(line) - 1]).toContain('of left)');
  });
});

describe('a course folder', () => {
  let folder: string;
  const type = (...words: readonly string[]): Promise<Ran> => npm(folder, 'run', '-s', ...words);
  const compiles = async (): Promise<void> => {
    const words = ['exec', '--offline', '--', 'tsc'];
    expect(await npm(folder, ...words)).toEqual({ code: 0, out: '', err: '' });
  };
  beforeAll(async () => {
    folder = await installedCourse(project.folder);
  });

  it.skipIf(browserMissing)('opens a chapter with its diagrams, without a network', async () => {
    const { out } = await type('docs', '07');
    expect(out).toMatch(/npm run lab 07\n$/);
    const [address] = /file:\S+/.exec(out)!;
    const chapter = readFileSync(new URL('01-environment.html', address), 'utf8');
    expect(chapter).toContain(' lab-00-rumor/rumor.ts:');
    const page = await openPage(address, { offline: true });
    try {
      await showing(page, '.diagram svg', 'PullRequest');
      expect(page.complaints).toEqual([]);
    } finally {
      await page.close();
    }
  });

  it('has the files of a lab after its first start', async () => {
    const kit = join(folder, 'node_modules', KIT);
    const before = textsIn(kit);
    const { code, out } = await type('lab', '07');
    expect({ code, out }).toEqual({ code: 3, out: expect.stringContaining('npm run lab') });
    expect(out).toMatch(/ lab-07-gossip-sync\/clock\.ts:\d+/);
    expect(textsIn(kit)).toEqual(before);
    await compiles();
  });

  it.each([
    ['16', 'lab-16-register'],
    ['17', 'lab-17-two-phase-commit'],
    ['18', 'lab-18-crdts'],
  ])('has an example test that gives the nodes of lab %s to the library', async (number, name) => {
    const lab = join(folder, name);
    onTestFinished(() => rmSync(lab, { recursive: true }));
    cpSync(join(ROOT, 'labs', name, 'stub'), lab, { recursive: true });
    expect(await type('lab', number, 'test')).toMatchObject({ code: 3 });
    await compiles();
  });

  it("runs the learner's own tests, which import the kit", async () => {
    const text = `import { expect, test } from 'vitest';
      import { claimedId } from '#given';
      test('mine', () => expect(claimedId({ id: 'a' })).toBe('a'));`;
    writeFileSync(join(folder, 'lab-07-gossip-sync/own.test.ts'), text);
    const { out } = await type('test');
    expect(out).toContain('✓ mine');
    expect(out).toMatch(/ next {6}npm run lab.*\n$/);
  });

  it('runs the programs of the chapters, and keeps what the learner changes in them', async () => {
    // These programs import from the reference, and from the labs.
    const programs = ['03-errors.ts', '06-who-knew.ts'];
    const run = (cwd: string, name: string): Promise<Ran> =>
      npm(cwd, 'exec', '--offline', '--', 'tsx', `modules/run/${name}`);
    for (const name of programs) {
      const ran = await run(folder, name);
      expect(ran).toMatchObject({ code: 0, err: '' });
      expect(ran).toEqual(await run(ROOT, name));
    }
    const file = join(folder, 'modules/run/02-names.ts');
    writeFileSync(file, "console.log('mine');\n");
    expect(await type('lab')).toMatchObject({ code: 0 });
    expect(await run(folder, '02-names.ts')).toEqual({ code: 0, out: 'mine\n', err: '' });
  });

  it('can be installed on another computer', async () => {
    const other = temporary();
    const names = readdirSync(folder).filter((name) => name !== 'node_modules');
    for (const name of names) cpSync(join(folder, name), join(other, name), { recursive: true });
    const texts = Object.entries(textsIn(other));
    const naming = [dirname(project.folder), inject('runFolder')].flatMap((path) =>
      texts.filter(([, text]) => text.includes(path)).map(([name]) => name),
    );
    expect(naming).toEqual([]);
    await npmDone(other, 'install');
    expect(await npm(other, 'run', '-s', 'lab')).toMatchObject({ code: 0, err: '' });
  });

  it('gives all points to the solution, and names what is wrong after a mistake', async () => {
    const lab = join(folder, 'lab-07-gossip-sync');
    const solution = join(folder, 'node_modules', KIT, 'solutions/lab-07-gossip-sync');
    cpSync(solution, lab, { recursive: true });
    const { code, out } = await type('lab', '07');
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('100 of 100 points') });
    await compiles();
    const clock = join(lab, 'clock.ts');
    const text = readFileSync(clock, 'utf8');
    expect(text).toContain('Math.max(');
    writeFileSync(clock, text.replace('Math.max(', 'Math.min('));
    const wrong = await type('lab', '07');
    expect(wrong.code).toBe(1);
    expect(wrong.out).toMatch(/npm run lab 07 hint\n$/);
  });

  it('keeps every file of the learner after an upgrade', async () => {
    const { kit } = project;
    const isOfNpm = (name: string): boolean => /^package(?:-lock)?\.json$/.test(name);
    const own = (): readonly (readonly [string, string])[] =>
      Object.entries(textsIn(folder)).filter(([name]) => !isOfNpm(name));
    const before = own();
    expect(before.map(([name]) => name)).toContain(join('lab-07-gossip-sync', 'clock.ts'));
    expect(await npm(folder, 'install', (await nextVersion(kit)).file)).toMatchObject({ code: 0 });
    expect(own()).toEqual(before);
    expect(await type('sim', 'seed', '1')).toMatchObject({ code: 0 });
    const installed = join(folder, 'node_modules', KIT, 'package.json');
    expect(readFileSync(installed, 'utf8')).toContain('1.999.0');
  });
});
