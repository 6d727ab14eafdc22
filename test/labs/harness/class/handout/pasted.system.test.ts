/** The table of the teachers' page: the most points that one file of a handout earns when a student pastes it. */
import { cpSync } from 'node:fs';
import { join, posix } from 'node:path';
import { buildSync } from 'esbuild';
import { afterAll, expect, it } from 'vitest';
import { allLabs, type Lab } from '#labs/catalog.ts';
import { kitFiles } from '#labs/harness/class/handout/kit-files.ts';
import { sameText } from '#labs/harness/class/report/same-text.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { write } from '../clone.ts';

afterAll(stop);
afterAll(cleanUp);

const SOURCES = kitFiles(ROOT).files.filter((file) => /(?<!\.d)\.(?:tsx?|[cm]?js)$/.test(file));

const { outputs } = buildSync({
  absWorkingDir: ROOT,
  entryPoints: SOURCES.map((file, index) => ({ in: `./${file}`, out: String(index) })),
  outdir: 'unwritten',
  write: false,
  metafile: true,
  format: 'esm',
  logLevel: 'silent',
}).metafile;
const MODULES = new Map(Object.values(outputs).map((each) => [each.entryPoint, each]));

/** What a learner writes for an import of this file: `#contracts/raft.ts` for `../../contracts/raft.ts`. */
const nameOf = (file: string, path: string): string =>
  (path.startsWith('.') ? `#${posix.join(posix.dirname(file), path)}` : path)
    .replace(/^#reference\/(?=contracts\/)/, '#')
    .replace(/^#labs\/(given|checkpoint)\.ts$/, '#$1')
    .replace(/^#labs\/([^/]+)\/given\.ts$/, '#given/$1');

const pasted = (file: string): string =>
  textOf(file).replaceAll(/(?<=from ')[^']+/g, (path) => nameOf(file, path));

/** The grader refuses any other import, so such a file earns nothing. */
const loads = (file: string): boolean =>
  MODULES.get(file)!.imports.every(({ path }) =>
    /^(?:#checkpoint|#given|#contracts|node:assert)\b/.test(nameOf(file, path)),
  );

/** Many layers export `create`, and each attempt takes a second. */
const isOfOtherLab = (file: string, lab: Lab): boolean =>
  allLabs().some((other) => other !== lab && Object.values(other.reference).includes(file));

const isNamedByMarking = async (lab: Lab, folder: string): Promise<boolean> => {
  const students = [{ folderOf: () => folder, grade: { labs: [] } }];
  return (await sameText({ labs: [lab], students })).some(({ kit }) => kit !== undefined);
};

/** The most points, and the first file that earns them. Marking must name each file that earns any. */
const bestIn = async (lab: Lab): Promise<readonly [number, string?]> => {
  let best: readonly [number, string?] = [0];
  const stub = `labs/${lab.name}/stub`;
  const files = SOURCES.filter((file) => !file.includes('/stub/') && !isOfOtherLab(file, lab));
  for (const target of lab.files.filter((file) => file !== 'answers.ts')) {
    const wanted = MODULES.get(`${stub}/${target}`)!.exports;
    const fits = (file: string): boolean =>
      MODULES.get(file)!.exports.some((name) => wanted.includes(name));
    for (const file of files.filter(fits).filter(loads)) {
      const folder = temporary();
      cpSync(join(ROOT, stub), folder, { recursive: true });
      write(folder, target, pasted(file));
      const { points } = await grade({ lab, subject: file, folder, seed: '1', ownSeed: '1' });
      if (points > 0) expect([file, await isNamedByMarking(lab, folder)]).toEqual([file, true]);
      if (points > best[0]) best = [points, file];
    }
  }
  return best;
};

const SECTION = textOf('modules/teaching.md')
  .split(/^#+ /m)
  .find((text) => text.startsWith('The Solutions Are Public'))!;
const TABLE = new Map(
  [...SECTION.matchAll(/^\| (\d.*?) +\| +(\d+) \| (?:`(\S+)`)?/gm)].flatMap(
    ([, labs, points, file]) =>
      labs!.split(', ').map((lab) => [lab, file ? [Number(points), file] : [Number(points)]]),
  ),
);

it.each(allLabs())('has the most points of a pasted file in lab $number', async (lab) => {
  expect(await bestIn(lab)).toEqual(TABLE.get(lab.number));
});
