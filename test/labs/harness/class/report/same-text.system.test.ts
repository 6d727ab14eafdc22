/** Copies are found, and programs that were written independently are not taken for copies. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { buildSync } from 'esbuild';
import ts from '@typescript/typescript6';
import { afterAll, describe, expect, it } from 'vitest';
import { markedLabs, findLab, type Lab } from '#labs/catalog.ts';
import type { GradedStudent } from '#labs/harness/class/cohort/graded.ts';
import { writeReport } from '#labs/harness/class/cohort/report.ts';
import { gradeStudent } from '#labs/harness/class/grade-student.ts';
import { computedAnswers } from '#labs/harness/class/report/computed-answers.ts';
import { createMatcher, fingerprintsOf } from '#labs/harness/class/report/overlap.ts';
import { kitPrograms, stubPieces } from '#labs/harness/class/report/programs.ts';
import { sameText } from '#labs/harness/class/report/same-text.ts';
import { piecesOf } from '#labs/harness/class/report/structure.ts';
import { stop } from '#labs/harness/grading/grade.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { solutionOf, stubOf } from '#labs/harness/matrix/subjects.ts';
import { type Files, writeFiles } from '#test/labs/harness/class/classes.ts';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';
import { itSampled, VARIANT } from '#test/support/variants.ts';

afterAll(async () => {
  await stop();
  cleanUp();
});

const OWN_SEED = '0123456789abcdef';

const structure = (text: string) => piecesOf(text).map(({ fingerprint }) => fingerprint);
const read = (...file: string[]): string => readFileSync(path.resolve(ROOT, ...file), 'utf8');

/** A student who hands in the stub with these files. Only the labs in `graded` are run. */
const studentOf = async (
  lab: Lab,
  name: string,
  files: Files,
  graded: readonly Lab[] = [],
): Promise<GradedStudent> => {
  const folder = temporary();
  const stub = Object.fromEntries(lab.files.map((file) => [file, read(stubOf(lab), file)]));
  writeFiles(folder, { ...stub, ...files });
  const folderOf = (): string => folder;
  const grade = await gradeStudent({
    labs: graded,
    student: name,
    questions: 'class',
    submission: { kind: 'folder', files: { 'answers.ts': 'a hash' }, notes: [] },
    folderOf,
    ownSeedOf: () => OWN_SEED,
  });
  const adjustments = graded.map((each) => ({ lab: each, weight: 1, penaltyPercent: 0 }));
  return {
    student: { name, also: [] },
    grade,
    adjustments,
    folderOf,
    flags: [],
    partners: [],
    own: [],
  };
};

/** Each finding as the program of the kit and the names. */
const findingsOf = async (lab: Lab, handedIn: { readonly [name: string]: Files }) => {
  const students = await Promise.all(
    Object.entries(handedIn).map(([name, files]) => studentOf(lab, name, files)),
  );
  const groups = await sameText({ labs: [lab], students });
  return groups.map(({ kit, students }) => [kit, ...students.map(({ student }) => student.name)]);
};

it(
  'takes no correct program of the kit for a copy of another one, unless it is one',
  VARIANT,
  async () => {
    const copies: string[] = [];
    for (const lab of markedLabs()) {
      const programs = await kitPrograms(lab);
      const given = fingerprintsOf(await stubPieces(lab));
      for (const { name, files } of programs.slice(1)) {
        const others = programs.filter((other) => other.name !== name);
        const match = createMatcher(others, given)(files.flatMap(([written]) => written!));
        if (match) copies.push(`${lab.number} ${name}: ${match.kit}`);
      }
    }
    // These have whole functions of the solution, and two of lab 15 extend one program.
    // The reference of lab 11 is its solution with a few small edits.
    expect(copies).toEqual([
      '06 correct program "by-identity": solution',
      '07 correct program "by-hints": solution',
      '07 correct program "many-pulls": solution',
      '11 reference: solution',
      '15 correct program "by-hints": solution',
      '15 correct program "pre-vote": correct program "read-index"',
      '15 correct program "read-index": correct program "pre-vote"',
      '17 correct program "retries-at-once": solution',
    ]);
  },
);

itSampled(markedLabs())(
  'finds the solution of lab $number in each form, and not its stub',
  async (lab) => {
    const names = lab.files.filter((file) => file !== 'answers.ts');
    const copy = (ending: string, textOf: (file: string) => string): Files =>
      Object.fromEntries(
        names.map((name, index) => [
          `deep/down/${index}.${ending}`,
          textOf(path.join(solutionOf(lab), name)),
        ]),
      );
    const bundled = (file: string): string =>
      buildSync({
        entryPoints: [file],
        bundle: true,
        minify: true,
        write: false,
        format: 'esm',
        external: ['#*'],
      }).outputFiles[0]!.text;
    const begun = Object.fromEntries(
      names.map((name) => [name, read(stubOf(lab), name).replaceAll(/todo\('[\d.]+'\)/g, '[]')]),
    );
    const findings = await findingsOf(lab, {
      ann: copy('ts', read),
      ben: copy('js', (file) => ts.transpile(read(file), { target: ts.ScriptTarget.ESNext })),
      cleo: copy('mjs', bundled),
      dora: begun,
      emma: begun,
    });
    expect(findings).toEqual([['solution', 'ann', 'ben', 'cleo']]);
  },
);

it('finds a copy that is split over files, and copies of helper files', async () => {
  const lab = findLab('07')!;
  const parts = read(solutionOf(lab), 'clock.ts').split('\n\n');
  expect(
    await findingsOf(lab, {
      ann: Object.fromEntries(parts.map((text, index) => [`part-${index}.ts`, text])),
      ben: { 'x.ts': read(solutionOf(lab), 'wheats/classes/waiting-room.ts') },
    }),
  ).toEqual([
    ['solution', 'ann'],
    ['correct program "classes"', 'ben'],
  ]);
  const cleo = { 'x.ts': read('reference/layers/frames/decoder.ts') };
  expect(await findingsOf(findLab('02')!, { cleo })).toEqual([['reference', 'cleo']]);
});

describe('two students with the same helper file', () => {
  const lab = findLab('02')!;
  const ann = { 'lib/helper.ts': read('reference/layers/mailbox/core.ts') };

  it('are found although one has also copied from the kit', async () => {
    const ben = { ...ann, 'frames.ts': read(solutionOf(lab), 'frames.ts') };
    expect(await findingsOf(lab, { ann, ben })).toEqual([
      ['solution', 'ben'],
      [undefined, 'ann', 'ben'],
    ]);
  });

  it('are found in a lab without solution, wheats and reference', async () => {
    const own = { ...lab, name: 'lab-90-own', files: [], reference: {} };
    expect(await findingsOf(own, { ann, ben: ann })).toEqual([[undefined, 'ann', 'ben']]);
  });
});

describe('answers that fit every student', () => {
  const questionsOf = async (lab: Lab) =>
    (await lab.checkpoint()).checks.filter(({ verb }) => verb !== 'implement');

  /** The right answers for OWN_SEED, as values in functions that return them in turn. */
  const typedAnswers = async (lab: Lab): Promise<string> => {
    const answers = (await import(path.join(solutionOf(lab), 'answers.ts'))) as Record<
      string,
      unknown
    >;
    const lines = (await questionsOf(lab)).map((check, index) => {
      const inputs = check.inputs(drawFor(check, { seed: 'any', ownSeed: OWN_SEED }));
      const values = JSON.stringify(inputs.map((input) => check.observe({ answers }, input)));
      return `let turn${index} = 0;\nexport const ${check.place.symbol} = (question) => ${values}[turn${index}++ % ${inputs.length}];`;
    });
    return lines.join('\n');
  };

  it.each(markedLabs())('are found in lab $number, and typed ones are not', async (lab) => {
    const questions = await questionsOf(lab);
    const ids = questions.map(({ id }) => id);
    const solution = Object.fromEntries(
      lab.files.map((file) => [file, read(solutionOf(lab), file)]),
    );
    // The checks of the code take most of the time.
    const asked = {
      ...lab,
      checkpoint: async () => ({ ...(await lab.checkpoint()), checks: questions }),
    };
    const ann = await studentOf(lab, 'ann', solution, [asked]);
    expect(await computedAnswers(lab, ann)).toEqual(ids);
    const ben = await studentOf(lab, 'ben', { 'answers.ts': await typedAnswers(lab) }, [asked]);
    expect(ben.grade.points).toBe(ann.grade.points);
    expect(await computedAnswers(lab, ben)).toEqual([]);
  });

  it('are in the table and on the page, also if a helper file computes them', async () => {
    const lab = findLab('02')!;
    const files = {
      'answers.ts': "export * from './lib/a.ts';",
      'lib/a.ts': read(solutionOf(lab), 'answers.ts'),
    };
    const out = temporary();
    const cohort = { labs: [lab], students: [await studentOf(lab, 'ann', files, [lab])] };
    await writeReport(out, cohort, await sameText(cohort));
    expect(read(out, 'same-text.csv')).toContain(
      '02,ann,"answers that fit every student: 02.9, 02.10",\r\n',
    );
    expect(read(out, 'index.html')).toMatch(/>ann<\/a>: lab 02, answers that fit every student/);
  });
});

it('compares neither names, types, comments, layout nor the order of functions', () => {
  const add = 'export const add = (left: number, right: number): number => left + right;';
  const log = 'function log(text: string) { console.log({ text, more: `a ${text}` }); }';
  const copy =
    'function say(x) {\n  // says it\n  console.log({ text: x, more: `a ${x}` })\n}\nconst sum = (a, b) => (a + b)';
  expect(structure(`${add}\n${log}`).toSorted()).toEqual(structure(copy).toSorted());
  expect(structure(add)).not.toEqual(structure(add.replace('+ right', '+ left')));
  expect(structure(log)).not.toEqual(structure(log.replace('`a ', '`b ')));
});
