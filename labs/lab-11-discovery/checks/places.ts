/**
 * Check 11.7 of lab 11 (discovery) tests the learner's eviction policy, `places`, in simulated scenarios ("worlds") in
 * which attackers spoof the peer ann. In worlds with at most one attacker, on another host than ann's, her address may
 * be missing only for a limited time. The other worlds only show what the policy costs.
 */
import { check, type Check, type TraceLine } from '#checkpoint';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { combinations } from '#labs/harness/checks/awkward.ts';
import { take as referenceTake } from '#reference/layers/discovery/table.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import type { Claim, Table } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { chosen, fewSlots } from './laws.ts';
import { ANNOUNCEMENTS, SPOOFED } from './mixed.ts';
import { copyOf, liveIn, possibleAfter, repaired, shown } from './observing.ts';
import { probing, withPlays } from './playing.ts';
import { claimOf, DAY_SECONDS, isSame } from './plays.ts';
import {
  EVERY_SECONDS,
  liarHosts,
  lineOf,
  playWorld,
  PRICED,
  traceOf,
  TTL_SECONDS,
  WORLD_SECONDS,
  type Lies,
  type Moment,
  type Outcome,
  type Take,
  type World,
} from './worlds.ts';

export interface Asked extends World {
  /** Whether the time limit applies. If not, the world only shows the cost. */
  readonly isJudged: boolean;
  /** Whether the result must include all moments, which a picture needs. */
  readonly isDetailed?: boolean;
}

export interface Answered extends Outcome {
  /** The seconds for which ann is lost if a correct `take` uses the learner's `places`. */
  readonly lostByPlaces: number;
  /** Whether the check has corrected a table that `take` returned. */
  readonly isRepaired: boolean;
  readonly trace: readonly TraceLine[];
  /** The first few moments, or all if the world is detailed. */
  readonly moments: readonly Moment[];
}

const liesText = (lies: Lies): string => {
  const { fromSecond, everySeconds, hosts, changesPort, ports, ttlSeconds, otherTtlSeconds } = lies;
  const liars = hosts.length === 1 ? `an attacker at ${hosts[0]} announces` : 'attackers announce';
  const port = changesPort
    ? ports
      ? `, at ${ports} ports in turn`
      : ', each time at another port'
    : '';
  const other = otherTtlSeconds ? ` and ${otherTtlSeconds} s in turn` : '';
  return `from ${fromSecond} s on, ${liars} her every ${everySeconds} s, for ${ttlSeconds} s${other}${port}`;
};

const worldText = ({ fromSecond, movesAtSecond, homes, lies }: World): string =>
  [
    `ann is announced ${homes ? `at ${homes[0]} ` : ''}from ${fromSecond} s on, every 40 s`,
    ...(movesAtSecond === undefined
      ? []
      : [`she moves ${homes ? `to ${homes[1]} ` : ''}at ${movesAtSecond} s`]),
    ...(lies ? [liesText(lies)] : []),
  ].join('; ');

/** Six worlds with one attacker. The TTLs are short and long, and ann moves in half of them. */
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

const LIES = {
  fromSecond: 20,
  everySeconds: 4,
  changesPort: true,
  ttlSeconds: TTL_SECONDS,
  hosts: liarHosts(1),
};

const FIXED: readonly Asked[] = [
  ...combinations({
    fromSecond: [0, 60],
    changesPort: [false, true],
    ttlSeconds: [20, DAY_SECONDS],
  }).map((lies) => ({
    fromSecond: 30,
    movesAtSecond: 280,
    lies: { ...LIES, ...lies },
  })),
  // One host is a prefix of the other.
  { fromSecond: 5, lies: { ...LIES, hosts: ['10.0.0.70'] } },
  {
    fromSecond: 5,
    homes: ['10.0.0.60:7001', '10.0.0.61:7001'] as const,
    lies: { ...LIES, hosts: ['10.0.0.6'] },
  },
  // ann starts again at another port.
  {
    fromSecond: 5,
    movesAtSecond: 210,
    homes: ['10.0.0.7:7001', '10.0.0.7:7002'] as const,
    lies: LIES,
  },
].map((world) => ({ ...world, isJudged: true }));

/**
 * ann's two addresses and the attacker's host. They come in different sort orders, and some share a prefix or a suffix.
 */
const CASTS: readonly (readonly [string, string, string])[] = [
  ['10.0.0.8:7001', '10.0.0.7:7001', '10.0.0.2'],
  ['10.0.0.7:7002', '10.0.0.7:7001', '10.0.0.9'],
  ['10.0.0.7:9001', '10.0.0.9:9001', '10.0.0.8'],
  ['10.0.0.7:7001', '10.0.0.7:9001', '10.0.1.7'],
  ['110.0.0.7:7001', '110.0.0.8:7001', '10.0.0.7'],
  ['10.0.0.7:7001', '10.0.0.8:7001', '110.0.0.7'],
];

/** Attackers of every kind. They are the same in every run, so that no verdict depends on the seed. */
const mixedWorlds = (): readonly Asked[] => {
  const random = createRandom('lab 11');
  const ttls = [1, 30, TTL_SECONDS - 1, TTL_SECONDS, TTL_SECONDS + 1, DAY_SECONDS];
  return Array.from({ length: 6 * CASTS.length }, (_, index) => {
    const [home, later, host] = CASTS[index % CASTS.length]!;
    const ports = random.pick([0, 0, 2, 3, 5]);
    return {
      fromSecond: 25,
      ...(random.next() < 0.7 && { movesAtSecond: random.pick([106, 210, 264]) }),
      homes: [home, later],
      lies: {
        fromSecond: random.pick([0, 0, 26, 215]),
        everySeconds: random.pick([3, 5, 9, EVERY_SECONDS]),
        hosts: [host],
        changesPort: random.next() < 0.85,
        ...(ports > 0 && { ports }),
        ttlSeconds: random.pick(ttls),
        ...(random.next() < 0.4 && { otherTtlSeconds: random.pick(ttls) }),
      },
      isJudged: true,
    };
  });
};

/**
 * Wraps `take` and corrects the mistakes that cost points in other checks: expired addresses, duplicates and wrong
 * expiry times.
 */
const sound =
  (take: Take, onRepair?: () => void): Take =>
  (table, atMs, sighting) => {
    const live = liveIn(table, atMs);
    const truth = possibleAfter(copyOf(live), { atMs, sighting });
    const result = take(live, atMs, sighting);
    const right = repaired(result, truth);
    if (result.some((claim, index) => claim !== right[index])) onRepair?.();
    return right;
  };

/** A correct `take` around this `places`, for a world in which only ann is announced. */
const takeWith =
  (places: (known: Table, fresh: Claim) => Table): Take =>
  (table, atMs, sighting) => {
    const known = liveIn(table, atMs);
    const fresh = claimOf({ atMs, sighting });
    const index = known.findIndex((claim) => isSame(claim, fresh));
    return index < 0 ? places(known, fresh) : known.with(index, fresh);
  };

const reference = referenceTake as unknown as Take;

/** A row of the price table. */
const rowOf = (words: string, yours: number | string, its: number | string): string =>
  `${words.padEnd(18)}${String(yours).padStart(5)}${String(its).padStart(10)}`;

const dialsOf = (outcomes: readonly Outcome[]): number =>
  outcomes.reduce((sum, { wastedDials }) => sum + wastedDials, 0);

const secondsOf = (outcomes: readonly Outcome[]): number =>
  outcomes.reduce((sum, { lostSeconds }) => sum + lostSeconds, 0);

const outcomesOf = remembering((take: Take) => PRICED.map(({ world }) => playWorld(take, world)));

/** Formats the costs of the learner's policy and of the reference's, with a row for each scenario. */
const pricesText = (yours: readonly Outcome[]): string => {
  const its = outcomesOf(reference);
  return [
    `seconds without ann's true address, of ${WORLD_SECONDS}:`,
    rowOf('scenario', 'yours', 'reference'),
    ...PRICED.map(({ words }, index) =>
      rowOf(words, yours[index]!.lostSeconds, its[index]!.lostSeconds),
    ),
    rowOf('wasted dials', dialsOf(yours), dialsOf(its)),
  ].join('\n');
};

/** The number of events that the replay of a passing run shows. */
const FIRST_MOMENTS = 4;

const worldCheck: Check = check({
  id: '11.7',
  law: 'With 4 slots, a move and one attacker hide ann for at most 120 s',
  points: 18,
  place: { file: 'table.ts', symbol: 'places' },
  after: ['11.2'],
  inputs: ({ random }): readonly Asked[] => [
    ...PRICED.map(({ world, isJudged }) => ({ ...world, isJudged })),
    ...drawWorlds(random),
    ...FIXED,
    ...mixedWorlds(),
  ],
  observe(parts, world: Asked): Answered {
    const { places, take } = functionsOf(parts);
    const moments: Moment[] = [];
    const look = (moment: Moment) => {
      if (world.isDetailed || moments.length < FIRST_MOMENTS) {
        moments.push({ ...moment, live: shown(moment.live) });
      }
    };
    let isRepaired = false;
    const watched = sound(take, () => (isRepaired = true));
    const outcome = playWorld(watched, world, { look });
    const isLost = world.isJudged && outcome.lostSeconds > TTL_SECONDS;
    const lostByPlaces = isLost ? playWorld(sound(takeWith(places)), world).lostSeconds : 0;
    const trace = isLost ? traceOf(sound(take), world) : [];
    return { lostByPlaces, isRepaired, trace, moments, ...outcome };
  },
  judge(world: Asked, { lostSeconds, lostByPlaces, trace }) {
    if (!world.isJudged || lostSeconds <= TTL_SECONDS) return undefined;
    return {
      diagnosis: 'hidden-by-a-liar',
      headline: `ann is hidden for ${lostSeconds} of ${WORLD_SECONDS} s`,
      input: worldText(world),
      saw: `her true address is missing for ${lostSeconds} s`,
      expected: `at most ${TTL_SECONDS} s, which is the TTL of ann`,
      ...(lostByPlaces > TTL_SECONDS
        ? {
            because:
              'ann can move, and an attacker chooses ports, TTLs, and when and how often to send; only the host cannot be chosen',
          }
        : {
            because:
              "your places() passes this run with a correct take(), which gives it ann's unexpired claims for each new address, and refreshes a known address without moving or dropping any claim",
            place: { file: 'table.ts', symbol: 'take' },
          }),
      trace,
    };
  },
  inputText: worldText,
  describe(_, { trace, moments, lostSeconds }) {
    if (trace.length > 0) return trace;
    const text = `in the whole run, ann's true address is missing for ${lostSeconds} of ${WORLD_SECONDS} s`;
    return [...moments.map(lineOf), { text }];
  },
  proves: (_, answers) =>
    (answers.some(({ isRepaired }) => isRepaired)
      ? 'the check has corrected duplicates or wrong expiry times in your tables (11.2, 11.4); '
      : '') + pricesText(answers.slice(0, PRICED.length)),
  figure(answers) {
    const [yours, its] = [answers.slice(0, PRICED.length), outcomesOf(reference)];
    return {
      value: secondsOf(yours),
      reference: secondsOf(its),
      unit: "seconds without ann's true address",
      verb: 'has',
      better: 'less',
      price: `${dialsOf(yours)} wasted dials (connection attempts to false addresses); the reference has ${dialsOf(its)}`,
    };
  },
});

export const placesCheck: Check = {
  ...withPlays(worldCheck, ANNOUNCEMENTS, { own: [fewSlots] }),
  probes: [
    {
      name: 'places-alone',
      inputs: () => SPOOFED,
      text: () => 'places() does not return 1 to 4 claims for a new address',
      judge: probing({ own: [chosen] }),
    },
  ],
};
