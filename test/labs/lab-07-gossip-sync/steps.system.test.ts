/** The page of lab 07 is four steps. Each can be passed without the next, and its two runs are real. */
import { describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { RULES } from '#labs/lab-07-gossip-sync/checks/rules.ts';
import { sectionOf } from '#test/docs/manual/page.ts';
import { describeSteps, termsFor } from '../steps.ts';
import { afterSteps, AGAINST_LIARS, WITHOUT_STEP } from './steps.ts';

const lab = findLab('07')!;
const PAGE = `labs/${lab.name}/README.md`;
const terms = termsFor(lab, `labs/${lab.name}/stub`);

describeSteps(terms, [
  { shown: ['07.4', 1], failing: WITHOUT_STEP[0], done: afterSteps(1) },
  { shown: ['07.6', 0], failing: WITHOUT_STEP[1], done: afterSteps(2) },
  { shown: ['07.7', 0], failing: WITHOUT_STEP[2], done: afterSteps(3), failsLater: ['07.11'] },
  { shown: ['07.11', 0], failing: WITHOUT_STEP[3], done: afterSteps(4) },
]);

describe('the rules of 07.11', () => {
  it('stand on the page under their names', () => {
    const named = [...sectionOf(PAGE, 'Step 4: Liars').matchAll(/^\d\. \*\*(.+?)\.\*\*/gm)];
    expect(named.map(([, name]) => name!.toLowerCase())).toEqual(Object.values(RULES));
  });

  it.each([
    'counted',
    'bounded',
    'retries',
    'pulls',
    'orphans',
    'retries pulls',
    'retries orphans',
    'pulls orphans',
    'retries pulls orphans',
  ])('all hold but "%s" without that code', async (keys) => {
    const broken = keys.split(' ');
    const others = Object.entries(AGAINST_LIARS).flatMap(([name, edits]) =>
      broken.includes(name) ? [] : edits,
    );
    const { checks } = await grade({
      ...terms,
      checks: ['07.11'],
      edits: [...afterSteps(3), ...others],
    });
    // Requests without a pause end the runs in which an orphan would have to be dropped.
    const isHidden = (key) =>
      key === 'orphans' && broken.includes(key) && broken.includes('retries');
    expect(checks[0]!.rules).toEqual(
      Object.entries(RULES).map(([key, name]) =>
        isHidden(key) ? { name } : { name, holds: !broken.includes(key) },
      ),
    );
  });

  it('are not tested yet where a forged entry has ended the run', async () => {
    const { valid, ...others } = AGAINST_LIARS;
    const edits = [...afterSteps(3), ...valid.slice(1), ...Object.values(others).flat()];
    const { checks } = await grade({ ...terms, checks: ['07.11'], edits });
    const tested = checks[0]!.rules!.filter(({ holds }) => holds !== undefined);
    expect(checks[0]!.rules).toHaveLength(7);
    expect(tested).toEqual([
      { name: RULES.valid, holds: false },
      { name: RULES.bounded, holds: true },
    ]);
  });
});

it('has a number to beat, which is the same under every seed', async () => {
  const figureAt = async (other: string) =>
    (await grade({ ...terms, seed: other, checks: ['07.7'], edits: afterSteps(4) })).checks[0]!
      .figure!;
  const figure = await figureAt('one');
  expect(figure.value).toBeLessThan(figure.reference);
  expect(await figureAt('two')).toEqual(figure);
});
