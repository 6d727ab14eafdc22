/**
 * Defines how `versus` compares the learner's code with the reference in lab 13 (hierarchical swarm). Both must agree
 * on the number of groups and of super-peers, and on how many agents get an update.
 */
import { comparison, type Comparison } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { rankBy } from '../given.ts';
import { farPerRoundIn, overlayOf, spread } from '../swarm.ts';
import { askedText, drawAsked, type Asked } from './swarms.ts';

const draw = (random: Random): Asked => drawAsked(random, 3_000);

export const versus: Comparison = comparison<Asked>({
  noun: 'swarm',
  place: { file: 'overlay.ts', symbol: 'levels' },
  inputs: ({ random }) => Array.from({ length: 20 }, () => draw(random)),
  observe(parts, asked) {
    const { groups, ambassadors, levels } = functionsOf(parts);
    const { agents, size, seed } = asked;
    const rank = rankBy(seed);
    const everybody = Array.from({ length: agents }, (_, agent) => agent);
    // The numbers of these agents differ from their indexes in the list.
    const some = everybody.map((agent) => 3 * agent + 1);
    const made = groups(some, size);
    const sent = ambassadors(everybody.slice(0, size), asked.ambassadors, rank);
    const built = levels(agents, { size, ambassadors: asked.ambassadors }, rank);
    const run = spread(overlayOf(agents, built), { source: 0, seed });
    const rounds = [...run.rounds()];
    const far = agents * farPerRoundIn(agents, built) * rounds.length;
    return {
      points: [
        { at: `groups of ${size}`, shows: { groups: counted(made.length, 'group') } },
        { at: 'the first group', shows: { ambassadors: counted(sent.length, 'super-peer') } },
        {
          at: 'the end of a run without crashes',
          shows: { informed: counted(rounds.at(-1)?.informed ?? 1, 'agent') },
        },
      ],
      costs: {
        rounds: rounds.length,
        contacts: rounds.reduce((sum, { contacts }) => sum + contacts, 0),
        far: Math.round(far),
      },
    };
  },
  inputText: askedText,
  costWords: {
    rounds:
      'not compared, like all costs. Compared are the numbers of groups, of super-peers, and of informed agents',
    far: 'the expected cross-site contacts, with sites of 100 agents',
  },
});
