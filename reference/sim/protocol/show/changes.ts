/**
 * Describes each store and view in a run of `explore` by what it changes. A view leaves out the changes that a store
 * has just shown, so what remains of it has changed in memory only.
 */
import { isRecord, valueLines } from '../json.ts';
import type { Member } from '../member.ts';
import type { World } from '../world.ts';
import { diff, fieldOf, isSame, type Change } from './diff.ts';
import { changesText, stateText } from './state-text.ts';
import { has, lastOf, type DescribedEffect, type Turn } from './turns.ts';

/** A turn of a node, with its view before and after. */
interface ViewedTurn {
  readonly turn: Turn;
  readonly before: unknown;
  readonly after: unknown;
  /** How far the node's clock has advanced between the two views. */
  readonly elapsedMs: number;
}

const viewedTurns = (member: Member, turns: readonly Turn[]): ViewedTurn[] => {
  let [view, viewedMs]: [unknown, number] = [undefined, 0];
  return turns.map((turn) => {
    const before = view;
    const elapsedMs = member.clockAt(turn.atMs) - member.clockAt(viewedMs);
    const shown = lastOf(turn, 'view');
    if (shown) [view, viewedMs] = [shown.value, turn.atMs];
    return { turn, before, after: view, elapsedMs };
  });
};

/** Whether these nodes store exactly what they show. Then an empty disk stands for their first view. */
const showsDisk = (turns: readonly ViewedTurn[]): boolean => {
  const storing = turns.filter(({ turn }) => has(turn, 'store') && !has(turn, 'crash'));
  return (
    storing.length > 0 &&
    storing.every(({ turn, after }) => isSame(lastOf(turn, 'store')!.value, after))
  );
};

/** Whether a number has moved, up or down, by exactly the time that has passed. */
const isTick = ({ before, after }: Change, elapsedMs: number): boolean =>
  typeof before === 'number' && typeof after === 'number' && Math.abs(after - before) === elapsedMs;

/** The paths at which these nodes show a clock or a countdown, which ticks although no handler runs. */
const clockPathsIn = (turns: readonly ViewedTurn[]): ReadonlySet<string> =>
  new Set(
    turns
      .filter(({ turn }) => !turn.cause)
      .flatMap(({ before, after, elapsedMs }) =>
        diff(before, after).filter((change) => isTick(change, elapsedMs)),
      )
      .map(({ path }) => path.join()),
  );

/**
 * Whether a view repeats a change of the disk. One may be a part of the other, so one path may be the end of the other.
 * Equal numbers under different names may be a coincidence, and hiding those could hide the cause.
 */
const repeats = (shown: Change, stored: Change): boolean => {
  const [short, long] = [shown.path, stored.path].sort((a, b) => a.length - b.length);
  const isEnd = isSame(short, long!.slice(long!.length - short!.length));
  return isEnd && (short!.length > 0 || long!.length === 0) && isSame(shown.after, stored.after);
};

/**
 * Whether the view has followed the whole disk, or one of its fields. A number on a disk that was empty is no evidence
 * of that, because counters often agree by chance.
 */
const followsDisk = ({ before, after }: ViewedTurn, oldDisk: unknown, disk: unknown): boolean =>
  isSame(after, disk) ||
  Object.entries(isRecord(disk) ? disk : {}).some(
    ([name, value]) =>
      isSame(after, value) &&
      (oldDisk === undefined
        ? typeof value === 'object' || typeof value === 'string'
        : isSame(before, fieldOf(oldDisk, name))),
  );

/** The parts of a view that keep the value which the disk has just replaced, as when a restart does not load them. */
const staleParts = ({ before, after }: ViewedTurn, oldDisk: unknown, disk: unknown): string[] => {
  const isStale = (partOf: (state: unknown) => unknown): boolean => {
    const [value, stored] = [partOf(after), partOf(disk)];
    const isOld = [before, oldDisk].every((state) => isSame(value, partOf(state)));
    return isOld && value !== undefined && stored !== undefined && !isSame(value, stored);
  };
  if (!isRecord(after)) return isStale((state) => state) ? [stateText(after)] : [];
  return Object.keys(after)
    .filter((name) => isStale((state) => fieldOf(state, name)))
    .flatMap((name) => valueLines({ [name]: after[name] }));
};

/** What the nodes of one role have in common. */
interface Habits {
  readonly showsDisk: boolean;
  readonly clockPaths: ReadonlySet<string>;
}

/** The effects of each turn of one node. The view after `lastTurn` may not have been read, because the run is over. */
const describeNode = (
  turns: readonly ViewedTurn[],
  habits: Habits,
  lastTurn: Turn | undefined,
): [Turn, DescribedEffect[]][] => {
  const start = turns.find(({ turn }) => turn.cause?.on === 'start');
  const emptyDisk =
    habits.showsDisk && start && !has(start.turn, 'store') ? start.after : undefined;
  const stateOn = (disk: unknown): unknown => (disk === undefined ? emptyDisk : disk);
  /** The disk now, and when the view was last read. A crash within a turn delays that until the restart. */
  let [disk, viewedDisk]: unknown[] = [];

  const storeText = (value: unknown): string => {
    const changes = diff(stateOn(disk), value);
    if (changes.length > 0) return `stores ${changesText(changes)}`;
    return disk === undefined ? `stores ${stateText(value)}` : 'stores the same again';
  };

  const describeAction = (effect: DescribedEffect): DescribedEffect => {
    if (effect.on === 'crash' && effect.prevented?.on === 'store')
      return { ...effect, words: `crashes before it ${storeText(effect.prevented.value)}` };
    if (effect.on !== 'store') return effect;
    const described = { ...effect, words: storeText(effect.value), before: disk };
    disk = effect.value;
    return described;
  };

  const viewText = (viewed: ViewedTurn): string => {
    const { turn, before, after, elapsedMs } = viewed;
    const [oldDisk, hasStored] = [stateOn(viewedDisk), disk !== viewedDisk];
    viewedDisk = disk;
    const isRestart = turn.cause?.on === 'restart';
    const stored = hasStored ? diff(oldDisk ?? before, disk) : [];
    const storedByKey = Map.groupBy(stored, ({ path }) => path.at(-1));
    const changes = hasStored && followsDisk(viewed, oldDisk, disk) ? [] : diff(before, after);
    const news = changes.filter(
      (change) =>
        !storedByKey.get(change.path.at(-1))?.some((other) => repeats(change, other)) &&
        !(habits.clockPaths.has(change.path.join()) && isTick(change, elapsedMs)),
    );
    const isUnstored = habits.showsDisk && !isRestart && !isSame(after, stateOn(disk));
    const verb = isUnstored ? 'now shows, without a store,' : 'now shows';
    const stale = hasStored
      ? staleParts(viewed, isRestart ? (oldDisk ?? before) : oldDisk, disk)
      : [];
    return [
      ...(news.length > 0 ? [`${verb} ${changesText(news)}`] : []),
      ...(stale.length > 0 ? [`still shows ${stale.join(', ')}`] : []),
    ].join(' and ');
  };

  return turns.map((viewed) => {
    const { turn, after } = viewed;
    const actions = turn.effects.filter(({ on }) => on !== 'view').map(describeAction);
    const mayBeUnread = turn === lastTurn || has(turn, 'crash') || turn.cause?.on === 'lose';
    const words = has(turn, 'view') || !mayBeUnread ? viewText(viewed) : '';
    return [turn, words === '' ? actions : [...actions, { on: 'view', value: after, words }]];
  });
};

/**
 * The same turns, in which stores and views have words for their changes. A view without news is removed. The ticks of
 * a clock are no news, unless `hasTicks` is true.
 */
export const withChanges = (
  { nodes }: World,
  turns: readonly Turn[],
  hasTicks: boolean,
): Turn[] => {
  const byNode = Map.groupBy(turns, ({ node }) => node);
  const roles = Map.groupBy(nodes.members, ({ role }) => role).values();
  const described = new Map(
    roles.flatMap((members) => {
      const viewed = members.map((member) => viewedTurns(member, byNode.get(member.name) ?? []));
      const all = viewed.flat();
      const habits = { showsDisk: showsDisk(all), clockPaths: clockPathsIn(hasTicks ? [] : all) };
      return viewed.flatMap((own) => describeNode(own, habits, turns.at(-1)));
    }),
  );
  return turns.map((turn) => ({ ...turn, effects: described.get(turn) ?? [] }));
};
