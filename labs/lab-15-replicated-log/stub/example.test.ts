/**
 * An example of your own tests. In a terminal, `npm run lab 15 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { playSchedule } from '#given/lab-15-replicated-log';
import { create } from './raft.ts';

test('two of three servers elect a leader', async () => {
  const { states, trace } = await playSchedule(create, [
    'split s3',
    'timeout s1',
  ]);
  // To see all that happened: console.log(trace)
  expect(trace).toContain(
    's2 gets RequestVote(term 1) from s1: votes for s1',
  );
  expect(states).toMatchObject({
    s1: { role: 'leader', term: 1 },
    s2: { role: 'follower', votedFor: 's1' },
    s3: { term: 0 },
  });
});

test('a leader replaces conflicting entries', async () => {
  const logs = [[1, 2], [1, 1, 1], [1]];
  const { states } = await playSchedule(
    create,
    ['timeout s1', 'propose s1', 'wait 1'],
    { logs },
  );
  expect(states['s2']?.log.slice(0, 3)).toEqual([1, 2, 3]);
});
