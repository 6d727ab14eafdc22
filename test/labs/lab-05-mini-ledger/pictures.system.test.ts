/** The pictures of lab 05 mark the part that a finding is about, and show what the code did. */
import { afterAll, expect, it } from 'vitest';
import { graphsIn, marksIn, openPictures, timelinesIn } from '../pictures/drawn.ts';

const drawn = await openPictures('05');
afterAll(drawn.close);

it.each([
  ['a-list-of-links', ['ann#1: counted again; expected once', 'balance: expected: 11']],
  [
    'keeps-accepted-entries-only',
    ['ann#2: expected: keep(ann#2, false)', 'ann#3: expected: ann#3 over_limit'],
  ],
  [
    'adds-before-it-looks',
    [
      'ann#1: in the balances more than once',
      'add(ann#1), a copy, returns []; balances: ben 10, ann -10: expected: ben has 5',
    ],
  ],
])('marks the mistake of %s', async (name, marks) => {
  expect(marksIn(await drawn.mutant(name))).toEqual(marks);
});

it('shows the balance in the causal history, and the entry outside it', async () => {
  const { boxes } = graphsIn(await drawn.mutant('judged-by-all-that-is-held'))[0]!;
  expect(boxes.filter(({ lines }) => lines!.includes('no ancestor of ann#2'))).toMatchObject([
    { name: 'ben#1' },
  ]);
  expect(boxes.at(-1)).toMatchObject({
    parents: ['ann#1'],
    lines: ['ann pays cleo 5', 'had -10, limit 10', 'verdictOf: accepted', 'add: accepted'],
    wrong: 'expected: ann#2 over_limit',
  });
});

it('marks the call with the copy, and not the first call with that entry', async () => {
  const { rows } = timelinesIn(await drawn.mutant('nothing-for-a-copy'))[0]!;
  expect(rows.map(({ wrong }) => wrong !== undefined)).toEqual([false, true]);
});

it('keeps the part of a long history around the mistake', async () => {
  const { boxes, caption } = graphsIn(await drawn.mutant('room-for-few-waiting'))[0]!;
  expect(boxes.filter(({ wrong }) => wrong)).toMatchObject([
    { name: 'member0#4', parents: ['member0#3'], tone: 'pending' },
  ]);
  expect(caption).toContain('leaves out 95 entries');
});

it('shows an entry that waits until its last parent comes', async () => {
  const { lanes, rows } = timelinesIn(await drawn.showcase())[0]!;
  const states = rows.map((row) => row.states[lanes.indexOf('ann#2')]?.text);
  expect(states).toEqual([undefined, 'no verdict', 'accepted', 'accepted']);
});
