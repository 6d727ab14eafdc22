/** The pictures of lab 12 show the votes that decide a case. */
import { afterAll, expect, it } from 'vitest';
import { graphsIn, marksIn, openPictures, timelinesIn } from '../pictures/drawn.ts';

const drawn = await openPictures('12');
afterAll(drawn.close);

const boxesOf = async (mutant: string) => graphsIn(await drawn.mutant(mutant))[0]!.boxes;

it('two majorities share only members that may be Byzantine, and two quorums an honest one', async () => {
  const shared = (boxes: Awaited<ReturnType<typeof boxesOf>>) =>
    boxes[0]!.members!.flatMap(({ tone }) => tone ?? []);
  expect(shared(await boxesOf('a-majority-is-a-majority'))).toEqual(['pending', 'pending']);
  const [right] = await drawn.runs([{ id: '12.1' }]);
  expect(shared(graphsIn(right!)[0]!.boxes)).toEqual(['pending', 'pending', 'pending', 'good']);
});

it('marks the step of the second vote', async () => {
  const [{ rows }] = timelinesIn(await drawn.mutant('follows-the-others'));
  expect(rows.filter(({ wrong }) => wrong).map(({ time }) => time)).toEqual(['step 4']);
});

it('shows the equivocating voter in the quorum that the agent misses', async () => {
  const [winner, , result] = await boxesOf('last-vote-counts');
  expect(winner).toMatchObject({
    quorum: 3,
    members: [{ text: '1' }, { text: '0', tone: 'pending' }, { text: '2' }],
  });
  expect(result).toMatchObject({
    name: 'accepts() returns undefined',
    wrong: 'expected "81c05e6d"',
  });
});

it('sets a duplicate apart from the valid votes', async () => {
  const failure = await drawn.mutant('a-list-is-a-set');
  const [, valid, invalid] = graphsIn(failure)[0]!.boxes;
  expect([valid!.members!.length, valid!.quorum, invalid!.name]).toEqual([2, 3, 'a duplicate']);
  expect(marksIn(failure)).toEqual(['convinces() returns true: expected false']);
});

it('shows that the vote of agent 0 does not arrive', async () => {
  const [, memory] = await boxesOf('voter-0-is-nobody');
  expect(memory!.members!.filter(({ tone }) => tone).map(({ text }) => text)).toHaveLength(2);
  expect(memory!.members!.map(({ text }) => text)).not.toContain('0');
});
