/**
 * Simulates how an update spreads through the learner's levels in lab 13 (hierarchical swarm), without crashes, and
 * reports if it misses agents.
 */
import type { Finding, TraceLine } from '#checkpoint';
import { ROUNDS_MAX } from '#reference/swarm/sizing/oracle.ts';
import { overlayOf, spread, type Levels } from '../swarm.ts';
import { listText } from './groups.ts';
import { askedText, levelsText, type Asked } from './swarms.ts';

export interface Begun extends Asked {
  readonly source: number;
  /** The number of agents that may miss the update. The default is 0. */
  readonly unreachedMax?: number;
}

export const begunText = (begun: Begun): string =>
  `${askedText(begun)}; the update begins with agent ${begun.source}`;

/**
 * Runs the simulation. Returns how many agents have the update after each round, when each one gets it, and the first
 * group that it never reaches (`dark`).
 */
export const play = ({ agents, source, seed }: Begun, levels: Levels) => {
  // A number that is no agent is the subject of 13.3.
  const known = levels.map((groups) =>
    groups.map((group) => group.filter((each) => each < agents)),
  );
  const run = spread(overlayOf(agents, known), { source, seed });
  const informed = Array.from(run.rounds(), (round) => round.informed);
  const roundOf = (agent: number): number | undefined =>
    agent < agents ? run.learnedIn(agent) : undefined;
  const isDark = (agent: number): boolean => roundOf(agent) === undefined;
  return {
    informed,
    roundOf,
    /** Whether a group has members with the update and without it, so that more rounds would help. */
    isSpreading: known.flat().some((group) => group.some(isDark) && !group.every(isDark)),
    dark: known[0]!.find((group) => group.length > 0 && group.every(isDark)),
  };
};

/** Rounds that show how a run came to its end. */
const linesOf = (
  informed: readonly number[],
  agents: number,
  isSpreading: boolean,
): readonly TraceLine[] => {
  const last = isSpreading ? informed.length - 1 : informed.indexOf(informed.at(-1)!);
  const step = Math.max(1, Math.ceil(last / 5));
  const shown = informed.flatMap((count, index): TraceLine[] =>
    index < last && index % step === 0
      ? [{ text: `round ${index + 1}: ${count} of ${agents} agents have it` }]
      : [],
  );
  const end = `round ${last + 1}: ${informed[last]} of ${agents} agents have it`;
  return [
    ...shown,
    { text: end, bad: true, mark: isSpreading ? 'the last round' : 'it reaches nobody else' },
  ];
};

/** Returns a finding if too many agents get the update too late or never. */
export const unreachedIn = (begun: Begun, levels: Levels): Finding | undefined => {
  const { agents, unreachedMax = 0 } = begun;
  const { informed, dark, isSpreading } = play(begun, levels);
  const last = informed.at(-1) ?? 1;
  if (agents - last <= unreachedMax) return undefined;
  const common = { input: begunText(begun), trace: linesOf(informed, agents, isSpreading) };
  if (isSpreading) {
    return {
      ...common,
      diagnosis: 'spreads-too-slowly',
      headline: `After ${informed.length} rounds, ${agents - last} of ${agents} agents do not have the update`,
      saw: `from the lowest level to the highest: ${levelsText(levels)}; the update is still spreading`,
      expected: `everybody has the update within ${ROUNDS_MAX} rounds`,
      because: 'an update needs at least one round for each group on its way',
    };
  }
  return {
    ...common,
    diagnosis: 'never-hears-it',
    headline: `${agents - last} of ${agents} agents never get the update, and none has crashed`,
    saw: `from the lowest level to the highest: ${levelsText(levels)}${dark ? `; it never reaches the group [${listText(dark)}]` : ''}`,
    expected: 'everybody gets the update',
    because: `only shared members carry an update between groups, ${levels.at(-1)!.length === 1 ? 'so each group needs a member in the next level' : 'and the highest level is not one group'}`,
  };
};
