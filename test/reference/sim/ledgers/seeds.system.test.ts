/** The three ledgers over some seeds. seeds.long.test.ts has more. */
import { expect } from 'vitest';
import { gossipDesign, quorumDesign, raftDesign } from '#reference/sim/ledgers/designs.ts';
import { runStory } from '#reference/sim/ledgers/run.ts';
import { createRandom } from '#reference/sim/random.ts';
import { itSampled } from '#test/support/variants.ts';
import { describeSeeds } from './seeds.ts';

describeSeeds(1, 40);

itSampled(['1', '2', '3', '4', '5', '6', '7', '8', '9', '10'])(
  'keeps every law with the words that seed %s draws',
  async (seed) => {
    const random = createRandom(seed);
    const nodes = 3 + random.integer(7);
    const options = {
      seed,
      nodes,
      cut: random.integer(nodes),
      seconds: random.pick([1, 120]),
      loss: random.pick([0, 0.5]),
    };
    for (const design of [gossipDesign(), quorumDesign(), raftDesign()])
      expect((await runStory(design, options)).violations).toEqual([]);
  },
);
