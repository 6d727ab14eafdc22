/** The pictures of lab 09 mark the part that a finding is about, and show what the code did. */
import { afterAll, expect, it } from 'vitest';
import { graphsIn, marksIn, openPictures, timelinesIn } from '../pictures/drawn.ts';

const drawn = await openPictures('09');
afterAll(drawn.close);

it.each([
  ['others-lose-too', ['ben#1: expected: ben#1 counts']],
  ['stops-the-next-one-only', ['ann#3: expected: ann#3 does not count']],
  ['judges-the-batch-alone', ['ann#2b: expected: ann#2b is in displaced']],
])('marks the mistake of %s', async (name, marks) => {
  expect(marksIn(await drawn.mutant(name))).toEqual(marks);
});

it('shows the same entry on two nodes that disagree', async () => {
  const graphs = graphsIn(await drawn.mutant('first-come'));
  expect(graphs.flatMap(({ boxes }) => boxes.filter(({ wrong }) => wrong))).toMatchObject([
    { name: 'ann#1a', lines: ['conflicting', 'came 1st', 'counts'] },
    { name: 'ann#1a', lines: ['conflicting', 'came 2nd', 'does not count'] },
  ]);
});

it('shows when an entry stops counting, and marks its return', async () => {
  const { rows } = timelinesIn(await drawn.mutant('longest-branch'))[0]!;
  expect(rows.slice(-3).map(({ states }) => states[0])).toMatchObject([
    { text: 'counts', isWrong: false },
    { text: 'does not count', isWrong: false },
    { text: 'counts', isWrong: true },
  ]);
});

it('shows the expiry, the restart and the item that stays too long', async () => {
  const { rows } = timelinesIn(await drawn.mutant('seven-days-from-the-start'))[0]!;
  expect(rows).toMatchObject([
    { time: 'day 0', text: 'entry a comes (due to expire on day 7); list: a', wrong: undefined },
    { time: 'day 5', isBreak: true, wrong: undefined },
    { time: 'day 7.5', states: [{ text: 'listed', isWrong: true }], wrong: 'expected: empty' },
  ]);
});
