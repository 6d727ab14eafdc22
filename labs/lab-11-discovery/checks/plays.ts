/**
 * Builds plays for the checks of lab 11 (discovery), and formats them for messages. A play is a sequence of packets
 * that reach one node.
 */
import { counted } from '#labs/harness/context/layout.ts';
import type { Claim, Sighting, Table } from '../given.ts';

export interface Step {
  readonly atMs: number;
  readonly sighting: Sighting;
}

export interface Play {
  /** The table begins with this many invented peers, whose TTL is `LONG_SECONDS`. */
  readonly sybils?: number;
  /** Whether each invented peer is announced at four addresses. It has those that `places` keeps. */
  readonly isSpread?: boolean;
  /** Whether all invented peers are on the attacker's host. */
  readonly isOneHost?: boolean;
  /** Whether `take` also gets expired addresses. Otherwise they are removed first, as in the node. */
  readonly keepsExpired?: boolean;
  /** The table also begins with this expired claim. */
  readonly leftover?: Claim;
  /** Whether the play only tests that the table holds its peers. Such a play has no control play. */
  readonly isBasic?: boolean;
  /**
   * Whether the play belongs to the probe (extra inputs without points) with malformed DIDs. It is skipped if `current`
   * fails for these DIDs, because 11.1 reports that.
   */
  readonly hasOddDids?: boolean;
  readonly steps: readonly Step[];
}

/** The largest number of addresses that one peer may have. */
export const SLOTS_MAX = 4;

/** The longest time that an address may last. */
export const DAY_SECONDS = 86_400;

/** An ordinary TTL: 75 minutes. */
export const LONG_SECONDS = 4_500;

/** The attacker's host. */
export const MALLORY = '10.0.0.66';

/**
 * DIDs that would be unreadable in a message. A play has them as JSON strings, and the learner's code gets the parsed
 * values.
 */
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

export const isSame = (one: Claim | Sighting, other: Claim | Sighting): boolean =>
  one.did === other.did && one.address === other.address;

export const isGoodbye = ({ sighting }: Step): boolean => sighting.ttlSeconds === 0;

export const isSybil = ({ did }: Claim): boolean => did.startsWith('sybil');

export const peersIn = (table: Table): number => new Set(table.map(({ did }) => did)).size;

/** Makes a play with one packet every 100 ms. */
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

/** A claim in an observation. JSON changes NaN, Infinity and -0, so such an `untilMs` also comes as a literal. */
export interface ShownClaim extends Claim {
  readonly literal?: string;
}

/** The `untilMs` of a claim, as the code has made it. */
export const untilText = ({ untilMs, literal }: ShownClaim): string => literal ?? String(untilMs);

export const secondsText = (ms: number): string => `${Number((ms / 1_000).toFixed(3))} s`;

export const sightingText = ({ did, address, ttlSeconds }: Sighting): string =>
  ttlSeconds === 0
    ? `a goodbye of ${did} at ${address}`
    : `${did} is announced at ${address}, for ${ttlSeconds} s`;

export const playText = ({ sybils, isSpread, isOneHost, leftover, steps }: Play): string =>
  [
    ...(sybils
      ? [
          `a table with ${sybils} invented peers${isOneHost ? ` at ${MALLORY}` : ''}${isSpread ? ', each announced at four hosts' : ''}`,
        ]
      : []),
    ...(leftover ? [`an expired address of ${leftover.did}`] : []),
    ...steps.map(({ atMs, sighting }) => `at ${atMs} ms, ${sightingText(sighting)}`),
  ].join('; ');

/** Formats each claim like `ann at 10.0.0.7:7001`. Invented peers are only counted, including the `hidden` ones. */
export const tableText = (table: Table, hidden = 0): string => {
  const real = table.filter((claim) => !isSybil(claim));
  const sybils = hidden + peersIn(table.filter(isSybil));
  const texts = real.map(({ did, address }) => `${did} at ${address}`);
  return (
    [...(sybils > 0 ? [counted(sybils, 'invented peer')] : []), ...texts].join(', ') || 'nobody'
  );
};

export const callOf = ({ atMs }: Step): string => `take at ${atMs} ms`;

/** The play without its invented peers, or without one of its steps. */
export const shorter = (play: Play): readonly Play[] => [
  ...(play.sybils ? [{ ...play, sybils: 0 }] : []),
  ...play.steps.map((left) => ({ ...play, steps: play.steps.filter((step) => step !== left) })),
];
