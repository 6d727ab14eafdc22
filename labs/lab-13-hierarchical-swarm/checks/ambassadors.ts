/** 13.2: which members of a group are ambassadors. */
import { check, type Check, type Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Group, Rank } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { rankBy } from '../swarm.ts';

interface Asked {
  readonly group: Group;
  readonly count: number;
  /** Ranks are below this number, so that some agents can have the same one. */
  readonly ranks: number;
}

interface Seen {
  /** The ambassadors, by seed. */
  readonly all: readonly Group[];
  /** The group after a call that changed it. */
  readonly changed: Group | null;
}

/** Enough that a member with a fair chance speaks for some of them, and not for others. */
const SEEDS = 200;
const RANKS = 2 ** 32;

const askedText = ({ group, count, ranks }: Asked): string =>
  `a group of ${group.join(', ')}; ${counted(count, 'ambassador')}${ranks < RANKS ? '; some ranks are equal' : ''}`;

const rankIn =
  ({ ranks }: Asked, seed: number): Rank =>
  (agent) =>
    rankBy(seed)(agent) % ranks;

const drawAsked = (random: Random): Asked => {
  const first = random.integer(1_000);
  const group = Array.from({ length: 1 + random.integer(8) }, (_, place) => first + place);
  return { group, count: 1 + random.integer(4), ranks: random.next() < 0.5 ? RANKS : 3 };
};

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'saw' | 'expected' | 'because'>;

const mistakeIn = ({ group, count }: Asked, chosen: Group): Mistake | undefined => {
  const saw = `ambassadors ${chosen.join(', ') || 'none'}`;
  const stranger = chosen.find((agent) => !group.includes(agent));
  if (stranger !== undefined) {
    return {
      diagnosis: 'ambassador-of-another-group',
      headline: `Agent ${stranger} is an ambassador of a group in which it is not`,
      saw,
      expected: 'members of the group',
      because: 'an ambassador brings news into its own group',
    };
  }
  const twice = chosen.find((agent, place) => chosen.indexOf(agent) !== place);
  if (twice !== undefined) {
    return {
      diagnosis: 'ambassador-twice',
      headline: `Agent ${twice} is an ambassador twice`,
      saw,
      expected: 'each ambassador once',
      because: 'if this agent is silent, two ambassadors are silent at the same time',
    };
  }
  const right = Math.min(count, group.length);
  if (chosen.length === right) return undefined;
  return {
    diagnosis: 'wrong-number-of-ambassadors',
    headline: `The group has ${counted(chosen.length, 'ambassador')}, and should have ${right}`,
    saw,
    expected: `${right} of ${counted(group.length, 'member')}`,
    because: 'the number decides how likely it is that all of them are silent',
  };
};

/** A member that speaks for every seed, or for none. */
const foreseenIn = ({ group, count }: Asked, all: readonly Group[]): Mistake | undefined => {
  for (const agent of group) {
    const times = all.filter((chosen) => chosen.includes(agent)).length;
    if (0 < times && times < SEEDS) continue;
    return {
      diagnosis: 'known-before-the-seed',
      headline: `Agent ${agent} is ${times === 0 ? 'never' : 'always'} an ambassador, whatever the seed is`,
      saw: `an ambassador for ${times} of ${SEEDS} seeds`,
      expected: `about ${Math.round((SEEDS * count) / group.length)} of ${SEEDS}`,
      because: 'a liar that knows the ambassadors before the run can silence these few agents',
    };
  }
  return undefined;
};

/** A list that is not as it was before the call. */
const changeIn = ({ group }: Asked, changed: Group | null): Mistake | undefined =>
  changed === null
    ? undefined
    : {
        diagnosis: 'changes-the-group',
        headline: 'ambassadors changes the group that it is given',
        saw: `after the call, the group is ${changed.join(', ') || 'empty'}`,
        expected: `the group as it was: ${group.join(', ')}`,
        because: 'the list belongs to the caller, which goes on using it',
      };

export const ambassadorCheck: Check = check({
  id: '13.2',
  law: 'Super-peers are members of their group, and nobody knows them before the seed',
  points: 14,
  place: { file: 'overlay.ts', symbol: 'ambassadors' },
  inputs: ({ random }): readonly Asked[] => [
    { group: [0, 1, 2, 3], count: 1, ranks: RANKS },
    { group: [0, 1, 2, 3, 4, 5], count: 2, ranks: RANKS },
    { group: [8, 9], count: 5, ranks: RANKS },
    { group: [4, 5, 6, 7], count: 2, ranks: 2 },
    ...Array.from({ length: 20 }, () => drawAsked(random)),
  ],
  observe(parts, asked): Seen {
    const { ambassadors } = functionsOf(parts);
    let changed: Group | null = null;
    const all = Array.from({ length: SEEDS }, (_, seed) => {
      const given = [...asked.group];
      const chosen = [...ambassadors(given, asked.count, rankIn(asked, seed))];
      if (given.join() !== asked.group.join()) changed ??= given;
      return chosen;
    });
    return { all, changed };
  },
  judge(asked, { all, changed }): Finding | undefined {
    const { group, count, ranks } = asked;
    const input = askedText(asked);
    for (const chosen of all) {
      const mistake = mistakeIn(asked, chosen);
      if (mistake) return { ...mistake, input };
    }
    const isDrawn = ranks === RANKS && count < group.length;
    const mistake = (isDrawn ? foreseenIn(asked, all) : undefined) ?? changeIn(asked, changed);
    return mistake && { ...mistake, input };
  },
  inputText: askedText,
  proves: (count) => `${count} groups with ${SEEDS} seeds each, some with equal ranks`,
});
