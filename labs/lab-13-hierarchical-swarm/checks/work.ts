/**
 * 13.7: the work of making groups grows in proportion to the members.
 *
 * Reads of the members are counted. A copy made with `[...members]` is a plain list, whose reads nobody can count: so there
 * is also a long list, for which a program that moves or copies the rest again and again does not end in the time of a check.
 */
import { check, type Check, type Finding } from '#checkpoint';
import { grouped } from '#reference/commands/swarm/chart.ts';
import type { Group } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';

const SIZE = 10;
const FEW = 100;
const MANY = 1_000;
/** One pass takes some hundredths of a second, and one for each group takes many seconds. */
const LONG = { members: 500_000, size: 5 };
/** Sorting costs a little more for each member of a long list. */
const SLACK = 2;

/** A list that counts how often one of its members is read. Lists that its methods make of it count on. */
const watched = <Item>(items: readonly Item[], count: () => void): readonly Item[] =>
  new Proxy(items, {
    get(target, key, receiver): unknown {
      const value: unknown = Reflect.get(target, key, receiver);
      if (typeof key === 'string' && /^\d/.test(key)) count();
      if (typeof value !== 'function') return value;
      return (...given: unknown[]): unknown => {
        const made: unknown = Reflect.apply(value, receiver, given);
        return Array.isArray(made) && made !== receiver ? watched(made, count) : made;
      };
    },
  });

/** Reads of the members of both lists. */
interface Seen {
  readonly few: number;
  readonly many: number;
}

const growsTooFast = ({ few, many }: Seen): boolean => many / MANY > (SLACK * few) / FEW;

const agentsUpTo = (count: number): Group => Array.from({ length: count }, (_, agent) => agent);

export const workCheck: Check = check({
  id: '13.7',
  law: 'For ten times as many members, groups costs about ten times as much work',
  points: 10,
  place: { file: 'overlay.ts', symbol: 'groups' },
  inputs: () => [null],
  observe(parts): Seen {
    const readsFor = (count: number): number => {
      let [reads, readsAtEnd] = [0, 0];
      const members = watched(agentsUpTo(count), () => reads++);
      /** What the kit reads of the result does not count. */
      const groups: Functions['groups'] = (...given) => {
        const made = (parts['overlay'] as unknown as Functions).groups(...given);
        readsAtEnd = reads;
        return made;
      };
      functionsOf({ overlay: { groups } }).groups(members, SIZE);
      return readsAtEnd;
    };
    const seen = { few: readsFor(FEW), many: readsFor(MANY) };
    if (!growsTooFast(seen)) functionsOf(parts).groups(agentsUpTo(LONG.members), LONG.size);
    return seen;
  },
  judge(_, seen): Finding | undefined {
    if (!growsTooFast(seen)) return undefined;
    const { few, many } = seen;
    return {
      diagnosis: 'work-grows-too-fast',
      headline: 'The more members there are, the more often groups reads each of them',
      input: `${grouped(FEW)} members, then ${grouped(MANY)}; groups of ${SIZE}`,
      saw: `each of ${grouped(FEW)} members is read ${Math.round(few / FEW)} times, and each of ${grouped(MANY)} is read ${Math.round(many / MANY)} times`,
      expected: 'the same number of times for both lists',
      because: 'there can be a million members, and a search for each of them would take hours',
    };
  },
  inputText: () =>
    `${grouped(LONG.members)} members in groups of ${LONG.size}; one pass through them takes a moment`,
  proves(_, observations) {
    const { few, many } = observations[0]!;
    return `groups reads its members ${grouped(few)} times for ${grouped(FEW)}, and ${grouped(many)} times for ${grouped(MANY)}; it also ends for ${grouped(LONG.members)}`;
  },
});
