/** How `murmuration-kit` starts where the kit is a package: before any of its programs runs. */
import { cpSync, mkdirSync, readFileSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, describe, expect, it } from 'vitest';
import {
  cleanUp,
  launch,
  ROOT,
  temporary,
  until,
  within,
  type Ran,
} from '#test/support/command.ts';
import { bundle } from '../../.package/scripts.ts';

afterAll(cleanUp);

const COMMAND = 'reference/start/murmuration-kit.mjs';

const { dependencies } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly dependencies: object;
};

/** Writes a file, and the folders above it. */
const write = (file: string, text: string): void => {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
};

/** A project in which the kit is installed, with a program that prints what it knows of its start. */
const projectWith = ({ packages = Object.keys(dependencies), isBuilt = true } = {}): string => {
  const project = join(temporary(), 'my work, Größe 1');
  const kit = join(project, 'node_modules/murmuration-kit');
  for (const name of ['package.json', 'reference/start', '.package']) {
    cpSync(join(ROOT, name), join(kit, name), { recursive: true });
  }
  // npm puts a package there if the project has another version of it.
  write(join(kit, 'node_modules/chalk/package.json'), '{}');
  write(join(project, 'package.json'), '{}');
  for (const name of packages) write(join(project, 'node_modules', name, 'package.json'), '{}');
  if (isBuilt) {
    const program = `
      import { COURSE } from '../.package/packed.mjs';
      import { RUN } from '../.package/typed-in-package.mjs';
      console.log(JSON.stringify({ words: process.argv.slice(2), project: COURSE, run: RUN }));
      if (process.argv[2] === 'hangs') await new Promise(() => {});`;
    write(join(kit, 'dist/labs.harness.course.command.mjs'), program);
  }
  return project;
};

const run = (
  project: string,
  words: readonly string[],
  { cwd = project, env = {} }: { cwd?: string; env?: { readonly [name: string]: string } } = {},
): Promise<Ran> => {
  const command = join(project, 'node_modules/murmuration-kit', COMMAND);
  return launch(process.execPath, [command, ...words], { cwd, env }).ended;
};

describe('the command of the package', () => {
  it('starts the program, which finds the project', async () => {
    const project = projectWith();
    const below = join(project, 'notes');
    mkdirSync(below);
    const { code, out, err } = await run(project, ['lab', '07'], { cwd: below });
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(JSON.parse(out)).toEqual({
      words: ['lab', '07'],
      project,
      run: 'npx murmuration-kit',
    });
  });

  it('knows the project whose script npm runs, also if a person typed that elsewhere', async () => {
    const project = projectWith();
    const env = {
      npm_lifecycle_event: 'lab',
      npm_lifecycle_script: 'murmuration-kit lab',
      npm_package_json: join(project, 'package.json'),
    };
    const { out } = await run(project, [], { cwd: temporary(), env });
    expect(JSON.parse(out)).toMatchObject({ project, run: 'npm run' });
    const other = { ...env, npm_lifecycle_event: 'learn' };
    expect((await run(project, [], { env: other })).out).toContain('npx murmuration-kit');
  });

  it('ends with 13, as Node.js does, if a program waits for nothing', async () => {
    expect((await run(projectWith(), ['hangs'])).code).toBe(13);
  });

  it('names packages that are not installed', async () => {
    const packages = Object.keys(dependencies).filter((name) => name !== 'zod');
    expect(await run(projectWith({ packages }), [])).toEqual({
      code: 4,
      out: '',
      err: 'These packages are not installed:\nzod\nType: npm install\n',
    });
  });

  it('explains why there are no programs', async () => {
    const { code, err } = await run(projectWith({ isBuilt: false }), []);
    expect(code).toBe(4);
    expect(err).toContain('\nnpm pack --ignore-scripts=false\n');
  });

  it.each([
    ['npm 11', "'murmuration-kit'"],
    ['a script', 'murmuration-kit node start'],
  ])('ends with %s, which started it', async (_, script) => {
    const project = projectWith();
    const program = `
      import { endWithNpm } from '../reference/start/npm-script.mjs';
      endWithNpm('node');
      process.once('SIGTERM', () => {
        console.log('was told to end');
        process.exit();
      });
      setTimeout(() => {}, 600_000);
      console.log('runs');`;
    const kit = join(project, 'node_modules/murmuration-kit');
    // The scripts of the package are built with the same replacement.
    const file = join(kit, 'reference/start/npm-script.mjs');
    write(
      file,
      readFileSync(file, 'utf8').replace('./typed-in-clone', '../../.package/typed-in-package'),
    );
    write(join(kit, 'dist/labs.harness.course.command.mjs'), program);
    // This parent process stands for npm: it is killed, and cannot notify its child.
    const parent = `require('node:child_process').spawn(process.execPath, process.argv.slice(1), { stdio: 'inherit' })`;
    const words = ['--eval', parent, join(kit, COMMAND), 'node', 'start'];
    const env = { npm_lifecycle_script: script };
    const started = launch(process.execPath, words, { cwd: project, env });
    await until('the program', () => started.out() || undefined);
    started.child.kill('SIGKILL');
    expect((await within('its end', started.ended)).out).toBe('runs\nwas told to end\n');
  });
});

describe('the package as a link to a clone', () => {
  /** A clone that is linked into a project, with all packages. */
  const linked = (): { readonly project: string; readonly clone: string } => {
    const project = temporary();
    const clone = join(temporary(), 'a clone');
    for (const name of ['package.json', 'package-lock.json', 'reference/start']) {
      cpSync(join(ROOT, name), join(clone, name), { recursive: true });
    }
    mkdirSync(join(clone, 'labs'));
    mkdirSync(join(project, 'node_modules'));
    symlinkSync(clone, join(project, 'node_modules/murmuration-kit'), 'junction');
    return { project, clone };
  };
  const addPackages = (clone: string): void => {
    write(join(clone, 'node_modules/.package-lock.json'), '{}');
    for (const name of Object.keys(dependencies)) {
      write(join(clone, 'node_modules', name, 'package.json'), '{}');
    }
  };

  it('names the clone that lacks packages', async () => {
    const { project, clone } = linked();
    const { code, err } = await run(project, []);
    expect(code).toBe(4);
    expect(err).toContain(`Type: npm ci --prefix "${clone}`);
  });

  it('names the command of the clone to whoever types it there', async () => {
    const { project, clone } = linked();
    const { code, err } = await run(project, ['lab', '07'], { cwd: join(clone, 'labs') });
    expect({ code, err }).toEqual({
      code: 4,
      err: expect.stringMatching(/\nType: npm run lab 07\n$/),
    });
  });

  it('runs no programs that are older than the sources', async () => {
    const { project, clone } = linked();
    addPackages(clone);
    const advice = `Type: npm run prepare --prefix "${clone}`;
    expect(await run(project, [])).toMatchObject({
      code: 4,
      err: expect.stringContaining(advice),
    });
    write(join(clone, 'dist/labs.harness.course.command.mjs'), "console.log('runs')");
    // What a learner writes is in no program.
    write(join(clone, 'labs/mine/lab-01/content.ts'), '');
    const later = new Date(Date.now() + 60_000);
    utimesSync(join(clone, 'labs/mine/lab-01/content.ts'), later, later);
    expect(await run(project, [])).toEqual({ code: 0, out: 'runs\n', err: '' });
    write(join(clone, 'labs/harness/gossip-world/links.ts'), '');
    utimesSync(join(clone, 'labs/harness/gossip-world/links.ts'), later, later);
    expect(await run(project, [])).toMatchObject({
      code: 4,
      out: '',
      err: expect.stringContaining(advice),
    });
  });
});

it.each(['reference/start/start.mjs', COMMAND, '.package/prepare.mjs'])(
  '%s can be read by Node.js 12, which then names the version it needs',
  async (name) => {
    const textFor = async (target: string): Promise<string> => {
      const { outputFiles } = await build({
        entryPoints: [join(ROOT, name)],
        bundle: true,
        write: false,
        platform: 'node',
        format: 'esm',
        target,
        // Node.js 12 can read `import()`. esbuild only objects that it cannot load every module with it.
        supported: { 'dynamic-import': true },
        external: ['./run.mjs', './built.mjs', './typed-in-clone.mjs', '*/packages.mjs'],
      });
      return outputFiles[0]!.text;
    };
    // esbuild rewrites what a target cannot read.
    const text = await textFor('esnext');
    expect(await textFor('node12.22')).toBe(text);
  },
);

it('has no solution, test or package of others in its scripts', async () => {
  const { metafile } = await bundle();
  const files = Object.keys(metafile.inputs);
  expect(files).toContain('labs/lab-07-gossip-sync/checkpoint.ts');
  expect(
    files.filter((file) => /^(?:solutions|test|labs\/mine)\/|node_modules/.test(file)),
  ).toEqual([]);
});
