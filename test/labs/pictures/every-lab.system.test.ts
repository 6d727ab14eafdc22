/** The pictures of each lab: a wrong program gets a mark, a correct one gets none, and each drawing is small and whole. */
import { afterAll, describe, expect, it } from 'vitest';
import type { Drawing } from '#reference/picture/drawing.ts';
import { LABS } from '#labs/catalog.ts';
import { NO_RESULT } from '#labs/harness/matrix/mutant.ts';
import { wheatsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { marksIn, openPictures } from './drawn.ts';

const chipsIn = (drawing: Drawing) =>
  drawing.kind === 'timeline'
    ? drawing.rows.flatMap(({ states }) => states.filter((state) => state !== null))
    : drawing.boxes.flatMap(({ members = [] }) => members);

const expectWhole = (drawing: Drawing) => {
  const parts = [...chipsIn(drawing), ...(drawing.kind === 'graph' ? drawing.boxes : [])];
  expect(parts.filter(({ tone }) => tone && !drawing.legend[tone])).toEqual([]);
  expect(JSON.stringify(drawing)).not.toContain('[object');
  if (drawing.kind === 'timeline') {
    expect(drawing.lanes.length).toBeLessThanOrEqual(6);
    expect(drawing.rows.length).toBeLessThanOrEqual(30);
    expect(drawing.rows.filter(({ states }) => states.length !== drawing.lanes.length)).toEqual([]);
    return;
  }
  const names = drawing.boxes.map(({ name }) => name);
  expect(names.length).toBeLessThanOrEqual(24);
  expect([...new Set(names)]).toEqual(names);
  for (const { parents = [], members = [], quorum = 0 } of drawing.boxes) {
    expect(names).toEqual(expect.arrayContaining([...parents]));
    expect(Math.max(members.length, quorum)).toBeLessThanOrEqual(40);
  }
};

const labs = await Promise.all(
  LABS.filter(({ pictures }) => pictures).map(({ number }) => openPictures(number)),
);

describe.for(labs.map((each) => [each.lab.name, each] as const))('%s', ([, drawn]) => {
  const { lab, pictures, mutants, checkOf } = drawn;
  const ofCode = ({ id }: { id: string }) => !checkOf(id).question;
  const examples = Object.keys(pictures.checks).map((id) => ({ id }));
  const failures: { id: string; input: unknown }[] = [];
  afterAll(drawn.close);

  const expectUnmarked = (runs: Awaited<ReturnType<typeof drawn.runs>>) => {
    for (const run of runs) {
      expect(run.finding, run.id).toBeUndefined();
      expect(run.drawings, run.id).not.toEqual([]);
      expect(marksIn(run), run.id).toEqual([]);
      expect(run.drawings.flatMap(chipsIn).filter(({ isWrong }) => isWrong)).toEqual([]);
      for (const drawing of run.drawings) expectWhole(drawing);
    }
  };

  it.each(mutants.filter(({ diagnosis }) => diagnosis !== NO_RESULT))(
    'marks the mistake of $name',
    async ({ name }) => {
      const failure = await drawn.mutant(name);
      failures.push(failure);
      expect(marksIn(failure)).not.toEqual([]);
      for (const drawing of failure.drawings) expectWhole(drawing);
    },
  );

  it('marks nothing for the reference, also on the inputs of those mistakes', async () => {
    const asked = [...examples, ...failures].filter(ofCode);
    expectUnmarked(await drawn.runs(asked, { reference: true }));
  });

  it('marks nothing for the solution', async () => {
    expectUnmarked([await drawn.showcase(), ...(await drawn.runs(examples))]);
  });

  it.each(wheatsOf(lab))('marks nothing for the correct variant %s', async (wheat) => {
    expectUnmarked(await withWheat(lab, wheat, (folder) => drawn.runs(examples, { folder })));
  });
});
