/** 13.4: an update reaches everybody. The learner's levels are played, and no agent crashes. */
import { check, type Check } from '#checkpoint';
import { functionsOf } from '../parts.ts';
import type { Levels } from '../swarm.ts';
import { unlessExcused } from './excuse.ts';
import { mistakeIn } from './levels.ts';
import { begunText, play, unreachedIn, type Begun } from './reach.ts';
import { FIXED, levelsOf, type Asked } from './swarms.ts';

const PLAIN: readonly Asked[] = [
  { agents: 200, size: 5, ambassadors: 2 },
  { agents: 3_000, size: 10, ambassadors: 2 },
  // The upper levels are large too.
  { agents: 10_000, size: 50, ambassadors: 25 },
].map((numbers) => ({ ...numbers, seed: 1, isPlain: true }));

/** Swarms of 13.3 in which the levels shrink, and no group has fewer members than it needs super-peers. */
const SHARED: readonly Begun[] = FIXED.filter(
  ({ agents, size, ambassadors }) =>
    ambassadors < size && size % ambassadors === 0 && agents % ambassadors === 0,
).map((asked) => ({ ...asked, source: asked.agents - 1 }));

export const newsCheck: Check = check({
  id: '13.4',
  law: 'An update reaches everybody, wherever it begins',
  points: 14,
  place: { file: 'overlay.ts', symbol: 'levels' },
  inputs: ({ random }): readonly Begun[] => [
    ...PLAIN.map((asked) => ({ ...asked, source: random.integer(asked.agents) })),
    ...SHARED,
  ],
  observe: (parts, begun, _, load = () => parts): Levels | null =>
    unlessExcused(
      () => levelsOf(functionsOf(load()), begun),
      (levels) => mistakeIn(begun, levels) !== undefined,
      () => !begun.isPlain,
    ),
  judge: (begun, levels) => (levels ? unreachedIn(begun, levels) : undefined),
  smaller: ({ agents }) => SHARED.filter((each) => each.agents < agents),
  inputText: begunText,
  describe: (begun, levels) =>
    (levels ? play(begun, levels).informed : []).map((count, index) => ({
      text: `round ${index + 1}: ${count} of ${begun.agents} agents have it`,
    })),
  proves: (_, observations) =>
    `${observations.filter(Boolean).length} runs with up to 10 000 agents; the update began in any group`,
});
