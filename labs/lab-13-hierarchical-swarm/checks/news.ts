/** 13.4: an update reaches everybody. The learner's levels are played, and no agent crashes. */
import { check, type Check } from '#checkpoint';
import { functionsOf } from '../parts.ts';
import type { Levels } from '../swarm.ts';
import { askedOnce, leftOutText, unlessExcused } from './excuse.ts';
import { mistakeIn } from './levels.ts';
import { begunText, mostlyWorks, play, unreachedIn, type Begun } from './reach.ts';
import { FIXED, levelsOf, PLAIN } from './swarms.ts';

/** 13.3 has all these swarms too, and is the check for levels with wrong members. */
const isExcused = askedOnce((load) => mostlyWorks(load()));

/** Swarms in which the levels shrink, and no group has fewer members than it needs super-peers. */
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
      (levels) => Boolean(mistakeIn(begun, levels) && unreachedIn(begun, levels)),
      () => isExcused(load),
    ),
  judge: (begun, levels) => (levels ? unreachedIn(begun, levels) : undefined),
  smaller: ({ agents }) => SHARED.filter((each) => each.agents < agents),
  inputText: begunText,
  describe: (begun, levels) =>
    (levels ? play(begun, levels).informed : []).map((count, index) => ({
      text: `round ${index + 1}: ${count} of ${begun.agents} agents have it`,
    })),
  proves: (count, observations) =>
    `${count} runs with up to 10 000 agents; the update began in any group${leftOutText(observations)}`,
});
