/** A lab's page is a few steps. Each can be passed without the next, and the two runs that it quotes are real. */
import { afterAll, describe, expect, it } from 'vitest';
import type { Lab } from '#labs/catalog.ts';
import { grade, replay, stop } from '#labs/harness/grading/grade.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { writeToken } from '#labs/harness/grading/token.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { sectionOf } from '#test/docs/manual/page.ts';
import { variantUnless } from '#test/support/variants.ts';

export interface StepRuns {
  /** The check whose input both runs show, and the place of that input among its inputs. */
  readonly shown: readonly [check: string, input: number];
  /** The code of the run that opens the step. */
  readonly failing: readonly Edit[];
  /** The code of a learner who has done this step, and knows no rule of a later one. */
  readonly done: readonly Edit[];
  /** The checks of later steps that `done` fails. The others are not written yet. */
  readonly failsLater?: readonly string[];
  /** The checks of later steps that `done` passes already. */
  readonly passesLater?: readonly string[];
}

const seed = 'steps';

/** What `grade` and `replay` need for edits of the code in this folder. */
export const termsFor = (lab: Lab, folder = `solutions/${lab.name}`) => ({
  lab,
  subject: 'mine',
  folder,
  seed,
  ownSeed: seed,
  withProgress: true,
});

/** Exports a function that is not written yet in place of the solution's. */
export const unwritten = (file, symbol, check) =>
  inFile(file)(
    `export const ${symbol} =`,
    `import { todo as ${symbol}Todo } from '#checkpoint';
export const ${symbol} = () => ${symbol}Todo('${check}');
const ${symbol}Solved =`,
  );

/** The lines of `events` that `quoted` has, as long as they come in its order. */
const quotedOf = (events: readonly string[], quoted: readonly string[]) => {
  const found: string[] = [];
  for (const event of events) if (event === quoted[found.length]) found.push(event);
  return found;
};

export const describeSteps = (terms: ReturnType<typeof termsFor>, runs: readonly StepRuns[]) => {
  const { name, number, steps = [] } = terms.lab;
  afterAll(stop);

  describe.each(steps.map((step, index) => ({ ...step, index })))('$title', ({ title, index }) => {
    const { shown, failing, done, failsLater = [], passesLater = [] } = runs[index]!;
    const section = sectionOf(`labs/${name}/README.md`, `Step ${index + 1}: ${title}`);
    const blocks = [...section.matchAll(/```text\n(.*?)\n```/gs)].map(([, block]) => block!);

    it(
      'passes with its own rules alone',
      variantUnless(['07', '15'].includes(number)),
      async () => {
        const { checks, remarks } = await grade({ ...terms, edits: done });
        const idsOf = (wanted: string) =>
          checks
            .filter(({ verb, verdict }) => verb === 'implement' && verdict === wanted)
            .map(({ id }) => id);
        const soFar = steps.slice(0, index + 1).flatMap((step) => step.checks);
        expect(idsOf('pass')).toEqual([...soFar, ...passesLater]);
        expect(idsOf('fail')).toEqual(failsLater);
        expect(remarks).toEqual([]);
      },
    );

    it('quotes two different runs of one of its checks', () => {
      expect(steps[index]!.checks).toContain(shown[0]);
      expect(blocks).toHaveLength(2);
      expect(blocks[0]).not.toBe(blocks[1]);
    });

    it.each([
      ['fail', 0, failing],
      ['pass', 1, done],
    ])('quotes a run with the verdict %s', async (verdict, block, edits) => {
      const token = writeToken({ check: shown[0], seed, choices: [shown[1]], code: '000000' })!;
      const run = await replay(token, { ...terms, edits });
      const events = run.events.map(({ text }) => text);
      const quoted = blocks[block]!.split('\n');
      expect(run.verdict).toBe(verdict);
      expect(quotedOf(events, quoted), `The run is:\n${events.join('\n')}\n`).toEqual(quoted);
    });
  });
};
