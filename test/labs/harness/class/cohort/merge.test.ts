/** An upload replaces the kit's own grades and comments, and no others. */
import { expect, test } from 'vitest';
import { isSameComment, survivesUpload } from '#labs/harness/class/cohort/upload/comment.ts';
import { merge, type Theirs } from '#labs/harness/class/cohort/upload/merge.ts';

type Run = readonly [mark: number | undefined, theirs: Partial<Theirs>, isOverride?: boolean];

/** What the last of several runs does. The kit's comment for 12 is `kit 12`. */
const after = (...runs: readonly Run[]) => {
  let merged = merge(undefined, { grade: '' }, { key: 'moodle 1', rows: [], seen: 0 });
  for (const [grade, theirs, isOverride = false] of runs) {
    const ours = grade === undefined ? grade : { grade, comment: `kit ${grade}`, isOverride };
    merged = merge(ours, { grade: '', comment: '', ...theirs }, merged.written);
  }
  return [merged.writes, ...merged.notes].join(': ');
};

const FIRST: Run = [12, {}];
const SECOND: Run = [15, { grade: '12.00', modified: 'Monday' }];

// prettier-ignore
test.each<[string, Run[], RegExp]>([
  ['a resubmission', [[15, { grade: '12,00', comment: 'kit 12' }]], /^both$/],
  ['a table that was not uploaded', [SECOND, SECOND], /^both$/],
  ['two that were not', [[13, {}], [14, {}], [15, { grade: '12', comment: 'kit 12' }]], /^both$/],
  ['a grade by hand', [[12, { grade: '11.25', comment: 'kit 12' }]], /^nothing: the grade 11.25 stays/],
  ['the same after new work', [[12, { grade: '0' }], [15, { grade: '0' }]], /^nothing: .* would be 15$/],
  ['an excused student', [[12, { grade: 'EX' }]], /^nothing: the grade EX stays/],
  ['an old grade beside the new comment', [SECOND, [15, { grade: '12', comment: 'kit 15' }]], /^nothing/],
  ['an old grade with a new time', [SECOND, [15, { grade: '12', modified: 'Friday' }], [15, { grade: '12', modified: 'Friday' }]], /^nothing/],
  ['an old grade after a newer one', [SECOND, [15, { grade: '15' }], [15, { grade: '12' }]], /^nothing/],
  ['an old grade without evidence', [[15, {}], [15, { grade: '12' }]], /^both: 15 replaces the grade 12/],
  ['an override', [[9, { grade: '11' }, true]], /^both: 9 from decisions.csv replaces the grade 11$/],
  ['a withdrawn override', [[9, { grade: '12' }, true], [12, { grade: '9' }]], /^both$/],
  ['a comment by hand', [[12, { grade: '12', comment: 'kit 12. Good!' }]], /^nothing: the comment stays/],
  ['the same after a resubmission', [[15, { grade: '12', comment: 'Good' }]], /^grade: the comment stays/],
  ['a comment that is only a picture', [[15, { grade: '12', comment: '   ' }]], /^grade: the comment/],
  ["a picture below the kit's comment", [[12, { grade: '12', comment: 'kit 12      ' }]], /^nothing: the comment/],
  ['a locked grade', [[15, { grade: '12', isLocked: true }, true]], /^nothing: the grade is locked/],
  ['a grade without work', [[undefined, { grade: '7' }]], /^nothing: the grade 7 stays/],
  ['neither grade nor work', [[undefined, {}]], /^nothing$/],
])('%s', (_, runs, expected) => {
  expect(after(FIRST, ...runs)).toMatch(expected);
});

test('without a history, only an equal grade is taken over', () => {
  expect(after([15, { grade: '12' }])).toMatch(/^nothing/);
  expect(after([12, { grade: '12', comment: 'kit 12' }], SECOND)).toBe('both');
});

test("a comment is still the kit's after Moodle's editor has saved it", () => {
  expect(isSameComment('a < b, "c"   ', 'a &lt; b, &quot;c&quot;')).toBe(true);
  expect(isSameComment('<p dir="ltr">a &lt; b</p>', 'a &lt; b')).toBe(true);
});

test('only plain text is uploaded again', () => {
  const comments = ['Good, "really"', 'See this   ', 'a < b', '-2 for style', 'late,-2'];
  expect(comments.filter(survivesUpload)).toEqual(['Good, "really"']);
});
