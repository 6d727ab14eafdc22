/** 11.10 has few enough questions to try each of them: no student gets one that a wrong idea answers. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { explainCheck } from '#labs/lab-11-discovery/checks/explain.ts';
import { explain } from '#solutions/lab-11-discovery/answers.ts';

type Asked = { readonly firstSecond: number; readonly everySeconds: number };

const drawn = Array.from({ length: 5_000 }, (_, student) =>
  explainCheck.inputs(drawFor(explainCheck, { seed: 'class', ownSeed: String(student) })),
).flat() as Asked[];
const questions = [...new Map(drawn.map((asked) => [JSON.stringify(asked), asked])).values()];

const answeredBy = async (answer: typeof explain) => {
  const parts = { answers: { explain: answer } };
  const seen = await Promise.all(questions.map((asked) => explainCheck.observe(parts, asked)));
  return questions.filter((asked, place) => !explainCheck.judge(asked, seen[place]));
};

it('has hundreds of questions, and the solution answers each of them', async () => {
  expect(questions.length).toBeGreaterThan(300);
  expect(await answeredBy(explain)).toEqual(questions);
});

it('has no question that a claim every half minute answers', async () => {
  const answered = await answeredBy(({ firstSecond }) =>
    [0, 1, 2, 3, 4].map((count) => firstSecond + count * 30 + 1),
  );
  expect(answered).toEqual([]);
});
