/** The pictures of lab 08 mark the part that a finding is about, and show what the code did. */
import { afterAll, expect, it } from 'vitest';
import { graphsIn, marksIn, openPictures } from '../pictures/drawn.ts';

const drawn = await openPictures('08');
afterAll(drawn.close);

it.each([
  ['newest-first', ['ann#3: expected: ann#2 before ann#3']],
  ['looks-one-link-back', ['ann#6: expected: ann#6 is sent after ann#5']],
  ['fills-up-with-small-ones', ['ann#3: expected: not sent']],
  ['below-the-budget', ['ann#2: expected: sent 2nd']],
  ['walks-every-way', ['the result: expected: a few looks at each entry']],
])('marks the mistake of %s', async (name, marks) => {
  expect(marksIn(await drawn.mutant(name))).toEqual(marks);
});

it('shows that only the false positive with a missing ancestor is sent', async () => {
  const { boxes } = graphsIn(await drawn.showcase())[0]!;
  expect(Object.fromEntries(boxes.map(({ name, lines }) => [name, lines]))).toMatchObject({
    'ann#1': ['the peer has it', 'not sent'],
    'ann#2': ['not in the filter', 'sent 1st'],
    'ann#3': ['false positive', 'sent 2nd'],
    'ben#2': ['false positive', 'not sent'],
  });
});
