/** The questions that ask for a schedule, as a play shows and judges them. */
import { describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { beginningOfQuestion, playQuestion } from '#labs/workbench/grader/play/question.ts';
import { momentsOf } from '#reference/picture/moments.ts';

describe.each(['07', '15', '16', '17', '18'])('in lab %s', async (number) => {
  const lab = findLab(number);
  const check = (await lab.checkpoint()).checks.find(({ verb }) => verb === 'explain');
  const answers = await import(`../../../../solutions/${lab.name}/answers.ts`);
  const inputs = check.inputs(drawFor(check, { seed: 'a', ownSeed: 'b' }));

  it.each(inputs)("the page offers the solution's steps for $fault, and accepts them", (input) => {
    const steps = check.observe({ answers }, input);
    const { verbs, examples } = beginningOfQuestion(check, input);
    expect(verbs).toEqual(expect.arrayContaining(steps.map((step) => step.split(' ')[0])));
    expect(playQuestion(check, input, examples.split(', '), 'mine').answer).toBeDefined();

    const faulty = playQuestion(check, input, steps, 'mine');
    const correct = playQuestion(check, input, steps, 'reference');
    expect(faulty.answer).toEqual({ outcome: expect.any(String), objection: undefined });
    expect(correct.answer.outcome).not.toBe(faulty.answer.outcome);
    expect(momentsOf(correct.recording).moments.at(-1).steps).toBe(steps.length);

    const { answer } = playQuestion(check, input, steps.slice(0, 1), 'mine');
    expect(answer.objection).toBe('The goal is not reached yet');
    const long = [...steps, ...Array(5).fill(number === '07' ? 'wait 0' : steps.at(-1))];
    expect(playQuestion(check, input, long, 'mine').answer.objection).toBeDefined();
    expect(() => playQuestion(check, input, ['calm'], 'mine')).toThrow('"calm" is no step of');
  });
});
