/** The end of a pass: the figure, and which passes count for the learner's best. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Figure } from '#labs/checkpoint.ts';
import { gradeOnce, linesOf } from '#labs/harness/commands/grade-lab.ts';
import type { Grading } from '#labs/harness/commands/verdict/grader.ts';
import { mineOf, subjectOf } from '#labs/harness/context/places.ts';
import { LAB, openContext, type TestContext } from './context.ts';
import { results } from './results.ts';

let context: TestContext;
beforeEach(() => void (context = openContext()));
afterEach(() => context.end());

/** The verdict of a grading that ends with this figure. */
const verdictOf = async (some: Partial<Figure>, more: Partial<Grading> = {}, kind = 'pass') => {
  const figure: Figure = { value: 1, reference: 205, unit: 'messages', better: 'less', ...some };
  const { checks, ...rest } = results[kind]!;
  const result = {
    ...rest,
    code: `code ${figure.value}`,
    checks: checks.with(0, { ...checks[0]!, figure }),
  };
  const subject = mineOf(context.places, LAB);
  const grading = { lab: LAB, subject, seed: 'a', ownSeed: 'a', debug: false, ...more };
  const grader = { grade: async () => result, prepare: () => {}, close: async () => {} };
  return linesOf(grading, await gradeOnce(grader, grading, context), context, false);
};

it('ends a pass with the figure, its price, the best and the next command', async () => {
  expect((await verdictOf({ value: 1_920, price: '3 rounds' })).slice(-4)).toEqual([
    '     result    1 920 messages (less is better); the reference needs 205',
    '     trade-off 3 rounds',
    '     best      1 920 is your best so far',
    '     next      npm run lab 07 graft',
  ]);
});

it.each([
  ['less', 0, '0 is your new best; it was 200'],
  ['less', 200, '200 is your best so far'],
  ['less', 210, '200 is your best so far'],
  ['more', 210, '210 is your new best; it was 200'],
  ['more', 190, '200 is your best so far'],
] as const)('if %s is better, %i after 200: %s', async (better, value, text) => {
  await verdictOf({ better, value: 200 });
  expect((await verdictOf({ better, value })).at(-2)).toContain(text);
});

it('says what the best has cost, if this pass has another price', async () => {
  await verdictOf({ value: 100, price: '46 s' });
  expect((await verdictOf({ value: 140, price: '4 s' })).at(-2)).toContain('its trade-off: 46 s');
});

it('counts no other code, no single check, no other layers and no failure', async () => {
  await verdictOf({ value: 200 });
  const verdicts = [
    await verdictOf({}, { subject: subjectOf(context.places, LAB, 'solution') }),
    await verdictOf({}, { check: '07.1' }),
    await verdictOf({}, { others: [{ lab: LAB, folder: '' }] }),
    await verdictOf({}, {}, 'fails'),
  ];
  expect(verdicts.join()).not.toContain('best');
  expect(context.state.progress(LAB.name).best?.value).toBe(200);
});

it('starts again when the checks have changed', async () => {
  context.state.update(LAB.name, { best: { value: 3, code: '', edition: 'earlier' } });
  expect((await verdictOf({ value: 200 })).at(-2)).toContain('200 is your best so far');
});
