/** A learner who fills in the stub calls `has` in `unseen`, so a slip in a helper of `has` costs points once. */
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { stubOf } from '#labs/harness/matrix/subjects.ts';

const lab = findLab('08')!;
const inFilter = inFile('filter.ts');

const edits = [
  ...inFilter("todo('08.2')", '{ bits: 65_536, hashes: 4 }'),
  ...inFilter(
    "Filter => {\n  return todo('08.3');",
    `Filter => {
  const filter = { ...shape(ids.length), salt, data: new Uint8Array(8_192) };
  for (const place of ids.flatMap((id) => places(filter, id))) {
    filter.data[place >> 3] |= 1 << (place & 7);
  }
  return filter;`,
  ),
  // This edit has the slip: the helper cannot read the highest bit of a byte.
  ...inFilter(
    "boolean => {\n  return todo('08.3');",
    `boolean => {
  const isSet = (place) => (filter.data[place >> 3] & 0x7f & (1 << (place & 7))) !== 0;
  return places(filter, id).every(isSet);`,
  ),
  ...inFile('pull.ts')(
    "return todo('08.5');",
    `const missing = new Set();
  return log.filter(
    ({ id, links }) => (!has(filter, id) || links.some((link) => missing.has(link))) && missing.add(id),
  );`,
  ),
];

it('charges a slip in reading bits only in 08.3', async () => {
  const { checks } = await lab.checkpoint();
  const [result] = await gradeSeeds(
    { lab, subject: 'mutant', folder: stubOf(lab), edits },
    {
      checks: checks.filter(({ id }) => ['08.3', '08.5', '08.6'].includes(id)),
      seeds: ['1'],
      untilFirst: false,
    },
  );
  expect(result!.checks.map(({ verdict }) => verdict)).toEqual(['fail', 'pass', 'pass']);
});
