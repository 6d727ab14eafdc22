/** A play: packets reach a node one after the other. After each of them, its table is looked at. */
import type { Parts, TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Claim, Sighting, Table } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';

export interface Step {
  readonly atMs: number;
  readonly sighting: Sighting;
}

export interface Play {
  /** The table begins with this many invented peers, whose TTL is `LONG_SECONDS`. */
  readonly sybils?: number;
  /** Each invented peer has as many of four addresses as `places` keeps. */
  readonly isSpread?: boolean;
  readonly steps: readonly Step[];
}

/** The addresses of one peer, at most. */
export const SLOTS_MAX = 4;

/** No address lasts longer. */
export const DAY_SECONDS = 86_400;

/** Longer than any play with it, also if somebody takes it for milliseconds. */
export const LONG_SECONDS = 4_500;

/** The attacker's host. */
export const MALLORY = '10.0.0.66';

/** DIDs that a message could not show. A play has them as JSON, and the learner's code gets what that stands for. */
export const QUOTED = {
  empty: '""',
  padded: '" ann "',
  separators: '"a b,c:d|e#f/g@h\\n\\u2028"',
} as const;

export const announces = (did: string, address: string, ttlSeconds = LONG_SECONDS): Sighting => ({
  did,
  address,
  ttlSeconds,
});

export const leaves = (did: string, address: string): Sighting => announces(did, address, 0);

/** The announcement of a peer that the attacker has invented. */
export const sybil = (number: number, ttlSeconds = LONG_SECONDS): Sighting =>
  announces(`sybil ${number}`, `${MALLORY}:${number}`, ttlSeconds);

/** One packet every 100 ms. */
export const inTime = (...sightings: readonly Sighting[]): Play => ({
  steps: sightings.map((sighting, index) => ({ atMs: (index + 1) * 100, sighting })),
});

/** Packets at the given times, in milliseconds. */
export const timed = (...packets: readonly (readonly [number, Sighting])[]): Play => ({
  steps: packets.map(([atMs, sighting]) => ({ atMs, sighting })),
});

/** The claim that an announcement asks for. */
export const claimOf = ({ atMs, sighting: { did, address, ttlSeconds } }: Step): Claim => ({
  did,
  address,
  untilMs: atMs + Math.min(ttlSeconds, DAY_SECONDS) * 1_000,
});

const startOf = ({ sybils = 0 }: Play): Table =>
  Array.from({ length: sybils }, (_, index) => claimOf({ atMs: 0, sighting: sybil(index + 1) }));

export const secondsText = (ms: number): string => `${Number((ms / 1_000).toFixed(3))} s`;

export const sightingText = ({ did, address, ttlSeconds }: Sighting): string =>
  ttlSeconds === 0
    ? `a goodbye of ${did} at ${address}`
    : `${did} is announced at ${address}, for ${ttlSeconds} s`;

export const playText = ({ sybils, isSpread, steps }: Play): string =>
  [
    ...(sybils
      ? [`a table with ${sybils} invented peers${isSpread ? ', each announced at four hosts' : ''}`]
      : []),
    ...steps.map(({ atMs, sighting }) => `at ${atMs} ms, ${sightingText(sighting)}`),
  ].join('; ');

/** `ann at 10.0.0.7:7001` for each claim. Invented peers are only counted, also the `hidden` ones. */
export const tableText = (table: Table, hidden = 0): string => {
  const real = table.filter(({ did }) => !did.startsWith('sybil'));
  const sybils =
    hidden + new Set(table.map(({ did }) => did)).size - new Set(real.map(({ did }) => did)).size;
  const texts = real.map(({ did, address }) => `${did} at ${address}`);
  return (
    [...(sybils > 0 ? [counted(sybils, 'invented peer')] : []), ...texts].join(', ') || 'nobody'
  );
};

/** What a play shows after a step. The learner's own `current` is the subject of another check. */
export interface Seen {
  /** The claims that have not expired. */
  readonly table: Table;
  /** The claims that `take` returned although they have expired. */
  readonly expired: Table;
  /** `take` has changed the table that it was given. */
  readonly spoils: boolean;
  /** If the address is new, what `places` alone keeps. It shows which of the two functions is at fault. */
  readonly kept?: Table;
  /** The claims that the peer does not have, although `places` keeps them in whichever order it gets them. */
  readonly lost?: Table;
  /** The invented peers of the beginning. As long as they are unchanged, `table` leaves them out, which saves time. */
  readonly hidden: number;
  /** If they have changed, their claims as they were. */
  readonly start?: Table;
}

export const callOf = ({ atMs }: Step): string => `take at ${atMs} ms`;

const copyOf = (table: Table): Table =>
  table.map(({ did, address, untilMs }) => ({ did, address, untilMs }));

const isEqual = (one: Table, other: Table): boolean =>
  one.length === other.length &&
  other.every(({ did, address, untilMs }, index) => {
    const claim = one[index];
    return claim?.did === did && claim.address === address && Object.is(claim.untilMs, untilMs);
  });

const ordersOf = (table: Table): readonly Table[] =>
  table.length < 2 || table.length > SLOTS_MAX
    ? [table]
    : table.flatMap((first, index) =>
        ordersOf(table.toSpliced(index, 1)).map((rest) => [first, ...rest]),
      );

const hasAddress = (table: Table, { address }: Claim | Sighting): boolean =>
  table.some((claim) => claim.address === address);

/** The claims that are not in `own`, although `places` keeps them for each order of `rest`. */
const lostIn = ({ places }: Functions, own: Table, rest: Table, fresh: Claim): Table => {
  let lost = [...rest, fresh].filter((claim) => !hasAddress(own, claim));
  for (const order of ordersOf(rest)) {
    if (lost.length === 0) break;
    const kept = named('places alone', () => places(copyOf(order), { ...fresh }));
    lost = lost.filter((claim) => hasAddress(kept, claim));
  }
  return lost;
};

const spreadBy = ({ places }: Functions, table: Table): Table =>
  table.flatMap((claim) =>
    [1, 2, 3].reduce<Table>(
      (known, net) =>
        places(known, { ...claim, address: claim.address.replace('10.0', `10.${net}`) }),
      [claim],
    ),
  );

/** A table without the claims of `start`, or undefined unless it has each of them unchanged, and once. */
const leavingOut = (start: Table): ((table: Table) => Table | undefined) => {
  const byAddress = new Map(start.map((claim) => [claim.address, claim]));
  return (table) => {
    const found = new Set<Claim>();
    const rest = table.filter(({ did, address, untilMs }) => {
      const claim = byAddress.get(address);
      if (claim?.did !== did || claim.untilMs !== untilMs) return true;
      found.add(claim);
      return false;
    });
    return found.size === start.length && table.length === start.length + rest.length
      ? rest
      : undefined;
  };
};

export const observePlay = (parts: Parts, play: Play): readonly Seen[] => {
  const functions = functionsOf(parts);
  const { take, places } = functions;
  const names = new Map(Object.values(QUOTED).map((name) => [JSON.parse(name) as string, name]));
  const shown = (claims: Table): Table =>
    claims.map(({ did, address, untilMs }) => ({ did: names.get(did) ?? did, address, untilMs }));
  const start = play.isSpread ? spreadBy(functions, startOf(play)) : startOf(play);
  const withoutStart = leavingOut(start);
  let table = copyOf(start);
  return play.steps.map((step) => {
    const { atMs, sighting } = step;
    const did = sighting.did.startsWith('"') ? (JSON.parse(sighting.did) as string) : sighting.did;
    const isLive = ({ untilMs }: Claim): boolean => atMs < untilMs;
    const ownIn = (claims: Table): Table =>
      copyOf(claims.filter((claim) => claim.did === did && isLive(claim)));
    const [given, before, known] = [table, copyOf(table), ownIn(table)];
    const fresh = { ...claimOf(step), did };
    const rest = known.filter(({ address }) => address !== fresh.address);
    const isAnnounced = sighting.ttlSeconds > 0;
    const isNew = isAnnounced && rest.length === known.length;
    const kept = isNew && named('places alone', () => shown(places(copyOf(known), { ...fresh })));
    table = named(callOf(step), () => take(given, atMs, { ...sighting, did }));
    const live = table.filter(isLive);
    const added = withoutStart(live);
    return {
      table: shown(added ?? live),
      hidden: added ? (play.sybils ?? 0) : 0,
      expired: shown(table.filter((claim) => !isLive(claim))),
      spoils: !isEqual(given, before),
      ...(kept && { kept }),
      ...(isAnnounced &&
        known.length > 0 && { lost: shown(lostIn(functions, ownIn(table), rest, fresh)) }),
      ...(!added && { start }),
    };
  });
};

const LINES_MAX = 8;

/** The last steps up to a bad one, each with the table after it. */
export const linesOf = (
  { steps }: Play,
  seen: readonly Seen[],
  bad: number,
  mark: string,
): readonly TraceLine[] =>
  steps.slice(0, bad + 1).flatMap(({ atMs, sighting }, index): TraceLine[] => {
    if (index <= bad - LINES_MAX) return [];
    const text = `${sightingText(sighting)}; table: ${tableText(seen[index]!.table, seen[index]!.hidden)}`;
    return [{ atMs, text, ...(index === bad && { bad: true, mark }) }];
  });

/** The play without its invented peers, or without one of its steps. */
export const shorter = (play: Play): readonly Play[] => [
  ...(play.sybils ? [{ steps: play.steps }] : []),
  ...play.steps.map((left) => ({ ...play, steps: play.steps.filter((step) => step !== left) })),
];
