/**
 * Check 13.4 of lab 13 (hierarchical swarm) tests that an update reaches every agent. It simulates gossip in the
 * learner's levels, without crashes.
 */
import { check, type Cause, type Check, type FailedInput } from '#checkpoint';
import { functionsOf } from '../parts.ts';
import type { Levels } from '../swarm.ts';
import { mistakeIn } from './levels.ts';
import { begunText, play, unreachedIn, type Begun } from './reach.ts';
import { AMBASSADORS, GROUPS } from './slips.ts';
import { FIXED, levelsOf, PLAIN } from './swarms.ts';

/**
 * The input that must pass before a failure is attributed to 13.3. With this usual design, a `levels` that has only a
 * small mistake still brings an update to nine agents in ten.
 */
const USUAL: Begun = {
  agents: 2_000,
  size: 100,
  ambassadors: 5,
  seed: 1,
  source: 1_234,
  unreachedMax: 200,
};

/** 13.3 judges the same function on these swarms. It reports wrong members, but not a highest level of several groups. */
const causes = ({
  input,
  observation: levels,
  thrownAt,
}: FailedInput<Begun, Levels>): readonly Cause<Begun>[] => {
  const cause = { check: '13.3', control: USUAL };
  if (!levels) return [{ ...cause, isSame: (theirs) => theirs.thrownAt === thrownAt }];
  return levels.at(-1)!.length <= 1 && mistakeIn(input, levels) ? [cause] : [];
};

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
  uses: [GROUPS, AMBASSADORS],
  observe: (parts, begun, _, load = () => parts): Levels => levelsOf(functionsOf(load()), begun),
  judge: unreachedIn,
  causes,
  smaller: ({ agents }) => SHARED.filter((each) => each.agents < agents),
  inputText: begunText,
  describe: (begun, levels) =>
    play(begun, levels).informed.map((count, index) => ({
      text: `round ${index + 1}: ${count} of ${begun.agents} agents have it`,
    })),
  proves: (count) => `${count} runs with up to 10 000 agents; the update began in any group`,
});
