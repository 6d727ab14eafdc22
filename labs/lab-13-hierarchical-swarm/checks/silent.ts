/**
 * Check 13.5 of lab 13 (hierarchical swarm) limits the share of agents that are cut off from updates because
 * super-peers have crashed.
 */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { chosenAgents } from '#reference/swarm/engines/draws.ts';
import { AGENTS, CUT_OFF_MAX, designText } from '../curve.ts';
import { rankBy, type Design, type Group } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { cutOffShare, SILENT_SHARE, type Levels } from '../swarm.ts';
import { listText } from './groups.ts';
import { AMBASSADORS, GROUPS } from './slips.ts';

interface Seen {
  readonly design: Design;
  readonly levels: Levels;
}

/** A group that is cut off from the level above, and its crashed super-peers. */
interface Dark {
  readonly group: Group;
  readonly ambassadors: Group;
}

const DARK_SHOWN = 4;
const SWARMS = 30;

/** Groups of which all super-peers have crashed. */
const darkIn = ([lowest = [], above = []]: Levels, seed: number): readonly Dark[] => {
  const upper = new Set(above.flat());
  const silent = new Set(chosenAgents(AGENTS, SILENT_SHARE * AGENTS, seed));
  return lowest
    .map((group) => ({ group, ambassadors: group.filter((agent) => upper.has(agent)) }))
    .filter(({ ambassadors }) => ambassadors.every((agent) => silent.has(agent)));
};

/** Returns a few groups that are cut off, from the first random choice of crashes that cuts off any. */
const firstDark = (levels: Levels, seed: number): readonly Dark[] => {
  for (let swarm = 0; swarm < SWARMS; swarm++) {
    const dark = darkIn(levels, seed + swarm);
    if (dark.length > 0) return dark.slice(0, DARK_SHOWN);
  }
  return [];
};

const oneIn = (share: number): string => `1 in ${grouped(1 / share)}`;

const darkLine = ({ group, ambassadors }: Dark): TraceLine => {
  const cause =
    ambassadors.length === 0 ? 'no super-peers' : `crashed super-peers: ${ambassadors.join(', ')}`;
  const isRange = group.every((agent, index) => agent === group[0]! + index);
  const agents = isRange ? `${group[0]} to ${group.at(-1)}` : listText(group);
  return { text: `agents ${agents} are cut off; ${cause}` };
};

/** Formats how many agents are cut off on average. If that exceeds the limit, some examples come first. */
const linesOf = (seed: number, levels: Levels): readonly TraceLine[] => {
  const share = cutOffShare(levels);
  const agents = share * AGENTS;
  const count = agents < 100 ? agents.toFixed(1) : grouped(agents);
  return [
    ...(share > CUT_OFF_MAX ? firstDark(levels, seed).map(darkLine) : []),
    { text: `on average, ${count} of ${grouped(AGENTS)} agents are cut off` },
  ];
};

export const silentCheck: Check = check({
  id: '13.5',
  law: 'If one agent in ten crashes, at most 1 in 2 000 is cut off',
  points: 14,
  place: { file: 'overlay.ts', symbol: 'design' },
  inputs: ({ random }): readonly number[] => [random.integer(1_000_000)],
  uses: [GROUPS, AMBASSADORS],
  observe(parts, seed): Seen {
    const functions = functionsOf(parts);
    const { size, ambassadors } = functions.design();
    const design = { size, ambassadors };
    return { design, levels: functions.levels(AGENTS, { ...design }, rankBy(seed)) };
  },
  judge(seed, { design, levels }): Finding | undefined {
    const cutOff = cutOffShare(levels);
    if (cutOff <= CUT_OFF_MAX) return undefined;
    return {
      diagnosis: 'cut-off-by-silence',
      headline: `Crashed super-peers cut off ${oneIn(cutOff)} agents`,
      input: `${grouped(AGENTS)} agents, one in ten crashed; ${designText(design)}`,
      saw: `${oneIn(cutOff)} agents is expected never to get the update`,
      expected: `at most ${oneIn(CUT_OFF_MAX)}`,
      because:
        'a group whose super-peers have all crashed is cut off, and so are all groups below it',
      trace: linesOf(seed, levels),
    };
  },
  describe: (seed, { levels }) => linesOf(seed, levels),
  inputText: () => `${grouped(AGENTS)} agents, one in ten crashed`,
  proves: (_, observations) => {
    const { design, levels } = observations[0]!;
    const of = `${(cutOffShare(levels) * AGENTS).toFixed(1)} of ${grouped(AGENTS)} agents`;
    return `with ${designText(design)}, ${of} are cut off on average; the limit is ${CUT_OFF_MAX * AGENTS}`;
  },
});
