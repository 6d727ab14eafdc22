/**
 * Draws the pictures of lab 13 (hierarchical swarm) for the `html` command: the groups, and the overlay that their
 * super-peers form.
 */
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture, Pictures } from '#labs/pictures.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import type { Box, Chip, Graph } from '#reference/picture/drawing.ts';
import * as groups from './checks/groups.ts';
import { mistakeIn, type Seen as SeenLevels } from './checks/levels.ts';
import { begunText, play, type Begun } from './checks/reach.ts';
import { askedText, type Asked } from './checks/swarms.ts';
import { AGENTS, type Built } from './curve.ts';
import type { Design, Group } from './given.ts';
import { farIn, membersIn, SILENT_SHARE, siteOf, type Levels } from './swarm.ts';

const [MEMBERS_MAX, GROUPS_MAX, LEVELS_SHOWN] = [10, 3, 6];

/** Selects up to `max` items, and keeps their order. Items with a higher priority are selected first. */
const someOf = <Item>(
  items: readonly Item[],
  max: number,
  priority: (item: Item) => number,
): Item[] =>
  items
    .map((item, index) => ({ item, index, weight: priority(item) }))
    .sort((left, right) => right.weight - left.weight)
    .slice(0, max)
    .sort((left, right) => left.index - right.index)
    .map(({ item }) => item);

const chipsOf = (
  group: Group,
  wrong: number | undefined,
  superPeers = new Set<number>(),
  linked = new Set<number>(),
): Chip[] => {
  // Super-peers are preferred for only half of the chips, so that other members are shown too.
  const preferred = group.filter((agent) => superPeers.has(agent)).slice(0, MEMBERS_MAX / 2);
  const priority = (agent: number): number => {
    if (agent === wrong) return 3;
    if (superPeers.has(agent)) return preferred.includes(agent) ? 2 : -1;
    return Number(linked.has(agent));
  };
  const chips = someOf(group, MEMBERS_MAX, priority).map((agent): Chip => ({
    text: String(agent),
    tone: superPeers.has(agent) ? 'active' : undefined,
    isWrong: agent === wrong,
  }));
  const rest = group.length - chips.length;
  return rest > 0 ? [...chips, { text: `${rest} more` }] : chips;
};

const groupsPicture: Picture<groups.Asked, groups.Seen> = {
  example: () => ({ members: groups.agentsFrom(0, 10), size: 4 }),
  draw({ size }, { members, found }, finding) {
    const agent = groups.mistakeIn({ members, size }, found)?.agent;
    const isSuspect = (group: Group): boolean =>
      agent === undefined ? group.length > size || group.length === 0 : group.includes(agent);
    const wrong = finding && `expected ${finding.expected}`;
    const marked = found.indexOf(someOf(found.filter(isSuspect), 1, ({ length }) => length)[0]!);
    const shown = someOf(
      [...found.entries()],
      12,
      ([index, group]) => Number(index === marked) + Number(isSuspect(group)),
    );
    const given: Box = {
      name: counted(members.length, 'member'),
      members: chipsOf(members, agent),
      wrong: marked < 0 ? wrong : undefined,
    };
    const boxes = shown.map(([index, group]): Box => ({
      name: `group ${index}`,
      row: 1,
      members: chipsOf(group, agent),
      wrong: index === marked ? wrong : undefined,
    }));
    const part = shown.length < found.length ? ` ${shown.length} groups are drawn.` : '';
    return [
      {
        kind: 'graph',
        title: 'The groups',
        caption: `Each number is an agent. A group may have up to ${size} members.${part}`,
        legend: {},
        rowNames: ['groups() gets', `and returns ${counted(found.length, 'group')}`],
        boxes: [given, ...boxes],
      },
    ];
  },
};

/** What a check adds to the drawing of an overlay. */
interface View {
  readonly caption: string;
  /** Without a group, the mark is about a whole level. */
  readonly mark?:
    | {
        readonly text: string;
        readonly level: number;
        readonly group?: Group | undefined;
        readonly agent?: number | undefined;
      }
    | undefined;
  /** The groups of this agent are drawn in any case. */
  readonly agent?: number;
  readonly details?: (group: Group, superPeers: number) => Pick<Box, 'lines' | 'tone'>;
}

/** Selects the groups to draw on each level: the marked one, and those that share members with drawn ones. */
const shownIn = (levels: Levels, { mark, agent }: View): Levels => {
  const marked = new Set(mark?.group);
  let below = new Set<number>();
  return levels.slice(0, LEVELS_SHOWN).map((level) => {
    const priority = (group: Group): number => {
      if (group === mark?.group) return 8;
      const shares = (others: ReadonlySet<number | undefined>): number =>
        Number(group.some((each) => others.has(each)));
      return 4 * shares(new Set([agent, mark?.agent])) + 2 * shares(marked) + shares(below);
    };
    const shown = someOf(level, GROUPS_MAX, priority);
    below = new Set(membersIn(shown));
    return shown;
  });
};

const overlayGraph = (levels: Levels, view: View): Graph => {
  const { caption, mark, details } = view;
  const frame = {
    kind: 'graph',
    title: 'The overlay',
    legend: { active: 'super-peer', good: 'gets the update', off: 'does not get it' },
  } as const;
  const shown = shownIn(levels, view);
  const nameOf = (group: Group, level: number): string =>
    `group ${level}.${levels[level]!.indexOf(group)}`;
  const boxes = shown.flatMap((drawn, level): Box[] => {
    const row = shown.length - 1 - level;
    const superPeers = new Set(membersIn(levels[level + 1] ?? []));
    const below = new Set(membersIn(shown[level - 1] ?? []));
    const own = drawn.map((group): Box => {
      const sent = new Set(group.filter((agent) => superPeers.has(agent)));
      return {
        name: nameOf(group, level),
        row,
        members: chipsOf(group, mark?.agent, superPeers, below),
        parents: shown[level + 1]
          ?.filter((upper) => upper.some((agent) => sent.has(agent)))
          .map((upper) => nameOf(upper, level + 1)),
        wrong: group === mark?.group ? mark.text : undefined,
        ...details?.(group, sent.size),
      };
    });
    const isMarked = mark && !mark.group && Math.min(mark.level, shown.length - 1) === level;
    const lines = [counted(membersIn(levels[level]!).length, 'member')];
    return isMarked
      ? [...own, { name: `all of level ${level}`, row, lines, wrong: mark.text }]
      : own;
  });
  const parts = shown.flatMap(({ length }, level) =>
    length < levels[level]!.length
      ? [`${length} of ${grouped(levels[level]!.length)} groups in level ${level}`]
      : [],
  );
  return {
    ...frame,
    caption: `${caption}. An arrow leads from a group to the group that its super-peers join.${parts.length > 0 ? ` Drawn are ${parts.join(', ')}.` : ''}`,
    rowNames: shown.map((_, level) => `level ${level}`).reverse(),
    boxes,
  };
};

const EXAMPLE: Asked = { agents: 9, size: 3, ambassadors: 2, seed: 1 };

const levelsPicture: Picture<Asked, SeenLevels | null> = {
  example: () => EXAMPLE,
  draw(asked, seen, finding) {
    const caption = askedText(asked);
    if (!seen || seen.slow) return [];
    if (!finding) return [overlayGraph(seen.levels, { caption })];
    const { levels, rigged, neverAtTop } = seen;
    const same = rigged && levels[rigged.level]!.find((group) => group[0] === rigged.group[0]);
    const spot =
      mistakeIn(asked, levels)?.spot ??
      (rigged
        ? { level: rigged.level, group: same }
        : { level: levels.length - 1, agent: neverAtTop });
    return [overlayGraph(levels, { caption, mark: { ...spot, text: finding.headline } })];
  },
};

const updatePicture: Picture<Begun, Levels> = {
  example: () => ({ ...EXAMPLE, ambassadors: 1, source: EXAMPLE.agents - 1 }),
  draw(begun, levels, finding) {
    const view = { caption: begunText(begun), agent: begun.source };
    const { roundOf, isSpreading } = play(begun, levels);
    const firstRoundOf = (group: Group): number =>
      group.reduce((first, agent) => Math.min(first, roundOf(agent) ?? Infinity), Infinity);
    const group = levels[0]!.find((each) => each.length > 0 && firstRoundOf(each) === Infinity);
    const text = isSpreading
      ? 'the update does not arrive in time'
      : group
        ? `no path to agent ${begun.source}`
        : 'some agents never get the update';
    const details = (each: Group): Pick<Box, 'lines' | 'tone'> => {
      const round = firstRoundOf(each);
      if (round === Infinity) return { tone: 'off' };
      return {
        tone: 'good',
        lines: [each.includes(begun.source) ? 'begins here' : `in round ${round}`],
      };
    };
    return [overlayGraph(levels, { ...view, details, mark: finding && { text, level: 0, group } })];
  },
};

const crashPicture: Picture<number, { readonly design: Design; readonly levels: Levels }> = {
  draw(_, { design, levels }, finding) {
    // A level's risk is the expected share of its members whose group loses all its super-peers.
    const risks = levels.slice(1).map((above, level) => {
      const superPeers = new Set(membersIn(above));
      const riskOf = (group: Group): number =>
        group.length * SILENT_SHARE ** group.filter((agent) => superPeers.has(agent)).length;
      const all = levels[level]!;
      const share = all.reduce((sum, group) => sum + riskOf(group), 0) / membersIn(all).length;
      return { level, share, group: someOf(all, 1, riskOf)[0] };
    });
    const [weakest = { level: 0 }] = someOf(risks, 1, ({ share }) => share);
    return [
      overlayGraph(levels, {
        caption: `${askedText({ ...design, agents: AGENTS })}. One agent in ten crashes. The risk of a group is the chance that all its super-peers crash`,
        details: (group, superPeers) => ({
          lines: levels.at(-1)!.includes(group)
            ? []
            : [
                superPeers > 6
                  ? 'almost no risk'
                  : `risk 1 in ${grouped(SILENT_SHARE ** -superPeers)}`,
              ],
        }),
        mark: finding && { ...weakest, text: 'cut off too often' },
      }),
    ];
  },
};

const sitesPicture: Picture<null, { readonly own: Built }> = {
  draw(_, { own }, finding) {
    const { levels } = own;
    const level = someOf([...levels.keys()], 1, (each) => farIn(levels[each]!))[0]!;
    const [group] = someOf(levels[level]!, 1, (each) => farIn([each]));
    const text = `this level makes ${Math.round((100 * farIn(levels[level]!)) / farIn(levels.flat()))} % of the cross-site contacts`;
    return [
      overlayGraph(levels, {
        caption: `${askedText({ ...own, agents: AGENTS })}. A site has 100 consecutive agents. In each round, an agent contacts one member of each of its groups`,
        details: (each, superPeers) => ({
          lines: [
            `in ${counted(new Set(each.map(siteOf)).size, 'site')}`,
            ...(superPeers > 0 ? [counted(superPeers, 'super-peer')] : []),
          ],
        }),
        mark: finding && { text, level, group },
      }),
    ];
  },
};

export const pictures: Pictures = {
  checks: {
    '13.1': groupsPicture,
    '13.3': levelsPicture,
    '13.4': updatePicture,
    '13.5': crashPicture,
    '13.6': sitesPicture,
  },
  showcase: '13.5',
};
