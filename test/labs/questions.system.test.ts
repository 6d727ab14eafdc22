/**
 * The questions of a class: each student has others. The solution's answers for one student are right for that student, and
 * for others at most by chance.
 */
import { describe, expect, it } from 'vitest';
import { markedLabs } from '#labs/catalog.ts';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import { drawFor } from '#labs/harness/grading/target.ts';

const CLASS = { seed: '0123456789abcdef0123456789abcdef' };
const OTHERS = Array.from({ length: 16 }, (_, index) => `student ${index + 2}`);
/** The answers may be right by chance for at most one other student in six. */
const RIGHT_MAX = OTHERS.length / 6;

const labs = await Promise.all(
  markedLabs().map(async (lab) => {
    const { checks } = await lab.checkpoint();
    const answers = await import(`../../solutions/${lab.name}/answers.ts`);
    return checks
      .filter(({ verb }) => verb !== 'implement')
      .map((check) => ({ id: check.id, check, parts: { answers } }));
  }),
);

describe('answers that are passed round', () => {
  it.each(labs.flat())('are worth nothing for $id', async ({ check, parts }) => {
    const askedOf = (student: string) =>
      check.inputs(drawFor(check, { seed: 'class', ownSeed: questionsSeed(CLASS, student) }));
    const first = askedOf('student 1');
    const answers = await Promise.all(first.map((input) => check.observe(parts, input)));
    const isRight = (asked: readonly unknown[]): boolean =>
      asked.every((input, place) => check.judge(input, answers[place]) === undefined);
    expect(isRight(first)).toBe(true);
    expect(OTHERS.filter((student) => isRight(askedOf(student))).length).toBeLessThanOrEqual(
      RIGHT_MAX,
    );
  });
});
