/** 13.4: the news reaches everybody. The learner's levels are played, and no agent is silent. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { functionsOf } from '../parts.ts';
import { overlayOf, rankBy, spread } from '../swarm.ts';
import { askedText, drawAsked, levelsText, type Asked } from './levels.ts';

interface Begun extends Asked {
  readonly source: number;
}

interface Seen {
  /** Agents that know it, after each round. */
  readonly informed: readonly number[];
  /** The first group of the lowest level in which nobody knows it at the end. */
  readonly dark: string | null;
  readonly levels: string;
}

const begunText = (begun: Begun): string =>
  `${askedText(begun)}; the news begins with agent ${begun.source}`;

/** Rounds that show how a run came to its end. */
const linesOf = (informed: readonly number[], agents: number): readonly TraceLine[] => {
  const last = informed.findIndex((count) => count === informed.at(-1));
  const step = Math.max(1, Math.ceil(last / 5));
  const shown = informed.flatMap((count, index): TraceLine[] =>
    index < last && index % step === 0
      ? [{ text: `round ${index + 1}: ${count} of ${agents} agents know it` }]
      : [],
  );
  const end = `round ${last + 1}: ${informed[last]} of ${agents} agents know it`;
  return [...shown, { text: end, bad: true, mark: 'nobody else ever hears it' }];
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
    ...Array.from({ length: 12 }, () => {
      const asked = drawAsked(random, 5_000);
      return { ...asked, source: random.integer(asked.agents) };
    }),
  ],
  observe(parts, begun): Seen {
    const { agents, source, seed } = begun;
    const levels = functionsOf(parts).levels(agents, begun, rankBy(seed));
    const run = spread(overlayOf(agents, levels), { source, seed });
    const informed = Array.from(run.rounds(), (round) => round.informed);
    const isDark = (agent: number): boolean => run.learnedIn(agent) === undefined;
    const dark = levels[0]!.find((group) => group.length > 0 && group.every(isDark));
    return {
      informed,
      dark: dark ? dark.slice(0, 8).join(', ') + (dark.length > 8 ? ', ...' : '') : null,
      levels: levelsText(levels),
    };
  },
  judge(begun, { informed, dark, levels }): Finding | undefined {
    const { agents } = begun;
    const last = informed.at(-1) ?? 1;
    if (last === agents) return undefined;
    return {
      diagnosis: 'never-hears-it',
      headline: `${agents - last} of ${agents} agents never hear the news, and no agent is silent`,
      input: begunText(begun),
      saw: `${levels}; nobody hears it in the group ${dark ?? 'of one of them'}`,
      expected: 'everybody hears it',
      because: 'news goes from one group to another only if a chain of shared members joins them',
      trace: linesOf(informed, agents),
    };
  },
  inputText: begunText,
  describe: ({ agents }, { informed }) =>
    informed.map((count, index) => ({
      text: `round ${index + 1}: ${count} of ${agents} agents know it`,
    })),
  proves: (count) => `${count} runs with up to 5 000 agents; the news began in any group`,
});
