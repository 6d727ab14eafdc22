/** The questions that ask for a schedule, as a play shows and judges them. */
import { describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { beginningOfQuestion, playQuestion } from '#labs/workbench/grader/play/question.ts';
import { momentsOf } from '#reference/picture/moments.ts';

/** For each lab, a step that changes nothing at the end of an answer. */
const IDLE_STEPS = {
  '07': 'wait 0',
  '15': 'lose s1 s2',
  '16': 'pass ann ben',
  '17': 'pass c1 c2',
  '18': 'pass ann ann',
};

describe.each(Object.keys(IDLE_STEPS))('in lab %s', async (number) => {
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
    const long = [...steps, ...Array(5).fill(IDLE_STEPS[number])];
    expect(playQuestion(check, input, long, 'mine').answer.objection).toContain('too many steps');
    expect(() => playQuestion(check, input, ['calm'], 'mine')).toThrow('"calm" is no step of');
  });
});
