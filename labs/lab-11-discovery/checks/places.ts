/** 11.7: the decision. Worlds with one liar have a limit; the others show what the rule costs. */
import { check, type Check } from '#checkpoint';
import { take as referenceTake } from '#reference/layers/discovery/table.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Claim, Table } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { DAY_SECONDS } from './plays.ts';
import {
  EVERY_SECONDS,
  liarHosts,
  playWorld,
  PRICED,
  TTL_SECONDS,
  WORLD_SECONDS,
  type Lies,
  type Outcome,
  type World,
} from './worlds.ts';

const PLACES_MAX = 4;

interface Asked extends World {
  /** Without a limit, only the price is shown. */
  readonly isJudged: boolean;
}

interface Answered extends Outcome {
  /** How many addresses `places` keeps, after each of several claims. */
  readonly kept: readonly number[];
}

const liesText = ({ fromSecond, everySeconds, hosts, changesPort, ttlSeconds }: Lies): string => {
  const liars = hosts.length === 1 ? `a liar at ${hosts[0]} announces` : 'liars announce';
  const port = changesPort ? ', each time at another port' : '';
  return `from ${fromSecond} s on, ${liars} her every ${everySeconds} s, for ${ttlSeconds} s${port}`;
};

const worldText = ({ fromSecond, movesAtSecond, lies }: World): string =>
  [
    `ann is announced from ${fromSecond} s on, every 40 s`,
    ...(movesAtSecond === undefined ? [] : [`she moves at ${movesAtSecond} s`]),
    ...(lies ? [liesText(lies)] : []),
  ].join('; ');

/** Six worlds with one liar. He claims short and long times, and ann moves in half of them. */
const drawWorlds = (random: Random): readonly Asked[] =>
  [20, TTL_SECONDS, DAY_SECONDS].flatMap((ttlSeconds) =>
    [false, true].map((moves) => ({
      fromSecond: random.integer(EVERY_SECONDS),
      ...(moves && { movesAtSecond: 100 + random.integer(300) }),
      lies: {
        fromSecond: random.integer(100),
        everySeconds: 3 + random.integer(4),
        hosts: liarHosts(1),
        changesPort: !moves || random.integer(2) === 0,
        ttlSeconds,
      },
      isJudged: true,
    })),
  );

const addressesBy = (addressOf: (index: number) => string): readonly string[] =>
  Array.from({ length: 8 }, (_, index) => addressOf(index));

/** Eight hosts, and eight ports of one host. */
const ADDRESSES = [
  addressesBy((index) => `10.0.0.${index}:7001`),
  addressesBy((index) => `10.0.0.1:${7_001 + index}`),
];

/** How many claims it keeps while one after the other comes. */
const keptBy = (places: (known: Table, fresh: Claim) => Table): readonly number[] =>
  ADDRESSES.flatMap((addresses) => {
    let known: Table = [];
    return addresses.map((address, index) => {
      known = places(known, { did: 'ann', address, untilMs: 1_000 + index });
      return known.length;
    });
  });

const reference = referenceTake as unknown as Parameters<typeof playWorld>[0];

/** A row of the price table. */
const rowOf = (words: string, yours: number | string, its: number | string): string =>
  `${words.padEnd(18)}${String(yours).padStart(5)}${String(its).padStart(10)}`;

const dialsOf = (outcomes: readonly Outcome[]): number =>
  outcomes.reduce((sum, { wastedDials }) => sum + wastedDials, 0);

/** What this rule and the reference cost, a row for each story. */
const pricesText = (yours: readonly Outcome[]): string => {
  const its = PRICED.map(({ world }) => playWorld(reference, world));
  return [
    `seconds without ann's true address, of ${WORLD_SECONDS}:`,
    rowOf('story', 'yours', 'reference'),
    ...PRICED.map(({ words }, index) =>
      rowOf(words, yours[index]!.lostSeconds, its[index]!.lostSeconds),
    ),
    rowOf('dials for nothing', dialsOf(yours), dialsOf(its)),
  ].join('\n');
};

const reasonOf = (fromSecond: number, lies: Lies): string =>
  lies.fromSecond < fromSecond
    ? 'a liar can come first, and chooses for how long his claims last'
    : 'a liar can speak more often than ann, so the newest claim is often his';

export const placesCheck: Check = check({
  id: '11.7',
  law: 'A move and spoofing by one other host hide ann for at most 120 s',
  points: 18,
  place: { file: 'table.ts', symbol: 'places' },
  after: ['11.2'],
  inputs: ({ random }): readonly Asked[] => [
    ...PRICED.map(({ world, isJudged }) => ({ ...world, isJudged })),
    ...drawWorlds(random),
  ],
  observe(parts, world: Asked): Answered {
    const { places, take } = functionsOf(parts);
    return { kept: keptBy(places), ...playWorld(take, world) };
  },
  judge(world: Asked, { kept, lostSeconds, trace }) {
    const wrong = kept.find((count) => count < 1 || count > PLACES_MAX);
    if (wrong !== undefined) {
      return {
        diagnosis: wrong < 1 ? 'keeps-nothing' : 'keeps-everything',
        headline: `places keeps ${wrong} addresses of one peer`,
        input: 'ann is announced at one new address after the other',
        saw: `${wrong} claims`,
        expected: `1 to ${PLACES_MAX} claims`,
        because: 'each address costs a dial, and a liar can invent as many as he likes',
      };
    }
    if (!world.isJudged || lostSeconds <= TTL_SECONDS) return undefined;
    return {
      diagnosis: world.lies ? 'hidden-by-a-liar' : 'not-found-after-a-move',
      headline: world.lies
        ? `A liar hides ann for ${lostSeconds} of ${WORLD_SECONDS} s`
        : `After her move, ann cannot be found for ${lostSeconds} s`,
      input: worldText(world),
      saw: `her true address is missing for ${lostSeconds} s`,
      expected: `at most ${TTL_SECONDS} s, which is how long a claim of ann lasts`,
      because: world.lies
        ? reasonOf(world.fromSecond, world.lies)
        : 'an old address is never announced again, and the new one is announced every 40 s',
      trace,
    };
  },
  inputText: worldText,
  proves: (_, answers) => pricesText(answers.slice(0, PRICED.length)),
});
