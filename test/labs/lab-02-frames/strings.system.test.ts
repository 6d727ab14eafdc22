/** The step counter does not see the copies of a string. Check 02.8 must find them all the same. */
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';

afterAll(stop);

const lab = findLab('02');
const edit = inFile('frames.ts');

/** Grades the solution with a string for a buffer. V8 joins the pieces of a string when a character is read. */
const gradeWith = async (afterEachChunk: string) => {
  const edits = [
    ...edit('  let used = 0;\n', "  let used = 0;\n  let text = '';\n"),
    ...edit('used + bytes.length > waiting.length', 'used < 0'),
    ...edit(
      'waiting.set(bytes, used);',
      `text += Buffer.from(bytes).toString('latin1'); ${afterEachChunk}`,
    ),
    ...edit(
      'waiting.subarray(0, wanted);',
      "new Uint8Array(Buffer.from(text, 'latin1')); text = '';",
    ),
  ];
  const target = { lab, subject: 'mine', folder: solutionOf(lab), edits };
  return (await grade({ ...target, seed: '1', ownSeed: '1', checks: ['02.8'] })).checks[0];
};

it('fails a decoder that copies its string for each chunk', async () => {
  expect((await gradeWith("isOver = text.slice(0, 1) === '';")).finding).toMatchObject({
    diagnosis: 'copies-again-and-again',
    saw: expect.stringContaining('allocated'),
  });
});

it('passes a decoder that reads its string only when the frame is complete', async () => {
  expect((await gradeWith('')).verdict).toBe('pass');
});

it('passes a decoder that allocates much for each byte, but no more in a long frame', async () => {
  const wasteful =
    "for (const byte of bytes) isOver = String(byte).padEnd(999).split('x').length > 1;";
  expect((await gradeWith(wasteful)).verdict).toBe('pass');
});
