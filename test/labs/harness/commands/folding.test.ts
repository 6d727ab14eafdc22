/** A verdict on one screen: what is folded, what stays, and which command shows the rest. */
import { expect, it } from 'vitest';
import type { FeedbackContext } from '#labs/harness/commands/verdict/feedback-context.ts';
import { feedback } from '#labs/harness/commands/verdict/feedback.ts';
import { TYPE_ROWS, typeLines } from '#labs/harness/commands/verdict/types.ts';
import { field, plain } from '#labs/harness/context/layout.ts';
import type { CheckResult, Result } from '#labs/harness/grading/result.ts';
import { context, results } from './results.ts';
import { onScreen, squeezed } from './screen.ts';

const fails = results['fails']!;
const [passing, failing, unwritten] = fails.checks as [CheckResult, CheckResult, CheckResult];

const screenOf = (result: Result, more: Partial<FeedbackContext> = {}): string[] =>
  onScreen(80, () => feedback(result, { ...context, ...more }));

const resultOf = (...checks: readonly CheckResult[]): Result => ({
  ...fails,
  checks: checks.map((check, index) => ({ ...check, id: `07.${index + 1}` })),
});

/** A failure whose replay has no more than its trace of eight events. */
const withBadEvent = (bad: number): CheckResult => {
  const trace = Array.from({ length: 8 }, (_, index) => ({
    text: `event ${index} ${'of ann and ben '.repeat(index === bad ? 16 : 6)}`,
    bad: index === bad,
  }));
  return { ...failing, events: 8, finding: { ...failing.finding!, trace } };
};

const rules = [true, false, true, true, false].map((holds, index) => ({
  name: `rule ${index} has 28 characters too`,
  holds,
}));

const remarks = Array.from({ length: 20 }, (_, index) => ({
  check: '07.1',
  name: 'odd',
  text: `merge fails for ${index}`,
  input: '',
  where: failing.where!,
}));

it('folds the checks into one row, and the word all gives each its own', () => {
  const result = resultOf(passing, passing, passing, failing, passing, failing, unwritten);
  expect(screenOf(result).slice(1, 3)).toEqual([
    '07.1 to 07.3, 07.5 pass; 07.4 FAIL; 07.6 FAIL; 07.7 not written yet',
    '',
  ]);
  expect(screenOf(result, { all: true }).filter((row) => /^07\.\d {2}/.test(row))).toHaveLength(7);
});

it('shows a failure alone, and leaves stand-ins and remarks to the word all', () => {
  const helped = { ...passing, standIns: [{ file: 'clock.ts', symbol: 'merge', fails: '07.1' }] };
  const result = { ...resultOf(failing, helped), remarks: remarks.slice(0, 1) };
  const labelsIn = (rows: string[]) =>
    rows.flatMap((row) => /^ +(note|remark) /.exec(row)?.[1] ?? []);
  expect(labelsIn(screenOf(result))).toEqual([]);
  expect(labelsIn(screenOf(result, { all: true }))).toEqual(['note', 'remark']);
  expect(labelsIn(screenOf({ ...result, ...resultOf(passing, unwritten) }))).toEqual(['remark']);
});

it.each([0, 4, 7])('drops other events before the bad event %i or any sentence', (bad) => {
  const check = withBadEvent(bad);
  const { trace, because } = check.finding!;
  const rows = screenOf(resultOf(passing, check), { takenRows: 4, ofWords: ' as ann' });
  expect(rows.length).toBeLessThanOrEqual(19);
  for (const text of [trace![bad]!.text, because])
    expect(squeezed(...rows)).toContain(squeezed(text));
  expect(rows).toContain('     ...');
  expect(rows.at(-1)).toBe('     next      npm run lab 07 all as ann');
  const all = screenOf(resultOf(passing, check), { all: true });
  for (const { text } of trace!) expect(squeezed(...all)).toContain(squeezed(text));
  expect(all.at(-1)).toBe('     next      npm run lab 07 hint');
});

it.each(Object.keys(results))(
  '%s fits beside prints, remarks, rules, a note and long paths',
  (name) => {
    const result = results[name]!;
    const checks = result.checks.map((check) => ({ ...check, rules, printed: 'x\n'.repeat(9) }));
    const folder = 'folder/'.repeat(10);
    const rows = onScreen(80, () =>
      feedback(
        { ...result, checks, remarks },
        {
          ...context,
          takenRows: TYPE_ROWS,
          pathOf: (file) => folder + file,
          page: `${folder}README.md`,
          notes: field('upgrade', 'the checks have changed '.repeat(7)),
        },
      ),
    );
    expect(rows.length + TYPE_ROWS).toBeLessThanOrEqual(23);
    expect(rows.join('\n')).toContain('upgrade');
  },
);

it('keeps a type error within the rows that are left for it', () => {
  const problem = { file: 'clock.ts', line: 3, text: 'Type X is not assignable to Y. '.repeat(9) };
  for (const each of [
    problem,
    {
      reason: 'this project lacks @types/node. To add it',
      command: 'npm install --save-dev @types/node@26',
    },
  ]) {
    expect(onScreen(80, () => typeLines(each, context.pathOf, plain, TYPE_ROWS))).toHaveLength(
      TYPE_ROWS,
    );
  }
});

it('shows what the code printed in a check that passes', () => {
  expect(screenOf(resultOf({ ...passing, printed: 'a\nb\n' }, unwritten))).toContain(
    '     printed   in 07.1: a b',
  );
});

it('does not call a rule broken that is not tested yet', () => {
  const some = [{ name: 'one', holds: true }, { name: 'two' }, { name: 'three' }];
  expect(screenOf({ ...fails, checks: [{ ...failing, rules: some }] }).slice(-4, -2)).toEqual([
    '     progress  1 of 1 tested rule holds: one',
    '     later     not tested yet: two; three',
  ]);
});

it('names the rules that hold, the broken ones, and the step', () => {
  const checks = [{ ...failing, id: '07.6', rules }];
  expect(screenOf({ ...fails, checks }, { page: 'README.md' }).slice(-6, -1)).toEqual([
    '     progress  3 of 5 rules hold: rule 0 has 28 characters too; rule 2 has 28',
    '               characters too; rule 3 has 28 characters too',
    '     broken    rule 1 has 28 characters too; rule 4 has 28 characters too',
    '     where     labs/lab-07-gossip-sync/clock.ts:34  merge',
    '     step 2/4  README.md#step-2-push',
  ]);
});

it('names no step for a check that belongs to none', () => {
  const checks = [{ ...failing, id: '07.99' }];
  expect(screenOf({ ...fails, checks }, { page: 'README.md' }).join()).not.toContain('README');
});
