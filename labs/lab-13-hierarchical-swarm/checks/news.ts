/** 13.4: an update reaches everybody. The learner's levels are played, and no agent crashes. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { functionsOf } from '../parts.ts';
import { overlayOf, spread } from '../swarm.ts';
import {
  askedText,
  BORDERS,
  drawAsked,
  levelsOf,
  levelsText,
  SWEPT,
  type Asked,
} from './levels.ts';

interface Begun extends Asked {
  readonly source: number;
}

interface Seen {
  /** Agents that have the update, after each round. */
  readonly informed: readonly number[];
  /** The first group of the lowest level in which nobody has it at the end. */
  readonly dark: string | null;
  readonly levels: string;
  /** The number of groups in the highest level. */
  readonly top: number;
}

const begunText = (begun: Begun): string =>
  `${askedText(begun)}; the update begins with agent ${begun.source}`;

/** Everybody is a super-peer, so that the upper levels are large too. */
const WIDE: Asked = { agents: 10_001, size: 50, ambassadors: 50, seed: 5 };

const FIXED: readonly Begun[] = [...BORDERS, ...SWEPT, WIDE].map((asked) => ({
  ...asked,
  source: asked.agents - 1,
}));

/** Rounds that show how a run came to its end. */
const linesOf = (informed: readonly number[], agents: number): readonly TraceLine[] => {
  const last = informed.findIndex((count) => count === informed.at(-1));
  const step = Math.max(1, Math.ceil(last / 5));
  const shown = informed.flatMap((count, index): TraceLine[] =>
    index < last && index % step === 0
      ? [{ text: `round ${index + 1}: ${count} of ${agents} agents have it` }]
      : [],
  );
  const end = `round ${last + 1}: ${informed[last]} of ${agents} agents have it`;
  return [...shown, { text: end, bad: true, mark: 'it reaches nobody else' }];
};

export const newsCheck: Check = check({
  id: '13.4',
  law: 'An update reaches everybody, wherever it begins',
  points: 14,
  place: { file: 'overlay.ts', symbol: 'levels' },
  inputs: ({ random }): readonly Begun[] => [
    { agents: 12, size: 4, ambassadors: 1, seed: 1, source: 0 },
    { agents: 200, size: 5, ambassadors: 2, seed: 1, source: 199 },
    { agents: 3_000, size: 10, ambassadors: 2, seed: 1, source: 1_234 },
    ...Array.from({ length: 2 }, () => {
      const asked = drawAsked(random, 5_000);
      return { ...asked, source: random.integer(asked.agents) };
    }),
    ...FIXED,
  ],
  observe(parts, begun): Seen {
    const { agents, source, seed } = begun;
    const levels = levelsOf(functionsOf(parts), begun);
    const run = spread(overlayOf(agents, levels), { source, seed });
    const informed = Array.from(run.rounds(), (round) => round.informed);
    const isDark = (agent: number): boolean => run.learnedIn(agent) === undefined;
    const dark = levels[0]!.find((group) => group.length > 0 && group.every(isDark));
    return {
      informed,
      dark: dark ? dark.slice(0, 8).join(', ') + (dark.length > 8 ? ', ...' : '') : null,
      levels: levelsText(levels),
      top: levels.at(-1)!.length,
    };
  },
  judge(begun, { informed, dark, levels, top }): Finding | undefined {
    const { agents } = begun;
    const last = informed.at(-1) ?? 1;
    if (last === agents && top === 1) return undefined;
    if (last === agents) {
      return {
        diagnosis: 'several-groups-at-the-top',
        headline: `The highest level has ${top} groups`,
        input: askedText(begun),
        saw: `from the lowest level to the highest: ${levels}`,
        expected: 'one group in the highest level',
        because:
          'groups of one level share no member, so only one group at the top connects all that are below it',
      };
    }
    return {
      diagnosis: 'never-hears-it',
      headline: `${agents - last} of ${agents} agents never get the update, and none has crashed`,
      input: begunText(begun),
      saw: `from the lowest level to the highest: ${levels}${dark ? `; it never reaches the group ${dark}` : ''}`,
      expected: 'everybody gets the update',
      because: `only shared members carry an update between groups, so ${top === 1 ? 'each group needs a member in the next level' : 'the highest level must be one group'}`,
      trace: linesOf(informed, agents),
    };
  },
  smaller: ({ agents }) => FIXED.filter((each) => each.agents < agents),
  inputText: begunText,
  describe: ({ agents }, { informed }) =>
    informed.map((count, index) => ({
      text: `round ${index + 1}: ${count} of ${agents} agents have it`,
    })),
  proves: (count) => `${count} runs with up to 10 001 agents; the update began in any group`,
});
