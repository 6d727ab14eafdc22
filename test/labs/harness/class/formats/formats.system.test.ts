/** Every format of a result: well-formed whatever learners' code says, and equal in its total. */
import { parse as parseCsv } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { SaxesParser } from 'saxes';
import { Parser as TapParser } from 'tap-parser';
import { describe, expect, it } from 'vitest';
import { readGrade, totalsOf, writtenGrade, type Grade } from '#labs/harness/class/document.ts';
import { FORMATS } from '#labs/harness/class/formats/formats.ts';
import type { CheckResult, Result, CheckVerdict } from '#labs/harness/grading/result.ts';

/** What breaks files: signs with a meaning, control characters, halves of a character, formulas. */
const NASTY = [
  '=1+1',
  ']]>',
  '|',
  '`',
  '<b>',
  '&',
  '"',
  '\\',
  '#',
  '\0',
  '\u001B[31m',
  '\uD800',
  '\r\n',
  '\uFFFE',
  '---',
];
const text = fc
  .array(fc.oneof(fc.constantFrom(...NASTY), fc.string({ unit: 'binary' })), { maxLength: 4 })
  .map((parts) => parts.join(''));

const VERDICTS: readonly CheckVerdict[] = [
  'pass',
  'fail',
  'unfinished',
  'blocked',
  'environment',
  'defect',
];
const check = (id: string): fc.Arbitrary<CheckResult> =>
  fc
    .record({ verdict: fc.constantFrom(...VERDICTS), pointsMax: fc.nat(20), text, line: fc.nat() })
    .map(({ verdict, pointsMax, text, line }) => ({
      id,
      verb: 'implement',
      law: 'Each entry arrives',
      verdict,
      points: verdict === 'pass' ? pointsMax : 0,
      pointsMax,
      tried: 1,
      reason: text,
      printed: text,
      finding: { diagnosis: text, headline: text, saw: text, expected: text, because: text },
      where: { file: 'clock.ts', line },
    }));

const result = (lab: string): fc.Arbitrary<Result> =>
  fc.tuple(...['1', '2', '10'].map((number) => check(`${lab}.${number}`))).map((checks) => ({
    schema: 'murmuration/result/1',
    lab,
    subject: 'mine',
    seed: 'a1',
    code: '00',
    checks,
    ...totalsOf(checks),
    notCovered: '',
  }));

const grades: fc.Arbitrary<Grade> = fc
  .tuple(text, result('01'), result('07'))
  .map(([student, ...labs]) => ({
    schema: 'murmuration/grade/1',
    kit: { version: '1.0.0', checks: '00' },
    student,
    questions: 'own',
    submission: { kind: 'folder', files: {}, notes: [student] },
    complete: true,
    ...totalsOf(labs),
    labs,
  }));

const holds = (property: (grade: Grade) => void): Promise<void> =>
  fc.assert(fc.property(grades, property), { numRuns: 30 });

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);
const passesOf = ({ labs }: Grade): number =>
  labs.flatMap(({ checks }) => checks).filter(({ verdict }) => verdict === 'pass').length;

/** The attributes of all elements of that name. Throws if the text is no XML. */
const elements = (xml: string, wanted: string): readonly { readonly [name: string]: string }[] => {
  const found: { readonly [name: string]: string }[] = [];
  const parser = new SaxesParser();
  parser.on('opentag', ({ name, attributes }) => {
    if (name === wanted) found.push(attributes);
  });
  parser.on('error', (error) => {
    throw error;
  });
  parser.write(xml).close();
  return found;
};

describe('a result', () => {
  it('is read as it was written, also with fields of a later kit', async () => {
    await holds((grade) => {
      expect(readGrade(writtenGrade(grade))).toEqual(grade);
      expect(readGrade(JSON.stringify({ ...grade, later: 1 }))).toEqual(grade);
      expect(readGrade(JSON.stringify({ ...grade, points: grade.points + 1 }))).toBeUndefined();
    });
    expect(readGrade('{')).toBeUndefined();
  });

  it('is XML for JUnit', async () => {
    await holds((grade) => {
      const xml = FORMATS.junit.write(grade);
      const points = elements(xml, 'property').filter(({ name }) => name === 'points');
      expect(sum(points.map(({ value }) => Number(value)))).toBe(grade.points);
      const bad = elements(xml, 'failure').length + elements(xml, 'error').length;
      expect(elements(xml, 'testcase').length - bad).toBe(passesOf(grade));
      expect(elements(xml, 'skipped')).toEqual([]);
      for (const kind of ['failure', 'error']) {
        const counts = elements(xml, 'testsuite').map((suite) => Number(suite[`${kind}s`]));
        expect(sum(counts)).toBe(elements(xml, kind).length);
      }
    });
  });

  it('is a page in which texts stay texts', async () => {
    await holds((grade) => {
      const page = FORMATS.html.write(grade);
      expect(elements(page, 'b')).toEqual([]);
      expect(page).toContain(`<h1>${grade.points} of ${grade.pointsMax} points</h1>`);
    });
  });

  it('has the same points on Gradescope, where no test is hidden', async () => {
    await holds((grade) => {
      const json = FORMATS.gradescope.write(grade);
      const { score, output, tests } = JSON.parse(json) as {
        score: number;
        output: string;
        tests: { score: number; max_score: number; visibility: string }[];
      };
      expect([score, sum(tests.map((test) => test.score))]).toEqual([grade.points, grade.points]);
      for (const { lab, points } of grade.labs)
        expect(output).toContain(`lab ${lab}: ${points} of `);
      expect(sum(tests.map((test) => test.max_score))).toBe(grade.pointsMax);
      expect(new Set(tests.map((test) => test.visibility))).toEqual(new Set(['visible']));
      expect(json).not.toMatch(/\\r|\\ud800/i);
    });
  });

  it('has a runner for each check in GitHub Classroom', async () => {
    await holds((grade) => {
      const lines = FORMATS.github.write(grade).trimEnd().split('\n');
      const values = new Map(lines.map((line) => [line.split('=')[0], line.replace(/^\w+=/, '')]));
      const runners = values.get('MURMURATION_RUNNERS')!.split(',');
      expect(runners).toEqual(['lab0101', 'lab0102', 'lab0110', 'lab0701', 'lab0702', 'lab0710']);
      const reports = runners.map((runner) => {
        const value = values.get(`${runner.toUpperCase()}_RESULTS`)!;
        return JSON.parse(Buffer.from(value, 'base64').toString()) as {
          tests: { score: number }[];
        };
      });
      expect(sum(reports.map(({ tests }) => tests[0]!.score))).toBe(grade.points);
    });
  });

  it('has the same points in Classroom 50 and CTRF, and the same passes for Exercism', async () => {
    await holds((grade) => {
      const classroom = JSON.parse(FORMATS.classroom50.write(grade)) as { [name: string]: unknown };
      expect([classroom['score'], classroom['max-score']]).toEqual([grade.points, grade.pointsMax]);
      const ctrf = JSON.parse(FORMATS.ctrf.write(grade)) as {
        results: { summary: { passed: number; extra: object } };
      };
      expect(ctrf.results.summary).toMatchObject({
        passed: passesOf(grade),
        extra: { points: grade.points },
      });
      const { tests } = JSON.parse(FORMATS.exercism.write(grade)) as {
        tests: { status: string; output?: string }[];
      };
      expect(tests.filter(({ status }) => status === 'pass').length).toBe(passesOf(grade));
      expect(Math.max(...tests.map(({ output = '' }) => output.length))).toBeLessThanOrEqual(500);
    });
  });

  it('sends a student whose code does not load to the lab, and not to a hint', async () => {
    const lab = result('07').map((each) => {
      const checks = each.checks.map(({ where: _, ...check }) => ({
        ...check,
        tried: 0,
        verdict: 'fail' as const,
      }));
      return { ...each, checks };
    });
    await fc.assert(
      fc.property(grades, lab, (grade, unloaded) => {
        const said = FORMATS.junit.write({ ...grade, labs: [unloaded] });
        expect(said).toMatch(/npm run lab 07$|npm run lab 07</m);
        expect(said).not.toContain('hint');
      }),
      { numRuns: 5 },
    );
  });

  it('is strict TAP, in which nothing that failed counts as passed', async () => {
    await holds((grade) => {
      const found = TapParser.parse(FORMATS.tap.write(grade), { strict: true });
      const ended = found.find(([event]) => event === 'complete')![1] as {
        count: number;
        pass: number;
        failures: { tapError?: string }[];
      };
      expect(ended).toMatchObject({ count: 6, pass: passesOf(grade) });
      expect(ended.failures.filter(({ tapError }) => tapError)).toEqual([]);
    });
  });

  it('is a table without formulas', async () => {
    await holds((grade) => {
      const table = FORMATS.csv.write(grade);
      const rows = parseCsv<{ [column: string]: string }>(table, { bom: true, columns: true });
      expect(sum(rows.map((row) => Number(row['points'])))).toBe(grade.points);
      expect(
        rows.flatMap((row) => Object.values(row)).filter((cell) => /^[=+\-@]/.test(cell)),
      ).toEqual([]);
    });
  });

  it('is Markdown in which nothing leaves its cell', async () => {
    await holds((grade) => {
      const lines = FORMATS.markdown.write(grade).split('\n');
      expect(lines[0]).toBe(`# ${grade.points} of ${grade.pointsMax} points`);
      const rows = lines.filter((line) => line.startsWith('| '));
      expect(rows.every((row) => row.match(/(?<!\\)\|/g)?.length === 4)).toBe(true);
    });
  });
});
