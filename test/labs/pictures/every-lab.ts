/** The pictures of each lab: a wrong program gets a mark, a correct one gets none, and each drawing is small and whole. */
import { afterAll, describe, expect, it } from 'vitest';
import type { Drawing } from '#reference/picture/drawing.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CheckResult } from '#labs/harness/grading/result.ts';
import { NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';
import { wheatsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { itSampled } from '#test/support/variants.ts';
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

/** @param killOf the failure that the matrix has found for a mutant */
export const describePictures = (
  lab: Lab,
  killOf: (mutant: Mutant) => Promise<CheckResult>,
  isInSample: (mutant: Mutant) => boolean,
) =>
  describe(`the pictures of ${lab.name}`, async () => {
    const drawn = await openPictures(lab.number);
    const { pictures, mutants, checkOf } = drawn;
    const ofCode = ({ id }: { id: string }) => !checkOf(id).question;
    const examples = Object.keys(pictures.checks).map((id) => ({ id }));
    const failures: { id: string; input: unknown }[] = [];
    afterAll(drawn.close);

    /** All that is marked or reported in these runs, behind the id of its check. */
    const complaintsIn = (runs: Awaited<ReturnType<typeof drawn.runs>>) =>
      runs.flatMap((run) => {
        const { id, finding, drawings } = run;
        expect(drawings).not.toEqual([]);
        for (const drawing of drawings) expectWhole(drawing);
        const chips = drawings.flatMap(chipsIn).filter(({ isWrong }) => isWrong);
        return [...marksIn(run), ...chips, ...(finding ? [finding] : [])].map((each) => [id, each]);
      });

    itSampled(
      mutants.filter(({ diagnosis }) => diagnosis !== NO_RESULT),
      isInSample,
    )('marks the mistake of $name', async (mutant) => {
      const failure = (await drawn.failure(mutant.killedBy, mutant.edits, await killOf(mutant)))!;
      failures.push(failure);
      expect(marksIn(failure)).not.toEqual([]);
      for (const drawing of failure.drawings) expectWhole(drawing);
    });

    it('marks nothing for the reference, also on the inputs of those mistakes', async () => {
      const asked = [...examples, ...failures].filter(ofCode);
      expect(complaintsIn(await drawn.runs(asked, { reference: true }))).toEqual([]);
    });

    it('marks nothing for the solution', async () => {
      expect(complaintsIn([await drawn.showcase(), ...(await drawn.runs(examples))])).toEqual([]);
    });

    it.each(wheatsOf(lab))('marks nothing for the correct variant %s', async (wheat) => {
      expect(
        complaintsIn(await withWheat(lab, wheat, (folder) => drawn.runs(examples, { folder }))),
      ).toEqual([]);
    });
  });
