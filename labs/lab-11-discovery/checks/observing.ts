/**
 * Runs a packet sequence (a "play") of lab 11 (discovery) through the learner's functions, and records the result of
 * each step. The table is corrected before each step, so that one mistake does not cause a second one.
 */
import type { Parts, Replaceable } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { passesQuietly, quietly } from '#labs/harness/checks/quietly.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Claim, Table } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';
import {
  announces,
  callOf,
  claimOf,
  isGoodbye,
  isSame,
  isSybil,
  MALLORY,
  peersIn,
  QUOTED,
  type Play,
  type ShownClaim,
  type Step,
} from './plays.ts';

/** The observation of one step. */
export interface Seen {
  /** The peer that the packet is about. */
  readonly did: string;
  /** The unexpired claims that `take` got, and those that it returned. */
  readonly before: Table;
  readonly table: Table;
  /** The number of invented peers that `before` and `table` leave out to save time. Their claims are unchanged. */
  readonly hidden: number;
  /** Whether `take` also got expired claims. */
  readonly gotExpired: boolean;
  /** The claims that `take` returned although they have expired. */
  readonly expired: Table;
  /** What `take` has changed in the table that it was given. */
  readonly spoils?: 'order' | 'claims';
  /**
   * The claims that `places` keeps when it is called directly. It is set only for a new address, and is empty if
   * `places` throws.
   */
  readonly kept?: Table;
  /**
   * Whether `take` has a small mistake in its test for expiry. `current` can have the same mistake, through a shared
   * helper.
   */
  readonly hasExpirySlip: boolean;
}

/** The result of a call, or undefined if it throws. The error of a stub or of a forbidden name goes to the runner. */
export const attempt = <Value>(act: () => Value): Value | undefined => {
  try {
    return quietly(act);
  } catch (error) {
    if (error instanceof Error && ['Unfinished', 'Forbidden'].includes(error.name)) throw error;
    return undefined;
  }
};

export const copyOf = (table: Table): Table => table.map((claim) => ({ ...claim }));

export const liveIn = (table: Table, now: number): Table =>
  table.filter(({ untilMs }) => now < untilMs);

const isEqual = (one: Table, other: Table): boolean =>
  one.length === other.length &&
  other.every(
    (claim, index) =>
      one[index] && isSame(claim, one[index]) && claim.untilMs === one[index].untilMs,
  );

const sortedText = (table: Table): string =>
  table
    .map(({ did, address, untilMs }) => `${did} ${address} ${untilMs}`)
    .sort()
    .join();

export const hasSameClaims = (one: Table, other: Table): boolean =>
  isEqual(one, other) || sortedText(one) === sortedText(other);

/**
 * Returns the table with only the claims of `truth`, each once and with its expiry time from `truth`. Other fields and
 * the order stay.
 */
export const repaired = (table: Table, truth: Table): Table => {
  const open = [...truth];
  const result: Claim[] = [];
  for (const claim of table) {
    const index = open.findIndex((each) => isSame(each, claim));
    if (index < 0) continue;
    const { untilMs } = open.splice(index, 1)[0]!;
    result.push(untilMs === claim.untilMs ? claim : { ...claim, untilMs });
  }
  return result;
};

/** The claims that a table can have after this step, each with its correct expiry time. */
export const possibleAfter = (table: Table, step: Step): Table => [
  ...table.filter((claim) => !isSame(claim, step.sighting)),
  ...(isGoodbye(step) ? [] : [claimOf(step)]),
];

const PLAIN: Table = [
  { did: 'ann', address: '10.0.0.1:7001', untilMs: 10_000 },
  { did: 'ben', address: '10.0.0.2:7001', untilMs: 90_000 },
];

const STRANGER = announces('zoe', '10.9.9.9:7009');

/**
 * Whether `take` wrongly keeps or drops one of these claims when it is alone in a table, although it is right about
 * claims that are far from their expiry time.
 */
const hasExpirySlip = ({ take }: Functions, claims: Table, now: number): boolean => {
  const isRight = (claim: Claim, atMs: number): boolean =>
    take([{ ...claim }], atMs, { ...STRANGER }).some((each) => isSame(each, claim)) ===
    atMs < claim.untilMs;
  return passesQuietly(
    () =>
      claims.some((claim) => !isRight(claim, now)) &&
      PLAIN.every((claim) => isRight(claim, 50_000)),
  );
};

const isCurrentRight = (parts: Parts, table: Table): boolean =>
  passesQuietly(() =>
    hasSameClaims(functionsOf(parts).current(copyOf(table), 50_000), liveIn(table, 50_000)),
  );

/**
 * Lets the reference's `current` replace the learner's if that has only a small mistake. To qualify, the learner's must
 * be right long before and long after an address expires.
 */
export const CURRENT: Replaceable = {
  file: 'table.ts',
  symbols: ['current'],
  checks: ['11.1'],
  hasTheIdea: (parts) => isCurrentRight(parts, PLAIN),
};

/**
 * Fills a table with invented peers through the learner's `take`, so that it has the learner's order. Peers that `take`
 * loses are added.
 */
const flood = ({ take, places }: Functions, { sybils = 0, isSpread, isOneHost }: Play): Table => {
  const sightings = Array.from({ length: sybils }, (_, index) =>
    announces(
      `sybil ${String(index + 1).padStart(3, '0')}`,
      isOneHost ? `${MALLORY}:${8_000 + index}` : `10.0.66.${index}:7001`,
    ),
  );
  const claims = sightings.map((sighting) => claimOf({ atMs: 0, sighting }));
  const taken = sightings.reduce<Table>((table, sighting) => take(table, 0, { ...sighting }), []);
  return repaired([...taken, ...claims], claims).flatMap((claim) => {
    const more = (isSpread ? [1, 2, 3] : []).map((net) => ({
      ...claim,
      address: claim.address.replace('10.0', `10.${net}`),
    }));
    return more.reduce<Table>((known, fresh) => places(known, fresh), [claim]);
  });
};

const floods = new WeakMap<Parts, Map<string, Table>>();

/** The table at the beginning. Many plays have the same invented peers, which are announced only once. */
const startOf = (parts: Parts, play: Play): Table => {
  const key = [play.sybils, play.isSpread, play.isOneHost].join();
  const known = floods.getOrInsertComputed(parts, () => new Map());
  const table = known.getOrInsertComputed(key, () =>
    quietly(() => flood(functionsOf(parts), play)),
  );
  return copyOf(play.leftover ? [...table, play.leftover] : table);
};

const NAMES = new Map(Object.values(QUOTED).map((name) => [JSON.parse(name) as string, name]));

/** Copies of these claims, without any fields that the learner has added. */
export const shown = (claims: Table): readonly ShownClaim[] =>
  claims.map(({ did, address, untilMs }) => ({
    did: NAMES.get(did) ?? did,
    address,
    untilMs,
    ...((!Number.isFinite(untilMs) || Object.is(untilMs, -0)) && { literal: literalOf(untilMs) }),
  }));

const unquoted = ({ atMs, sighting }: Step): Step => {
  const did = sighting.did.startsWith('"') ? (JSON.parse(sighting.did) as string) : sighting.did;
  return { atMs, sighting: { ...sighting, did } };
};

const withoutSybils = (before: Table, table: Table): Pick<Seen, 'before' | 'table' | 'hidden'> => {
  const sybils = before.filter(isSybil);
  const isHidden = hasSameClaims(table.filter(isSybil), sybils);
  const rest = (claims: Table): Table =>
    shown(claims.filter((claim) => !isHidden || !isSybil(claim)));
  return { before: rest(before), table: rest(table), hidden: isHidden ? peersIn(sybils) : 0 };
};

/** Runs the play, and returns the observation of each step. */
export const observePlay = (parts: Parts, play: Play): readonly Seen[] => {
  const functions = functionsOf(parts);
  const steps = play.steps.map(unquoted);
  if (play.hasOddDids && !isCurrentRight(parts, steps.slice(0, 2).map(claimOf))) return [];
  const seen: Seen[] = [];
  let table = startOf(parts, play);
  for (const step of steps) {
    const { atMs, sighting } = step;
    const given = play.keepsExpired ? table : liveIn(table, atMs);
    const [old, fresh] = [copyOf(given), claimOf(step)];
    const before = liveIn(old, atMs);

    const known = before.filter(({ did }) => did === fresh.did);
    const isNew = !isGoodbye(step) && !known.some((claim) => isSame(claim, fresh));
    const kept = isNew && (attempt(() => functions.places(copyOf(known), { ...fresh })) ?? []);
    const result = named(callOf(step), () => functions.take(given, atMs, { ...sighting }));
    const expired = result.filter(({ untilMs }) => !(atMs < untilMs));
    const gone = old.filter(
      (claim) => !isSybil(claim) && !result.some((each) => isSame(each, claim)),
    );
    seen.push({
      did: fresh.did,
      ...withoutSybils(before, liveIn(result, atMs)),
      gotExpired: old.length > before.length,
      expired: shown(expired),
      hasExpirySlip: hasExpirySlip(functions, [...expired, ...gone], atMs),
      ...(!isEqual(given, old) && { spoils: hasSameClaims(given, old) ? 'order' : 'claims' }),
      ...(kept && { kept: shown(kept) }),
    });
    table = repaired(result, possibleAfter(old, step));
  }
  return seen;
};
