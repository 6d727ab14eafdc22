/** The Replicated Log: a leader is cut off, and the others elect a new one. Change the steps, and run it again. */
import { createWorld } from '#labs/harness/raft-world/world.ts';
import { create as raft } from '#reference/layers/raft/raft.ts';

const STAGES = {
  election: ['timeout s1'],
  cut: ['split s1', 'timeout s3', 'wait 60'],
  heal: ['heal', 'heartbeat s1'],
};

const world = createWorld({ size: 3, seed: 'chapter' }, () => ({ raft }));
world.start();

for (const [stage, steps] of Object.entries(STAGES)) {
  for (const step of steps) world.play(step);
  console.log(`after the ${stage}`);
  for (const server of world.running()) {
    const { role, term } = server.state();
    console.log(`  ${server.name} ${role.padEnd(9)} term ${term}`);
  }
}
