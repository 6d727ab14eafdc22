/** The page of lab 07 is four steps. Each can be passed without the next, and its two runs are real. */
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade, replay, stop } from '#labs/harness/grading/grade.ts';
import { writeToken } from '#labs/harness/grading/token.ts';
import { RULES } from '#labs/lab-07-gossip-sync/checks/rules.ts';
import { sectionOf } from '#test/docs/manual/page.ts';
import { afterSteps, AGAINST_LIARS, WITHOUT_STEP } from './steps.ts';

const lab = findLab('07')!;
const PAGE = `labs/${lab.name}/README.md`;
const seed = 'steps';
const terms = {
  lab,
  subject: 'mine',
  folder: `labs/${lab.name}/stub`,
  seed,
  ownSeed: seed,
  withProgress: true,
};

/** The input that each step shows: its check, and its place among the inputs. */
const SHOWN = [
  ['07.4', 1],
  ['07.6', 0],
  ['07.7', 0],
  ['07.11', 0],
] as const;

afterAll(stop);

describe.each(lab.steps!.map((step, index) => ({ ...step, index })))(
  '$title',
  ({ title, index }) => {
    const section = sectionOf(PAGE, `Step ${index + 1}: ${title}`);

    it('is short', () => {
      expect(section.split(/\s+/).length).toBeLessThan(450);
    });

    it('passes with its own rules alone, and shows no failure of a step after the next', async () => {
      const { checks, remarks } = await grade({ ...terms, edits: afterSteps(index + 1) });
      const idsOf = (wanted: string) =>
        checks.filter(({ verdict }) => verdict === wanted).map(({ id }) => id);
      expect(idsOf('pass')).toEqual(lab.steps!.slice(0, index + 1).flatMap((step) => step.checks));
      expect(idsOf('fail')).toEqual(title === 'Repair' ? ['07.11'] : []);
      expect(remarks).toEqual([]);
    });

    it.each([
      ['fail', 0, WITHOUT_STEP[index]!],
      ['pass', 1, afterSteps(index + 1)],
    ])('quotes a run with the verdict %s', async (verdict, block, edits) => {
      const quoted = [...section.matchAll(/```text\n(.*?)\n```/gs)][block]![1]!.split('\n');
      const [check, input] = SHOWN[index]!;
      const token = writeToken({ check, seed, choices: [input], code: '000000' })!;
      const run = await replay(token, { ...terms, edits });
      expect(run.verdict).toBe(verdict);
      for (const { text } of run.events) if (text === quoted[0]) quoted.shift();
      expect(quoted).toEqual([]);
    });
  },
);

describe('the rules of 07.11', () => {
  it('stand on the page under their names', () => {
    const named = [...sectionOf(PAGE, 'Step 4: Liars').matchAll(/^\d\. \*\*(.+?)\.\*\*/gm)];
    expect(named.map(([, name]) => name!.toLowerCase())).toEqual(Object.values(RULES));
  });

  it.each(['counted', 'bounded', 'ending'] as const)(
    'all hold but "%s" without its code',
    async (key) => {
      const others = Object.entries(AGAINST_LIARS).flatMap(([name, edits]) =>
        name === key ? [] : edits,
      );
      const { checks } = await grade({
        ...terms,
        checks: ['07.11'],
        edits: [...afterSteps(3), ...others],
      });
      expect(checks[0]!.rules).toEqual(
        Object.values(RULES).map((name) => ({ name, holds: name !== RULES[key] })),
      );
    },
  );
});

it('has a number to beat, which is the same under every seed', async () => {
  const figureAt = async (other: string) =>
    (await grade({ ...terms, seed: other, checks: ['07.7'], edits: afterSteps(4) })).checks[0]!
      .figure!;
  const figure = await figureAt('one');
  expect(figure.value).toBeLessThan(figure.reference);
  expect(await figureAt('two')).toEqual(figure);
});
