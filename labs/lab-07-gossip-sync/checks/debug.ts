/**
 * Question 07.14 of lab 07 (gossip sync): the learner reads a run of three nodes, and names the faulty node, the part
 * of gossip that is wrong, and the fault.
 */
import type { Check } from '#checkpoint';
import { debugging } from '#labs/harness/gossip-world/debugging.ts';
import type { Step } from '#labs/harness/gossip-world/step.ts';
import { THREE_NODES } from '#labs/harness/gossip-world/three-nodes.ts';
import { FAULTS } from './faults.ts';

/**
 * Each node in turn writes an entry whose pushes are both lost, and a round of digests follows. It then writes two more
 * entries, and another node misses the first.
 */
const STEPS: readonly Step[] = [
  ...THREE_NODES.flatMap((writer, index): Step[] => {
    const [next, third] = [THREE_NODES[(index + 1) % 3]!, THREE_NODES[(index + 2) % 3]!];
    return [
      `lose ${writer} ${next}`,
      `lose ${writer} ${third}`,
      `write ${writer}`,
      'wait 13',
      `lose ${writer} ${next}`,
      `lose ${third} ${next}`,
      `write ${writer}`,
      `write ${writer}`,
    ];
  }),
  'wait 13',
];

export const debugCheck: Check = debugging({
  id: '07.14',
  law: 'You can tell from outside which node is at fault, and how',
  points: 7,
  faults: FAULTS,
  steps: STEPS,
  story:
    'Each writes an entry of which both pushes are lost, and then two more, of which another node misses the first.',
  parts:
    'clock: the version vector; push: announcements; wait: entries with a missing parent; pull: digests and their answers',
});
