/** The Replicated Log: servers that keep their vote only in memory. Set `STORES_VOTE`, and run it again. */
import type { CreateRaft } from '#contracts/raft.ts';
import { linesOf } from '#labs/harness/raft-world/describe.ts';
import { createWorld } from '#labs/harness/raft-world/world.ts';
import { create } from '#reference/layers/raft/raft.ts';

const STORES_VOTE = false;

// After `hold`, a message arrives only by a step `pass`.
const STEPS = [
  'hold',
  'timeout s1',
  'timeout s3',
  'pass s1 s2',
  'pass s2 s1',
  'restart s2',
  'pass s3 s2',
  'pass s2 s3',
];

const raft: CreateRaft = (options) => {
  const server = create(options);
  return {
    ...server,
    start: (stored) => server.start(STORES_VOTE ? stored : { ...stored, votedFor: null }),
  };
};

const world = createWorld({ size: 3, seed: 'chapter' }, () => ({ raft }));
world.start();
for (const step of STEPS) world.play(step);

for (const { text } of linesOf(world.run())) {
  if (/^s\d.*: (?!waits)|restart/.test(text)) console.log(text);
}
