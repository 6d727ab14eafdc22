/** A few small edits do not hide a copy, and neither independent programs nor barely begun stubs are taken for one. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { markedLabs, findLab, type Lab } from '#labs/catalog.ts';
import { createMatcher, fingerprintsOf } from '#labs/harness/class/report/overlap.ts';
import { type Sources, sourcesBelow } from '#labs/harness/class/report/programs.ts';
import { groupsOf } from '#labs/harness/class/report/same-groups.ts';
import { piecesOf } from '#labs/harness/class/report/structure.ts';
import { solutionOf, stubOf, wheatsOf } from '#labs/harness/matrix/subjects.ts';
import { createRandom } from '#reference/sim/random.ts';
import { edited, EDITS, renamed } from './small-edits.ts';

const textsIn = (lab: Lab, folder: string): readonly string[] =>
  lab.files
    .filter((file) => file !== 'answers.ts')
    .map((file) => readFileSync(path.join(folder, file), 'utf8'));

const sourcesOf = (texts: readonly string[]): Sources => {
  const files = texts.map((text) => [piecesOf(text)]);
  return { files, code: files };
};

const givenIn = (lab: Lab): ReadonlySet<string> =>
  fingerprintsOf(textsIn(lab, stubOf(lab)).flatMap(piecesOf));

/** A program after three edits, with other names and without comments. */
const disguised = (texts: readonly string[], seed: string): Sources => {
  const random = createRandom(seed);
  const edits = random.shuffle(Object.values(EDITS)).slice(0, 3);
  const changed = edits.reduce(
    (files, edit) => edited(files, edit, (count) => random.integer(count)),
    texts,
  );
  return sourcesOf(changed.map(renamed));
};

/** Each group as the indexes of its programs. */
const groupsAmong = (lab: Lab, programs: readonly Sources[]): readonly (readonly number[])[] => {
  const given = givenIn(lab);
  return groupsOf(programs.map((sources, student) => ({ student, sources, given }))).map(
    ({ students }) => students,
  );
};

describe.each(markedLabs())('lab $number', (lab) => {
  it('finds an edited copy of the solution, and of another student', () => {
    const texts = textsIn(lab, solutionOf(lab));
    const original = sourcesOf(texts);
    const matchOf = createMatcher([{ name: 'solution', ...original }], givenIn(lab));
    expect(matchOf(original.files.flat(2))?.share).toBe(1);
    const copies = ['a', 'b'].map((seed) => disguised(texts, lab.number + seed));
    for (const copy of copies) expect(matchOf(copy.files.flat(2))?.share).toBeGreaterThan(0.75);
    expect(groupsAmong(lab, [original, ...copies])).toEqual([[0, 1, 2]]);
    expect(groupsAmong(lab, [copies[0]!, original])).toEqual([[0, 1]]);
  });

  it('does not group barely begun stubs', () => {
    const begun = sourcesOf(
      textsIn(lab, stubOf(lab)).map((text) => text.replaceAll(/todo\('[\d.]+'\)/g, '[]')),
    );
    expect(groupsAmong(lab, [begun, begun])).toEqual([]);
  });
});

it.each(['01', '03', '10', '12', '13'])(
  'groups only the copy among the short programs of lab %s',
  async (number) => {
    const lab = findLab(number)!;
    const texts = textsIn(lab, solutionOf(lab));
    const wheats = await Promise.all(
      wheatsOf(lab).map((name) => sourcesBelow(path.join(solutionOf(lab), 'wheats', name))),
    );
    const programs = [sourcesOf(texts), ...wheats, disguised(texts, number)];
    expect(groupsAmong(lab, programs)).toEqual([[0, programs.length - 1]]);
  },
);

it('reads a flipped comparison as the same one, and its opposite as another', () => {
  const printOf = (text: string): string => piecesOf(text)[0]!.fingerprint;
  expect(printOf('a.size > 1')).toBe(printOf('1 < a.size'));
  expect(printOf('a.size === 1')).toBe(printOf('1 === (a.size)'));
  expect(printOf('a.size > 1')).not.toBe(printOf('a.size < 1'));
});
