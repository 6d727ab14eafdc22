/** The red control of the matrix, and what concerns all labs. Each lab's own matrix is in its folder of tests. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { allLabs, findLab } from '#labs/catalog.ts';
import { unreachedBy } from '#labs/harness/matrix/diagnoses.ts';
import { editedBy } from '#labs/harness/matrix/edited.ts';
import { gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';
import { isClean, runMatrix } from '#labs/harness/matrix/matrix.ts';
import { wordsToRun } from '#start/built.mjs';
import { textOf } from '#test/support/text.ts';
import { describeMatrix, TERMS } from '#test/labs/matrix.ts';

const PROGRAM = wordsToRun('labs/harness/matrix/main.ts');

const fields = await Promise.all(
  allLabs().map(async (lab) => {
    const { checks, own } = await lab.checkpoint();
    return { lab, checks, own, mutants: await mutantsOf(lab) };
  }),
);

// A teacher's lab needs no test file.
for (const { name, number } of allLabs()) {
  if (!existsSync(`test/labs/${name}/matrix.system.test.ts`)) describeMatrix(number);
}

describe('the red control', () => {
  const { lab, checks, mutants } = fields.find((field) => field.lab === findLab('07'))!;

  it.each(['07.2', '07.4'])('misses what %s catches, if that is left out', async (dropped) => {
    const [claimed, other] = [dropped, '07.3'].map(
      (id) => mutants.find(({ killedBy }) => killedBy === id)!.name,
    );
    const { rows } = await runMatrix({
      labs: [lab],
      ...TERMS,
      without: [dropped],
      only: ({ name }) => name === claimed || name === other,
    });
    const missed = rows.filter(({ problems }) => problems.length > 0).map(({ name }) => name);
    expect(rows).toHaveLength(2);
    expect(missed).toEqual([claimed]);
    expect(isClean({ rows, idle: [], unreached: [] })).toBe(false);
  });

  it('names a diagnosis and a remark that no mutant reaches', () => {
    const { diagnosis } = mutants[0]!;
    const others = mutants.filter((mutant) => mutant.diagnosis !== diagnosis);
    const probes = [{ name: 'new', inputs: () => [], text: () => '' }];
    const found = unreachedBy({ mutants: others, covers: [`labs/${lab.name}`] }, [
      { ...checks[0]!, probes },
    ]);
    expect(found).toContain(`no mutant reaches the diagnosis ${diagnosis}`);
    expect(found).toContain('no mutant gets the remark new of 07.1');
  });

  it('refuses an edit that does not apply exactly once', async () => {
    const grade = (find: string) =>
      gradeSeeds(
        {
          lab,
          subject: 'mutant',
          folder: solutionOf(lab),
          edits: [{ file: 'clock.ts', find, replace: '' }],
        },
        { checks: checks.slice(0, 1), seeds: ['1'], untilFirst: true },
      );
    await expect(grade('nowhere to be found')).rejects.toThrow(/does not apply: 0 times/);
    await expect(grade('const')).rejects.toThrow(/does not apply: \d+ times/);
  });

  it.each([
    ['without', '99.9'],
    ['lab', '99'],
    ['seeds', 'many'],
    ['quickly'],
    ['lab', '00', 'of', 'labs'],
    ['mutate', 'lab', '00', 'of', 'nowhere'],
  ])('is not misunderstood: %s %s', (...words) => {
    const { status, stderr } = spawnSync(process.execPath, [...PROGRAM, ...words], {
      encoding: 'utf8',
    });
    expect(stderr).toMatch(/^usage: /);
    expect(status).toBe(64);
  });
});

it('some mutant reaches each diagnosis that the labs share', () => {
  const mutants = fields.flatMap((field) => field.mutants);
  const found = unreachedBy({ mutants, covers: ['labs/harness/checks'] }, []);
  expect(found.filter((words) => words.startsWith('no mutant'))).toEqual([]);
});

it('the recorded feedback shows the function that is wrong for nine of ten mutants', () => {
  const shown = fields.flatMap(({ lab, checks, own, mutants }) => {
    const texts = textOf(`test/labs/feedback/${lab.number}.txt`).split(/^== /m);
    return mutants.map(({ name, place, edits }) => {
      const text = texts.find((each) => each.startsWith(`${name}\n`))!;
      const [, file, named = ''] =
        /^ {5}where {5}\S+\/([^\s:]+)(?::\w+)? {2}(\w+(?: or \w+)*)$/m.exec(text) ?? [];
      const symbols = named.split(' or ');
      const edited = place ? [place] : editedBy(lab, checks, edits);
      const isRight = edited.some((each) => each.file === file && symbols.includes(each.symbol));
      return { isRight, namesRoles: own?.clusters !== undefined };
    });
  });
  // Where learners design the messages, a verdict names only their roles. That must not raise the share of the others.
  for (const namesRoles of [true, false]) {
    const group = shown.filter((each) => each.namesRoles === namesRoles);
    expect(group.filter(({ isRight }) => isRight).length / group.length).toBeGreaterThanOrEqual(
      0.9,
    );
  }
});
