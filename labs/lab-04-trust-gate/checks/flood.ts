/**
 * Runs and judges the floods of check 04.7 (rate limiting): for half a minute, an attacker with many keys sends without
 * a pause, while friends (trusted peers) and honest newcomers send as well.
 */
import type { Finding } from '#checkpoint';
import { RATES, type CreateLimiter, type TrustClass } from '#given/lab-04-trust-gate';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { traceTo } from './feedback.ts';
import { judgeLimits, QUIET_MS, WHY_OPEN, type LimitName } from './limits.ts';
import { NO_SLACK, STARTED_MS, type Message, type Story } from './story.ts';

export interface Flood {
  readonly kind: 'flood';
  readonly peersMax: number;
  readonly keys: number;
  /** The number of messages that the attacker sends with one key before using the next. */
  readonly atOnce: number;
}

/** The duration of a flood. The attacker sends one message per millisecond on average. */
export const FLOOD_MS = 30_000;
/** The interval between newcomers, chosen so that they are not in step with any other sender. */
const NEWCOMER_EVERY_MS = 97;
export const NEWCOMERS = Math.ceil(FLOOD_MS / NEWCOMER_EVERY_MS);

interface Friend {
  readonly name: string;
  readonly trust: TrustClass;
  readonly everyMs: number;
  readonly fromMs: number;
}

const FRIENDS: readonly Friend[] = [
  { name: 'ann', trust: 'Partner', everyMs: 20, fromMs: 0 },
  { name: 'ben', trust: 'Known', everyMs: 1_000, fromMs: 0 },
  // cleo first sends when the memory is already full.
  { name: 'cleo', trust: 'Federated', everyMs: 50, fromMs: 10_000 },
];

const messagesOf = remembering(({ keys, atOnce }: Flood): readonly Message[] => {
  const messages: Message[] = [];
  const strangerSends = (atMs: number, peer: string, count: number): void => {
    for (let sent = 0; sent < count; sent++) messages.push({ atMs, peer, trust: 'Isolated' });
  };
  for (let atMs = 0; atMs < FLOOD_MS; atMs++) {
    for (const { name, trust, everyMs, fromMs } of FRIENDS) {
      if (atMs >= fromMs && atMs % everyMs === 0) messages.push({ atMs, peer: name, trust });
    }
    if (atMs % atOnce === 0) strangerSends(atMs, `zoe-${(atMs / atOnce) % keys}`, atOnce);
    if (atMs % NEWCOMER_EVERY_MS === 0) strangerSends(atMs, `new-${atMs}`, 1);
  }
  strangerSends(FLOOD_MS + QUIET_MS, 'dora', RATES.Isolated.burst);
  return messages;
});

/** One character for each message of a flood: `1` if it was admitted, and `0` if it was dropped. */
export type Heard = string;

export const playFlood = (create: CreateLimiter, flood: Flood): Heard => {
  const isHeard = create(flood.peersMax);
  return messagesOf(flood)
    .map(({ atMs, peer, trust }) => (isHeard(STARTED_MS + atMs, peer, trust) ? '1' : '0'))
    .join('');
};

/** A flood that was played. */
interface Run extends Story {
  readonly answers: readonly boolean[];
}

export const runOf = (flood: Flood, heard: Heard): Run => ({
  peersMax: flood.peersMax,
  messages: messagesOf(flood),
  answers: heard.split('').map((answer) => answer === '1'),
});

/** Counts the admitted messages of all keys that begin with this name: `zoe`, `new`, `dora` or that of a friend. */
export const admittedFrom = ({ messages, answers }: Run, name: string): number =>
  messages.filter(({ peer }, index) => answers[index] && peer.startsWith(name)).length;

const traceToFirstDrop = (run: Run, name: string) => {
  const index = run.messages.findIndex(({ peer }, at) => peer === name && !run.answers[at]);
  return traceTo(run, run.answers, index, 'keeps to the rate');
};

const sentBy = ({ everyMs, fromMs }: Friend): number => (FLOOD_MS - fromMs) / everyMs;
/** The share of each friend's messages that must be admitted. */
const FRIENDS_HEARD_MIN = 0.9;

/** A flood in a sentence. */
export const floodText = ({ peersMax, keys, atOnce }: Flood): string =>
  `memory for ${peersMax} peers; for 30 s, Zoe sends 1000 messages a second, ${
    atOnce === 1 ? 'one' : atOnce
  } with each of her ${keys} keys in turn`;

const strangersShareALimit = (run: Run): Finding | undefined => {
  const { peersMax, answers, slack = NO_SLACK } = run;
  const { perSecond, burst } = RATES.Isolated;
  const allowed = peersMax * (burst + slack.more + (FLOOD_MS / 1_000) * perSecond);
  const admitted = admittedFrom(run, 'zoe') + admittedFrom(run, 'new');
  if (admitted <= allowed) return undefined;
  // If the total is too high, some message was the first to exceed the limit, so there is a finding.
  const { headline, trace = [] } = judgeLimits(run, answers, ['strangersShareALimit'])!;
  return {
    diagnosis: 'crowd-without-limit',
    headline,
    saw: `it goes on: ${admitted} messages of strangers are admitted in 30 s`,
    expected: `at most ${allowed}: ${peersMax} times as much as one stranger`,
    because:
      'new keys cost nothing, so removing a busy peer must not give the next stranger a full bucket',
    trace,
  };
};

const friendsGetThrough = (run: Run): Finding | undefined => {
  const friend = FRIENDS.find(
    (each) => admittedFrom(run, each.name) < FRIENDS_HEARD_MIN * sentBy(each),
  );
  if (!friend) return undefined;
  const { name, trust, everyMs, fromMs } = friend;
  return {
    diagnosis: 'friends-are-refused',
    headline: `${name} is ${trust}, keeps to the rate, and is dropped during the attack`,
    saw: `${admittedFrom(run, name)} of ${sentBy(friend)} messages of ${name} are admitted`,
    expected: 'at least nine of ten',
    because: `a friend gets in, also if strangers have filled the memory; ${name} sends every ${everyMs} ms, from ${fromMs / 1_000} s on`,
    trace: traceToFirstDrop(run, name),
  };
};

const peersComeInAtOnce = (run: Run): Finding | undefined => {
  const { burst } = RATES.Isolated;
  const admitted = admittedFrom(run, 'dora');
  if (admitted >= burst - (run.slack?.fewer ?? 0)) return undefined;
  return {
    diagnosis: 'closed-for-good',
    headline: 'The attack is over, and a new stranger does not get its burst',
    saw: `${QUIET_MS / 1_000} s after the last message, dora sends ${burst} messages, and ${admitted} are admitted`,
    expected: `${burst} are admitted, as before the attack`,
    because: WHY_OPEN,
    trace: traceToFirstDrop(run, 'dora'),
  };
};

const LIMITS: { readonly [name in LimitName]?: (run: Run) => Finding | undefined } = {
  strangersShareALimit,
  friendsGetThrough,
  peersComeInAtOnce,
};

/** The limits that a flood tries. */
export const FLOOD_LIMITS = Object.keys(LIMITS) as readonly LimitName[];

/** The first of these limits that is broken. Totals decide, and the trace shows where the failure began. */
export const judgeFlood = (
  flood: Flood,
  heard: Heard,
  slack: Story['slack'],
  names: readonly LimitName[],
): Finding | undefined => {
  const run = { ...runOf(flood, heard), slack };
  for (const name of names) {
    const finding = LIMITS[name]?.(run);
    if (finding) return { ...finding, input: floodText(flood) };
  }
  return undefined;
};
