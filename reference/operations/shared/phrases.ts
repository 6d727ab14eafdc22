/** Phrases about ids, times, clocks and entries that several groups of methods and commands print. */
import type { DateCause } from '#contracts/surroundings.ts';
import { counted, time } from '#reference/terminal/printable.ts';

/** Shortens an id or a key to the part that people compare. */
export const short = (id: string): string => id.slice(0, 16);

/** Shortens an id so that it still identifies an entry among thousands, and leaves room for the memo. */
export const brief = (id: string): string => id.slice(0, 8);

/**
 * Tells a person whether a new record has reached a peer, as far as the node knows: a connection may be dead. The text
 * ends with a command, so nothing may follow it on its line. `isRunning` is false if the node must first be started.
 */
export const toldTo = (peers: number, isRunning = true): string => {
  if (peers > 0)
    return `no peer has confirmed it yet (${peers} linked); to make sure: npm run node sync`;
  const when = isRunning
    ? 'as soon as this node is linked; to wait for that'
    : 'when this node runs; to send it now';
  return `no peer has it yet: it goes out ${when}: npm run node sync`;
};

/** A peer's conduct as text, such as `0.85 good`. */
export const conductText = ({
  value,
  level,
}: {
  readonly value: number;
  readonly level: string;
}): string => `${value} ${level}`;

/** A table with the times of records, and below it what a star means, if there is one. */
export const withTimes = (
  lines: readonly string[],
  records: readonly Signed[],
): readonly string[] =>
  records.some(({ estimate }) => typeof estimate === 'number')
    ? [...lines, '* estimated from other entries: the date that its author gave is wrong']
    : lines;

/** When a record was signed. If its date is wrong, `estimate` is the time of the records before it. */
interface Signed {
  readonly timestamp: number;
  readonly estimate?: number | null;
}

/** The time of a record in a column: its date, or an estimate with a star. */
export const signedAt = ({ timestamp, estimate }: Signed): string =>
  typeof estimate === 'number' ? `${time(estimate)}*` : time(timestamp);

const MINUTE_MS = 60_000;
const DAY_MS = 1_440 * MINUTE_MS;

const UNITS = [
  [365 * DAY_MS, 'year', 'years'],
  [DAY_MS, 'day', 'days'],
  [60 * MINUTE_MS, 'hour', 'hours'],
  [MINUTE_MS, 'minute', 'minutes'],
] as const;

/**
 * A duration such as `4 years` or `365 days`. It uses the largest unit that fits twice, so that the number is precise
 * enough.
 */
const durationText = (durationMs: number): string => {
  const [unitMs, one, many] = UNITS.find(([each]) => durationMs >= 2 * each) ?? UNITS[3];
  return counted(Math.round(durationMs / unitMs), one, many);
};

/** The clock of this computer, compared with those of peers. */
export const clockText = ({ aheadMs, peers, sure }: ClockResult): string => {
  if (aheadMs === null) return 'the clock of this computer agrees with most peers now';
  const duration = durationText(Math.abs(aheadMs));
  if (peers.length === 0) {
    return `the clock of this computer is behind for sure, by ${duration} or more: set it`;
  }
  const differs = `the clock of this computer is ${duration} ${aheadMs > 0 ? 'ahead of' : 'behind'}`;
  const theirs = peers.length === 1 ? `${peers[0]}'s` : `those of ${peers.length} peers`;
  if (sure) return `${differs} ${theirs}: set it`;
  return `${differs} ${theirs}: ${peers.length === 1 ? 'one of the two is wrong' : 'check it'}`;
};

interface ClockResult {
  /** How far the clock of this computer is ahead, or null if the clocks agree. */
  readonly aheadMs: number | null;
  readonly peers: readonly string[];
  /** Whether the clock of this computer is the wrong one. */
  readonly sure: boolean;
}

/** Why a new entry has a date that is not the time of this computer. */
export const dateText = (timestamp: number, cause: DateCause, clock: ClockResult): string => {
  const dated = `dated ${time(timestamp).slice(0, 16)}Z`;
  const { peers, sure } = clock;
  if (cause === 'previous') {
    return `${dated}: your last entry has this date, and none may be earlier`;
  }
  if (peers.length === 0) return `${dated}: the clock of this computer is behind, set it`;
  const theirs = peers.length === 1 ? peers[0] : `${peers.length} peers`;
  return sure
    ? `${dated}, the time of ${theirs}: set the clock of this computer`
    : `${dated}, the time of ${theirs}: that clock or yours is wrong`;
};

/** The facts about an entry that its note reports. */
interface Noted {
  readonly kind?: string | undefined;
  readonly status: string;
  readonly standing: string;
  readonly author: string;
  readonly refunds?: string | null | undefined;
  readonly disputed?: boolean | undefined;
  /** Whether the author has frozen the account. */
  readonly frozen?: boolean | undefined;
  /** Whether its key was replaced, and the balance that moved to the new key does not include it. */
  readonly unmoved?: boolean | undefined;
  readonly unconfirmed?: boolean | undefined;
  readonly estimate?: number | null;
}

/** A note on what is unusual about an entry. For most entries it is empty. */
export const noteOf = ({
  kind,
  status,
  standing,
  author,
  refunds,
  disputed,
  frozen,
  unmoved,
  unconfirmed,
  estimate,
}: Noted): string =>
  [
    kind === 'ruling' && 'decided by the stewards',
    refunds && `gives back ${brief(refunds)}`,
    disputed && 'disputed',
    unmoved && 'paid by a replaced key; the debt has not moved to the new key',
    unconfirmed && 'unconfirmed',
    status !== 'accepted' && `does not count: ${status.replaceAll('_', ' ')}`,
    status === 'accepted' &&
      standing !== 'stands' &&
      `does not count: ${author} ${frozen ? 'has frozen the account' : 'signed two entries with the same number'}`,
    typeof estimate === 'number' && 'date estimated',
  ]
    .filter((each) => typeof each === 'string')
    .join('; ');

/** Whom a restored steward waits for, and what to type. */
export const councilWaitLine = ({ reason }: { readonly reason: string }): string =>
  `this node signs nothing in the council for now: ${reason}`;
