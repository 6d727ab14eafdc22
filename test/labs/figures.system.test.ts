/** The number to beat of each lab: it is no luck, and the reference's number is the one that the reference gets. */
import { afterAll, expect, it } from 'vitest';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import { sourceOf } from '#labs/harness/commands/verdict/open-grader.ts';
import { placesFor, subjectOf } from '#labs/harness/context/places.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { withWheat } from '#labs/harness/matrix/subjects.ts';

afterAll(stop);

const checksOf = async (lab: Lab): Promise<string[]> =>
  (await lab.checkpoint()).checks.filter((check) => 'figure' in check).map(({ id }) => id);

const figureOf = async (lab: Lab, of: string, seed = 'a', withProgress = true) => {
  const source = sourceOf(subjectOf(placesFor({}), lab, of));
  const terms = { seed, ownSeed: seed, checks: await checksOf(lab), withProgress };
  return (await grade({ lab, subject: of, ...source, ...terms })).checks[0]!.figure;
};

it.for(allLabs())(
  '$name: the reference gets its number under another seed',
  async (lab, { skip }) => {
    skip((await checksOf(lab)).length === 0, 'a figure is optional');
    const figure = await figureOf(lab, 'solution');
    expect((await figureOf(lab, 'reference', 'b'))!.value).toBe(figure!.reference);
  },
);

it.each(['01', '12'])('lab %s has none in JSON and reports', async (number) => {
  expect(await figureOf(findLab(number)!, 'solution', 'a', false)).toBeUndefined();
});

it.each([
  ['02', 'by-hints-2', /reserves memory/],
  ['11', 'four-places', /^\d{4} wasted dials/],
])('lab %s says at what price %s beats the reference', async (number, wheat, price) => {
  const lab = findLab(number)!;
  const figure = (await withWheat(lab, wheat, (folder) => figureOf(lab, folder)))!;
  expect(figure.value).toBeLessThan(figure.reference);
  expect(figure.price).toMatch(price);
});
