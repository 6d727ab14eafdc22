/**
 * A model of what checks 04.3 to 04.6 allow a rate limiter with plenty of free memory, for any peers, changes of class
 * and jumps of the clock. The model follows the answers of the limiter, and finds the first one that no correct limiter
 * gives.
 */
import { TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { createAccount, type Account } from './accounts.ts';
import { clockAt, NO_SLACK, type Answers, type Slack, type Story } from './story.ts';

/** The time after a change of class from which the earlier class no longer matters. */
export const SETTLED_MS = 1_000;

/** A message that had to be admitted, or had to be dropped. */
export interface Breach {
  readonly index: number;
  readonly peer: Peer;
  readonly isSilenced: boolean;
  /** The class whose rate decides, and which one that is: the only class that counts, the better one, or the lower one. */
  readonly trust: TrustClass;
  readonly role: 'only' | 'better' | 'lower';
  /** The index of the first message that counts against this rate. */
  readonly from: number;
}

/** An account, and the index of the first message that it counts. */
interface Count {
  readonly account: Account;
  readonly from: number;
}

/** What is known about one peer. Classes are given by their rank. */
interface History {
  readonly slack: Slack;
  rank: number;
  lastAt: number;
  changedAt: number;
  /** `better` is the highest class that still counts for the peer, and `lower` the lowest since its last pause. */
  better: number;
  lower: number;
  /** The bucket of its present class. */
  only: Count;
  /** The admitted messages of each trust class. */
  admitted: readonly Count[];
  /** For each class, a count of all messages since the last pause, or undefined once they have exceeded its rate. */
  sent: readonly (Count | undefined)[];
}

const countOf = (rank: number, from: number, slack: Slack, isOld = false): Count => ({
  account: createAccount(TRUST_CLASSES[rank]!, isOld, slack),
  from,
});

const countsFrom = (from: number, slack: Slack): readonly Count[] =>
  TRUST_CLASSES.map((_, rank) => countOf(rank, from, slack));

/** A peer that never changes its class needs only one count. */
const createHistory = (
  rank: number,
  now: number,
  index: number,
  mayChange: boolean,
  slack: Slack,
): History => ({
  slack,
  rank,
  lastAt: now,
  changedAt: -Infinity,
  better: rank,
  lower: rank,
  only: countOf(rank, index, slack),
  admitted: mayChange ? countsFrom(index, slack) : [],
  sent: mayChange ? countsFrom(index, slack) : [],
});

/** After a jump back, a bucket may be empty or full, and a change of class may take its whole second again. */
const afterJump = (history: History, now: number, index: number): History => ({
  ...history,
  lastAt: now,
  changedAt: history.lastAt - history.changedAt < SETTLED_MS ? now : -Infinity,
  only: countOf(history.rank, index, history.slack, true),
  admitted: countsFrom(index, history.slack),
  sent: [],
});

/** Lets the time pass until a message of this class. */
const advance = (history: History, rank: number, now: number, index: number): void => {
  if (now - history.changedAt >= SETTLED_MS) history.better = history.rank;
  if (now - history.lastAt >= SETTLED_MS) {
    history.lower = history.rank;
    history.sent = countsFrom(index, history.slack);
  }
  if (rank !== history.rank) history.changedAt = now;
  history.rank = rank;
  history.lastAt = now;
  history.better = Math.max(history.better, rank);
  history.lower = Math.min(history.lower, rank);
};

/** Counts a message. Returns the rate that its answer breaks, if there is one. */
const count = (history: History, now: number, index: number, isHeard: boolean) => {
  const { rank, better, lower, only, slack } = history;
  history.sent = history.sent.map((each) => {
    if (!each?.account.expects(now)) return undefined;
    each.account.note(true);
    return each;
  });
  // Messages that a higher class allowed are not counted against a lower class.
  history.admitted = history.admitted.map((each, at) =>
    at < better ? countOf(at, index + 1, slack) : each,
  );
  const isTooMuch = history.admitted.map(({ account }) => account.expects(now) === false)[better];
  if (isHeard) for (const { account } of history.admitted.slice(better)) account.note(true);

  if (now - history.changedAt >= SETTLED_MS) {
    const isWrong = only.account.expects(now) === !isHeard;
    only.account.note(isHeard);
    return isWrong ? ({ role: 'only', rank, from: only.from } as const) : undefined;
  }
  // The class has changed less than 1 s ago. It is unknown how many tokens are left when that time is over.
  history.only = countOf(rank, index + 1, slack, true);
  history.only.account.expects(now);
  if (isHeard && isTooMuch) {
    return { role: 'better', rank: better, from: history.admitted[better]!.from } as const;
  }
  const modest = history.sent[lower];
  return !isHeard && modest
    ? ({ role: 'lower', rank: lower, from: modest.from } as const)
    : undefined;
};

/** The first message that got a wrong answer. */
export const firstBreach = (story: Story, answers: Answers): Breach | undefined => {
  const classes = new Map(story.messages.map(({ peer, trust }) => [peer, trust]));
  const changing = new Set(
    story.messages.filter(({ peer, trust }) => trust !== classes.get(peer)).map(({ peer }) => peer),
  );
  const histories = new Map<Peer, History>();
  /** The peers that have sent something since the last jump back; undefined before the first jump. */
  let sinceJump: Set<Peer> | undefined;
  const { slack = NO_SLACK } = story;
  let lastAt = -Infinity;
  for (const [index, { atMs, peer, trust }] of story.messages.entries()) {
    const now = clockAt(story, atMs);
    const rank = TRUST_CLASSES.indexOf(trust);
    if (now < lastAt) sinceJump = new Set();
    lastAt = now;
    let history = histories.get(peer) ?? createHistory(rank, now, index, changing.has(peer), slack);
    if (sinceJump && !sinceJump.has(peer)) history = afterJump(history, now, index);
    sinceJump?.add(peer);
    histories.set(peer, history);
    advance(history, rank, now, index);
    const isHeard = answers[index] === true;
    const broken = count(history, now, index, isHeard);
    if (!broken) continue;
    const { role, from } = broken;
    return { index, peer, isSilenced: !isHeard, trust: TRUST_CLASSES[broken.rank]!, role, from };
  }
  return undefined;
};
