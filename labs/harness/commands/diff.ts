/**
 * `npm run lab 07 diff`: compares the learner's files with the stub, or with the solution after a pass or a give-up.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { Fault } from '#contracts/faults.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { allLabs, type Lab } from '#labs/catalog.ts';
import { readText } from '../grading/node/source-text.ts';
import type { SourceFile } from './code/functions.ts';
import { withLineBreaksOf } from './code/line-breaks.ts';
import type { CommandContext } from '../context/context.ts';
import { filesIn, isSameFile, isStubIn } from '../context/folder.ts';
import { COLUMNS_MAX, hanging, nextLine, plain } from '../context/layout.ts';
import { isTestFile } from '../context/own-tests.ts';
import { shown, type FolderSubject } from '../context/places.ts';
import { restoreMissing } from '../learner/restore.ts';
import { missingTools } from '../context/tools.ts';

const isOpen = (lab: Lab, { state }: CommandContext): boolean => {
  const { passed = false, gaveUp = false } = state.progress(lab.name);
  return passed || gaveUp;
};

/** Throws Fault `usage` for a folder with the solution of a lab that the learner has neither passed nor given up. */
const refuseSolutions = (lab: Lab, folder: string, context: CommandContext): void => {
  const real = realpathSync(folder) + sep;
  const owner = [lab, ...allLabs()].find((each) => {
    const solution = context.places.solution(each);
    return existsSync(solution) && real.startsWith(realpathSync(solution) + sep);
  });
  if (!owner || isOpen(owner, context)) return;
  throw new Fault(
    'usage',
    `the solution opens when lab ${owner.number} has passed, or with npm run lab ${owner.number} give-up`,
  );
};

/** The header lines of git's output, which are not shown. */
const NOISE = /^(?:diff --git|index ) ?/;

/** The lines in which two texts differ, as git shows them under these names. undefined: there is no git. */
const gitDiff = (
  before: SourceFile,
  after: SourceFile,
  isColored: boolean,
): readonly string[] | undefined => {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-diff-'));
  try {
    writeFileSync(join(folder, 'before'), before.text);
    const { stdout, status, error } = spawnSync(
      'git',
      [
        'diff',
        '--no-index',
        '--no-ext-diff',
        '--ignore-cr-at-eol',
        `--color=${isColored ? 'always' : 'never'}`,
        '--',
        'before',
        '-',
      ],
      { cwd: folder, encoding: 'utf8', input: after.text },
    );
    if (error || (status ?? 2) > 1) return undefined;
    if (stdout === '') return [];
    return stdout
      .replace('--- a/before', () => `--- a/${before.name}`)
      .replace('+++ b/-', () => `+++ b/${after.name}`)
      .trimEnd()
      .split('\n')
      .filter((line) => !NOISE.test(stripVTControlCharacters(line)));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};

/** Every line that differs from the stub in more than its line breaks. undefined: there is no git. */
const besideStub = async (
  lab: Lab,
  folder: string,
  { places, paint }: CommandContext,
): Promise<readonly string[] | undefined> => {
  const { course } = places;
  const sourceAt = async (path: string): Promise<SourceFile> => ({
    name: shown({ course, here: course }, path),
    // The file is decoded as for grading, because git treats UTF-16 as binary data.
    text: await readText(path),
  });
  const lines: string[] = [];
  for (const file of lab.files) {
    const pair = [join(places.stub(lab), file), join(folder, file)];
    if (!pair.every((path) => existsSync(path))) continue;
    if (isStubIn(folder, places.stub(lab), file)) {
      if (!isSameFile(folder, places.stub(lab), file))
        lines.push(`${file} is the unchanged stub of an earlier release`);
      continue;
    }
    const [stub, mine] = [await sourceAt(pair[0]!), await sourceAt(pair[1]!)];
    const text = withLineBreaksOf(mine.text, stub.text);
    const found = gitDiff({ ...stub, text }, mine, paint !== plain);
    if (found === undefined) return undefined;
    lines.push(...found);
  }
  return lines;
};

const read = (folder: string, names: readonly string[]): Promise<readonly SourceFile[]> =>
  Promise.all(
    names
      .filter((name) => existsSync(join(folder, name)))
      .map(async (name) => ({ name, text: await readText(join(folder, name)) })),
  );

/** The diff of each function that differs from the solution's. */
const besideSolution = async (
  lab: Lab,
  folder: string,
  { places, state, paint }: CommandContext,
): Promise<readonly string[]> => {
  const { compare } = await import('./code/compare.ts');
  // After a pass, `answers.ts` is not compared: the answers are right, even if the solution finds them in another way.
  const { passed = false } = state.progress(lab.name);
  const files = lab.files.filter((file) => !passed || file !== 'answers.ts');
  const own = filesIn(folder).filter(
    (name) => name.endsWith('.ts') && !isTestFile(name) && !lab.files.includes(name),
  );
  const differences = await compare(
    await read(folder, [...files, ...own]),
    await read(places.solution(lab), files),
    COLUMNS_MAX - 2,
  );
  const dye = { '-': paint.bad, '+': paint.good, ' ': paint.faint };
  const blocks = differences.flatMap(({ file, name, rows }) => [
    paint.strong(`${file}  ${name}`.trimEnd()),
    ...rows.map(({ sign, text }) => dye[sign](`${sign} ${text}`)),
    '',
  ]);
  return blocks.length === 0 ? [] : ['', ...blocks];
};

/** Prints the diff. The exit code is 0 whether or not the files differ, and 4 if git or a needed package is missing. */
export const diff = async (
  lab: Lab,
  subject: FolderSubject,
  context: CommandContext,
): Promise<number> => {
  const { places, say, paint } = context;
  const { folder } = subject;
  const isMine = subject.name === 'mine';
  if (!isMine) refuseSolutions(lab, folder, context);
  const restored = isMine ? restoreMissing(places, lab) : undefined;
  if (restored !== undefined) say(restored);
  const solution = places.solution(lab);
  const isEarned = isMine && isOpen(lab, context);
  const isThere = existsSync(solution);
  if (isEarned && !isThere)
    say('the solutions are not in this copy of the kit: here is the stub instead');
  const withSolution = isEarned && isThere;
  const command = withSolution ? missingTools(['prettier']) : undefined;
  if (command !== undefined) {
    const text = 'diff with the solution needs a package that this project does not have';
    say(...hanging('', text), nextLine(command));
    return EXIT.environment;
  }
  const title = withSolution
    ? `- your lines, + the solution's lines (${shown(places, solution)})`
    : `- the stub's lines, + the lines in ${shown(places, folder)}`;
  say(...hanging('', title).map((line) => paint.strong(line)));
  const lines = await (withSolution ? besideSolution : besideStub)(lab, folder, context);
  if (lines === undefined) {
    say('diff needs git, and it does not run here: install it from https://git-scm.com');
    say(nextLine('npm run lab'));
    return EXIT.environment;
  }
  say(...(lines.length > 0 ? lines : ['no difference']));
  say(nextLine(`npm run lab ${lab.number}${subject.words}`));
  return 0;
};
