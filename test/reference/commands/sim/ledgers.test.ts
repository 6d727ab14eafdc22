/** The table of `npm run sim ledgers` says what it compares. */
import { expect, it } from 'vitest';
import { sim } from '#reference/commands/sim/sim.ts';
import {
  majorityDesign,
  quorumDesign,
  raftDesign,
  toleranceOf,
} from '#reference/sim/ledgers/designs.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { inProcessOf } from '#test/support/command.ts';

const printed = async (words: string) => {
  const { code, out } = await inProcessOf({ node: sim, reportFailure })(
    'ledgers',
    ...words.split(' '),
  );
  expect(code).toBe(0);
  return out.replaceAll(/\s+/g, ' ');
};

it.each([
  [3, 1, 0, 1],
  [4, 1, 1, 1],
  [5, 1, 1, 2],
  [6, 2, 1, 2],
  [7, 2, 2, 3],
  [8, 2, 2, 3],
  [9, 3, 2, 4],
])(
  'of %i nodes, a quorum tolerates %i crashed or %i Byzantine, and a majority %i crashed',
  (nodes, crashed, byzantine, minority) => {
    expect(toleranceOf(quorumDesign(), nodes)).toEqual({ crashed, byzantine });
    for (const design of [majorityDesign(), raftDesign()])
      expect(toleranceOf(design, nodes)).toEqual({ crashed: minority, byzantine: 0 });
  },
);

it('explains a slow gossip payment before the cut, and the larger quorum', async () => {
  const out = await printed('seed 1 loss 0.2');
  expect(out).toContain('tolerates crashed nodes 4 1 2 or Byzantine (lying) nodes 4 1 0');
  expect(out).toContain('before its first payment');
  expect(out).toContain('Add "faults crash"');
});

it('lets the same people wait under a quorum and Raft, if both tolerate only crashes', async () => {
  const out = await printed('seed 1 faults crash');
  expect(out).toContain('at the heal nobody dora eli mallory dora eli mallory');
  expect(out).toContain('both halves one half one half');
  expect(out).not.toMatch(/before its first payment|Add "faults/);
});
