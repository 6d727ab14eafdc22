/**
 * Simulates the scenarios ("worlds") of check 11.7 in lab 11 (discovery). Each is ten minutes on a local network, where
 * ann announces herself every 40 s with a TTL of 120 s. She can move to another address, and attackers can spoof her.
 * The simulation tests every second whether her true address is in the table.
 */
import type { TraceLine } from '#checkpoint';
import { hostOf, type Sighting, type Table } from '../given.ts';
import { DAY_SECONDS } from './plays.ts';

export const WORLD_SECONDS = 600;
export const EVERY_SECONDS = 40;
export const TTL_SECONDS = 120;
export const HOMES = ['10.0.0.7:7001', '10.0.0.8:7001'] as const;

export interface Lies {
  readonly fromSecond: number;
  readonly everySeconds: number;
  /** The hosts of the attackers, who take turns. */
  readonly hosts: readonly string[];
  /** Whether the port changes with each spoofed announcement, which makes it another address. */
  readonly changesPort: boolean;
  /** After this many ports, the first one comes again. */
  readonly ports?: number;
  readonly ttlSeconds: number;
  /** The TTL of every second spoofed announcement, if it is another one. */
  readonly otherTtlSeconds?: number;
}

export interface World {
  /** ann is announced at this second for the first time. */
  readonly fromSecond: number;
  readonly movesAtSecond?: number;
  /** Her addresses before and after the move. */
  readonly homes?: readonly [string, string];
  readonly lies?: Lies;
}

export interface Outcome {
  /** The seconds in which her true address was not in the table. */
  readonly lostSeconds: number;
  /** Dials to false addresses, if the node dials each address in the table every 5 s. */
  readonly wastedDials: number;
  /** The loss of her address during which `lostSeconds` goes over the limit, if it does. */
  readonly breach?: Breach;
}

export interface Breach {
  /** The index of the moment at which this loss begins. */
  readonly index: number;
  /** The second in which `lostSeconds` first exceeds the limit. */
  readonly second: number;
}

export type Take = (table: Table, now: number, sighting: Sighting) => Table;

/** The table after an event of a world. */
export interface Moment {
  readonly second: number;
  /** The event, in words. */
  readonly cause: string;
  /** ann's true address. */
  readonly home: string;
  readonly live: Table;
  /** Whether ann has been announced, and her true address is not in the table. */
  readonly isLost: boolean;
  /** The announcement, if the event is one. */
  readonly sighting: Sighting | undefined;
}

const LINES_MAX = 7;
/** The longest pause between two dials to one address. */
const DIAL_SECONDS = 5;

const comesAt = (address: string, ttlSeconds: number): Sighting => ({
  did: 'ann',
  address,
  ttlSeconds,
});

/** The spoofed announcement of this second, if there is one. */
const lieAt = (second: number, lies: Lies): Sighting | undefined => {
  const {
    fromSecond,
    everySeconds,
    hosts,
    changesPort,
    ports,
    ttlSeconds,
    otherTtlSeconds = ttlSeconds,
  } = lies;
  const number = (second - fromSecond) / everySeconds;
  if (number < 0 || !Number.isInteger(number)) return undefined;
  const port = changesPort ? (ports ? 7_000 + (number % ports) : 8_000 + second) : 7_001;
  return comesAt(
    `${hosts[number % hosts.length]}:${port}`,
    number % 2 === 0 ? ttlSeconds : otherTtlSeconds,
  );
};

/** ann's own announcement of this second, if there is one. */
const truthAt = (second: number, world: World, home: string): Sighting | undefined => {
  const { fromSecond, movesAtSecond } = world;
  const isTime = second >= fromSecond && (second - fromSecond) % EVERY_SECONDS === 0;
  return isTime || second === movesAtSecond ? comesAt(home, TTL_SECONDS) : undefined;
};

const addressesText = (table: Table): string =>
  table.map(({ address }) => address).join(', ') || 'nothing';

/** An event, and the table after it. */
export const lineOf = ({ second, cause, live }: Moment): TraceLine => ({
  atMs: second * 1_000,
  text: `${cause}; table: ${addressesText(live)}`,
});

/** Plays the world with this `take`. */
export const playWorld = (
  take: Take,
  world: World,
  notes?: { look(moment: Moment): void },
): Outcome => {
  const { fromSecond, movesAtSecond = Infinity, homes = HOMES, lies } = world;
  let table: Table = [];
  let [lostSeconds, wastedDials, moments] = [0, 0, 0];
  /** The index of the moment since which ann is lost. */
  let lostSince: number | undefined;
  let breach: Breach | undefined;
  /**
   * Reports a moment. Returns whether ann's address is missing, how many other addresses there are, and when the next
   * address expires.
   */
  const look = (
    second: number,
    home: string,
    cause: string,
    isAnnounced: boolean,
    sighting?: Sighting,
  ) => {
    const live = table.filter(({ untilMs }) => second * 1_000 < untilMs);
    const addresses = live.map(({ address }) => address);
    const isLost = isAnnounced && !addresses.includes(home);
    notes?.look({ second, cause, home, live, isLost, sighting });
    // In the second of her move, no table can have her address before she has announced it.
    const isAvoidable = isLost && (second !== movesAtSecond || sighting?.address === home);
    lostSince = isAvoidable ? (lostSince ?? moments) : undefined;
    moments += 1;
    const wrong = addresses.filter((address) => address !== home).length;
    return { isLost, wrong, untilMs: Math.min(...live.map(({ untilMs }) => untilMs)) };
  };
  let seen = { isLost: false, wrong: 0, untilMs: Infinity };
  for (let second = 0; second < WORLD_SECONDS; second++) {
    const home = homes[second < movesAtSecond ? 0 : 1];
    const [now, wasAnnounced] = [second * 1_000, second > fromSecond];
    if (second === movesAtSecond) seen = look(second, home, 'ann has moved', wasAnnounced);
    else if (now >= seen.untilMs) seen = look(second, home, 'an address expires', wasAnnounced);
    const lie = lies && lieAt(second, lies);
    if (lie) {
      table = take(table, now, lie);
      seen = look(second, home, `spoofed at ${lie.address}`, wasAnnounced, lie);
    }
    const truth = truthAt(second, world, home);
    if (truth) {
      table = take(table, now, truth);
      seen = look(second, home, `ann is announced at ${home}`, true, truth);
    }
    if (seen.isLost) lostSeconds += 1;
    if (lostSeconds > TTL_SECONDS) breach ??= { index: lostSince!, second };
    if (second % DIAL_SECONDS === 0) wastedDials += seen.wrong;
  }
  return { lostSeconds, wastedDials, ...(breach && { breach }) };
};

/** Plays the world again, and shows the changes of the table up to the loss that breaks the limit, and one more. */
export const traceOf = (take: Take, world: World): readonly TraceLine[] => {
  const moments: Moment[] = [];
  const { breach } = playWorld(take, world, { look: (moment) => moments.push(moment) });
  if (!breach) return [];
  const bad = moments[breach.index]!;
  const changes = moments.filter(
    (moment, index) =>
      moment === bad ||
      addressesText(moment.live) !== addressesText(moments[index - 1]?.live ?? []),
  );
  const mark = `ann is lost; over the limit at ${breach.second} s`;
  return changes
    .slice(0, changes.indexOf(bad) + 2)
    .slice(-LINES_MAX)
    .map((moment) => ({ ...lineOf(moment), ...(moment === bad && { bad: true, mark }) }));
};

/** Hosts of attackers: 10.0.0.66, 10.0.0.67 and so on. */
export const liarHosts = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `10.0.0.${66 + index}`);

const LIES: Lies = {
  fromSecond: 20,
  everySeconds: 5,
  hosts: liarHosts(1),
  changesPort: true,
  ttlSeconds: DAY_SECONDS,
};
const FIRST = { ...LIES, fromSecond: 0 };
/** Each of several attackers has one address. That hides ann for longer than if they change it. */
const SEVERAL = { changesPort: false };

/**
 * The worlds whose cost is shown after a pass. The time limit applies only to those with at most one attacker, on
 * another host than ann's.
 */
export const PRICED: readonly {
  readonly words: string;
  readonly world: World;
  readonly isJudged: boolean;
}[] = [
  { words: 'ann moves', world: { fromSecond: 5, movesAtSecond: 210 }, isJudged: true },
  { words: '1 attacker later', world: { fromSecond: 5, lies: LIES }, isJudged: true },
  { words: '1 attacker first', world: { fromSecond: 45, lies: FIRST }, isJudged: true },
  {
    words: 'attacker + move',
    world: { fromSecond: 5, movesAtSecond: 210, lies: LIES },
    isJudged: true,
  },
  {
    words: '2 attackers first',
    world: { fromSecond: 45, lies: { ...FIRST, ...SEVERAL, hosts: liarHosts(2) } },
    isJudged: false,
  },
  {
    words: '5 attackers later',
    world: { fromSecond: 5, lies: { ...LIES, ...SEVERAL, hosts: liarHosts(5) } },
    isJudged: false,
  },
  {
    words: 'same-host attack',
    world: { fromSecond: 5, lies: { ...LIES, hosts: [hostOf(HOMES[0])] } },
    isJudged: false,
  },
];
