/** The pictures of lab 13 mark the group at which an overlay fails. */
import { afterAll, expect, it } from 'vitest';
import { graphsIn, openPictures } from '../pictures/drawn.ts';

const drawn = await openPictures('13');
afterAll(drawn.close);

const boxesOf = async (mutant: string) => graphsIn(await drawn.mutant(mutant))[0]!.boxes;
const markedIn = async (mutant: string) => (await boxesOf(mutant)).filter(({ wrong }) => wrong);

it('marks the agent that is in no group', async () => {
  const [given] = await markedIn('the-rest-is-left-out');
  expect(given!.members!.filter(({ isWrong }) => isWrong)).toMatchObject([{ text: '4' }]);
});

it('marks a group with too many super-peers', async () => {
  expect(await markedIn('everybody-goes-up')).toMatchObject([
    { name: 'group 0.0', members: [{ tone: 'active' }, { tone: 'active' }] },
  ]);
});

it('shows that the update reaches only one of two groups at the top', async () => {
  const top = (await boxesOf('several-groups-at-the-top')).filter(({ row }) => row === 0);
  expect(top.map(({ tone }) => tone)).toEqual(['off', 'good']);
});

it.each([
  ['one-ambassador', 'risk 1 in 10'],
  ['nearly-a-site', 'in 2 sites'],
])('gives the marked group of %s its figure', async (mutant, line) => {
  expect(await markedIn(mutant)).toMatchObject([{ lines: expect.arrayContaining([line]) }]);
});

it('says what it leaves out of 10 000 agents', async () => {
  const [{ caption, boxes }] = graphsIn(await drawn.showcase());
  expect(caption).toContain('3 of 100 groups in level 0');
  expect(boxes[0]!.members!.at(-1)!.text).toBe('90 more');
});
