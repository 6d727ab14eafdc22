/**
 * The council's consensus algorithm: the stewards' nodes agree on one value, by a variant of Tendermint (arXiv
 * 1807.04938).
 *
 * In each round a steward signs at most one prevote. If a quorum has prevoted for one value, stewards precommit to it,
 * and a quorum of precommits in one round decides it.
 *
 * Safety comes from the lock. A steward who has precommitted to a value prevotes for another one only if a later round
 * has a quorum of prevotes for that one. Two quorums share an honest steward. So after a decision, no other value is
 * ever the first to get such a quorum.
 *
 * Liveness comes from leaders, and from timeouts that double with each round. Unlike in Tendermint, a round has a
 * timeout only if its prevotes conflict, round 0 has no leader, and there are no nil votes. So stewards who are online
 * one after the other finish the round that they find, and nobody waits for a leader who is on holiday.
 *
 * All ballots are signed records, which gossip brings to every node. They are the whole state, also after a crash.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';

/** The timeout of round 0. */
const FIRST_TIMEOUT_MS = 1_000;
/** The delay between two stewards' starts of round 0. With it, the later stewards can usually follow the first. */
const STAGGER_MS = 250;

/** A prevote or a precommit. */
export interface Ballot {
  readonly steward: Did;
  readonly round: number;
  readonly value: RecordId;
}

/** The ballots for one certificate number. */
export interface Ballots {
  /** Round r has the leader `stewards[r % stewards.length]`. */
  readonly stewards: readonly Did[];
  readonly quorum: number;
  readonly prevotes: readonly Ballot[];
  readonly precommits: readonly Ballot[];
}

/** What one steward knows besides the ballots. */
export interface Voter {
  readonly self: Did;
  /** The values that this steward has found valid, the best first. */
  readonly candidates: readonly RecordId[];
  /** Whether this steward could add a candidate. */
  readonly canPropose: boolean;
  /** Milliseconds since the first call with this name. */
  readonly elapsedMs: (timer: string) => number;
}

/** A steward's next move: sign a ballot, propose a new candidate, or wait for `waitMs`. */
export type Move =
  | { readonly move: 'prevote' | 'precommit'; readonly round: number; readonly value: RecordId }
  | { readonly move: 'propose' }
  | { readonly move: 'wait'; readonly waitMs: number };

/** For each group that has a quorum, the ballot that completed it. The latest round comes first. */
const quorums = (
  ballots: readonly Ballot[],
  quorum: number,
  groupOf: (ballot: Ballot) => string,
): readonly Ballot[] => {
  const signers = new Map<string, Set<Did>>();
  const complete = new Map<string, Ballot>();
  for (const ballot of ballots) {
    const group = groupOf(ballot);
    const stewards = signers.getOrInsert(group, new Set()).add(ballot.steward);
    if (stewards.size === quorum) complete.set(group, ballot);
  }
  return latestFirst([...complete.values()]);
};

const latestFirst = (ballots: readonly Ballot[]): readonly Ballot[] =>
  ballots.toSorted((a, b) => b.round - a.round);

const byRound = ({ round }: Ballot): string => String(round);
const byValue = ({ round, value }: Ballot): string => `${round} ${value}`;

/** The value that a quorum has precommitted to in one round. */
export const decisionIn = ({ precommits, quorum }: Ballots): RecordId | undefined =>
  quorums(precommits, quorum, byValue)[0]?.value;

/** The values that a quorum has prevoted for in one round. */
export const preparedValues = (ballots: Ballots): readonly RecordId[] =>
  progressOf(ballots).prepared.map(({ value }) => value);

/** Computes how far the rounds have come, from the prevotes. */
const progressOf = ({ prevotes, quorum }: Ballots) => {
  /**
   * A prevote of the latest round in which a quorum has prevoted, for any values. Byzantine stewards alone cannot raise
   * this round.
   */
  const [full] = quorums(prevotes, quorum, byRound);
  return {
    full,
    /** One prevote for each round and value that have a quorum of prevotes, the latest round first. */
    prepared: quorums(prevotes, quorum, byValue),
    isContested:
      full !== undefined &&
      prevotes.some(
        ({ round, value }) => round > full.round || (round === full.round && value !== full.value),
      ),
  };
};

/** The ballots signed so far in the step that the rounds are waiting for. */
export const currentStep = (ballots: Ballots): readonly Ballot[] => {
  const { full, isContested } = progressOf(ballots);
  return full && !isContested
    ? ballots.precommits.filter(({ round, value }) => round === full.round && value === full.value)
    : ballots.prevotes.filter(({ round }) => round === (full ? full.round + 1 : 0));
};

/**
 * Returns a steward's next move, or undefined if it must wait for more records. The caller must first check with
 * `decisionIn` that nothing is decided.
 */
export const nextMove = (ballots: Ballots, voter: Voter): Move | undefined => {
  const { stewards, prevotes, precommits } = ballots;
  const { self, candidates, canPropose } = voter;
  const { full, prepared, isContested } = progressOf(ballots);
  const own = (all: readonly Ballot[]): Ballot | undefined =>
    latestFirst(all.filter(({ steward }) => steward === self))[0];
  const prevotedIn = own(prevotes)?.round ?? -1;
  const lock = own(precommits);

  /**
   * Whether a value is valid, and this steward's lock permits a prevote for it. A value with a quorum of prevotes is
   * valid, because honest stewards have checked it.
   */
  const isAllowed = (value: RecordId): boolean => {
    const preparedIn = prepared.find((each) => each.value === value)?.round;
    const isValid = preparedIn !== undefined || candidates.includes(value);
    const isUnlocked = !lock || lock.value === value || (preparedIn ?? -1) > lock.round;
    return isValid && isUnlocked;
  };
  const firstAllowed = (among: readonly Ballot[]): RecordId | undefined =>
    among.map(({ value }) => value).find(isAllowed);
  const prevotesIn = (round: number): readonly Ballot[] =>
    prevotes.filter((each) => each.round === round);
  const leaderOf = (round: number): Did => stewards[round % stewards.length]!;

  /** Prevotes for the same value as the leader of a round. In round 0, every steward counts as a leader. */
  const follow = (round: number): Move | undefined => {
    const leading = prevotesIn(round).filter(
      ({ steward }) => round === 0 || steward === leaderOf(round),
    );
    const value = firstAllowed(leading);
    return value === undefined ? undefined : { move: 'prevote', round, value };
  };

  /** Prevotes for a value of this steward's own choice, or proposes one, once `timer` has run for `afterMs`. */
  const choose = (round: number, timer: string, afterMs: number): Move | undefined => {
    const value = firstAllowed([...prepared, ...prevotesIn(round)]) ?? candidates.find(isAllowed);
    if (value === undefined && !canPropose) return undefined;
    const waitMs = afterMs - voter.elapsedMs(timer);
    if (waitMs > 0) return { move: 'wait', waitMs };
    return value === undefined ? { move: 'propose' } : { move: 'prevote', round, value };
  };

  if (!full) {
    if (prevotedIn >= 0) return undefined;
    return follow(0) ?? choose(0, 'start', (stewards.indexOf(self) + 1) * STAGGER_MS);
  }

  // The round continues until its timeout.
  const { round } = full;
  if (prevotedIn > round) return undefined;
  const timer = `round ${round}`;
  const timeoutMs = FIRST_TIMEOUT_MS * 2 ** round;
  const waitMs = isContested ? timeoutMs - voter.elapsedMs(timer) : Infinity;
  if (waitMs > 0) {
    const wait: Move | undefined = isContested ? { move: 'wait', waitMs } : undefined;
    if ((lock?.round ?? -1) >= round) return wait;
    const value = prepared.find((each) => each.round === round)?.value;
    if (value !== undefined) return { move: 'precommit', round, value };
    return (prevotedIn < round ? follow(round) : undefined) ?? wait;
  }

  // The leader of the next round waits for a second timeout, in which it receives the lock of every honest steward. The
  // others wait for a third, in which they can receive the leader's prevote.
  const next = round + 1;
  return follow(next) ?? choose(next, timer, (leaderOf(next) === self ? 2 : 3) * timeoutMs);
};
