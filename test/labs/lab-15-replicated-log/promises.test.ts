/** A server must store what it has promised, and may lose the rest. */
import { expect, it } from 'vitest';
import { createPromises } from '#labs/harness/graft/cluster/promises.ts';
import type { State } from '#labs/harness/raft-world/run.ts';

const PEERS = ['s2', 's3'];
const before: State = {
  role: 'follower',
  term: 1,
  votedFor: 's2',
  log: ['1:ann#1'],
  commitIndex: 0,
};

it('a term is promised with the first message that carries it', () => {
  const promises = createPromises(PEERS, before);
  const after = { ...before, term: 2, votedFor: null };
  expect(promises.unstored({ before, after, sent: [] }, before)).toBeUndefined();
  const sent = [
    { to: 's3', said: { type: 'RequestVoteReply', term: 2, voteGranted: false } },
  ] as const;
  expect(promises.unstored({ before, after, sent }, before)).toMatchObject({ term: 2 });
});

it('the file may lose an entry only if the log has lost it', () => {
  const promises = createPromises(PEERS, before);
  const replaced = { ...before, term: 2, votedFor: null, log: ['2:ben#1'] };
  expect(promises.unstored({ before, after: before, sent: [] }, replaced)).toMatchObject({
    log: before.log,
  });
  expect(promises.unstored({ before, after: replaced, sent: [] }, replaced)).toBeUndefined();
});

it.each([
  [['s2'], 'commits entry 2'],
  [PEERS, undefined],
])('a leader needs its own copy only for a majority: %j have the entry', (followers, act) => {
  const promises = createPromises(PEERS, before);
  const reply = { type: 'AppendEntriesReply', term: 1, success: true, matchIndex: 2 } as const;
  for (const follower of followers) promises.received(follower, reply);
  const after: State = { ...before, role: 'leader', log: ['1:ann#1', '1:ann#2'], commitIndex: 2 };
  expect(promises.unstored({ before, after, sent: [] }, before)?.act).toBe(act);
});
