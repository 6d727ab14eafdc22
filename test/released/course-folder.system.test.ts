/**
 * A course folder of a release, after an upgrade to today's packed kit. The learner keeps files and points. The copied
 * programs of the chapters go on working, and so do the last release's programs that use the library.
 */
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { beforeAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import type { Grade } from '#labs/harness/class/document.ts';
import { editionOf } from '#labs/harness/context/edition.ts';
import { launch, temporary, within, type Ran } from '#test/support/command.ts';
import { npm, npmDone, packedKit, textsIn, type Tarball } from '#test/support/installed.ts';
import { RELEASE, RELEASED, releasesWith, storedJson } from '#test/support/released.ts';
import { unpack } from './archive.ts';
import { importsOf, typeErrors, type Names } from './type-errors.ts';

/** Programs of the chapters that take half a second, and import different parts of the kit. */
const CHEAP = ['02-names.ts', '09-first-hole.ts', '10-settled.ts', '11-power-cut.ts'];

const pointsOf = ({ student, questions, labs }: Grade) => ({
  student,
  questions,
  checks: labs.flatMap(({ checks }) =>
    checks.map(({ id, verdict, points }) => ({ id, verdict, points })),
  ),
});

let tarball: Tarball;
beforeAll(async () => {
  tarball = await packedKit();
});

describe.each(releasesWith('course.tgz'))('an upgraded course folder of %s', (version) => {
  const isRelease = version === RELEASE;
  /** Its package.json has no vitest, and its release had no elective. */
  const isOldest = version === releasesWith('course.tgz')[0];
  let course: string;
  /** The first command after the upgrade. */
  let first: Ran;
  let before: ReturnType<typeof textsIn>;
  const reported = (): Grade => JSON.parse(before[join('reports', 'grade.json')]!) as Grade;
  const filesIn = (folder: string): readonly string[] =>
    readdirSync(join(course, folder))
      .filter((name) => name.endsWith('.ts'))
      .map((name) => `${folder}/${name}`);
  const type = (...words: readonly string[]): Promise<Ran> => npm(course, 'run', '-s', ...words);
  const run = (file: string): Promise<Ran> =>
    within(file, launch(process.execPath, ['--import', 'tsx', file], { cwd: course }).ended);

  beforeAll(async () => {
    const folder = temporary();
    unpack(join(RELEASED, version, 'course.tgz'), folder);
    course = join(folder, 'course');
    before = textsIn(course);
    copyFileSync(tarball.file, join(course, 'new-kit.tgz'));
    await npmDone(course, 'install', './new-kit.tgz');
    first = await type('lab', 'json');
    if (isRelease) unpack(join(RELEASED, version, 'library-programs.tgz'), course);
  });

  it('has the same progress', () => {
    const { code, out } = first;
    type Labs = readonly { points: number; byEarlierChecks?: boolean }[];
    const { student, labs, electives } = JSON.parse(out) as {
      readonly student: string;
      readonly labs: Labs;
      readonly electives: Labs;
    };
    expect({ code, student }).toEqual({ code: 0, student: reported().student });
    // Points are marked only if the checks of their lab have changed. A new version number is no such change.
    const state = before[join('.state', 'labs.json')]!;
    const begun = reported().labs.map(({ lab, points }) => ({
      points,
      byEarlierChecks: !state.includes(editionOf(findLab(lab)!.name)),
    }));
    const shown = [...labs, ...electives].filter(({ points }) => points > 0);
    expect(shown.map((lab) => ({ byEarlierChecks: false, ...lab }))).toMatchObject(begun);
  });

  it('has every file of the learner, in which only old imports are rewritten, once', async () => {
    const isOfLearner = (name: string): boolean =>
      !/^(?:package(?:-lock)?\.json$|\.state)/.test(name);
    const changed = Object.keys(before)
      .filter(isOfLearner)
      .filter((name) => readFileSync(join(course, name), 'latin1') !== before[name]);
    const withoutPaths = (text: string): string => text.replaceAll(/ from '#[^']+'/g, '');
    for (const name of changed) {
      const text = readFileSync(join(course, name), 'latin1');
      expect(withoutPaths(text)).toBe(withoutPaths(before[name]!));
    }
    const named = /updated in modules\/run: (.+)/.exec(first.err)?.[1]!.split(', ') ?? [];
    expect(changed.sort()).toEqual(named.map((name) => join('modules/run', name)));
    expect(named.length > 0).toBe(isOldest);
    expect((await type('lab', 'json')).err).not.toContain('updated');
  });

  it('gets the same points, also for answers that fit only the questions of this student', async () => {
    const { out } = await type('grade', 'json');
    expect(pointsOf(JSON.parse(out) as Grade)).toEqual(pointsOf(reported()));
  });

  it('replays the failure that its report names', async () => {
    const { id, token } = reported()
      .labs.flatMap(({ checks }) => checks)
      .find(({ verdict }) => verdict === 'fail')!;
    const { code, out } = await type('lab', 'replay', token!, 'json');
    expect([code, JSON.parse(out)]).toMatchObject([
      1,
      { check: id, verdict: 'fail', sameCode: true },
    ]);
  });

  it.runIf(!isOldest)('passes its example tests', async () => {
    expect(await type('lab', reported().labs.at(-1)!.lab, 'test')).toMatchObject({ code: 0 });
  });

  it.runIf(isOldest)(
    'gets no example test while it lacks vitest, and is told how to install that',
    async () => {
      for (const lab of [reported().labs[0]!.lab, '13']) await type('lab', lab);
      const files = readdirSync(course)
        .filter((name) => name.startsWith('lab-'))
        .flatMap(filesIn);
      expect(files).toContain('lab-13-hierarchical-swarm/answers.ts');
      expect(files.filter((name) => name.endsWith('.test.ts'))).toEqual([]);
      const { code, out } = await type('lab', 'test');
      expect([code, out]).toEqual([4, expect.stringContaining('npm install --save-dev')]);
    },
  );

  it.runIf(isOldest)('begins an elective, and grades its solution and its reference', async () => {
    expect(await type('lab', '15')).toMatchObject({ code: 3 });
    for (const subject of ['solution', 'reference']) {
      expect(await type('lab', '15.1', 'of', subject)).toMatchObject({ code: 0 });
    }
  });

  it('resolves the imports of every program of the chapters, and the imports of those', async () => {
    const { errors } = await build({
      absWorkingDir: course,
      entryPoints: [...filesIn('modules/run')],
      outdir: 'unwritten',
      write: false,
      bundle: true,
      splitting: true,
      format: 'esm',
      platform: 'node',
      // Native code cannot be bundled.
      external: ['@chainsafe/*', 'classic-level'],
      logLevel: 'silent',
    });
    expect(errors).toEqual([]);
  });

  it('compiles its labs and programs', () => {
    const labs = readdirSync(course).filter((name) => name.startsWith('lab-'));
    const files = [...labs, 'modules/run'].flatMap(filesIn);
    if (isRelease) {
      writeFileSync(
        join(course, 'names.ts'),
        importsOf(storedJson<Names>(RELEASE, 'exports.json.gz')),
      );
      // `list.mts` is left out, because it has a type error in the release too.
      files.push('names.ts', 'programs/embed.mts', 'programs/check.mts', 'programs/election.mts');
    }
    expect(typeErrors(course, files)).toEqual([]);
  });

  it.runIf(isRelease).each(['check', 'election'])(
    'gets the same results from programs/%s.mts',
    async (name) => {
      const { code, out, err } = await run(`programs/${name}.mts`);
      expect({ code, err }).toEqual({ code: 0, err: '' });
      const printed = readFileSync(join(course, `programs/${name}.json`), 'utf8');
      expect(JSON.parse(out)).toMatchObject(JSON.parse(printed));
    },
  );

  it.runIf(isOldest).each(CHEAP)('runs modules/run/%s', async (name) => {
    expect(await run(`modules/run/${name}`)).toMatchObject({ code: 0, err: '' });
  });

  it.runIf(isRelease)('runs a program with two nodes of the library', async () => {
    const { code, out, err } = await run('programs/embed.mts');
    expect({ code, err }).toEqual({ code: 0, err: '' });
    // The program prints the code of each refusal, and at last the entry of its one payment.
    expect(out.match(/\b[a-z]+_[a-z]+(?=: )/g)).toEqual([
      'paid_already',
      'over_limit',
      'params_invalid',
      'store_locked',
      'paid_already',
      'network_other',
    ]);
    expect(out).toMatch(/balance: '\+3\.00',[^]*memo: 'invoice 7'/);
  });

  it.runIf(isRelease)('runs a program with two replicas of the library', async () => {
    const { code, out, err } = await run('programs/list.mts');
    expect({ code, err }).toEqual({ code: 0, err: '' });
    // After each step, the program prints how many records each replica has.
    expect(out.match(/(?<= ms )\d+ \d+/g)).toEqual(['1 1', '2 2', '5 5', '1005 1005', '1305 1305']);
  });
});
