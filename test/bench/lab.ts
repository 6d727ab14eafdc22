/**
 * `lab`: how long a learner waits for a verdict.
 *
 * Cold, the whole command as it is typed, beside `npm test` in a project that has vitest and one empty test.
 * In watch, a mistake is saved and then the solution. The time runs from the second save to the line of the check that
 * was red, and to the last line of the verdict.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { mutantsOf, solutionOf, stubOf } from '#labs/harness/matrix/subjects.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { ROOT } from '#start/built.mjs';
import { median, timedAsync } from './measure.ts';
import type { Bench, Figure } from './report.ts';

export const REPETITIONS = 7;
export const REPETITIONS_OF_EACH_LAB = 3;
/** A person reads, thinks and types between two saves. */
export const PAUSE_MS = 1_500;
const BARS = { passTimes: 1, failureTimes: 1.5, saveMs: 200, redMs: 100 };
const run = promisify(execFile);

/** A project with one empty test. It finds vitest in the kit's packages, and the kit's tests do not find it. */
const EMPTY = join(ROOT, '.state', 'bench');
const EMPTY_FILES = {
  'package.json': JSON.stringify({ type: 'module', scripts: { test: 'vitest run' } }),
  'vitest.config.mjs': "export default { test: { include: ['*.test.ts'] } };",
  'empty.test.ts': "import { it } from 'vitest';\nit('is empty', () => {});\n",
};

/** Each command starts as from a shell. With the compile cache of this process, vitest would be faster than usual. */
const env = { ...process.env, NODE_COMPILE_CACHE: undefined };

/** Times `npm run WORDS`. Throws if it ends with another exit code, because it has then done other work. */
const command = (cwd: string, code: number, ...words: readonly string[]): Promise<number> =>
  timedAsync(async () => {
    const ended = await run('npm', ['run', ...words], { cwd, env }).catch((error) => error);
    if ((ended.code ?? 0) === code) return;
    throw new Error(
      `npm run ${words.join(' ')}: not exit code ${code}\n${ended.stdout}${ended.stderr}`,
    );
  });

/** Mistakes in the code of a lab, evenly spread over its checks. One that only gets a remark has no red check. */
export const mistakesOf = async (lab: Lab, count: number): Promise<(readonly Edit[])[]> => {
  const all = (await mutantsOf(lab))
    .filter(({ remark }) => !remark)
    .map(({ edits }) => edits)
    .filter((edits) => edits.every(({ file }) => file !== 'answers.ts'));
  return Array.from(
    { length: count },
    (_, index) => all[Math.floor(((index + 0.5) * all.length) / count)]!,
  );
};

/** Writes these files of the solution into a folder, with these edits. */
const writeEdited = (
  lab: Lab,
  folder: string,
  files: readonly string[],
  edits: readonly Edit[],
): void => {
  for (const file of new Set(files)) {
    const right = readFileSync(join(solutionOf(lab), file), 'utf8');
    const edited = edits
      .filter((edit) => edit.file === file)
      .reduce((source, { find, replace }) => source.replace(find, () => replace), right);
    writeFileSync(join(folder, file), edited);
  }
};

/** Medians of whole commands, which run in turn. */
const cold = async (lab: Lab, repetitions: number) => {
  const rounds: (readonly number[])[] = [];
  const wrong = join(EMPTY, lab.name);
  for (const edits of await mistakesOf(lab, repetitions + 1)) {
    cpSync(solutionOf(lab), wrong, { recursive: true });
    writeEdited(
      lab,
      wrong,
      edits.map(({ file }) => file),
      edits,
    );
    rounds.push([
      await command(ROOT, EXIT.ok, 'lab', lab.number, 'of', solutionOf(lab)),
      await command(ROOT, EXIT.unfinished, 'lab', lab.number, 'of', stubOf(lab)),
      await command(EMPTY, EXIT.ok, 'test'),
      await command(ROOT, EXIT.ok, 'no-such-script', '--if-present'),
      await command(ROOT, EXIT.failed, 'lab', lab.number, 'of', wrong),
    ]);
  }
  // The first of each builds what the others find.
  const of = (place: number): number => median(rounds.slice(1).map((times) => times[place]!));
  return { solutionMs: of(0), stubMs: of(1), emptyMs: of(2), npmMs: of(3), failureMs: of(4) };
};

/** The first line about a check, and the last line of a verdict. */
const CHECK_LINE = /^\d\d\.\d+ .*\n/m;
const LAST_LINE = /^ +next .*\n/m;

/** Starts a watch, and gives the times of each save that mends a mistake. */
export const watched = async (lab: Lab, count: number) => {
  const mistakes = await mistakesOf(lab, count);
  const folder = mkdtempSync(join(tmpdir(), 'lab-'));
  cpSync(solutionOf(lab), folder, { recursive: true });
  const words = ['run', 'lab', lab.number, 'watch', 'of', folder];
  const child = spawn('npm', words, { cwd: ROOT, detached: true });
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
  const until = async (line: RegExp): Promise<void> => {
    while (!line.test(text)) await once(child.stdout, 'data');
  };
  const save = async (files: readonly string[], edits: readonly Edit[]) => {
    await sleep(PAUSE_MS);
    text = '';
    const savedAtMs = performance.now();
    writeEdited(lab, folder, files, edits);
    await until(CHECK_LINE);
    const redMs = performance.now() - savedAtMs;
    await until(LAST_LINE);
    return { redMs, verdictMs: performance.now() - savedAtMs };
  };
  try {
    await until(LAST_LINE);
    const saves = [];
    for (const edits of mistakes) {
      const files = edits.map(({ file }) => file);
      const mistakeMs = (await save(files, edits)).verdictMs;
      saves.push({ mistakeMs, ...(await save(files, [])) });
    }
    return saves;
  } finally {
    // The signal goes to the whole process group, as with Ctrl-C, because npm does not pass it on.
    process.kill(-child.pid!, 'SIGINT');
    await once(child, 'close');
    rmSync(folder, { recursive: true, force: true });
  }
};

/** The figures of one lab; `isBrief` leaves out those without a bar. */
const figuresOf = async (lab: Lab, repetitions: number, isBrief: boolean): Promise<Figure[]> => {
  const { solutionMs, stubMs, emptyMs, npmMs, failureMs } = await cold(lab, repetitions);
  const saves = await watched(lab, repetitions);
  const verdicts = saves.map(({ verdictMs }) => verdictMs);
  const reds = saves.map(({ redMs }) => redMs);
  const barred = [
    { name: 'verdict, cold', value: solutionMs, limit: emptyMs, timesMax: BARS.passTimes },
    {
      name: 'verdict of a mistake',
      value: failureMs,
      limit: solutionMs,
      timesMax: BARS.failureTimes,
    },
    { name: 'save to verdict', value: median(verdicts), valueMax: BARS.saveMs },
    { name: 'save to the red check', value: median(reds), valueMax: BARS.redMs },
  ];
  const more = [
    { name: 'verdict of the stub', value: stubMs, limit: emptyMs },
    { name: 'slowest save', value: Math.max(...verdicts) },
    { name: 'slowest red check', value: Math.max(...reds) },
    { name: 'save of a mistake', value: median(saves.map(({ mistakeMs }) => mistakeMs)) },
    { name: 'npm without a script', value: npmMs, limit: emptyMs },
  ];
  return [...barred, ...(isBrief ? [] : more)].map((figure) => ({
    ...figure,
    name: isBrief ? `${lab.number} ${figure.name}` : figure.name,
    unit: 'ms',
  }));
};

export const lab: Bench = {
  summary: 'a verdict of lab 07: the whole command, and from a save in watch',
  async run({ full }) {
    const labs = full ? allLabs() : [findLab('07')!];
    const repetitions = full ? REPETITIONS_OF_EACH_LAB : REPETITIONS;
    try {
      mkdirSync(EMPTY, { recursive: true });
      for (const [name, text] of Object.entries(EMPTY_FILES))
        writeFileSync(join(EMPTY, name), text);
      const figures: Figure[] = [];
      for (const each of labs) figures.push(...(await figuresOf(each, repetitions, full)));
      return {
        name: 'lab',
        about: [
          `npm run lab ${full ? 'NN' : '07'} with the solution and with the stub, beside "vitest run" of an empty file, also by npm; medians of ${repetitions}`,
          `a mistake: the whole command with its type check, beside the solution; median of ${repetitions} different mistakes`,
          `watch: the solution is saved ${PAUSE_MS / 1_000} s after the verdict of a mistake; medians of ${repetitions} different mistakes`,
        ],
        figures,
      };
    } finally {
      rmSync(EMPTY, { recursive: true, force: true });
    }
  },
};
