/** The programs that install a course folder, and what a learner must be able to do after each. */
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { temporary, type Ran } from './command.ts';
import { doneIn, KIT, newCourse, npmDone, typeIn } from './installed.ts';

/**
 * Installs a package such as `pnpm@12.31.0` in a temporary folder.
 *
 * @returns the environment in which its command is found, and has caches of its own
 */
export const withInstaller = async (
  installer: string,
): Promise<{ readonly [name: string]: string }> => {
  const folder = temporary();
  // Their scripts put the binary for this system in its place.
  const manifest = { allowScripts: { pnpm: true, bun: true } };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  await npmDone(folder, 'install', installer);
  const registry = (await npmDone(folder, 'config', 'get', 'registry')).trim();
  const { PATH, NODE_EXTRA_CA_CERTS } = process.env;
  return {
    PATH: [join(folder, 'node_modules/.bin'), PATH].join(delimiter),
    ...(NODE_EXTRA_CA_CERTS !== undefined && { NODE_EXTRA_CA_CERTS }),
    // Each run packs another kit with the same name and version.
    XDG_CACHE_HOME: join(folder, 'cache'),
    XDG_DATA_HOME: join(folder, 'data'),
    YARN_CACHE_FOLDER: join(folder, 'yarn'),
    BUN_INSTALL_CACHE_DIR: join(folder, 'bun'),
    // Yarn has a registry of its own.
    [installer.startsWith('yarn@1') ? 'YARN_REGISTRY' : 'YARN_NPM_REGISTRY_SERVER']: registry,
    YARN_ENABLE_TELEMETRY: 'false',
    // In CI, Yarn would refuse to write the first lock file.
    YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
  };
};

/** The tests of a new course folder that this command of that package installs. */
export const describeInstaller = (command: string, installer: string): void => {
  describe(`a course folder that ${installer} installs`, () => {
    let course: string;
    let env: { readonly [name: string]: string };
    const run = (line: string): Promise<Ran> =>
      typeIn(course, [command, 'run', ...line.split(' ')], env);
    beforeAll(async () => {
      [course, env] = await Promise.all([newCourse(), withInstaller(installer)]);
      await doneIn(course, [command, 'install'], env);
    });

    it('has the pages that its README links to', () => {
      const links = readFileSync(join(course, 'README.md'), 'utf8').match(/(?<=\]\()[^)#]+/g)!;
      expect(links.filter((link) => !existsSync(join(course, link)))).toEqual([]);
    });

    /** Gives the learner the solution of a lab; returns its folder. */
    const solve = (lab: string): string => {
      cpSync(join(course, 'node_modules', KIT, 'solutions', lab), join(course, lab), {
        recursive: true,
      });
      return join(course, lab);
    };

    it('grades a stub, and then a solution', async () => {
      expect(await run('lab 01')).toMatchObject({ code: 3 });
      solve('lab-01-content-address');
      expect(await run('lab 01')).toMatchObject({ code: 0 });
    });

    it('checks the types of code that fails', async () => {
      const clock = join(solve('lab-07-gossip-sync'), 'clock.ts');
      writeFileSync(clock, readFileSync(clock, 'utf8').replace('Math.max(', 'Math.maximum('));
      const out = expect.stringMatching(/type error .*clock\.ts:\d+/);
      expect(await run('lab 07 07.1')).toMatchObject({ code: 1, out });
      solve('lab-07-gossip-sync');
    });

    it.each([
      ['test', /✓/],
      ['grade 01', /100 of 100/],
      ['lab 07 of solution', /100 of 100/],
      ['lab 01 graft', /agreed/],
      ['demo', /connected over QUIC/],
    ])('runs %s', async (line, printed) => {
      expect(await run(line)).toMatchObject({ code: 0, out: expect.stringMatching(printed) });
    });

    // They import a dependency of the kit, and the kit's labs.
    it.each(['07-one-signature.ts', '06-who-knew.ts', '16-replicated-log.ts'])(
      'runs modules/run/%s',
      async (name) => {
        const line = ['npx', '--no', 'tsx', `modules/run/${name}`];
        expect(await typeIn(course, line, env)).toMatchObject({ code: 0 });
      },
    );
  });
};
